/** Make before break: an address changes between living nodes without a gap in the answers, and without a reset. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { CombinedMembership } from '../../../src/control/speaker/membership/index.ts'
import { HANDOVER_MS } from '../../../src/ports/index.ts'
import { linkFlap, pause } from '../../framework/faults/short-faults.ts'
import { check } from '../../framework/guarantees/index.ts'
import { Answers, longestMs, type Round } from '../client/answers.ts'
import { HIGH_AVAILABILITY, plainSetup, servicePlan } from '../setup.ts'
import { simulate } from '../simulate.ts'
import { Trial } from './trial.ts'

const INTERVAL_MS = 10

/** Every second address waits out a pause, and every third one uses NDP. */
const MIXED = Array.from({ length: 24 }, (_, i) => ({
  ...servicePlan(i, i % 3 ? 'arp' : 'ndp'),
  ...(i % 2 && { loses: 'UDP flows' as const }),
}))

/** Returns the longest times for which an address had no answer, or several. */
async function watchAnswers(ms: number, { world }: Trial): Promise<{ gapMs: number; overlapMs: number }> {
  const answers = new Answers(world, INTERVAL_MS)
  await answers.watch(ms)
  const worstMs = (matches: (round: Round) => boolean) =>
    Math.max(...answers.addresses.map(address => longestMs(answers.roundsOf(address), INTERVAL_MS, matches)))
  return { gapMs: worstMs(({ nodes }) => nodes.length === 0), overlapMs: worstMs(({ nodes }) => nodes.length > 1) }
}

async function expectSeamless(ms: number, trial: Trial, maxGapMs = 0): Promise<void> {
  const { gapMs, overlapMs } = await watchAnswers(ms, trial)
  assert.ok(gapMs <= maxGapMs && overlapMs <= 3 * INTERVAL_MS, `no answer for ${gapMs} ms, two for ${overlapMs} ms`)
}

test('a speaker that starts takes its addresses back, although the interim owners learn of it later', async () => {
  const trial = await Trial.start(3, { conditions: { delayMs: 10 } })
  const before = trial.owners
  trial.machine('node1').replaceSpeaker()
  await trial.within(2000, () => trial.machine('node1').speaker === undefined)
  await trial.world.run(150)
  // The new speaker announces before it counts in elections, and the interim owners stop at its next packets.
  const { gapMs, overlapMs } = await watchAnswers(4000, trial)
  assert.ok(gapMs === 0 && overlapMs <= 150, `no answer for ${gapMs} ms, two for ${overlapMs} ms`)
  assert.deepEqual(trial.owners, before)
})

test('a node takes its addresses back at the end of hold-down', async () => {
  const trial = await Trial.start(3, { holdDownSeconds: 3 })
  const before = trial.owners
  trial.machine('node1').replaceSpeaker()
  await trial.within(6000, () => trial.stateOf('node1') === 'Held')
  await trial.world.run(2000)
  await expectSeamless(2000, trial)
  assert.deepEqual(trial.owners, before)
})

test('in an undrain, the other nodes answer until the slow agent of that node has its rules', async () => {
  const trial = await Trial.start(3)
  const before = trial.used.join()
  await trial.during(6000, 'node-drained', ['node1'])
  trial.machine('node1').agent.delay(2000)
  await expectSeamless(1900, trial)
  assert.ok(!trial.used.includes('node1'))
  await expectSeamless(200, trial)
  assert.equal(trial.used.join(), before)
})

test('a node does not wait for its agent if the former owner has lost its endpoint', async () => {
  const trial = await Trial.start(2, { services: MIXED.map((_, i) => servicePlan(i, 'arp', 'Local')) })
  trial.machine('node2').agent.delay(Infinity)
  await trial.during(1, 'pods-move', ['node2'])
  await trial.within(500, () => !trial.used.includes('node1'))
})

test('a drained node stops answering after the time limit if its successor never does', async () => {
  const trial = await Trial.start(2)
  trial.fault('api-unreachable', ['node2'])
  trial.fault('node-drained', ['node1'])
  await expectSeamless(HANDOVER_MS.answers - 100, trial)
  assert.ok((await watchAnswers(1000, trial)).gapMs > 500)
})

for (const hasApiServer of [true, false])
  for (const count of [2, 3, 7])
    test(`each flap of one of ${count} nodes ends in answers within 0.3 s, API server: ${hasApiServer}`, async () => {
      const trial = await Trial.start(count, { ...HIGH_AVAILABILITY, services: MIXED, catchUpMs: 800 })
      if (!hasApiServer) trial.fault('api-unreachable', trial.nodes)
      const staying = () => trial.used.filter((_, i) => MIXED[i]!.loses).join()
      const before = staying()
      for (const ms of [2000, 3400]) {
        await trial.during(ms, 'link-down', ['node1'])
        await expectSeamless(HANDOVER_MS.answers + 1000, trial, 300)
        assert.equal(staying(), before)
        assert.deepEqual(trial.used, trial.owners)
      }
    })

test('a node without the API server takes many addresses back after each of two flaps in a row', async () => {
  const annotations = { 'metallb.io/preferred-node': 'node1' }
  const services = Array.from({ length: 60 }, (_, i) => ({ ...servicePlan(i), annotations }))
  const trial = await Trial.start(3, { ...HIGH_AVAILABILITY, services })
  trial.fault('api-unreachable', trial.nodes)
  for (let count = 0; count < 2; count++) {
    await trial.during(2000, 'link-down', ['node1'])
    await expectSeamless(HANDOVER_MS.answers + 1000, trial, 300)
  }
})

test('no third node takes the addresses of a node that has just returned, and is slow to answer', async () => {
  const trial = await Trial.start(3, { ...HIGH_AVAILABILITY, services: MIXED })
  trial.fault('api-unreachable', trial.nodes)
  const before = trial.owners
  await trial.during(2000, 'link-down', ['node1'])
  await trial.broadcast()
  await trial.world.run(1000)
  const isTaken = (owners: string, i: number) => before[i] === 'node1' && owners !== ''
  await trial.throughout(8000, () => !trial.ownersAmong(['node2', 'node3']).some(isTaken))
})

for (const faultsOf of [linkFlap, pause])
  test(`a node that returns with a delayed agent resets no connection: ${faultsOf.name}`, async () => {
    const setup = { ...plainSetup(3, 6), ...HIGH_AVAILABILITY }
    const times = { beginMs: 12_000, endMs: 14_000 }
    const schedule = faultsOf('node1', setup.nodes).map((fault, id) => ({ ...fault, ...times, id }))
    const history = await simulate({ setup, schedule })
    const { violations, coverage } = check(history)
    assert.deepEqual(violations, [])
    assert.ok(coverage.find(({ guarantee }) => guarantee === 'connections-kept')!.share > 0.5)
    assert.ok(!history.events.some(({ kind }) => kind === 'reset'))
  })

test('the claims of a speaker that starts slowly make no other one reopen its watches', async t => {
  const trial = await Trial.start(3)
  // Work takes no time here. A busy node claims its first addresses seconds before it has decided on the last.
  t.mock.method(CombinedMembership.prototype, 'activate', () => {})
  trial.machine('node1').replaceSpeaker()
  await trial.throughout(7000, () => trial.except('node1').every(node => !trial.machine(node).speaker!.api.isBehind()))
  assert.ok(trial.owners.includes('node1,node2'))
})

test('a takeover delays no later change, also where watches are slow to reopen', async () => {
  const trial = await Trial.start(5, { catchUpMs: 1500 })
  const before = trial.owners
  for (let round = 0; round < 10; round++) {
    const undrain = trial.fault('node-drained', ['node1'])
    await trial.within(100, () => trial.isAmong(trial.nodes) && !trial.owners.includes('node1'))
    await trial.world.run(700)
    undrain()
    await trial.expectOwners(100, before)
    await trial.world.run(700)
  }
})

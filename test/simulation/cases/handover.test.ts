/** A speaker that has restarted takes its addresses back from the nodes that answered meanwhile. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { CombinedMembership } from '../../../src/control/speaker/membership/index.ts'
import { NeighborHost } from '../network/neighbor-host.ts'
import { macOf } from '../network/plan.ts'
import { isToAll } from '../network/segment.ts'
import { plainSetup } from '../setup.ts'
import { Trial } from './trial.ts'

/** Asks for the first address once a millisecond. Returns the MACs in the replies that arrived in each. */
async function repliesDuring(ms: number, { world }: Trial): Promise<string[][]> {
  const { addresses } = world.setup.services[0]!
  const observer = new NeighborHost('observer', world.segment, addresses)
  const replies: string[][] = []
  world.segment.attach('observer', frame => {
    const reply = observer.read(frame)
    if (reply !== undefined && !isToAll(frame)) replies.at(-1)!.push(reply.mac)
  })
  while (replies.length < ms) {
    replies.push([])
    observer.request(addresses[0]!)
    await world.run(1)
  }
  return replies
}

test('each request gets one answer, although the interim owner learns of the return 10 ms later', async () => {
  const trial = await Trial.start(3, { ...plainSetup(3, 1), conditions: { delayMs: 10 } })
  const owner = trial.owners[0]!
  trial.machine(owner).replaceSpeaker()
  await trial.within(2000, () => trial.machine(owner).speaker === undefined)
  const replies = await repliesDuring(4000, trial)
  assert.deepEqual(trial.owners, [owner])
  assert.equal(replies.flat().filter(mac => mac === macOf(owner)).length, replies.length)
})

test('at the end of hold-down each request gets one answer, without a pause', async () => {
  const trial = await Trial.start(3, { ...plainSetup(3, 1), holdDownSeconds: 3 })
  const owner = trial.owners[0]!
  trial.machine(owner).replaceSpeaker()
  await trial.within(6000, () => trial.stateOf(owner) === 'Held')
  await trial.world.run(2000)
  const replies = await repliesDuring(2000, trial)
  assert.deepEqual(trial.owners, [owner])
  assert.equal(replies.flat().length, replies.length)
  assert.equal(replies.filter(macs => macs.length === 0).length, 0)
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

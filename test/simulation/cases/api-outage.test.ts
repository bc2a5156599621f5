/** Some speakers have lost the API server, while others follow its changes. */

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { putConfiguration } from '../kubernetes/objects.ts'
import { plainSetup } from '../setup.ts'
import { LOSSY, QUIET_MS, Trial } from './trial.ts'

const AGREEMENT_MS = 12_000

/** node2 was the only node that may announce, and has missed that these are now. */
async function outdated(...selected: string[]): Promise<Trial> {
  const trial = await Trial.start(4, { conditions: LOSSY })
  putConfiguration(trial.world, ['node2'])
  await trial.world.run(QUIET_MS)
  trial.fault('api-unreachable', ['node2'])
  putConfiguration(trial.world, selected)
  await trial.world.run(1000)
  return trial
}

test('an outdated speaker yields, and answers again within 3 s of being selected again', async () => {
  const trial = await outdated('node4')
  await trial.expectOwners(AGREEMENT_MS, 'node4')
  await trial.expectNoMove(20_000)
  const roleOn = (node: string) => trial.machine(node).speaker?.ours?.announcing.verdict('default/arp-cluster-0')?.role
  assert.deepEqual(trial.nodes.map(roleOn), ['Standby', 'Yielded', 'Standby', 'Owner'])
  assert.deepEqual([trial.stateOf('node2'), trial.used], ['Isolated(API)', trial.owners])
  putConfiguration(trial.world, ['node2'])
  await trial.expectOwners(3000, 'node2')
})

for (const [selected, owner, limitMs] of [
  [['node4'], 'node2', 700],
  [['node3', 'node4'], 'node3', AGREEMENT_MS],
] as const)
  test(`with ${selected} selected, ${owner} answers when node4 dies`, async () => {
    const trial = await outdated(...selected)
    await trial.world.run(AGREEMENT_MS)
    trial.fault('reboot', ['node4'])
    await trial.expectOwners(limitMs, owner)
  })

test('a slow speaker leaves 1,000 addresses to their new owner, which keeps them and their clients', async () => {
  const trial = await Trial.start(2, { ...plainSetup(2, 2000), catchUpMs: 1500 })
  await trial.world.run(10_000) // until the first announcements are no longer repeated
  trial.fault('watches-lag', ['node1'])
  trial.fault('node-excluded', ['node1'])
  await trial.world.run(500)
  for (let passed = 500; passed < 9000; passed += 100) {
    await trial.world.run(100)
    assert.ok(trial.isAmong(['node2']) && !trial.used.includes('node1'), `after ${passed} ms`)
  }
  await trial.expectOwners(0, 'node2')
})

test('two speakers that have lost the API server at different times agree on one owner', async () => {
  const trial = await outdated('node1')
  trial.fault('api-unreachable', ['node1'])
  await trial.expectOwners(AGREEMENT_MS, 'node1')
  await trial.expectNoMove(60_000)
})

for (const [knowledge, outageMs] of [
  ['has noticed', 52_000], // the test ends before the node counts as outdated
  ['has not noticed', 0],
] as const)
  test(`with --no-fail-back, a speaker that ${knowledge} the outage takes what nobody answers for`, async () => {
    const trial = await Trial.start(3, { ...plainSetup(3, 100), noFailBack: true, keepConnections: true })
    await trial.during(QUIET_MS, 'node-drained', ['node2', 'node3'])
    await trial.world.run(1000)
    trial.fault('api-unreachable', ['node3'])
    await trial.expectNoMove(outageMs)
    await trial.during(QUIET_MS, 'node-drained', ['node1', 'node3'])
    await trial.expectOwners(0, 'node2')
    trial.fault('reboot', ['node2'])
    await trial.world.run(600)
    assert.ok(trial.owners.includes(''), 'node1 elects node3 for some addresses, which elects node1')
    await trial.within(2000, () => trial.isAmong(trial.nodes))
    await trial.expectNoMove(20_000)
  })

test('with --no-fail-back, an isolated speaker takes the addresses of a node whose drain it has missed', async () => {
  const trial = await Trial.start(2, { noFailBack: true })
  await trial.during(QUIET_MS, 'node-drained', ['node2'])
  await trial.world.run(1000)
  trial.fault('api-unreachable', ['node2'])
  await trial.expectNoMove(70_000)
  trial.fault('node-drained', ['node1'])
  await trial.expectOwners(15_000, 'node2')
})

test('with --no-fail-back, a speaker that has missed its own record takes its addresses again', async () => {
  const trial = await Trial.start(2, { noFailBack: true })
  trial.fault('watches-lag', ['node2'])
  await trial.during(10_000, 'reboot', ['node1'])
  await trial.within(10_000, () => trial.owners.includes(''))
  await trial.expectOwners(4000, 'node2') // three requests for each of eight addresses wait for the limit of frames
})

test('with --no-fail-back, speakers that reach the API server keep their watches when a node returns', async () => {
  const trial = await Trial.start(3, { noFailBack: true })
  await trial.during(10_000, 'reboot', ['node1'])
  await trial.throughout(QUIET_MS, () => trial.nodes.every(node => !trial.machine(node).speaker?.api.isBehind()))
  assert.equal(trial.stateOf('node1'), 'Active')
})

test('with --no-fail-back, addresses stay away from a node that rebooted with the leading controller', async () => {
  const trial = await Trial.start(3, { noFailBack: true })
  assert.ok(trial.owners.includes('node3'))
  await trial.during(10_000, 'reboot', ['node3'])
  await trial.expectNoMove(QUIET_MS)
  assert.equal(trial.stateOf('node3'), 'Active')
})

test('with --no-fail-back, a node that returns while its successor is cut off is recorded again', async () => {
  const trial = await Trial.start(2, { noFailBack: true })
  const repairFirst = trial.fault('link-down', ['node2'])
  await trial.world.run(20_000)
  const repairSecond = trial.fault('link-down', ['node1'])
  repairFirst()
  await trial.broadcast()
  await trial.world.run(15_000)
  repairSecond()
  await trial.broadcast()
  await trial.throughout(5000, () => trial.used.every(node => node === 'node2'))
})

test('speakers without the API server defend their clients against a node that only sends', async () => {
  const trial = await Trial.start(3, { apiNode: 'node1' })
  trial.fault('one-way-loss', ['node2', 'node3', 'client'], ['node1'])
  await trial.world.run(14_000)
  assert.ok(!trial.used.includes('node1'))
})

test('a speaker defends its clients again when a node that only sends has recovered in between', async () => {
  const trial = await Trial.start(2)
  for (const ms of [1000, 4000, 14_000]) {
    await trial.world.run(2 * QUIET_MS)
    await trial.during(ms, 'one-way-loss', ['node1', 'client'], ['node2'])
  }
  assert.ok(!trial.used.includes('node2'))
})

test('clients that have heard an outdated speaker last go to the new owner when it gives up', async () => {
  const trial = await Trial.start(2)
  trial.machine('node2').flags = ['--gratuitous-arp-interval=1s']
  trial.machine('node2').replaceSpeaker()
  await trial.world.run(2 * QUIET_MS)
  trial.fault('api-unreachable', ['node2'])
  trial.fault('node-excluded', ['node2'])
  await trial.world.run(100)
  trial.fault('api-unreachable', ['node1']) // so it does not defend the addresses by itself
  await trial.expectOwners(AGREEMENT_MS, 'node1')
  await trial.within(2000, () => !trial.used.includes('node2'))
})

/** Which node gets an address: hold-down, balance, kube-proxy, drains and the configuration. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ipAddressPools } from '../../../src/api/index.ts'
import { named } from '../kubernetes/objects.ts'
import { plainSetup, servicePlan } from '../setup.ts'
import { QUIET_MS, Trial } from './trial.ts'

const LOCAL = servicePlan(0, 'arp', 'Local')

for (const kind of ['reboot', 'speaker-killed'] as const)
  test(`after ${kind} a node is held, and then takes its addresses back`, async () => {
    const trial = await Trial.start(4, { holdDownSeconds: 10 })
    const before = trial.owners
    await trial.during(2000, kind, ['node2'])
    await trial.expectNoMove(9500)
    assert.equal(trial.stateOf('node2'), 'Held')
    await trial.expectOwners(4500, before)
  })

for (const [count, state] of [
  [3, 'Held'],
  [2, 'Active'],
] as const)
  test(`one of ${count} nodes is ${state} after a partition, and takes over if no other is left`, async () => {
    const trial = await Trial.start(count, { holdDownSeconds: 20 })
    await trial.during(15_000, 'partition', ['node1'], trial.except('node1'))
    await trial.world.run(3000)
    assert.equal(trial.stateOf('node1'), state)
    trial.fault('reboot', trial.except('node1'))
    await trial.expectOwners(10_000, 'node1')
  })

test('a node whose link fails again is held for twice as long', async () => {
  const trial = await Trial.start(4, { holdDownSeconds: 5 })
  await trial.world.run(8 * 5000) // its start counts as a return for eight periods
  for (const heldMs of [5000, 10_000]) {
    await trial.during(2000, 'link-down', ['node2'])
    await trial.broadcast()
    await trial.throughout(heldMs, () => !trial.used.includes('node2'))
    await trial.within(1000, () => trial.used.includes('node2'))
  }
})

test('with --hold-down, one of two nodes keeps its clients when the speaker of the other was frozen', async () => {
  const trial = await Trial.start(2, { holdDownSeconds: 10 })
  const before = trial.used.join()
  await trial.during(5000, 'speaker-frozen', ['node2'])
  await trial.throughout(15_000, () => trial.used.join() === before)
})

test('clients go to a node with a new endpoint only after its kube-proxy has had time to write the rule', async t => {
  const trial = await Trial.start(2, { services: [LOCAL] })
  const preferred = trial.owners[0]!
  await trial.during(1000, 'pods-move', trial.except(preferred))
  await trial.world.run(QUIET_MS)
  const stalledSync = t.mock.method(trial.machine(preferred).kubeProxy, 'sync', () => {})
  trial.fault('pods-move', [preferred])
  await trial.throughout(400, () => trial.used[0] !== preferred)
  stalledSync.mock.restore()
  await trial.within(500, () => trial.used[0] === preferred)
})

test('clients leave a node whose only Pod is terminating, while that still serves', async () => {
  const trial = await Trial.start(2, { services: [LOCAL] })
  const owner = trial.owners[0]!
  trial.terminatePod(LOCAL, owner)
  await trial.within(20, () => trial.used[0] === trial.except(owner)[0])
})

test('balanced placement stays even while nodes die', async () => {
  const trial = await Trial.start(6, { ...plainSetup(6, 60), balancedPlacement: true, keepConnections: true })
  for (const dead of [1, 2, 3]) {
    trial.fault('reboot', [`node${dead}`])
    const alive = trial.nodes.slice(dead)
    await trial.within(1000, () => trial.isAmong(alive))
    const loads = alive.map(node => trial.owners.filter(owner => owner === node).length)
    assert.ok(Math.max(...loads) <= 60 / alive.length + 1, `${loads}`)
  }
})

test('with balanced placement, clients follow an address between two nodes when a third speaker freezes', async () => {
  const trial = await Trial.start(3, { ...plainSetup(3, 6), balancedPlacement: true })
  const before = trial.owners
  trial.fault('speaker-frozen', ['node2'])
  await trial.world.run(1000)
  const after = trial.ownersAmong(trial.except('node2'))
  assert.ok(before.some((owner, i) => owner !== 'node2' && owner !== after[i]))
  // The frozen speaker's node still forwards, so it keeps its own clients.
  const expected = before.map((owner, i) => (owner === 'node2' ? owner : after[i]))
  assert.deepEqual(trial.used, expected)
})

test('a node without a health port keeps its addresses when another node opens one', async () => {
  const trial = await Trial.start(3, { hasHealthPort: false })
  await trial.world.run(40_000)
  trial.fault('health-port-opens', ['node1'])
  await trial.expectNoMove(45_000)
})

test('clients leave a drained node, and return', async () => {
  const trial = await Trial.start(4)
  const before = trial.owners
  const repair = trial.fault('node-drained', [before[0]!])
  await trial.within(20, () => !trial.used.includes(before[0]))
  repair()
  await trial.within(20, () => trial.used.join() === before.join())
})

test('a node without kube-proxy keeps its addresses for 30 s, and then loses its clients', async () => {
  const trial = await Trial.start(4)
  const node = trial.owners[0]!
  trial.fault('kube-proxy-stopped', [node])
  await trial.expectNoMove(30_000)
  await trial.within(15_500, () => !trial.used.includes(node))
})

for (const kind of ['reboot', 'link-down'] as const)
  test(`after ${kind} a node takes no client back without kube-proxy`, async () => {
    const trial = await Trial.start(4)
    const before = trial.owners
    const repair = trial.fault('kube-proxy-stopped', [before[0]!])
    await trial.during(5000, kind, [before[0]!])
    await trial.world.run(8000)
    assert.ok(!trial.used.includes(before[0]))
    repair()
    await trial.expectOwners(5000, before)
  })

test('nothing moves when kube-proxy stops on all nodes, and starts again on one after another', async () => {
  const trial = await Trial.start(4)
  const repairs = trial.nodes.map(node => trial.fault('kube-proxy-stopped', [node]))
  await trial.expectNoMove(50_000)
  for (const repair of repairs) {
    repair()
    await trial.expectNoMove(6000)
  }
})

test('addresses whose pools were deleted keep one owner, also after a reboot', async () => {
  const trial = await Trial.start(4)
  const node = trial.owners[0]!
  for (const pool of ['layer2', 'bgp']) trial.world.kube.remove(ipAddressPools, named(pool))
  await trial.expectNoMove(2000)
  await trial.during(2000, 'reboot', [node])
  await trial.expectNoMove(QUIET_MS)
  assert.deepEqual([trial.stateOf(node), trial.isAmong(trial.nodes)], ['Starting', true])
})

/** A node whose Node object is deleted and created again moves its clients only once, for as long as that is safe. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { nodeNames } from '../network/plan.ts'
import { servicePlan } from '../setup.ts'
import { QUIET_MS, Trial, WITHOUT_AGENT } from './trial.ts'

const services = Array.from({ length: 16 }, (_, i) => servicePlan(i, i % 2 ? 'arp' : 'ndp', 'Local'))

/** node1 has its Node object again, and is the only one that answers for its addresses. */
async function afterReturn(meanwhile?: (trial: Trial) => Promise<void>): Promise<Trial> {
  const flags = [...WITHOUT_AGENT.flags, '--quiet-takeover=60s']
  const trial = await Trial.start(3, { ...WITHOUT_AGENT, services, flags })
  const { owners, world } = trial
  const register = trial.fault('node-deleted', ['node1'])
  await trial.within(2000, () => trial.isAmong(trial.except('node1')) && trial.isAmong(trial.nodes))
  await world.run(QUIET_MS)
  await meanwhile?.(trial)
  register()
  await trial.expectOwners(2000, owners)
  return trial
}

/** The nodes to which the client sends for the addresses of node1. */
const usedForNode1 = ({ used, owners }: Trial) => new Set(used.filter((_, i) => owners[i] === 'node1'))

for (const [kind, withinMs] of [
  ['reboot', 1000],
  ['node-drained', 1000],
  ['node-hangs', 5000],
] as const)
  test(`clients come back from a successor after ${kind}`, async () => {
    const trial = await afterReturn()
    await trial.world.run(1000)
    assert.ok(usedForNode1(trial).has('node2'))
    trial.fault(kind, ['node2'])
    await trial.within(withinMs, () => !usedForNode1(trial).has('node2'))
  })

test('clients come back at once from a successor that was replaced for a while', async () => {
  const trial = await afterReturn(async one => {
    await one.during(2000, 'node-drained', ['node2'])
    await one.world.run(QUIET_MS)
  })
  await trial.world.run(1000)
  assert.deepEqual(usedForNode1(trial), new Set(['node1', 'node3']))
})

test('clients stay with the nodes that took over until --quiet-takeover has passed', async () => {
  const trial = await afterReturn()
  await trial.throughout(50_000, () => !trial.used.includes('node1'))
  await trial.within(6000, () => trial.used.join() === trial.owners.join())
})

test('clients come back when the node loses the API server', async () => {
  const trial = await afterReturn()
  await trial.throughout(1000, () => !trial.used.includes('node1'))
  trial.fault('api-unreachable', ['node1'])
  await trial.within(45_000, () => trial.used.join() === trial.owners.join())
})

for (const [name, options, drained] of [
  ['in hold-down', { holdDownSeconds: 10 }, []],
  ['drained', {}, ['node2', 'node3']],
] as const)
  test(`a node without a Node object leaves its addresses to restarted speakers that are ${name}`, async () => {
    const trial = await Trial.start(3, options)
    for (const node of drained) trial.fault('node-drained', [node])
    trial.fault('node-deleted', ['node1'])
    for (const node of ['node2', 'node3']) {
      await trial.during(1000, 'speaker-killed', [node])
      await trial.world.run(4000) // kubelet takes up to 3 s
    }
    await trial.throughout(3000, () => trial.isAmong(trial.nodes) && !trial.owners.includes('node1'))
  })

test('a speaker that misses the return of a Node object answers too, and for longer with upstream', async () => {
  async function afterMissedReturn(upstream: readonly string[]): Promise<Trial> {
    const trial = await Trial.start(3, { ...WITHOUT_AGENT, upstream })
    trial.fault('watches-lag', ['node2'])
    await trial.during(21_000, 'node-deleted', ['node3'])
    await trial.world.run(6000)
    trial.fault('api-unreachable', trial.nodes)
    await trial.throughout(20_000, () => trial.owners.includes('node2,node3'))
    return trial
  }
  const ours = await afterMissedReturn([])
  await ours.within(35_000, () => ours.isAmong(ours.nodes))
  const upstream = await afterMissedReturn(nodeNames(3))
  await upstream.throughout(60_000, () => upstream.owners.includes('node2,node3'))
})

/** Random runs have up to seven nodes. These cases have more than a speaker pings or probes at a time. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { plainSetup } from '../setup.ts'
import { Trial } from './trial.ts'

test('with heartbeats filtered to 21 of 24 nodes, all speakers count a node again after its pause', async () => {
  const trial = await Trial.start(24)
  const countsAll = (node: string) => trial.machine(node).speaker!.ours!.parts.membership.members()!.size === 24
  await trial.world.run(4000)
  trial.inject({ id: 0, kind: 'port-closed', port: 'heartbeats', on: trial.nodes, towards: trial.nodes.slice(3) })
  await trial.world.run(15_000)
  // Memberlist drops a paused node. To count again, it must answer a ping of the first three, which doubt all 21.
  for (const node of ['node5', 'node6']) {
    const reconnect = trial.fault('partition', [node], [...trial.except(node), 'client', 'router'])
    await trial.during(3000, 'node-hangs', [node])
    reconnect()
    await trial.within(1000, () => trial.nodes.every(countsAll) && trial.isAmong(trial.nodes))
  }
})

test('both sides of a partition of 20 nodes take all addresses over within a second', async () => {
  const trial = await Trial.start(20)
  const [left, right] = [trial.nodes.slice(0, 10), trial.nodes.slice(10)]
  trial.fault('partition', left, right)
  await trial.within(1000, () => trial.isAmong(left) && trial.isAmong(right))
})

test('clients leave 10 of 20 nodes that hang together, although only eight are probed early', async () => {
  const trial = await Trial.start(20, { ...plainSetup(20, 100), detectionSeconds: 2 })
  const hung = trial.nodes.filter((_, i) => i % 2 === 0)
  trial.fault('node-hangs', hung)
  await trial.within(7000, () => trial.used.every(node => !hung.includes(node!)))
})

test('20 speakers that start together know the MACs of all others, also where gossip misses one', async () => {
  const trial = await Trial.start(20, { seed: 6 })
  for (const node of trial.nodes) {
    const { membership } = trial.machine(node).speaker!.ours!.parts
    const unknown = trial.except(node).filter(other => membership.macsOf!(other).length === 0)
    assert.deepEqual(unknown, [], node)
  }
})

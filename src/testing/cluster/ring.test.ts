/** Faults in a cluster that has been quiet for so long that only neighbors in the ring exchange heartbeats. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Cluster } from './index.ts'
import { play, scenarioOf, withPauses } from './scenario.ts'

const QUIET_MS = 7000

async function quietCluster(speakers: number, majority = false): Promise<Cluster> {
  const cluster = new Cluster({ seed: 3, speakers, majority })
  await cluster.boot()
  await cluster.run(QUIET_MS)
  return cluster
}

for (const speakers of [3, 20])
  test(`each of ${speakers} quiet speakers sends about 6 packets/s; all drop a killed node in 420 ms`, async () => {
    const cluster = await quietCluster(speakers)
    const before = cluster.network.sent
    await cluster.expectNoChange(2000)
    const rate = (cluster.network.sent - before) / 2 / speakers
    assert.ok(rate >= 5 && rate < 7, `${rate} packets a second`)
    const killed = cluster.names[1]!
    cluster.kill(killed)
    await cluster.run(420)
    assert.deepEqual(
      cluster.leaves.map(({ node }) => node),
      Array(speakers - 1).fill(killed),
    )
    assert.deepEqual(cluster.invariants.violations, [])
  })

test('a node that dies together with both its neighbors is dropped in time', async () => {
  const cluster = await quietCluster(8)
  for (const node of cluster.names.slice(2, 5)) cluster.kill(node)
  await cluster.settle(cluster.takeoverMs)
  assert.deepEqual(cluster.invariants.violations, [])
})

for (const majority of [false, true])
  test(`two sides with a ring each notice a partition and its end, majority rule: ${majority}`, async () => {
    const cluster = await quietCluster(9, majority)
    cluster.partition(cluster.names.slice(0, 4))
    await cluster.settle(cluster.takeoverMs)
    await cluster.run(QUIET_MS)
    cluster.heal()
    await cluster.settle()
    assert.deepEqual(cluster.invariants.violations, [])
  })

test('stalls of 200 ms, 1 % loss and a broken path between two neighbors move no address', async () => {
  const cluster = await quietCluster(6)
  cluster.conditions = { loss: 0.01, jitterMs: 5 }
  for (const node of cluster.names) {
    cluster.freeze(node, 200)
    await cluster.expectNoChange(5017)
  }
  cluster.cut([cluster.names[1]!], [cluster.names[2]!])
  await cluster.run(QUIET_MS)
  assert.deepEqual([cluster.leaves, cluster.invariants.violations], [[], []])
})

for (const seed of [1, 2, 3])
  test(`the invariants hold in scenario ${seed} with pauses`, async () => {
    assert.deepEqual((await play(withPauses(scenarioOf(seed)))).violations, [])
  })

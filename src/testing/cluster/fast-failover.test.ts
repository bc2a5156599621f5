/** `--fast-failover` on all speakers, and on some of them as during a rollout. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { TOLERATED } from './actual-state.ts'
import { Cluster } from './index.ts'

/** Heartbeats are back in the ring after this time. */
const QUIET_MS = 4000
const LOSSY = { loss: TOLERATED.loss, jitterMs: 2 }
/** The longest stall that speakers with the flag tolerate of each other, less the delay of packets. */
const SHORT_STALL_MS = 35

async function quietCluster(speakers: number, fastFailover: (node: string) => boolean): Promise<Cluster> {
  const cluster = new Cluster({ seed: 5, speakers, fastFailover })
  await cluster.boot()
  await cluster.run(QUIET_MS)
  return cluster
}

for (const [speakers, withinMs] of [
  [3, 100],
  [10, 100],
  [20, 200],
] as const)
  test(`among ${speakers} speakers, the addresses of a killed node move within ${withinMs} ms`, async () => {
    const cluster = await quietCluster(speakers, () => true)
    const [owner] = cluster.ownership.owners(cluster.ownership.addresses[0]!)
    cluster.kill(owner!)
    await cluster.settle(withinMs)
    assert.deepEqual(cluster.invariants.violations, [])
  })

test('one of two speakers waits for memberlist, because no third one confirms the silence', async () => {
  const cluster = await quietCluster(2, () => true)
  cluster.kill('node-001')
  await cluster.run(100)
  assert.deepEqual(cluster.leaves, [])
  await cluster.settle(900)
  assert.deepEqual(cluster.invariants.violations, [])
})

test('short stalls and 1 % loss move no address', async () => {
  const cluster = await quietCluster(3, () => true)
  cluster.conditions = LOSSY
  for (const node of [...cluster.names, ...cluster.names]) {
    cluster.freeze(node, SHORT_STALL_MS)
    await cluster.expectNoChange(3011)
  }
  assert.deepEqual([cluster.leaves, cluster.invariants.violations], [[], []])
})

test('after a stall that counts as a failure, each address has one owner again within 100 ms', async () => {
  const cluster = await quietCluster(4, node => node !== 'node-000')
  cluster.freeze('node-001', TOLERATED.stallMs + 1)
  await cluster.run(TOLERATED.stallMs)
  assert.equal(cluster.leaves.length, 3)
  await cluster.settle(100)
  assert.deepEqual(cluster.invariants.violations, [])
})

for (const turnsOn of [true, false])
  test(`a rollout that turns the flag ${turnsOn ? 'on' : 'off'} drops no speaker that stalls without it`, async () => {
    const replaced = new Set<string>()
    const hasFlag = (node: string) => replaced.has(node) === turnsOn
    const cluster = await quietCluster(4, hasFlag)
    cluster.conditions = LOSSY
    for (const node of cluster.names) {
      cluster.leave(node)
      await cluster.settle()
      replaced.add(node)
      await cluster.start(node)
      await cluster.settle()
      const leaves = cluster.leaves.length
      const stalling = cluster.names.find(name => !hasFlag(name))
      // The first stall meets the mesh, the second the ring.
      for (let stalls = 0; stalls < 2; stalls++) {
        if (stalling !== undefined) cluster.freeze(stalling, TOLERATED.stallMs)
        await cluster.run(QUIET_MS)
      }
      assert.deepEqual(cluster.leaves.slice(leaves), [])
    }
    assert.deepEqual(cluster.invariants.violations, [])
  })

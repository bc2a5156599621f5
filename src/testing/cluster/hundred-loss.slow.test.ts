/** A hundred speakers on a network with delay and packet loss. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { LEARNED_MS } from './bounds.ts'
import { Cluster } from './index.ts'

test('a hundred speakers: delay, reordering, 10 % loss and changed clocks move no address, a crash does', async () => {
  const cluster = new Cluster({ seed: 5, speakers: 100, learnedMs: LEARNED_MS.troubles })
  const { invariants } = cluster
  cluster.conditions = { delayMs: 20, jitterMs: 30, reorder: 0.05, duplicate: 0.02 }
  await cluster.boot()
  for (const [n, node] of cluster.names.entries()) cluster.jump(node, (n - 50) * 1e6)
  await cluster.expectNoChange(1000)
  assert.deepEqual(invariants.violations, [])
  cluster.conditions = { loss: 0.1, delayMs: 20, jitterMs: 30 }
  await cluster.expectNoChange(1000)
  cluster.kill(cluster.ownership.owners(cluster.ownership.addresses[0]!)[0]!)
  await cluster.settle()
  assert.deepEqual(invariants.violations, [])
})

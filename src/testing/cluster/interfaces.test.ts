/** Nodes whose interfaces lose their link remain members but cannot announce addresses. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Cluster } from './index.ts'

/**
 * Time until other speakers know of a lost link. They learn it by heartbeat; if one is lost, the next follows after 50
 * ms.
 */
const NOTICE_MS = 60

async function running(seed: number): Promise<Cluster> {
  const cluster = new Cluster({ seed, speakers: 8, interfaces: ['eth0', 'eth1'] })
  cluster.conditions = { loss: 0.005, jitterMs: 2 }
  await cluster.boot()
  await cluster.calm()
  cluster.invariants.longest.unanswered = 0
  cluster.invariants.longest.several = 0
  return cluster
}

const ownerOf = (cluster: Cluster, n = 0) => cluster.ownership.owners(cluster.ownership.addresses[n]!)[0]!

for (const seed of [1, 2, 3])
  test(`seed ${seed}: a node without a usable interface loses its addresses at once, until it has one`, async () => {
    const cluster = await running(seed)
    const before = cluster.ownership.addresses.map((_, n) => ownerOf(cluster, n))
    const node = ownerOf(cluster)
    cluster.carrier(node, 'eth0', false)
    await cluster.expectNoChange(500) // one usable interface is enough
    cluster.carrier(node, 'eth1', false)
    await cluster.settle()
    assert.notEqual(ownerOf(cluster), node)
    assert.deepEqual(cluster.ownership.heldBy(node), [])
    assert.ok(cluster.leaves.length === 0, 'the node remains a member')
    cluster.carrier(node, 'eth1', true)
    await cluster.settle()
    assert.deepEqual(
      cluster.ownership.addresses.map((_, n) => ownerOf(cluster, n)),
      before,
    )
    const { unanswered, several } = cluster.invariants.longest
    assert.ok(
      unanswered < NOTICE_MS && several < NOTICE_MS,
      `unanswered for ${unanswered} ms, several for ${several} ms`,
    )
    assert.deepEqual(cluster.invariants.violations, [])
  })

test('with lost interfaces, a crash and a partition, the nodes with a usable interface own all addresses', async () => {
  const cluster = await running(4)
  for (const round of [0, 1, 2]) {
    cluster.carrier(ownerOf(cluster, round), 'eth0', false)
    cluster.carrier(ownerOf(cluster, round), 'eth1', false)
    await cluster.settle()
  }
  cluster.kill(ownerOf(cluster))
  await cluster.settle()
  cluster.partition(cluster.names.slice(0, 4))
  await cluster.settle()
  cluster.heal()
  await cluster.settle()
  for (const node of cluster.names) {
    if (cluster.actual.life(node) !== 'announcing') continue
    cluster.carrier(node, 'eth1', true)
    await cluster.settle()
  }
  assert.deepEqual(cluster.invariants.violations, [])
})

test('without any usable interface no node answers, and the first node with one answers for all', async () => {
  const cluster = await running(5)
  for (const node of cluster.names) for (const name of ['eth0', 'eth1']) cluster.carrier(node, name, false)
  await cluster.run(500)
  assert.deepEqual(
    cluster.names.flatMap(node => cluster.ownership.heldBy(node)),
    [],
  )
  cluster.carrier('node-005', 'eth0', true)
  await cluster.run(NOTICE_MS)
  assert.equal(cluster.expectation.wrongOwner(), undefined)
  assert.equal(cluster.ownership.heldBy('node-005').length, 16)
})

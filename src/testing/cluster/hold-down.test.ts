/** `--hold-down` with many speakers: a returning node is held, and all speakers agree on that. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Cluster } from './index.ts'

const HOLD_MS = 10_000

async function stableCluster(seed = 1): Promise<Cluster> {
  const cluster = new Cluster({ seed, speakers: 8, holdDownMs: HOLD_MS })
  cluster.conditions = { loss: 0.005, jitterMs: 2 }
  await cluster.boot()
  assert.deepEqual(heldIn(cluster), [], 'no node is held after a common start')
  await cluster.run(HOLD_MS)
  return cluster
}

/** The held nodes, on which all speakers must agree. */
function heldIn(cluster: Cluster): string[] {
  const seen = new Set(cluster.actual.announcing.map(node => cluster.machine(node).held.join()))
  assert.equal(seen.size, 1, `speakers disagree: ${[...seen].join(' and ')}`)
  return [...seen][0]!.split(',').filter(node => node !== '')
}

const ownersOf = (cluster: Cluster) => cluster.ownership.addresses.map(ip => cluster.ownership.owners(ip).join())
const ownerOfFirst = (cluster: Cluster) => cluster.ownership.owners(cluster.ownership.addresses[0]!)[0]!

for (const end of ['kill', 'crash', 'leave'] as const)
  test(`a node that returns after a ${end} takes its addresses back after the hold-down period`, async () => {
    for (const seed of [1, 2, 3]) {
      const cluster = await stableCluster(seed)
      const before = ownersOf(cluster)
      const node = ownerOfFirst(cluster)
      cluster[end](node)
      await cluster.run(2000)
      const meanwhile = ownersOf(cluster)
      assert.notDeepEqual(meanwhile, before)
      const changes = cluster.ownership.changes.length
      await cluster.start(node)
      await cluster.run(HOLD_MS - 500)
      assert.deepEqual(heldIn(cluster), [node])
      assert.equal(cluster.ownership.changes.length, changes, 'no address moved')
      cluster.invariants.longest.several = 0
      await cluster.run(2500)
      assert.deepEqual(heldIn(cluster), [])
      // Heartbeats tell the others within 50 ms, or 100 ms if a packet is lost. Gossip would take about 200 ms.
      assert.ok(cluster.invariants.longest.several < 110, `${cluster.invariants.longest.several} ms`)
      assert.deepEqual(ownersOf(cluster), before)
      assert.deepEqual(cluster.invariants.violations, [])
    }
  })

test('repeated restarts move each address once, and back after the last one', async () => {
  const cluster = await stableCluster()
  const node = ownerOfFirst(cluster)
  for (let round = 0; round < 5; round++) {
    cluster.crash(node)
    await cluster.run(2000)
    if (round === 0) assert.notEqual(ownerOfFirst(cluster), node)
    const changes = cluster.ownership.changes.length
    await cluster.start(node)
    await cluster.run(3000)
    assert.equal(cluster.ownership.changes.length, changes, `round ${round}`)
  }
  // A speaker does not know of earlier restarts, so the period begins with the last start.
  await cluster.run(HOLD_MS - 3000 - 500)
  assert.deepEqual(heldIn(cluster), [node])
  await cluster.run(1000)
  assert.deepEqual([heldIn(cluster), ownerOfFirst(cluster)], [[], node])
  assert.deepEqual(cluster.invariants.violations, [])
})

test('after a common restart no node is held', async () => {
  const cluster = await stableCluster()
  const before = ownersOf(cluster)
  for (const node of cluster.names) cluster.kill(node)
  await cluster.run(15_000)
  for (const node of cluster.names) await cluster.start(node)
  await cluster.settle()
  assert.deepEqual(heldIn(cluster), [])
  assert.deepEqual(ownersOf(cluster), before)
})

test('a held node takes over if no other node is left', async () => {
  const cluster = new Cluster({ seed: 1, speakers: 3, holdDownMs: 2 * HOLD_MS })
  await cluster.boot()
  await cluster.run(2 * HOLD_MS)
  const [back, ...others] = cluster.names as [string, ...string[]]
  cluster.kill(back)
  await cluster.run(2000)
  await cluster.start(back)
  await cluster.run(1000)
  assert.deepEqual(heldIn(cluster), [back])
  for (const node of others) cluster.kill(node)
  await cluster.run(10_000)
  assert.deepEqual(heldIn(cluster), [back])
  assert.deepEqual(new Set(ownersOf(cluster)), new Set([back]))
})

for (const [speakers, expected] of [
  [3, ['node-000']],
  [2, []],
] as const)
  test(`one of ${speakers} nodes returns, and is held only beside nodes that were not alone`, async () => {
    const cluster = new Cluster({ seed: 1, speakers, holdDownMs: HOLD_MS })
    await cluster.boot()
    await cluster.run(HOLD_MS)
    cluster.partition(['node-000'])
    await cluster.run(15_000)
    cluster.heal()
    await cluster.run(3000)
    assert.deepEqual(heldIn(cluster), expected)
  })

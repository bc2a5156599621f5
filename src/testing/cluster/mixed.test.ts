/** Clusters with speakers of upstream and of this project: all must elect the same owners. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Cluster, type ClusterOptions } from './index.ts'

async function mixed(change: Partial<ClusterOptions> = {}): Promise<Cluster> {
  const cluster = new Cluster({ seed: 1, speakers: 6, upstreamSpeakers: 3, ...change })
  cluster.conditions = { loss: 0.005, jitterMs: 2 }
  await cluster.boot()
  await cluster.calm()
  assert.deepEqual(cluster.invariants.violations, [])
  return cluster
}

const [OURS, THEIRS] = ['node-001', 'node-002']
/** Gossip can miss a member. Between upstream's speakers only the next push/pull makes up for it. */
const PUSH_PULL_MS = 33_000

for (const seed of [1, 2, 3])
  test(`seed ${seed}: all speakers agree on one owner after crashes, stops and restarts of both kinds`, async () => {
    const cluster = await mixed({ seed })
    for (const node of [OURS, THEIRS])
      for (const end of ['kill', 'crash', 'leave'] as const) {
        cluster.invariants.longest.unanswered = 0
        cluster[end](node)
        await cluster.settle()
        if (node === THEIRS && end === 'kill')
          assert.ok(
            cluster.invariants.longest.unanswered > 5000,
            "an upstream speaker is dropped only after upstream's timeout",
          )
        await cluster.start(node)
        await cluster.settle(node === THEIRS ? PUSH_PULL_MS : undefined)
        await cluster.calm()
      }
    assert.deepEqual(cluster.invariants.violations, [])
  })

test('upstream speakers, which send no heartbeats, are not dropped: no address moves for a minute', async () => {
  const cluster = await mixed()
  await cluster.expectNoChange(60_000)
  assert.deepEqual(cluster.invariants.violations, [])
})

test('an upstream speaker that restarts within two seconds is never dropped', async () => {
  const cluster = await mixed()
  cluster.crash(THEIRS)
  await cluster.run(1700)
  await cluster.start(THEIRS)
  await cluster.run(30_000)
  assert.deepEqual(cluster.leaves, [])
  assert.equal(cluster.wrong(), undefined)
  assert.deepEqual(cluster.invariants.violations, [])
})

test('takeovers work with a single speaker of either kind', async () => {
  for (const [speakers, upstreamSpeakers] of [
    [3, 1],
    [4, 2],
    [2, 1],
  ] as const) {
    const cluster = await mixed({ speakers, upstreamSpeakers })
    cluster.kill('node-000')
    await cluster.settle()
    await cluster.start('node-000')
    await cluster.settle()
    cluster.kill('node-001')
    await cluster.settle()
    assert.deepEqual(cluster.invariants.violations, [], `${upstreamSpeakers} of ${speakers}`)
  }
})

/** Separates both kinds of speaker, heals the partition, and expects that all agree within the time. */
async function partitionAndHeal(cluster: Cluster, withinMs: number): Promise<void> {
  cluster.partition(cluster.names.filter(node => cluster.isUpstream(node)))
  await cluster.settle()
  cluster.heal()
  await cluster.settle(withinMs)
}

for (const seed of [1, 2, 3])
  test(`seed ${seed}: two seconds after a partition between both kinds of speaker heals, all agree`, async () => {
    const cluster = await mixed({ seed })
    cluster.conditions = { jitterMs: 2 } // no packet loss
    await partitionAndHeal(cluster, 2000)
    assert.deepEqual(cluster.invariants.violations, [])
  })

for (const seed of [1, 31])
  test(`seed ${seed}: after a lost packet an upstream speaker agrees at its next push/pull, within 30 s`, async () => {
    const cluster = await mixed({ seed })
    await partitionAndHeal(cluster, PUSH_PULL_MS)
    assert.equal(cluster.wrong(), undefined) // before that, it may answer in addition to the owner
  })

test("a node without a usable interface stays the owner, because upstream's speakers ignore interfaces", async () => {
  const cluster = await mixed({ interfaces: ['eth0'] })
  const owners = cluster.ownership.addresses.map(ip => cluster.ownership.owners(ip).join())
  const [node] = owners.filter(owner => !cluster.isUpstream(owner))
  const changes = cluster.ownership.changes.length
  cluster.carrier(node!, 'eth0', false)
  await cluster.run(5000)
  const after = cluster.ownership.changes.slice(changes).filter(({ gains }) => gains)
  assert.deepEqual(after, [], 'no other node takes its addresses over')
})

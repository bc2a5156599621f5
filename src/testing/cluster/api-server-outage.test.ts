/**
 * Some speakers have lost the API server while others follow a new configuration. One node must answer for each
 * address.
 */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Cluster } from './index.ts'
import { putConfig } from './objects.ts'

/** A speaker reacts to an outage after 5 s and to a second owner after 10 s, and checks four addresses per second. */
const AGREEMENT_MS = 20_000
const [FIRST, SECOND, LAST] = ['node-001', 'node-002', 'node-007'] as const

async function running(...owners: readonly string[]): Promise<Cluster> {
  const cluster = new Cluster({ seed: 1, speakers: 8, loadsConfig: true })
  cluster.conditions = { loss: 0.005, jitterMs: 2 }
  await cluster.boot()
  if (owners.length > 0) putConfig(cluster.kube, ...owners)
  await cluster.run(2000)
  await cluster.calm()
  cluster.invariants.violations.splice(0)
  return cluster
}

const owners = (cluster: Cluster) =>
  cluster.ownership.addresses.map(address => cluster.ownership.owners(address).join())
const all = (cluster: Cluster, node: string) => cluster.ownership.addresses.map(() => node)
const unanswered = (cluster: Cluster) => cluster.invariants.violations.filter(text => text.includes('no node answered'))

test('a speaker without the API server releases its addresses to nodes that a new configuration selects', async () => {
  const cluster = await running(FIRST)
  cluster.cutOffApiServer(FIRST)
  await cluster.run(AGREEMENT_MS)
  assert.deepEqual(owners(cluster), all(cluster, FIRST), 'the outage alone moves no address')
  putConfig(cluster.kube, LAST)
  await cluster.run(AGREEMENT_MS)
  assert.deepEqual(owners(cluster), all(cluster, LAST))
  await cluster.run(AGREEMENT_MS)
  assert.deepEqual(owners(cluster), all(cluster, LAST))
  assert.deepEqual(unanswered(cluster), [])
  cluster.cutOffApiServer(FIRST, false)
  await cluster.run(AGREEMENT_MS)
  assert.deepEqual(
    owners(cluster),
    all(cluster, LAST),
    'with the API server back, the speaker follows the new configuration',
  )
  assert.deepEqual(unanswered(cluster), [])
})

test('a speaker without the API server takes its addresses back if the new owner fails and no other may', async () => {
  const cluster = await running(FIRST)
  cluster.cutOffApiServer(FIRST)
  putConfig(cluster.kube, LAST)
  await cluster.run(AGREEMENT_MS)
  assert.deepEqual(owners(cluster), all(cluster, LAST))
  cluster.kill(LAST)
  await cluster.run(cluster.takeoverMs)
  assert.deepEqual(owners(cluster), all(cluster, FIRST))
  assert.deepEqual(unanswered(cluster), [])
})

test('one node answers after the new owner fails and another node takes over', async () => {
  const cluster = await running(FIRST)
  cluster.cutOffApiServer(FIRST)
  putConfig(cluster.kube, SECOND, LAST)
  await cluster.run(AGREEMENT_MS)
  cluster.kill(LAST)
  await cluster.run(AGREEMENT_MS)
  assert.deepEqual(owners(cluster), all(cluster, SECOND))
  assert.deepEqual(unanswered(cluster), [])
})

test('a speaker without the API server takes its addresses back within 3 s of being selected again', async () => {
  const cluster = await running(FIRST)
  cluster.cutOffApiServer(FIRST)
  putConfig(cluster.kube, LAST)
  await cluster.run(AGREEMENT_MS)
  assert.deepEqual(owners(cluster), all(cluster, LAST))
  const selectedMs = cluster.now
  putConfig(cluster.kube, FIRST)
  await cluster.run(AGREEMENT_MS)
  const gains = cluster.ownership.changes.filter(({ atMs, gains }) => gains && atMs >= selectedMs)
  const lastMs = gains.at(-1)!.atMs - selectedMs
  assert.ok(lastMs < 3000, `${lastMs} ms`)
  assert.notDeepEqual(unanswered(cluster), [], 'the other tests rely on this message')
  assert.deepEqual(owners(cluster), all(cluster, FIRST))
})

test('two speakers that have lost the API server at different times agree on one owner', async () => {
  const cluster = await running(SECOND)
  cluster.cutOffApiServer(SECOND)
  putConfig(cluster.kube, FIRST)
  await cluster.run(1000)
  cluster.cutOffApiServer(FIRST)
  await cluster.run(AGREEMENT_MS)
  assert.deepEqual(owners(cluster), all(cluster, FIRST))
  await cluster.run(AGREEMENT_MS)
  assert.deepEqual(owners(cluster), all(cluster, FIRST))
  assert.deepEqual(unanswered(cluster), [])
})

test('while no speaker reaches the API server, the owners are the same before and after a partition', async () => {
  const cluster = await running()
  const before = owners(cluster)
  for (const node of cluster.names) cluster.cutOffApiServer(node)
  await cluster.run(AGREEMENT_MS)
  assert.deepEqual(owners(cluster), before)
  cluster.partition([before[0]!])
  await cluster.run(5000)
  cluster.heal()
  await cluster.settle()
  await cluster.expectNoChange(AGREEMENT_MS)
  assert.deepEqual(owners(cluster), before)
  assert.deepEqual(cluster.invariants.violations, [])
})

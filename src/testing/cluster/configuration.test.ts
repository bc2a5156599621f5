/** Some speakers cannot load a new configuration completely while others can. One node must answer for each address. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { bgpPeers, ipAddressPools, nodes, secrets } from '../../api/index.ts'
import { Cluster } from './index.ts'
import { HOSTNAME, NAMESPACE, putConfig, putNode } from './objects.ts'

const WITHIN_MS = 2000
const PASSWORD = { name: 'password', namespace: NAMESPACE }

async function running(): Promise<Cluster> {
  const cluster = new Cluster({ seed: 1, speakers: 8, loadsConfig: true })
  cluster.conditions = { loss: 0.005, jitterMs: 2 }
  await cluster.boot()
  await cluster.calm()
  assert.deepEqual(cluster.invariants.violations, [])
  return cluster
}

const owners = (cluster: Cluster) =>
  cluster.ownership.addresses.map(address => cluster.ownership.owners(address).join())

/** Checks the owners after `WITHIN_MS`, and again after the same time. */
async function expectOwners(cluster: Cluster, expected: readonly string[]): Promise<void> {
  await cluster.run(WITHIN_MS)
  assert.deepEqual(owners(cluster), expected)
  await cluster.run(WITHIN_MS)
  assert.deepEqual(owners(cluster), expected)
}

const all = (cluster: Cluster, node: string) => cluster.ownership.addresses.map(() => node)

test('speakers without the Secret of their BGP peer still follow new L2Advertisements', async () => {
  const cluster = await running()
  const { kube } = cluster
  const [first, second, last] = ['node-001', 'node-002', 'node-007']
  kube.put(secrets, { metadata: PASSWORD, type: 'kubernetes.io/basic-auth', data: { password: btoa('secret') } })
  const nodeSelectors = [first, second].map(name => ({ matchLabels: { [HOSTNAME]: name } }))
  const passwordSecret = { name: PASSWORD.name }
  const spec = { myASN: 64512, peerASN: 64513, peerAddress: '10.1.0.1', passwordSecret, nodeSelectors }
  kube.put(bgpPeers, { metadata: { name: 'tor', namespace: NAMESPACE }, spec })
  putConfig(kube, first)
  await expectOwners(cluster, all(cluster, first))
  kube.remove(secrets, PASSWORD)
  putConfig(kube, last)
  await expectOwners(cluster, all(cluster, last))
  putConfig(kube, second)
  await expectOwners(cluster, all(cluster, second))
})

test('a node without a Node object loses its addresses, and gets them back with it', async () => {
  const cluster = await running()
  const before = owners(cluster)
  const owner = before[0]!
  cluster.kube.remove(nodes, { name: owner })
  await cluster.run(WITHIN_MS)
  const meanwhile = owners(cluster)
  assert.ok(
    meanwhile.every(names => cluster.names.includes(names) && names !== owner),
    meanwhile.join(' '),
  )
  putNode(cluster.kube, cluster.names.indexOf(owner))
  await expectOwners(cluster, before)
})

test('addresses whose pool was deleted keep one owner, also after a crash, until the next configuration', async () => {
  const cluster = await running()
  const before = owners(cluster)
  cluster.kube.remove(ipAddressPools, { name: 'p', namespace: NAMESPACE })
  await expectOwners(cluster, before)
  cluster.kill(before[0]!)
  await cluster.settle()
  assert.equal(cluster.expectation.wrongOwner(), undefined)
  await cluster.start(before[0]!)
  await cluster.run(WITHIN_MS)
  assert.equal(cluster.actual.life(before[0]!), 'starting', 'without the pool a new speaker announces nothing')
  assert.equal(cluster.expectation.wrongOwner(), undefined)
  putConfig(cluster.kube, 'node-003')
  await expectOwners(cluster, all(cluster, 'node-003'))
})

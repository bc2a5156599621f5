/** kube-proxy fails and nodes are drained: each address keeps one owner, and clients follow it. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { GRACE_MS } from '../../control/speaker/forwarding/index.ts'
import { NOTICE_MS } from './bounds.ts'
import { ENTRY_MS } from './clients.ts'
import { Cluster, type ClusterOptions } from './index.ts'

const NODE = 'node-001'

async function running(options: Partial<ClusterOptions> = {}): Promise<Cluster> {
  const cluster = new Cluster({ seed: 1, speakers: 4, ...options })
  await cluster.boot()
  await cluster.calm()
  assert.notDeepEqual(cluster.ownership.heldBy(NODE), [])
  return cluster
}

async function expectRecovery(cluster: Cluster): Promise<void> {
  await cluster.settle()
  await cluster.expectClientsServed()
  assert.deepEqual(cluster.invariants.violations, [])
}

/** Fails if any node gains or loses an address meanwhile. */
async function withoutMoves(cluster: Cluster, act: () => Promise<void>): Promise<void> {
  const before = cluster.ownership.changes.length
  await act()
  assert.deepEqual(cluster.ownership.changes.slice(before), [])
  assert.deepEqual(cluster.invariants.violations, [])
}

test('addresses and clients leave a drained node and return, and each address is always answered', async () => {
  const cluster = await running()
  const own = cluster.ownership.heldBy(NODE)
  cluster.invariants.longest.unanswered = 0
  cluster.health.drain(NODE)
  await expectRecovery(cluster)
  assert.deepEqual(cluster.ownership.heldBy(NODE), [])
  cluster.health.drain(NODE, false)
  await expectRecovery(cluster)
  for (const address of own) assert.equal(cluster.neighbors.clients.entryOf('node-000', address), NODE)
  assert.equal(cluster.invariants.longest.unanswered, 0)
})

test('a node whose kube-proxy is down keeps its addresses for the grace period, then clients leave it', async () => {
  const cluster = await running()
  cluster.health.stopProxy(NODE, 'rules are gone')
  await withoutMoves(cluster, () => cluster.run(GRACE_MS))
  assert.match(cluster.neighbors.clients.misled(cluster.health, cluster.names) ?? '', /node-001, which cannot serve/)
  await cluster.settle(NOTICE_MS - GRACE_MS)
  await expectRecovery(cluster)
  assert.deepEqual(cluster.ownership.heldBy(NODE), [])
})

test('a node that lost kube-proxy while it was cut off takes no address back', async () => {
  const cluster = await running()
  cluster.partition([NODE])
  await cluster.settle()
  cluster.health.stopProxy(NODE, 'rules are gone')
  const before = cluster.ownership.changes.length
  cluster.heal()
  await expectRecovery(cluster)
  assert.deepEqual(cluster.ownership.heldBy(NODE), [])
  const elsewhere = cluster.ownership.changes.slice(before).filter(({ node }) => node !== NODE)
  assert.deepEqual(elsewhere, [])
})

test('after a reboot a node takes no address until kube-proxy has synced, although its port answers 200', async () => {
  const cluster = await running()
  cluster.kill(NODE)
  await expectRecovery(cluster)
  await withoutMoves(cluster, async () => {
    await cluster.start(NODE, undefined, 4000)
    await cluster.run(3999)
  })
  await expectRecovery(cluster)
  assert.notDeepEqual(cluster.ownership.heldBy(NODE), [])
})

test('nothing moves when kube-proxy stops on all nodes, and starts again on one after another', async () => {
  const cluster = await running()
  await withoutMoves(cluster, async () => {
    for (const node of cluster.names) cluster.health.stopProxy(node, 'rules stay')
    await cluster.run(NOTICE_MS + 5000)
    for (const node of cluster.names) {
      cluster.health.startProxy(node, 1000)
      await cluster.run(6000)
    }
  })
})

test('a cluster without kube-proxy elects as one with it, and as quickly', async () => {
  const [plain, usual] = [await running({ kubeProxy: false }), await running()]
  const ownersIn = ({ ownership }: Cluster) => ownership.addresses.map(address => ownership.owners(address).join())
  assert.deepEqual(ownersIn(plain), ownersIn(usual))
  await withoutMoves(plain, () => plain.run(NOTICE_MS))
  plain.kill(NODE)
  await plain.settle(700)
  await plain.start(NODE)
  await plain.settle(700)
  await expectRecovery(plain)
  assert.deepEqual(ownersIn(plain), ownersIn(usual))
})

const OLDER: Record<string, Partial<ClusterOptions>> = {
  "upstream's speaker": { upstreamSpeakers: 1 },
  'a speaker that publishes no report': { earlierRelease: node => node === 'node-000' },
}

for (const [older, options] of Object.entries(OLDER))
  test(`beside ${older} neither a drain nor kube-proxy moves an address, and no second owner lasts`, async () => {
    const cluster = await running(options)
    await withoutMoves(cluster, async () => {
      cluster.health.drain('node-002')
      cluster.health.stopProxy(NODE, 'rules are gone')
      await cluster.run(NOTICE_MS)
    })
    cluster.kill('node-000')
    await expectRecovery(cluster)
    assert.equal(cluster.ownership.heldBy('node-003').length, 16, 'without it the rules apply')
    await cluster.start('node-000')
    await cluster.settle()
    assert.notDeepEqual(cluster.ownership.heldBy(NODE), [])
    assert.deepEqual(cluster.invariants.violations, [])
  })

test('a client that has missed all announcements finds the new owner when its entry expires', async () => {
  const cluster = await running()
  const [address] = cluster.ownership.heldBy(NODE)
  const entry = () => cluster.neighbors.clients.entryOf('node-000', address!)
  cluster.neighbors.clients.announced = () => {}
  cluster.kill(NODE)
  await cluster.settle()
  await cluster.expectClientsServed()
  assert.match(cluster.invariants.violations.join(), /node-001, which cannot serve/)
  await cluster.run(ENTRY_MS)
  assert.deepEqual([entry()], cluster.ownership.owners(address!))
})

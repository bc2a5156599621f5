/**
 * After a fault has ended, clients send to the owner of each address again, also if the owner never lost it in its own
 * view.
 */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Cluster } from './index.ts'

const NODE = 0
/** For speakers to find each other again, and to announce. */
const AFTERWARDS_MS = 4000

async function booted(heartbeats: boolean, speakers = 3): Promise<Cluster> {
  const cluster = new Cluster({ seed: 1, speakers, heartbeats })
  await cluster.boot()
  await cluster.run(5000) // until the repetitions of the first announcements have ended
  return cluster
}

/** Addresses for which a client beside the last node has learned another node than the owner. */
function misled(cluster: Cluster): string[] {
  const { ownership, neighbors, names } = cluster
  return ownership.addresses.filter(ip => neighbors.clients.entryOf(names.at(-1)!, ip) !== ownership.owners(ip).join())
}

const FAULTS: Record<string, (cluster: Cluster, node: string, ms: number) => void> = {
  'was cut off': (cluster, node) => cluster.partition([node]),
  'could not send': (cluster, node) => cluster.oneWay(node, 'sendsNothing'),
  'could not receive': (cluster, node) => cluster.oneWay(node, 'receivesNothing'),
  'was frozen': (cluster, node, ms) => cluster.freeze(node, ms),
}

const CASES = [
  { heartbeats: true, speakers: 3, ms: 600 },
  { heartbeats: true, speakers: 3, ms: 12_000 },
  { heartbeats: true, speakers: 2, ms: 12_000 },
  { heartbeats: false, speakers: 3, ms: 12_000 },
]

for (const [fault, begin] of Object.entries(FAULTS))
  for (const { heartbeats, speakers, ms } of CASES)
    test(`clients return after one of ${speakers} nodes ${fault} for ${ms} ms, heartbeats: ${heartbeats}`, async () => {
      const cluster = await booted(heartbeats, speakers)
      begin(cluster, cluster.names[NODE]!, ms)
      await cluster.run(ms)
      cluster.heal()
      await cluster.run(AFTERWARDS_MS)
      assert.deepEqual(misled(cluster), [])
    })

test('clients return to the owners after a speaker restarted while it was cut off', async () => {
  const cluster = await booted(true)
  const node = cluster.names[NODE]!
  cluster.leave(node)
  await cluster.run(2000)
  cluster.partition([node])
  await cluster.start(node)
  await cluster.run(8000)
  cluster.heal()
  await cluster.run(AFTERWARDS_MS)
  assert.deepEqual(misled(cluster), [])
})

for (const heartbeats of [true, false])
  for (const end of ['leave', 'crash'] as const)
    test(`nothing is reannounced when speakers ${end} and start one by one, heartbeats: ${heartbeats}`, async () => {
      const cluster = await booted(heartbeats)
      const before = cluster.neighbors.reannounced
      for (const node of cluster.names) {
        cluster[end](node)
        await cluster.run(1500)
        await cluster.start(node)
        await cluster.run(1500)
      }
      await cluster.run(AFTERWARDS_MS)
      assert.equal(cluster.neighbors.reannounced, before)
    })

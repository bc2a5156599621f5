/** The owner of an address lacks the API server for minutes. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { boundMs } from '../../framework/guarantees/bounds.ts'
import { check } from '../../framework/guarantees/index.ts'
import { type Incident, oneIncident } from '../incidents.ts'
import { DEFAULT_OPTIONS, HIGH_AVAILABILITY, type Setup, servicePlan } from '../setup.ts'
import { simulate } from '../simulate.ts'
import { Trial } from './trial.ts'

const LONG_MS = boundMs('given-up') + 2 * boundMs('served')

const podsAreReplaced: Incident = ({ owner, setup }) => {
  const [before, after] = setup.nodes.filter(node => node !== owner)
  return [
    { kind: 'pods-move', on: [before!], beginMs: 0, endMs: 10_000 },
    { kind: 'api-unreachable', on: [owner], beginMs: 5000, endMs: LONG_MS },
    { kind: 'pods-move', on: [after!], beginMs: 11_000, endMs: LONG_MS },
  ]
}

for (const [name, options] of Object.entries({ defaults: DEFAULT_OPTIONS, 'high availability': HIGH_AVAILABILITY }))
  test(`the guarantees hold when the Pods are replaced, with ${name}`, async () => {
    const history = await simulate(oneIncident(1, podsAreReplaced, options, true))
    assert.deepEqual(check(history).violations, [])
  })

async function start(change: Partial<Setup> = {}) {
  const services = [servicePlan(0, 'arp', 'Cluster'), servicePlan(1, 'bgp', 'Cluster')]
  const trial = await Trial.start(3, { services, bgpNodes: ['node1', 'node2', 'node3'], ...change })
  const hops = () => trial.router.bestHops(services[1]!.addresses[0]!).toSorted()
  const place = (node: string) => {
    for (const { app } of services) trial.controlPlane.place(app, [node])
  }
  return { trial, owner: trial.owners[0]!, hops, place }
}

test('address and route leave the node and return, also in a cluster without kube-proxy', async () => {
  const { trial, owner, hops } = await start({ hasHealthPort: false })
  const repair = trial.fault('api-unreachable', [owner])
  await trial.expectNoMove(boundMs('short-loss'))
  await trial.world.run(boundMs('given-up') - boundMs('short-loss'))
  assert.notEqual(trial.used[0], owner)
  assert.deepEqual([trial.owners, hops()], [trial.used, trial.except(owner)])
  repair()
  await trial.world.run(boundMs('recovered'))
  assert.deepEqual([trial.owners, hops()], [[owner], trial.nodes])
})

test('a general loss moves nothing, although the owner notices it first and recovers last', async () => {
  const { trial, owner, hops } = await start()
  const repairOwner = trial.fault('api-unreachable', [owner])
  const repairOthers = trial.fault('api-unreachable', trial.except(owner))
  trial.machine(owner).speaker!.api.reconnect()
  await trial.expectNoMove(LONG_MS)
  assert.deepEqual(hops(), trial.nodes)
  repairOthers()
  await trial.world.run(20_000)
  repairOwner()
  await trial.world.run(20_000)
  assert.deepEqual([trial.owners, trial.count('apiServerLost')], [[owner], 0])
})

test('the node keeps a Service whose only Pod it has, until another node answers', async () => {
  const { trial, owner, hops, place } = await start()
  place(owner)
  await trial.world.run(1000)
  trial.fault('api-unreachable', [owner])
  await trial.expectNoMove(LONG_MS)
  assert.deepEqual(hops(), [owner])
  place(trial.except(owner)[0]!)
  await trial.within(boundMs('one-owner-outdated'), () => trial.except(owner).includes(trial.owners[0]!))
})

test('address and route return to the node when the other nodes lose their Pods', async () => {
  const { trial, owner, hops, place } = await start()
  trial.fault('api-unreachable', [owner])
  await trial.world.run(LONG_MS)
  assert.ok(trial.except(owner).includes(trial.owners[0]!))
  place(owner)
  await trial.expectOwners(boundMs('served'), owner)
  await trial.within(boundMs('served'), () => hops().join() === owner)
})

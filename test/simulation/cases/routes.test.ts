/** Which nodes a BGP router has routes from. */
import { test } from 'node:test'
import { bgpPeers } from '../../../src/api/index.ts'
import { peerObject } from '../kubernetes/objects.ts'
import { Router } from '../router.ts'
import { type ServicePlan, servicePlan } from '../setup.ts'
import { Trial } from './trial.ts'

const NODES = ['node1', 'node2', 'node3']
const LOCAL = servicePlan(0, 'bgp', 'Local')
const CLUSTER = servicePlan(0, 'bgp', 'Cluster')

const nextHops = (trial: Trial) => trial.router.nextHops(CLUSTER.addresses[0]!)

/** A cluster with a second router, which has a session only with node1. */
async function withRouterOfNode1(service: ServicePlan) {
  const trial = await Trial.start(3, { services: [service], bgpNodes: NODES })
  const second = new Router(trial.world, 'client')
  const hasRoute = () => second.nextHops(service.addresses[0]!).includes('node1')
  trial.world.kube.put(bgpPeers, peerObject('client', ['node1']))
  await trial.within(3000, hasRoute)
  return { trial, hasRoute }
}

test('a node without kube-proxy keeps its route on a router that has no other', async () => {
  const { trial, hasRoute } = await withRouterOfNode1(CLUSTER)
  trial.fault('kube-proxy-stopped', ['node1'])
  await trial.throughout(45_000, hasRoute)
})

test('a node whose only Pod is terminating keeps its route for 2 s, so that the router can move first', async () => {
  const trial = await Trial.start(3, { services: [LOCAL], bgpNodes: NODES })
  trial.terminatePod(LOCAL, 'node1')
  await trial.throughout(1900, () => nextHops(trial).includes('node1'))
  await trial.within(300, () => nextHops(trial).join() === 'node2,node3')
})

test('a node whose only Pod is terminating keeps its route until another node has a session', async () => {
  const trial = await Trial.start(3, { services: [LOCAL], bgpNodes: NODES })
  const repair = trial.fault('partition', ['node2', 'node3'], ['router'])
  await trial.within(15_000, () => nextHops(trial).join() === 'node1')
  await trial.throughout(5000, () => nextHops(trial).join() === 'node1')
  trial.terminatePod(LOCAL, 'node1')
  await trial.throughout(10_000, () => nextHops(trial).includes('node1'))
  repair()
  await trial.within(20_000, () => nextHops(trial).join() === 'node2,node3')
})

test('a node whose only Pod is terminating keeps its route on a router that has no other', async () => {
  const { trial, hasRoute } = await withRouterOfNode1(LOCAL)
  trial.terminatePod(LOCAL, 'node1')
  await trial.throughout(10_000, hasRoute)
})

test("a node whose only Pod is terminating does not rely on the sessions of upstream's speakers", async () => {
  const trial = await Trial.start(3, { services: [LOCAL], bgpNodes: NODES, upstream: ['node2', 'node3'] })
  trial.terminatePod(LOCAL, 'node1')
  await trial.throughout(10_000, () => nextHops(trial).join() === 'node1')
})

test('a router that is down for all nodes does not keep the route to a terminating Pod', async () => {
  const trial = await Trial.start(3, { services: [LOCAL], bgpNodes: NODES })
  trial.world.kube.put(bgpPeers, peerObject('client', NODES))
  trial.terminatePod(LOCAL, 'node1')
  await trial.within(2200, () => nextHops(trial).join() === 'node2,node3')
  await trial.throughout(10_000, () => nextHops(trial).join() === 'node2,node3')
})

test('a rollout waits for a speaker that has no session yet', async () => {
  const trial = await Trial.start(3, { services: [CLUSTER], bgpNodes: NODES })
  trial.fault('partition', ['node1'], ['router'])
  trial.fault('rollout')
  await trial.throughout(10_000, () => nextHops(trial).includes('node2'))
})

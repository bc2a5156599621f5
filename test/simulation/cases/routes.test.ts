/** Which nodes a BGP router has routes from. */
import { test } from 'node:test'
import { bgpPeers } from '../../../src/api/index.ts'
import { peerObject } from '../kubernetes/objects.ts'
import { Router } from '../router.ts'
import { servicePlan } from '../setup.ts'
import { Trial } from './trial.ts'

const NODES = ['node1', 'node2', 'node3']
const LOCAL = servicePlan(0, 'bgp', 'Local')
const CLUSTER = servicePlan(0, 'bgp', 'Cluster')

const nextHops = (trial: Trial) => trial.router.nextHops(CLUSTER.addresses[0]!)

test('a node without kube-proxy keeps its route on a router that has no other', async () => {
  const trial = await Trial.start(3, { services: [CLUSTER], bgpNodes: NODES })
  const second = new Router(trial.world, 'client')
  const hasRoute = () => second.nextHops(CLUSTER.addresses[0]!).includes('node1')
  trial.world.kube.put(bgpPeers, peerObject('client', ['node1']))
  await trial.within(3000, hasRoute)
  trial.fault('kube-proxy-stopped', ['node1'])
  await trial.throughout(45_000, hasRoute)
})

test('a node whose only Pod is terminating keeps its route for 2 s, so that the router can move first', async () => {
  const trial = await Trial.start(3, { services: [LOCAL], bgpNodes: NODES })
  trial.terminatePod(LOCAL, 'node1')
  await trial.throughout(1900, () => nextHops(trial).includes('node1'))
  await trial.within(300, () => nextHops(trial).join() === 'node2,node3')
})

test('a rollout waits for a speaker that has no session yet', async () => {
  const trial = await Trial.start(3, { services: [CLUSTER], bgpNodes: NODES })
  trial.fault('partition', ['node1'], ['router'])
  trial.fault('rollout')
  await trial.throughout(10_000, () => nextHops(trial).includes('node2'))
})

/** MetalLB from a release: a client reaches Services by layer 2 and by BGP, also after a node has failed. */

import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { eventually } from '../../framework/eventually.ts'
import { setPort } from '../../framework/faults/network.ts'
import {
  addressesOf,
  apply,
  client,
  kubectl,
  metallbctl,
  mustRunMetallbctl,
  node,
  owner,
  plan,
  reach,
  shell,
} from '../../framework/kubernetes/cluster.ts'
import { faults } from '../../framework/kubernetes/faults.ts'
import { installAsGuideSays, startRouter } from '../../framework/kubernetes/installation.ts'
import { sendsTo } from '../../framework/lab/harness.ts'
import { BGP_GUIDE } from '../../framework/routers/bgp-router.ts'
import type { Frr } from '../../framework/routers/frr.ts'
import { Load, successorOf } from '../../framework/traffic/load.ts'
import { until } from '../../framework/until.ts'
import { POOL_SIX, serviceYaml } from '../../framework/workloads/index.ts'
import { nodeOfActiveController } from '../shared/active-controller.ts'

const ROUTED = '203.0.113.1'
const ROUTED_SERVICE = serviceYaml('routed', 'web', `loadBalancerIP: ${ROUTED}, externalTrafficPolicy: Local`)

describe('an installation as in the release guide', () => {
  let load: Load
  let frr: Frr

  before(async () => {
    // Controllers stay off the node of the API server, which no test can cut off.
    await kubectl('cordon', 'node1')
    await installAsGuideSays().finally(() => kubectl('uncordon', 'node1'))
    frr = await startRouter()
  })
  after(() => frr?.stop())

  const nextHops = () => frr.peersOf(`${ROUTED}/32`)

  /**
   * Waits until the client's own ARP table leads to the node. The client is idle, so only an announcement changes it.
   */
  function clientFollows(address: string, name: string): Promise<boolean> {
    return until(() => sendsTo(client, address, node(name)), `the client to send ${address} to ${name}`)
  }

  test("a Service gets an address of the release guide's pool", async () => {
    await apply(serviceYaml('first', 'web'))
    assert.deepEqual(await addressesOf('first'), ['192.0.2.10'])
    await kubectl('delete', 'service', 'first', '--namespace=default')
    await kubectl('delete', 'ipaddresspool/first', 'l2advertisement/first')
  })

  test('a client reaches Services by layer 2, with IPv4 and IPv6', async () => {
    load = await Load.start()
    await apply(POOL_SIX + serviceYaml('six', 'web', 'ipFamilies: [IPv6], externalTrafficPolicy: Local'))
    const [six = ''] = await addressesOf('six')
    // Another node has the address until kube-proxy on the elected one has its rules, so it may move once.
    await eventually(async () => assert.equal(await reach(six), `node=${await owner(six)} client=fd00:192:168:10::2`))
  })

  test('a client reaches a Service by BGP, and every node has a session with BFD', async () => {
    await apply(BGP_GUIDE + ROUTED_SERVICE)
    await until(async () => (await nextHops()).length === 3, 'a route from each node')
    assert.match(await reach(ROUTED), /client=192\.168\.10\.2$/)
    await until(async () => (await frr.countBfdUp()) === 3, 'BFD to be up')
  })

  test('metallbctl asks the speakers through port-forward, and finds no problem', async () => {
    const { stdout } = await metallbctl('show', 'bgp', 'summary')
    assert.equal(stdout.match(/^ +192\.168\.10\.1 .* tor$/gm)?.length, 3, stdout)
    // The status objects follow the announcements after a moment.
    for (const name of ['web', 'routed'])
      await eventually(() => mustRunMetallbctl('diagnose', 'service', `default/${name}`))
  })

  test('a user who may not forward ports is told so', async () => {
    await shell(`kubectl create serviceaccount reader
      kubectl create clusterrole metallb-reader --verb=get,list --resource=pods,nodes,configurationstates
      kubectl create clusterrolebinding metallb-reader --clusterrole=metallb-reader --serviceaccount=default:reader`)
    const output = await shell(`cp "$KUBECONFIG" "$KUBECONFIG.reader"
      token=$(kubectl create token reader)
      export KUBECONFIG=$KUBECONFIG.reader
      kubectl config set-credentials reader --token="$token"
      kubectl config set-context --current --user=reader
      '${process.execPath}' bin/metallbctl.js show bgp summary 2>&1 || true`)
    assert.match(output, /cannot \w+ resource "pods\/portforward"/)
  })

  test('after a partition in which the carrier stayed, the owner announces its address again', async () => {
    const address = load.addressOn('node3')
    await setPort(plan, 'node3', 'nomaster')
    try {
      await clientFollows(address, await successorOf('node3', address))
      await until(async () => (await nextHops()).length === 2, 'the router to notice')
    } finally {
      await setPort(plan, 'node3', 'master br0')
    }
    await clientFollows(address, 'node3')
    await until(async () => (await nextHops()).length === 3, 'the route from node3 to be back')
  })

  test('when the node of the active controller is cut off, others take its addresses, routes and work', async () => {
    const lost = await until(nodeOfActiveController, 'an active controller')
    const address = load.addressOn(lost)
    await faults.inject('link-down', lost)
    try {
      await clientFollows(address, await successorOf(lost, address))
      await reach(address)
      await until(async () => !(await nextHops()).includes(node(lost).address), `the route from ${lost} to go`)
      assert.doesNotMatch(await reach(ROUTED), new RegExp(lost))
      await apply(serviceYaml('late', 'web'))
      await addressesOf('late')
      assert.notEqual(await nodeOfActiveController(), lost)
    } finally {
      await faults.repair('link-down', lost)
    }
    await load.ownersAreTheSame()
  })
})

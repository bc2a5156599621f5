/** A node announces only what it can serve: no request fails, by layer 2 and by BGP, with IPv4 and IPv6. */

import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { events, pods } from '../../../src/api/index.ts'
import { eventually } from '../../framework/eventually.ts'
import { deleteRules } from '../../framework/faults/network.ts'
import {
  addressesOf,
  apply,
  configure,
  kube,
  kubectl,
  metallbctl,
  mustRunMetallbctl,
  node,
  owner,
  reach,
} from '../../framework/kubernetes/cluster.ts'
import { answersHealthy, speakerLog } from '../../framework/kubernetes/daemons.ts'
import { faults } from '../../framework/kubernetes/faults.ts'
import { install } from '../../framework/kubernetes/installation.ts'
import type { Frr } from '../../framework/routers/frr.ts'
import { answersAlone, successorOf } from '../../framework/traffic/load.ts'
import { noRequestFails } from '../../framework/traffic/requests.ts'
import { until } from '../../framework/until.ts'
import { gracefulServers } from '../../framework/workloads/index.ts'
import {
  DUAL_STACK_POOLS,
  dualStackService,
  isRoutedTo,
  NODES,
  ON_LAN,
  serviceOn,
  startDualStackRouter,
} from '../shared/dual-stack.ts'

const SERVICES = [
  ...ON_LAN.map(name => dualStackService(name, 'web', 'lan')),
  dualStackService('routed', 'web', 'bgp'),
  dualStackService('lan-local', 'web', 'lan', 'Local'),
  dualStackService('routed-local', 'web', 'bgp', 'Local'),
]

const webPods = () => kube.list(pods, { namespace: 'default', labelSelector: 'app=web' })
const nodesWithPods = async () => (await webPods()).map(({ spec }) => spec?.nodeName ?? '')

/** Waits until the Deployment is complete, and its old Pods have ended. */
async function webIsRolledOut(): Promise<void> {
  await kubectl('rollout', 'status', '--namespace=default', 'deployment/web')
  await until(async () => (await webPods()).every(({ metadata }) => !metadata.deletionTimestamp), 'old Pods to end')
}

/** The addresses of the Services, once all of them respond. */
async function reachable(...services: string[]): Promise<string[]> {
  const addresses = (await Promise.all(services.map(addressesOf))).flat()
  for (const address of addresses) await reach(address)
  return addresses
}

async function nodesWithEvent(reason: string): Promise<string[]> {
  const found = await kube.list(events, { namespace: 'default', fieldSelector: `reason=${reason}` })
  return [...new Set(found.map(({ involvedObject }) => involvedObject.name ?? ''))].sort()
}

/** A kube-proxy that starts meanwhile may not list EndpointSlices. Those that run keep their watches. */
async function withoutFirstSync(work: () => Promise<void>): Promise<void> {
  const role = 'clusterrole/system:node-proxier'
  const rules = await kubectl('get', role, '--output=jsonpath={.rules}')
  const setRules = (json: string) => kubectl('patch', role, '--type=merge', `--patch={"rules":${json}}`)
  await setRules(rules.replace('endpointslices', 'none'))
  await work().finally(() => setRules(rules))
}

describe('the health of nodes', () => {
  let frr: Frr
  /** A Service that each node announces by layer 2 while all are healthy. */
  const serviceOf = new Map<string, string>()
  const addressOn = async (name: string) => (await addressesOf(serviceOf.get(name)!))[0]!
  const routerLoses = (name: string) =>
    until(async () => !(await frr.ask('show bgp ipv4 unicast')).includes(node(name).address), `${name}'s routes to go`)

  before(async () => {
    // node3 gets no Pods at first, so that only its announcements matter when it is cut off.
    await kubectl('cordon', 'node3')
    try {
      await install('native')
      frr = await startDualStackRouter()
      await configure(DUAL_STACK_POOLS + gracefulServers('web', 2))
      for (const service of SERVICES) await apply(service)
      await webIsRolledOut()
    } finally {
      await kubectl('uncordon', 'node3')
    }
    for (const name of NODES) serviceOf.set(name, await serviceOn(name))
    await isRoutedTo(frr, 'routed', NODES)
  })
  after(async () => {
    await frr?.stop()
    await kubectl('delete', 'deployment/web', '--namespace=default', '--ignore-not-found')
  })

  test('a node whose link is back takes nothing before kube-proxy has written its rules', async t => {
    const address = await addressOn('node3')
    const othersAddress = await addressOn('node1')
    await faults.inject('link-down', 'node3')
    await successorOf('node3', address)
    await routerLoses('node3')
    const announcesForOthers = (line: string) => line.includes('serviceAnnounced') && line.includes(othersAddress)
    await until(() => speakerLog('node3').some(announcesForOthers), 'node3 to take itself for the only node')
    await faults.inject('kube-proxy-stopped', 'node3')
    await deleteRules(node('node3'))
    const summary = await noRequestFails(await reachable(...serviceOf.values(), 'routed'), async () => {
      const staysAway = async (command: string, ...flags: string[]) => {
        await eventually(async () => {
          const { stdout } = await metallbctl(command, 'service', `default/${serviceOf.get('node3')}`, ...flags)
          assert.match(stdout, /kube-proxy on node node3 fails its health check/)
        })
        await isRoutedTo(frr, 'routed', ['node1', 'node2'])
        assert.notEqual(await owner(address), 'node3')
      }
      await withoutFirstSync(async () => {
        await faults.repair('link-down', 'node3')
        await staysAway('explain').finally(() => faults.repair('kube-proxy-stopped', 'node3'))
        await until(() => answersHealthy('node3'), "kube-proxy's health port to answer 200")
        await staysAway('diagnose', '--verbose')
      })
      await answersAlone('node3', address)
      await isRoutedTo(frr, 'routed', NODES)
    })
    t.diagnostic(summary)
  })

  test('with policy Local no request fails during a rolling update that moves every Pod to another node', async t => {
    const summary = await noRequestFails(await reachable('lan-local', 'routed-local'), async () => {
      await kubectl('rollout', 'restart', '--namespace=default', 'deployment/web')
      await webIsRolledOut()
      await isRoutedTo(frr, 'routed-local', await nodesWithPods())
    })
    t.diagnostic(summary)
  })

  test('a Service moves to the node that is preferred, and back', async t => {
    const [service, address] = [serviceOf.get('node1')!, await addressOn('node1')]
    const summary = await noRequestFails(await reachable(service), async () => {
      await mustRunMetallbctl('move', 'service', `default/${service}`, '--to', 'node2')
      assert.equal(await owner(address), 'node2')
      await mustRunMetallbctl('move', 'service', `default/${service}`, '--clear')
      assert.equal(await owner(address), 'node1')
    })
    t.diagnostic(summary)
  })

  test('no request fails while all nodes are drained and rebooted, one after the other', async t => {
    const addresses = await reachable(...serviceOf.values(), 'routed', 'lan-local', 'routed-local')
    const summary = await noRequestFails(addresses, async () => {
      // node1 comes last. After its API server has restarted, kube-proxy may miss moving Pods for half a minute.
      for (const name of NODES.toReversed()) {
        const address = await addressOn(name)
        await mustRunMetallbctl('drain', name)
        assert.notEqual(await owner(address), name)
        await kubectl('drain', name, '--ignore-daemonsets')
        await faults.during('reboot', name, () => routerLoses(name))
        await kubectl('uncordon', name)
        await mustRunMetallbctl('undrain', name)
        // The former owner answers for up to 0.4 s more, if the new speaker has asked it to release the address.
        await until(async () => (await owner(address)) === name, `${name} to answer`)
        await webIsRolledOut()
      }
    })
    t.diagnostic(summary)
  })

  test('nothing is withdrawn while kube-proxy is stopped everywhere; a node left without it gives way', async t => {
    await isRoutedTo(frr, 'routed', NODES)
    const since = `--since-time=${new Date().toISOString()}`
    const summary = await noRequestFails(await reachable(serviceOf.get('node3')!, 'routed'), async () => {
      for (const name of NODES) await faults.inject('kube-proxy-stopped', name)
      try {
        await until(async () => (await nodesWithEvent('noNodeForwards')).length === 3, 'an event on each Node')
      } finally {
        for (const name of ['node1', 'node2']) await faults.repair('kube-proxy-stopped', name)
      }
      try {
        await until(async () => (await nodesWithEvent('nodeForwarding')).includes('node1'), 'node1 to pass')
        const log = await kubectl('logs', '--selector=component=speaker', '--tail=-1', since)
        assert.match(log, /noNodeForwards/)
        assert.doesNotMatch(log, /serviceWithdrawn/)
        await successorOf('node3', await addressOn('node3'))
        await isRoutedTo(frr, 'routed', ['node1', 'node2'])
        assert.match((await metallbctl('diagnose', 'node', 'node3', '--verbose')).stdout, /health port does not answer/)
      } finally {
        await faults.repair('kube-proxy-stopped', 'node3')
      }
      await isRoutedTo(frr, 'routed', NODES)
    })
    t.diagnostic(summary)
  })
})

/** With deploy/avoid-dead-nodes alone and 100 Services, each node is cut off in turn, one hangs, and one is deleted. */

import assert from 'node:assert/strict'
import { createSocket } from 'node:dgram'
import { after, before, describe, type TestContext, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { type EndpointSliceResource, endpointSlices } from '../../../src/api/index.ts'
import { boundMs } from '../../framework/guarantees/bounds.ts'
import {
  addressesOf,
  apply,
  configure,
  emptyCluster,
  kube,
  kubectl,
  node,
  rolledOut,
} from '../../framework/kubernetes/cluster.ts'
import { faults } from '../../framework/kubernetes/faults.ts'
import { applyComponent } from '../../framework/kubernetes/installation.ts'
import { onAllMachines } from '../../framework/kubernetes/machine.ts'
import { sh } from '../../framework/lab/commands.ts'
import type { Frr } from '../../framework/routers/frr.ts'
import { NewConnections } from '../../framework/traffic/new-connections.ts'
import { until } from '../../framework/until.ts'
import { namedServers } from '../../framework/workloads/index.ts'
import {
  DUAL_STACK_POOLS,
  dualStackService,
  isRoutedTo,
  NODES,
  serviceOn,
  startDualStackRouter,
} from '../shared/dual-stack.ts'

/** HTTP/2 pings alone would need 15 to 45 s. */
const MAX_RECONNECT_MS = 10_000
/** With a dead Pod in use, so many connections in a row do not succeed. */
const QUIET_MS = 4000
/** Speakers have judged a dead node, and agents have their rules, within this time. */
const VERDICT_MS = 2000
const HAS_OTHER_SERVERS = JSON.parse(process.env.TEST_CLUSTER!).servers > 1

const PORTS =
  'ports: [{ name: tcp, port: 80, targetPort: 8080 }, { name: udp, protocol: UDP, port: 80, targetPort: 8080 }]'
const serviceIn = (pool: 'lan' | 'bgp', at: number) =>
  dualStackService(`${pool}-${at + 1}`, 'named', pool).replace(/ports: \[.*?\]/, PORTS)
const SERVICES = Array.from({ length: 100 }, (_, at) => (at < 10 ? serviceIn('lan', at) : serviceIn('bgp', at - 10)))

/** Opens UDP flows until kube-proxy binds one to the node's Pod, and keeps sending on that one. */
function flowTo(t: TestContext, address: string, nodeName: string): Promise<{ movedAt?: number }> {
  return until(async () => {
    const flow: { movedAt?: number } = {}
    const socket = createSocket(address.includes(':') ? 'udp6' : 'udp4').unref()
    const timer = setInterval(() => socket.send('?', 80, address), 100)
    t.after(() => clearInterval(timer))
    const first = await new Promise(resolve => socket.once('message', resolve))
    socket.on('message', answer => {
      if (String(answer) !== nodeName) flow.movedAt ??= Date.now()
    })
    return String(first) === nodeName && flow
  }, `a UDP flow to ${nodeName}`)
}

/** The API server at the end of each connection of the node's speaker and agent. Only they use its cluster IP. */
async function apiServersOf(name: string): Promise<string[]> {
  const text = await sh(node(name), 'ss -Htn state established dst 10.96.0.1; conntrack -L -p tcp --dport 443')
  const ports = [...text.matchAll(/:(\d+) +\S+:443/g)].map(([, port]) => port)
  return ports.flatMap(port => text.match(`sport=${port} dport=443 src=(\\S+)`)?.[1] ?? [])
}

async function leavesApiServer(living: readonly string[], dead: string): Promise<number> {
  const hasLeft = (servers: string[]) => servers.length >= 2 && !servers.includes(node(dead).address)
  await until(async () => (await Promise.all(living.map(apiServersOf))).every(hasLeft), 'other API servers')
  return Date.now()
}

async function hasNoRules(name: string): Promise<boolean> {
  return !(await sh(node(name), 'nft list tables')).includes('metallb-avoid-dead-nodes')
}

const namesNode = ({ endpoints }: EndpointSliceResource, name: string) =>
  endpoints?.some(({ nodeName }) => nodeName === name)

async function hasEndpointOn(name: string): Promise<boolean> {
  const slices = await kube.list(endpointSlices, { namespace: 'default' })
  return slices.some(slice => namesNode(slice, name))
}

async function isInAllSlicesOf(service: string, name: string): Promise<boolean> {
  const labelSelector = `kubernetes.io/service-name=${service}`
  const slices = await kube.list(endpointSlices, { namespace: 'default', labelSelector })
  return slices.every(slice => namesNode(slice, name))
}

/** Only a kubelet that starts creates its Node. */
async function registerAgain(name: string): Promise<void> {
  await faults.inject('kubelet-stopped', name)
  await faults.repairAll()
  await onAllMachines(machine => machine.startDaemons())
  await until(() => kubectl('wait', '--for=condition=Ready', `node/${name}`).catch(() => false), `${name} to be ready`)
  await rolledOut()
  await kubectl('rollout', 'status', '--namespace=default', 'daemonset/named')
}

const KINDS = { crash: 'link-down', hang: 'node-hangs' } as const

describe('avoiding dead nodes', () => {
  let frr: Frr

  before(async () => {
    await emptyCluster()
    await apply(namedServers('named'))
    await applyComponent('node-agent', 'avoid-dead-nodes')
    frr = await startDualStackRouter()
    await configure(DUAL_STACK_POOLS)
    await kubectl('rollout', 'status', '--namespace=default', 'daemonset/named')
    await apply(SERVICES.join(''))
  })
  after(() => frr?.stop())

  async function measure(t: TestContext, dead: string, fault: keyof typeof KINDS): Promise<void> {
    const living = NODES.filter(name => name !== dead)
    await isRoutedTo(frr, 'bgp-90', NODES)
    const addresses = {
      'layer 2, on the dead node': await addressesOf(await serviceOn(dead)),
      'layer 2, on another': await addressesOf(await serviceOn(living[0]!)),
      BGP: await addressesOf('bgp-90'),
    }
    const fresh = new NewConnections(Object.values(addresses).flat())
    t.after(() => fresh.stop())
    await until(() => fresh.servedForMs >= QUIET_MS, 'all Services to answer')
    const flows = await Promise.all(addresses['layer 2, on another'].map(address => flowTo(t, address, dead)))
    const servers = (await Promise.all(living.map(apiServersOf))).flat()
    const times: Record<string, number> = {}
    await faults.inject(KINDS[fault], dead)
    const failedAt = Date.now()
    try {
      if (HAS_OTHER_SERVERS && servers.includes(node(dead).address))
        times['API server'] = (await leavesApiServer(living, dead)) - failedAt
      await until(() => fresh.knownUntil > failedAt + QUIET_MS && fresh.servedForMs >= QUIET_MS, 'the failures to end')
      for (const [what, pair] of Object.entries(addresses))
        times[what] = Math.max(0, ...pair.flatMap(address => fresh.failures(address, failedAt, Infinity)))
      times['UDP flow'] = Math.max(...flows.map(({ movedAt = Infinity }) => movedAt)) - failedAt
    } finally {
      await faults.repairAll()
    }
    t.diagnostic(`ms until the last failure: ${JSON.stringify(times)}`)
    const avoidedMs = boundMs(`avoided-${fault}`)
    const limits: Record<string, number> = {
      'API server': MAX_RECONNECT_MS,
      // These addresses have a port of UDP and no kept connections, so they stay until a pause is ruled out.
      'layer 2, on the dead node': avoidedMs + (fault === 'crash' ? boundMs('pause-wait') : 0),
    }
    for (const [what, ms] of Object.entries(times)) assert.ok(ms <= (limits[what] ?? avoidedMs), `${what}: ${ms} ms`)
    for (const name of NODES) await until(() => hasNoRules(name), `the rules of ${name} to go`)
    await onAllMachines(machine => machine.startDaemons()) // a controller manager exits when it loses its Lease
  }

  for (const name of NODES.toReversed()) test(`${name} is cut off`, t => measure(t, name, 'crash'))
  test('node2 hangs', t => measure(t, 'node2', 'hang'))

  // The removal of a Node depends neither on the number of nodes nor on kube-proxy's mode, so one cluster tests it.
  if (!HAS_OTHER_SERVERS) return

  const retired = NODES.at(-1)!

  /** Returns for how long the node's Pod was still an endpoint after the deletion. */
  async function retire(t: TestContext): Promise<number> {
    const addresses = await addressesOf(await serviceOn('node1'))
    await kubectl('drain', retired, '--ignore-daemonsets', '--delete-emptydir-data')
    const fresh = new NewConnections(addresses)
    t.after(() => fresh.stop())
    await until(() => fresh.servedForMs >= QUIET_MS, 'the Service to answer')
    t.after(() => registerAgain(retired))

    await faults.inject('link-down', retired)
    const failedAt = Date.now()
    await sleep(VERDICT_MS)
    await kubectl('delete', 'node', retired)
    const deletedAt = Date.now()
    await until(async () => !(await hasEndpointOn(retired)), 'Kubernetes to remove the endpoints')
    const removedAt = Date.now()
    await until(() => fresh.knownUntil > removedAt + QUIET_MS, 'the last connections to end')

    const failures = addresses.flatMap(address => fresh.failures(address, failedAt, Infinity))
    const lastMs = Math.max(0, ...failures)
    const summary = `${failures.length} of ${fresh.opened} connections failed, after these ms: ${failures}`
    t.diagnostic(`${summary}; the endpoints were removed after ${removedAt - failedAt} ms`)
    assert.ok(lastMs <= boundMs('avoided-crash'), summary)
    await until(() => hasNoRules('node1'), 'the rules to go')
    return removedAt - deletedAt
  }

  test('a node that is drained, switched off and deleted is avoided until its Pods are no endpoints', async t => {
    assert.ok((await retire(t)) > QUIET_MS, 'the Pod outlasts its Node')
  })

  test('a deleted Node that still runs keeps its traffic, also without its speaker', async t => {
    const service = await serviceOn('node1')
    const [address] = await addressesOf(service)
    const flow = await flowTo(t, address!, retired)
    t.after(() => registerAgain(retired))
    await kubectl('delete', 'node', retired)
    await faults.inject('speaker-frozen', retired)
    await sleep(QUIET_MS + VERDICT_MS)
    assert.ok(await hasNoRules('node1'))
    // Kubernetes itself drops the endpoint from each Service that it still had to update.
    const { movedAt } = flow
    if (await isInAllSlicesOf(service, retired)) assert.equal(movedAt, undefined)
    else t.diagnostic('Kubernetes has removed the endpoint already')
  })

  test('with high availability, such a retired node is avoided as well', async t => {
    await applyComponent('high-availability')
    // A speaker that was updated before its node agent has given up its addresses, and they do not fail back.
    await kubectl('annotate', '--namespace=default', 'service/lan-1', 'metallb.io/preferred-node=node1')
    await retire(t)
  })
})

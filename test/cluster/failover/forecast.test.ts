/** Reads `metallbctl get failover`, cuts off the node that it names, and compares the outage with the forecast. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, before, describe, type TestContext, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { pods } from '../../../src/api/index.ts'
import type { FailoverRow } from '../../../src/inspect/status/index.ts'
import { SERVICE_RANGE } from '../../../src/lab/index.ts'
import {
  addressesOf,
  apply,
  configure,
  kube,
  kubectl,
  metallbctl,
  mustRunMetallbctl,
  plan,
  rolledOut,
  router,
} from '../../framework/kubernetes/cluster.ts'
import { faults } from '../../framework/kubernetes/faults.ts'
import { applyComponent, install, startRouter } from '../../framework/kubernetes/installation.ts'
import { sh } from '../../framework/lab/commands.ts'
import type { Frr } from '../../framework/routers/frr.ts'
import { CONNECT_INTERVAL_MS, NewConnections } from '../../framework/traffic/new-connections.ts'
import { until } from '../../framework/until.ts'
import {
  bgpYaml,
  layer2Yaml,
  peerYaml,
  poolYaml,
  resourceYaml,
  serviceYaml,
  WEB_CONTAINER,
  workloadYaml,
} from '../../framework/workloads/index.ts'

const SERVER = 'node1'
const WORKER = 'node2'
const HOSTNAME = 'kubernetes.io/hostname'
const GUIDE = 'docs/guide/maintenance.md'
const ENDLESS = 'until the node returns'
/** An outage without an end is watched for at least this time. */
const ENDLESS_S = 60
/** With a dead node or Pod in use, so many connections in a row do not succeed. */
const QUIET_S = 4

/** The CPU request is small, because the nodes share two cores. */
const containers = [{ ...WEB_CONTAINER, resources: { requests: { cpu: '100m' } } }]

/** One Pod, which prefers the nodes in their order. It has no request, with which its time would not be known. */
function singlePod(
  app: string,
  nodes: readonly string[],
  { affinity = {}, ports = [], ...more }: Placement = {},
): string {
  const preferred = nodes.map((node, index) => ({
    weight: 100 / (index + 1),
    preference: { matchExpressions: [{ key: HOSTNAME, operator: 'In', values: [node] }] },
  }))
  return workloadYaml('Deployment', app, {
    affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: preferred }, ...affinity },
    tolerations: [
      { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 20 },
    ],
    containers: [{ ...WEB_CONTAINER, resources: {}, ports }],
    ...more,
  })
}

interface Placement {
  readonly affinity?: object
  readonly ports?: readonly object[]
  readonly nodeName?: string
}

function service(name: string, app: string, policy: 'Cluster' | 'Local', pool = 'lan', owner = WORKER): string {
  const annotations = { 'metallb.io/address-pool': pool, 'metallb.io/preferred-node': owner }
  return serviceYaml(name, app, { externalTrafficPolicy: policy }, { annotations })
}

const onlyWorker = `ipAddressPools: [bound], nodeSelectors: [{ matchLabels: { ${HOSTNAME}: ${WORKER} } }]`
const MANIFEST = [
  layer2Yaml('lan', SERVICE_RANGE),
  poolYaml('bound', '192.168.10.150/32') + resourceYaml('L2Advertisement', 'bound', onlyWorker),
  bgpYaml('bgp', '203.0.113.0/24'),
  peerYaml('tor', router.address, 'password: secret'),
  workloadYaml('DaemonSet', 'workers', { nodeSelector: { worker: 'true' }, containers }),
  workloadYaml('DaemonSet', 'everywhere', { containers }),
  singlePod('single', [WORKER]) + service('single', 'single', 'Cluster', 'lan', 'node3'),
  singlePod('on-server', [SERVER]) + service('on-server', 'on-server', 'Cluster'),
  service('everywhere', 'everywhere', 'Cluster'),
  service('bound', 'workers', 'Local', 'bound'),
  service('routed', 'workers', 'Local', 'bgp'),
  // Without memberlist the preferred node does not count. Of so many addresses, each node has one.
  ...[1, 2, 3, 4, 5, 6].flatMap(n => [
    service(`cluster-${n}`, 'workers', 'Cluster'),
    service(`local-${n}`, 'workers', 'Local'),
  ]),
].join('')

const HOST_PORT = [{ containerPort: 8080, hostPort: 8099 }]
const AWAY_FROM_OCCUPANT = {
  podAntiAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: [
      { topologyKey: HOSTNAME, labelSelector: { matchLabels: { app: 'occupant' } } },
    ],
  },
}
const onlyWorkers = `ipAddressPools: [workers], nodeSelectors: [{ matchLabels: { worker: 'true' } }]`
const PREFERS_WORKER = { 'metallb.io/address-pool': 'lan', 'metallb.io/preferred-node': WORKER }
/** Services whose outage depends on fields that the forecast does not model. */
const NOT_MODELLED = [
  workloadYaml('DaemonSet', 'occupant', {
    nodeSelector: { occupied: 'true' },
    containers: [{ ...WEB_CONTAINER, resources: {}, ports: HOST_PORT }],
  }),
  singlePod('averse', [WORKER], { affinity: AWAY_FROM_OCCUPANT }) + service('averse', 'averse', 'Cluster'),
  singlePod('host-port', [WORKER], { ports: HOST_PORT }) + service('host-port', 'host-port', 'Cluster'),
  singlePod('pinned', [WORKER], { nodeName: WORKER }) + service('pinned', 'pinned', 'Cluster'),
  poolYaml('workers', '192.168.10.151/32') + resourceYaml('L2Advertisement', 'workers', onlyWorkers),
  singlePod('stray', [WORKER, SERVER]) + service('stray', 'stray', 'Local', 'workers'),
  serviceYaml('near', 'everywhere', { trafficDistribution: 'PreferSameNode' }, { annotations: PREFERS_WORKER }),
].join('')

/** A Service without a selector, whose endpoints are the Pods of `workers`. */
async function applyByHand({ withNodes }: { withNodes: boolean }): Promise<void> {
  const workers = await kube.list(pods, { namespace: 'default', labelSelector: 'app=workers' })
  const endpoints = workers.map(({ spec, status }) => ({
    addresses: [status!.podIP],
    nodeName: withNodes ? spec!.nodeName : undefined,
  }))
  await apply(`
apiVersion: v1
kind: Service
metadata: { name: by-hand, annotations: ${JSON.stringify(PREFERS_WORKER)} }
spec: { type: LoadBalancer, ports: [{ port: 80 }] }
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: { name: by-hand, labels: { kubernetes.io/service-name: by-hand } }
addressType: IPv4
ports: [{ name: '', port: 8080 }]
endpoints: ${JSON.stringify(endpoints)}`)
}

const RANGES = { loadBalancerSourceRanges: ['192.168.0.0/16'] }
const SHARES = { annotations: { ...PREFERS_WORKER, 'metallb.io/allow-shared-ip': 'key' } }
/** The node agents do not cover source ranges, and the Service `keeper` keeps the controller from removing its Pods. */
const WITH_RANGES = [
  serviceYaml('ranges', 'workers', RANGES, { annotations: PREFERS_WORKER }),
  workloadYaml('DaemonSet', 'kept', { nodeSelector: { worker: 'true' }, containers }),
  serviceYaml('keeper', 'kept', { internalTrafficPolicy: 'Local' }).replace('LoadBalancer', 'ClusterIP'),
  serviceYaml('kept', 'kept', RANGES, { annotations: PREFERS_WORKER }),
  serviceYaml('shared', 'kept', RANGES, SHARES),
].join('')

const LOCAL = { externalTrafficPolicy: 'Local' }
/** With a port of UDP, the address waits out a pause also with high availability. */
const WITH_UDP = serviceYaml('with-udp', 'everywhere', LOCAL, { annotations: PREFERS_WORKER }).replace(
  'ports: [{',
  'ports: [{ name: udp, protocol: UDP, port: 443 }, { name: tcp,',
)

/** With our web server, because the nodes cannot pull that of the guide. */
function deploymentOfGuide(): string {
  const [, yaml] = /## Keep the Pods apart.*?```yaml\n(.*?)```/s.exec(readFileSync(GUIDE, 'utf8'))!
  return yaml!.replace(
    /containers:.*/s,
    `containers: ${JSON.stringify(containers)}\n      terminationGracePeriodSeconds: 0\n`,
  )
}

function setLocalPolicy(name: string): Promise<string> {
  return kubectl('patch', `service/${name}`, '-n', 'default', '-p={"spec":{"externalTrafficPolicy":"Local"}}')
}

async function nodesOf(app: string): Promise<string[]> {
  await kubectl('rollout', 'status', '--namespace=default', `deployment/${app}`)
  const all = await kube.list(pods, { namespace: 'default', labelSelector: `app=${app}` })
  return all.flatMap(({ metadata, spec }) => (metadata.deletionTimestamp ? [] : spec!.nodeName!)).sort()
}

const WITH_BFD =
  resourceYaml('BFDProfile', 'fast', { receiveInterval: 400, transmitInterval: 400 }) +
  peerYaml('tor', router.address, 'password: secret, bfdProfile: fast')

/** By the name of a Service, or its beginning: which connections fail, and for how long. */
type Expected = Readonly<Record<string, string>>
/** By the name of a Service whose time the forecast does not know: the seconds that its outage really lasts. */
type Real = Readonly<Record<string, number>>

/** Waits until the set-up is in effect, and returns one row for each entry. */
async function forecastFor(node: string, expected: Expected): Promise<FailoverRow[]> {
  let printed = ''
  const read = async () => {
    const { stdout, stderr } = await metallbctl('get', 'failover', '-o', 'json')
    printed = stdout + stderr
    const rows: FailoverRow[] = stdout === '' ? [] : JSON.parse(stdout).items
    const found = Object.entries(expected).flatMap(
      ([name, text]) =>
        rows.find(
          row => row.id.startsWith(`default/${name}`) && row.node === node && `${row.fails}, ${row.outage}` === text,
        ) ?? [],
    )
    return found.length === Object.keys(expected).length && found
  }
  return await until(read, `the forecast ${JSON.stringify(expected)}`).catch(error => {
    throw new Error(`${error.message}\n${printed}`)
  })
}

function boundsOf(seconds: number): { minS: number; maxS: number; watchedS: number } {
  const maxS = seconds * 1.2 + 2
  return { minS: seconds / 3 - 2, maxS, watchedS: seconds === Infinity ? ENDLESS_S : maxS + QUIET_S }
}

async function allNodesWork(): Promise<void> {
  const areReady = () => kubectl('wait', '--for=condition=Ready', 'nodes', '--all').catch(() => false)
  await until(areReady, 'all nodes to be ready')
  await rolledOut()
  await kubectl('rollout', 'status', '--namespace=default', 'daemonsets,deployments')
}

function setDetectionTime(time: string): Promise<string> {
  const flag = { op: 'add', path: '/spec/template/spec/containers/0/args/-', value: `--failure-detection-time=${time}` }
  return kubectl('patch', 'daemonset/speaker', '--type=json', `--patch=${JSON.stringify([flag])}`)
}

/** All Services of `expected` share the cut. */
async function compare(t: TestContext, node: string, expected: Expected, real: Real = {}): Promise<void> {
  await allNodesWork()
  const rows = await forecastFor(node, expected)
  const addresses = await Promise.all(rows.map(async ({ id }) => (await addressesOf(id.split('/')[1]!))[0]!))
  const fresh = new NewConnections(addresses)
  t.after(() => fresh.stop())
  await until(() => fresh.servedForMs >= QUIET_S * 1000, 'all Services to answer')
  for (const row of rows) {
    const explained = JSON.parse(await mustRunMetallbctl('explain', 'service', row.id, '-o', 'json'))
    assert.deepEqual(explained.failover, row)
  }

  const secondsOf = ({ id, isUnknown, seconds = Infinity }: FailoverRow) =>
    isUnknown ? real[id.split('/')[1]!]! : seconds
  const watchedS = Math.max(...rows.map(row => boundsOf(secondsOf(row)).watchedS))
  const cutAt = Date.now()
  const endAt = cutAt + 1000 * watchedS
  await faults.during('link-down', node, async () => {
    await sleep(endAt - Date.now())
    await until(() => fresh.knownUntil >= endAt, 'the last connections to end')
  })

  const results = rows.map((row, index) => {
    const failures = fresh.failures(addresses[index]!, cutAt, endAt)
    const outageS = Math.max(...failures) / 1000
    const share = (failures.length * CONNECT_INTERVAL_MS) / 1000 / outageS
    const measured = `${Math.round(100 * share)} % for ${outageS} s`
    const text = `${row.id}: forecast "${row.fails}, ${row.outage}", measured ${measured}`
    t.diagnostic(text)
    return { row, outageS, share, text }
  })
  for (const { row, outageS, share, text } of results) {
    const { minS, maxS } = boundsOf(secondsOf(row))
    assert.ok(outageS >= Math.min(Math.max(0, minS), watchedS - QUIET_S) && outageS <= maxS, text)
    // A short outage has too few connections to show their share.
    if (outageS > 10 && !row.isUnknown) assert.equal(share > 0.8 ? 'all' : 'some', row.fails, text)
  }
}

describe('the forecast for a dead node', () => {
  let frr: Frr

  before(async () => {
    await install('native')
    await kubectl('label', 'nodes', '--overwrite', WORKER, 'node3', 'worker=true')
    await kubectl('label', 'nodes', '--overwrite', SERVER, 'node3', 'occupied=true')
    // Linux skips a next hop whose ARP entry has failed, which would end the outage before the hold time, by chance.
    for (const { address, mac } of plan.nodes)
      await sh(router, `ip neighbor replace ${address} lladdr ${mac} dev eth0 nud permanent`)
    frr = await startRouter()
    await configure(MANIFEST)
  })
  after(() => frr?.stop())

  test("after a drain with two workers, the guide's Pods are apart again, and other Pods are named", async t => {
    await allNodesWork()
    await kubectl('cordon', SERVER)
    t.after(() => kubectl('uncordon', SERVER))
    const deployment = deploymentOfGuide()
    const together = workloadYaml('Deployment', 'together', { containers }, { replicas: 2 })
    await apply(
      `${deployment}---${together}${service('web', 'web', 'Cluster')}${service('together', 'together', 'Cluster')}`,
    )
    t.after(() => kubectl('delete', 'deployments,services', '-n', 'default', 'web', 'together'))
    assert.deepEqual(await nodesOf('web'), [WORKER, 'node3'])

    await mustRunMetallbctl('drain', 'node3')
    await kubectl('drain', 'node3', '--ignore-daemonsets', '--pod-selector=app in (web,together)')
    assert.deepEqual(await nodesOf('together'), [WORKER, WORKER])
    await kubectl('uncordon', 'node3')
    await until(async () => (await nodesOf('web')).join() === `${WORKER},node3`, 'the Pods to be apart again')
    await forecastFor(WORKER, { web: 'some, about 50 s' })
    const printed = await mustRunMetallbctl('undrain', 'node3')
    t.diagnostic(printed)
    assert.match(printed, /Depending on one node.*\n {2}default\/together +2 Pods on node2\n/)
    assert.doesNotMatch(printed, /default\/web +\d Pod/)
    const [row] = await forecastFor(WORKER, { together: 'all, until its Pod runs elsewhere, at least 6 min' })
    assert.match(row!.fix!, /^spread its Pods to another node/)

    await kubectl('rollout', 'restart', '--namespace=default', 'deployment/web')
    assert.deepEqual(await nodesOf('web'), [WORKER, 'node3'])
  })

  test('without high availability: both policies, BGP, one allowed node, single Pods, unknown fields', async t => {
    await configure(NOT_MODELLED)
    t.after(() => kubectl('delete', 'deployments,services', '-n', 'default', 'averse', 'host-port', 'pinned', 'stray'))
    await applyByHand({ withNodes: true })
    const atBest = 'all, until its Pod runs elsewhere, at least 70 s'
    const expected = {
      local: 'all, about 4 s',
      cluster: 'some, about 50 s',
      routed: 'some, about 90 s',
      bound: `all, ${ENDLESS}`,
      single: 'all, until its Pod runs elsewhere, about 70 s',
      pinned: `all, ${ENDLESS}`,
      averse: atBest,
      'host-port': atBest,
      stray: atBest,
      'by-hand': 'all, at least 4 s',
      near: 'all, at least 4 s',
    }
    const real = { averse: Infinity, 'host-port': Infinity, stray: Infinity, 'by-hand': Infinity, near: 4 }
    await compare(t, WORKER, expected, real)
  })

  test('Pods on the only server', t =>
    compare(t, SERVER, { 'on-server': `all, ${ENDLESS}`, everywhere: `some, ${ENDLESS}` }))

  test('without memberlist', async t => {
    await allNodesWork()
    await kubectl('set', 'env', 'daemonset/speaker', 'METALLB_ML_BIND_ADDR-')
    await compare(t, WORKER, { cluster: `all, ${ENDLESS}`, local: 'all, about 50 s' })
  })

  test('endpoint removal without the node agent', async t => {
    await allNodesWork()
    await applyComponent('fast-endpoint-removal')
    // The controller marks no Pod that one of its Services cannot do without, and `bound` has the same Pods.
    await forecastFor(WORKER, { cluster: 'some, about 50 s' })
    await kubectl('delete', 'service/bound', '--namespace=default')
    // Otherwise the move of the address would be the longest outage.
    await setDetectionTime('400ms')
    await compare(t, WORKER, { cluster: 'some, about 2 s' })
  })

  test('high availability: both policies, BFD, UDP, and Services that the node agents do not cover', async t => {
    await applyComponent('high-availability')
    await configure(WITH_BFD)
    await until(async () => (await frr.countBfdUp()) === plan.nodes.length, 'BFD to be up')
    await apply(WITH_RANGES + WITH_UDP)
    await addressesOf('shared')
    await apply(serviceYaml('sharer', 'kept', {}, SHARES).replace('port: 80', 'port: 81'))
    assert.deepEqual(await addressesOf('sharer'), await addressesOf('shared'))
    await applyByHand({ withNodes: false })
    const expected = {
      local: 'all, about 1 s',
      cluster: 'all, about 1 s',
      routed: 'some, about 1 s',
      'with-udp': 'all, about 4 s',
      ranges: 'some, about 6 s',
      kept: 'some, about 50 s',
      shared: 'some, about 50 s',
      'by-hand': 'all, not known',
    }
    await compare(t, WORKER, expected, { 'by-hand': Infinity })
  })

  test('policy Local is advised where it helps, and not where it costs a shared address', async t => {
    await allNodesWork()
    const [alone, shared] = await forecastFor(WORKER, { kept: 'some, about 50 s', shared: 'some, about 50 s' })
    assert.match(alone!.fix!, /^set externalTrafficPolicy: Local \(price: /)
    assert.equal(shared!.fix, undefined)
    await setLocalPolicy('kept')
    await compare(t, WORKER, { kept: 'all, about 1 s' })

    const [address] = await addressesOf('shared')
    await setLocalPolicy('shared')
    const status = () => kubectl('get', 'service/shared', '-n', 'default', '-o=jsonpath={.status.loadBalancer}')
    await until(async () => !(await status()).includes(address!), 'the Service to lose its shared address')
  })
})

/** Reads `metallbctl get failover`, cuts off the node that it names, and compares the outage with the forecast. */
import assert from 'node:assert/strict'
import { after, before, describe, type TestContext, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import type { FailoverRow } from '../../../src/inspect/status/index.ts'
import { SERVICE_RANGE } from '../../../src/lab/index.ts'
import {
  addressesOf,
  configure,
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
const ENDLESS = 'until the node returns'
/** An outage without an end is watched for this time. */
const ENDLESS_S = 60
/** With a dead node or Pod in use, so many connections in a row do not succeed. */
const QUIET_S = 4

/** The CPU request is small, because the nodes share two cores. */
const containers = [{ ...WEB_CONTAINER, resources: { requests: { cpu: '100m' } } }]

/** One Pod, which begins on the node and may run elsewhere. */
function singlePod(app: string, node: string): string {
  const preference = { matchExpressions: [{ key: HOSTNAME, operator: 'In', values: [node] }] }
  const affinity = { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, preference }] } }
  const tolerations = [
    { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 20 },
  ]
  return workloadYaml('Deployment', app, { affinity, tolerations, containers })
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
  singlePod('single', WORKER) + service('single', 'single', 'Cluster', 'lan', 'node3'),
  singlePod('on-server', SERVER) + service('on-server', 'on-server', 'Cluster'),
  service('everywhere', 'everywhere', 'Cluster'),
  service('bound', 'workers', 'Local', 'bound'),
  service('routed', 'workers', 'Local', 'bgp'),
  // Without memberlist the preferred node does not count. Of so many addresses, each node has one.
  ...[1, 2, 3, 4, 5, 6].flatMap(n => [
    service(`cluster-${n}`, 'workers', 'Cluster'),
    service(`local-${n}`, 'workers', 'Local'),
  ]),
].join('')

const WITH_BFD =
  resourceYaml('BFDProfile', 'fast', { receiveInterval: 400, transmitInterval: 400 }) +
  peerYaml('tor', router.address, 'password: secret, bfdProfile: fast')

/** By the name of a Service, or its beginning: which connections fail, and for how long. */
type Expected = Readonly<Record<string, string>>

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

function boundsOf({ seconds }: FailoverRow): { minS: number; maxS: number; watchedS: number } {
  if (seconds === undefined) return { minS: ENDLESS_S - QUIET_S, maxS: Infinity, watchedS: ENDLESS_S }
  const maxS = seconds * 1.2 + 2
  return { minS: seconds / 3 - 2, maxS, watchedS: maxS + QUIET_S }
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
async function compare(t: TestContext, node: string, expected: Expected): Promise<void> {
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

  const cutAt = Date.now()
  const endAt = cutAt + 1000 * Math.max(...rows.map(row => boundsOf(row).watchedS))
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
    const { minS, maxS } = boundsOf(row)
    assert.ok(outageS >= Math.max(0, minS) && outageS <= maxS, text)
    // A short outage has too few connections to show their share.
    if (outageS > 10) assert.equal(share > 0.8 ? 'all' : 'some', row.fails, text)
  }
}

describe('the forecast for a dead node', () => {
  let frr: Frr

  before(async () => {
    await install('native')
    await kubectl('label', 'nodes', '--overwrite', WORKER, 'node3', 'worker=true')
    // Linux skips a next hop whose ARP entry has failed, which would end the outage before the hold time, by chance.
    for (const { address, mac } of plan.nodes)
      await sh(router, `ip neighbor replace ${address} lladdr ${mac} dev eth0 nud permanent`)
    frr = await startRouter()
    await configure(MANIFEST)
  })
  after(() => frr?.stop())

  test('without high availability: both policies, default BGP timers, one allowed node, and a single Pod', t =>
    compare(t, WORKER, {
      local: 'all, about 4 s',
      cluster: 'some, about 50 s',
      routed: 'some, about 90 s',
      bound: `all, ${ENDLESS}`,
      single: 'all, until its Pod runs elsewhere, about 70 s',
    }))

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

  test('high availability: both policies, and BFD', async t => {
    await applyComponent('high-availability')
    await configure(WITH_BFD)
    await until(async () => (await frr.countBfdUp()) === plan.nodes.length, 'BFD to be up')
    await compare(t, WORKER, { local: 'all, about 1 s', cluster: 'all, about 1 s', routed: 'some, about 1 s' })
  })

  test('high availability and a port of UDP', async t => {
    const port = { op: 'add', path: '/spec/ports/-', value: { name: 'udp', protocol: 'UDP', port: 443 } }
    const name = { op: 'add', path: '/spec/ports/0/name', value: 'tcp' }
    for (const n of [1, 2, 3, 4, 5, 6])
      await kubectl('patch', `service/local-${n}`, '-n', 'default', '--type=json', `-p=${JSON.stringify([name, port])}`)
    await compare(t, WORKER, { local: 'all, about 4 s', cluster: 'all, about 1 s' })
  })

  test('high availability with 4 s of detection', async t => {
    await setDetectionTime('4s')
    await compare(t, WORKER, { local: 'all, about 4 s', cluster: 'all, about 4 s' })
  })
})

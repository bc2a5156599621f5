/** What the daemons know, although the Services look announced; and what is no problem, although they do not. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import type { NodeReport } from '../../core/announcement/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { KubeError } from '../../ports/index.ts'
import { aView } from '../../testing/inspect/diagnosis.ts'
import { FakeLiveCluster } from '../../testing/inspect/fake-live-cluster.ts'
import {
  advertisement,
  announcement,
  node,
  object,
  peer,
  pod,
  pool,
  service,
  slice,
  speakerPod,
  withMetadata,
} from '../../testing/kubernetes/cluster-objects.ts'
import { aDataPlane } from '../../testing/speaker/data-planes.ts'
import { aReport } from '../../testing/speaker/reports.ts'
import { type Model, openConsole } from '../console/index.ts'
import { listCluster } from '../source/index.ts'
import { type ClusterStatus, observe, statusOf } from './index.ts'

const options = { hash: sha256 }
const HEALTHY = aReport({ subnets: ['192.0.2.0/24'] })
const OWNER = announcement('ServiceL2Status', 'web', 'n1')

/** n1 announces web. Only the speaker on n2 answers, as beside upstream's. */
function clusterWith(objects: KubeObject[], n1: Partial<NodeReport> = {}, n2: Partial<NodeReport> = {}) {
  const live = new FakeLiveCluster([pod('controller', 'controller'), pool('lan', ['192.0.2.0/24']), advertisement])
  live.put(...['n1', 'n2'].flatMap(name => [node(name), speakerPod(name)]))
  live.put(service('web', '192.0.2.1'), slice('web', 'n1'), OWNER, ...objects)
  const view = aView('n2', { speaker: { reports: { n1: { ...HEALTHY, ...n1 }, n2: { ...HEALTHY, ...n2 } } } })
  live.podAnswer = ({ name }) => (name === 'speaker-n2' ? view : Promise.reject(new KubeError('NOT_FOUND', '404')))
  return live
}

async function statusIn(live: FakeLiveCluster): Promise<ClusterStatus> {
  return statusOf(await observe(live, listCluster(live.kube, live, [], 'status')), options)
}

async function findingsIn(live: FakeLiveCluster): Promise<string[]> {
  const { problems, summary } = await statusIn(live)
  return [
    ...problems.map(({ status, code, nodes, services }) => [status, code, ...nodes, ...services].join(' ')),
    ...summary.notes.map(({ code, services }) => ['note', code, ...services].join(' ')),
  ]
}

const REPORTS: [what: string, n1: Partial<NodeReport>, n2: Partial<NodeReport>, findings: string[]][] = [
  ['healthy nodes', {}, {}, []],
  ['a dead kube-proxy', { forwarding: 'failed' }, {}, ['warn kubeProxyUnhealthy n1']],
  ['an outdated node', { outdated: true }, {}, ['warn speakerLacksApiServer n1']],
  ['an IPv4 address on a node without NDP', { withoutNdp: ['*'] }, {}, []],
  ['a cluster without kube-proxy', { forwarding: 'failed' }, { forwarding: 'failed' }, []],
  ['an owner without the subnet', { subnets: [] }, {}, ['warn ownerOffNetwork n1 default/web']],
  ['another node without the subnet', {}, { subnets: [] }, []],
  ['a subnet that no node has', { subnets: [] }, { subnets: [] }, []],
]
for (const [what, n1, n2, findings] of REPORTS)
  test(`the status of ${what}`, async () => assert.deepEqual(await findingsIn(clusterWith([], n1, n2)), findings))

test('a blocked check is a problem if an enabled option needs it, and otherwise a note', async () => {
  const live = clusterWith([])
  live.podAnswer = ({ name }) => {
    const [self, other] = name === 'speaker-n1' ? ['n1', 'n2'] : ['n2', 'n1']
    const common = { traffic: '', nodes: [other], fix: 'allow it' }
    const blockedChecks = [
      { ...common, check: 'ping', disables: [], message: 'no ping' },
      { ...common, check: 'probes', disables: ['avoiding dead nodes'], message: 'no probes' },
    ]
    return { ...aView(self), learned: { dataPlane: aDataPlane(), blockedChecks } }
  }
  assert.deepEqual(await findingsIn(live), ['warn nodeCheckBlocked n1 n2', 'note nodeCheckBlocked'])
})

test('an owner needs no address on an interface that the advertisement names', async () => {
  const status = { node: 'n1', serviceName: 'web', serviceNamespace: 'default', interfaces: [{ name: 'eth1' }] }
  assert.deepEqual(await findingsIn(clusterWith([{ ...OWNER, status } as KubeObject], { subnets: [] })), [])
})

test('without the permission to query speakers, status passes and says what is not known', async () => {
  const live = clusterWith([])
  live.podAnswer = () => Promise.reject(new KubeError('FORBIDDEN', 'no port-forward'))
  const { status, notes } = (await statusIn(live)).summary
  assert.equal(status, 'pass')
  assert.match(notes[0]!.summary, /^not known: whether the memberlist keys agree.*: no port-forward$/)
})

test('a BGPPeer that selects no node is a warning about BGP', async () => {
  const spec = { myASN: 1, peerASN: 2, peerAddress: '198.51.100.1', nodeSelectors: [{ matchLabels: { rack: 'a' } }] }
  const { summary, problems } = await statusIn(clusterWith([peer('tor', spec)]))
  assert.equal(summary.parts.find(({ id }) => id === 'bgp')!.status, 'warn')
  assert.equal(problems.at(-1)!.summary, 'BGPPeer tor has no session: its nodeSelectors select no node')
})

function reportOf(node: string, key: string, value: unknown): KubeObject {
  const metadata = {
    name: `speaker-${node}`,
    labels: { 'metallb.io/component-type': 'speaker', 'metallb.io/node-name': node },
    annotations: { [`metallb.io/${key}`]: JSON.stringify(value) },
  }
  return object('metallb.io/v1beta1', 'ConfigurationState', metadata, { status: { result: 'Valid' } })
}
const conflict = (node: string, ip: string) =>
  reportOf(node, 'address-conflicts', [{ ip, mac: '02:00:00:00:00:01', interface: 'eth0' }])
const gateway = (ip: string) => reportOf('n2', 'host-addresses', { gateways: [ip] })
const onInterface = (node: string) => reportOf(node, 'host-addresses', { addresses: ['192.0.2.1'] })
const nodeWithIt = (name: string, type = 'InternalIP') => ({
  ...node(name),
  status: { addresses: [{ type, address: '192.0.2.1' }] },
})
const FIRST_ADDRESS = [reportOf('n2', 'host-addresses', { subnets: ['192.0.2.4/30'] }), service('web', '192.0.2.4')]
const TWO_ANSWER = ['fail addressConflict default/web']

const HOSTS: [what: string, objects: KubeObject[], findings: string[]][] = [
  ['an address for which another host answers', [conflict('n1', '192.0.2.1')], ['fail addressConflict default/web']],
  ['a conflict that a former owner has left behind', [conflict('n2', '192.0.2.1')], []],
  ['a conflict about a released address', [conflict('n1', '192.0.2.9')], []],
  ["a Service with the gateway's address", [gateway('192.0.2.1')], ['fail addressUsedByCluster default/web']],
  [
    'a subnet whose first address is in the pool',
    [reportOf('n2', 'host-addresses', { subnets: ['192.0.2.0/24'] })],
    [],
  ],
  [
    'a Service with the broadcast address',
    [reportOf('n2', 'host-addresses', { subnets: ['192.0.2.0/30'] }), service('web', '192.0.2.3')],
    ['fail reservedAddress default/web'],
  ],
  ['a Service with the first address', FIRST_ADDRESS, ['warn reservedAddress default/web']],
  [
    'a reserved address for which a host answers',
    [...FIRST_ADDRESS, conflict('n1', '192.0.2.4')],
    ['fail reservedAddress default/web'],
  ],
  ['a gateway in the pool that no Service has', [gateway('192.0.2.9')], []],
  ["a Service with its owner's floating address", [onInterface('n1')], ['warn addressUsedByCluster default/web']],
  ["a Service with its owner's own address", [onInterface('n1'), nodeWithIt('n1')], []],
  ["a Service with another node's floating address", [onInterface('n2')], TWO_ANSWER],
  ["a Service with another node's own address", [onInterface('n2'), nodeWithIt('n2')], TWO_ANSWER],
  ['a Service with the address of a node without a report', [nodeWithIt('n2')], TWO_ANSWER],
  ["a Service with another node's address behind NAT", [nodeWithIt('n2', 'ExternalIP')], []],
]

const agent = (phase = 'Running') => pod('return-path', 'return-path-n1', { phase }, { nodeName: 'n1' })
const CLOSED = [{ feature: 'keepConnections', code: 'portBlocked', message: 'the port is closed' }]
const AGENTS: typeof HOSTS = [
  ['a node agent without problems', [agent(), reportOf('n1', 'node-agent-problems', [])], []],
  [
    'a node agent with a problem',
    [agent(), reportOf('n1', 'node-agent-problems', CLOSED)],
    ['warn nodeAgentProblem n1'],
  ],
  ['a node agent that does not start', [agent('Pending')], ['warn nodeAgentProblem n1']],
  ['a node agent without a report', [agent()], ['note nodeAgentUnknown']],
  ['the report on a node agent that was removed', [reportOf('n1', 'node-agent-problems', CLOSED)], []],
]
for (const [what, objects, findings] of [...HOSTS, ...AGENTS])
  test(`the status of ${what}`, async () => assert.deepEqual(await findingsIn(clusterWith(objects)), findings))

test('a node that is down does not answer for its address', async () => {
  const { status, ...rest } = nodeWithIt('n2')
  const down = { ...rest, status: { ...status, conditions: [{ type: 'Ready', status: 'Unknown' }] } }
  assert.doesNotMatch((await findingsIn(clusterWith([onInterface('n2'), down]))).join(), /addressConflict/)
})

test("a pool shows that its gateway's address is withheld", async () => {
  const { pools } = await statusIn(clusterWith([gateway('192.0.2.9')]))
  assert.match(JSON.stringify(pools[0]), /the gateway of a node/)
})

const IDLE = service('idle', '192.0.2.2', { selector: { app: 'idle' } })
const workload = (kind: string, replicas?: number, app = 'idle', namespace = 'default') =>
  object('apps/v1', kind, { name: app, namespace }, { spec: { replicas, template: { metadata: { labels: { app } } } } })
const ZERO = workload('Deployment', 0)
const endpoint = (conditions: object) => ({
  ...slice('idle', 'n1'),
  endpoints: [{ addresses: ['10.0.0.2'], conditions }],
})

const WORKLOADS: [what: string, objects: KubeObject[], isNote: boolean][] = [
  ['a Deployment with 0 replicas', [ZERO], true],
  ['a StatefulSet with 0 replicas', [workload('StatefulSet', 0)], true],
  ['0 replicas and a last Pod that terminates', [ZERO, endpoint({ ready: false, terminating: true })], true],
  ['0 replicas and another Pod that is not ready', [ZERO, endpoint({ ready: false })], false],
  ['0 replicas and a DaemonSet', [ZERO, workload('DaemonSet')], false],
  ['a Deployment that wants a Pod', [workload('Deployment', 1)], false],
  ['a selector that fits no workload', [workload('Deployment', 0, 'other')], false],
  ['0 replicas and no address', [ZERO, service('idle', undefined, { selector: { app: 'idle' } })], false],
]
for (const [what, objects, isNote] of WORKLOADS)
  test(`a Service with ${what} is a ${isNote ? 'note' : 'failure'}`, async () => {
    const findings = await findingsIn(clusterWith([IDLE, ...objects]))
    assert.match(findings.join(), isNote ? /^note scaledToZero default\/idle$/ : /^fail \w+ default\/idle$/)
  })

test('in many namespaces, each Service is compared with the workloads of its own', async () => {
  const others = [...'abcdef'].flatMap((namespace, index) => [
    withMetadata(service('idle', `192.0.2.1${index}`, { selector: { app: 'idle' } }), { namespace }),
    workload('Deployment', 0, 'idle', namespace),
  ])
  const { summary, problems } = await statusIn(clusterWith([IDLE, ...others]))
  assert.equal(summary.parts.at(-1)!.text, '1/8 announced, 6 scaled to zero')
  assert.deepEqual(problems[0]!.services, ['default/idle'])
})

test('without the permission to list workloads the Service fails, and a note says why it may not', async () => {
  const live = clusterWith([IDLE, ZERO])
  live.refuse('FORBIDDEN', 'deployments')
  assert.match((await findingsIn(live)).join(), /^fail \w+ default\/idle,note workloadsUnknown default\/idle$/)
})

test('a kind of workload that the API server does not have counts as empty', async () => {
  const live = clusterWith([IDLE, ZERO])
  live.refuse('NOT_FOUND', 'statefulsets')
  assert.deepEqual(await findingsIn(live), ['note scaledToZero default/idle'])
})

test('a new page has the same findings, and the rows of the Services show them', async () => {
  const live = clusterWith([IDLE, ZERO], { subnets: [] })
  const { feed, pollNow } = await openConsole({ live, server: '', options }, live.watches)
  await pollNow()
  feed.touch()
  live.clock.advance(1000)
  const sent = new Map<string, unknown>()
  feed.open((event, value) => sent.set(event, value))
  const [idle, web] = (sent.get('model') as Model).services
  assert.deepEqual([idle!.isScaledToZero, web!.severity], [true, 'warn'])
})

test('a Service that is still announced from a deleted pool is a warning', async () => {
  const web = withMetadata(service('web'), { annotations: { 'metallb.io/ip-allocated-from-pool': 'gone' } })
  const conditions = [{ type: 'metallb.io/AddressAllocated', status: 'False', reason: 'WaitingForPool' }]
  const waiting = { ...web, status: { loadBalancer: { ingress: [{ ip: '10.0.0.1' }] }, conditions } }
  assert.deepEqual(await findingsIn(clusterWith([waiting])), ['warn waitingForPool default/web'])
})

test("a dual-stack Service fails with the reason if one address is a node's, which cannot announce it", async () => {
  const addresses = [{ type: 'InternalIP', address: '2001:db8::2' }]
  const status = { loadBalancer: { ingress: [{ ip: '192.0.2.1' }, { ip: '2001:db8::2' }] } }
  const live = clusterWith([
    pool('lan', ['192.0.2.0/24', '2001:db8::2/128']),
    object('v1', 'Node', { name: 'n2' }, { status: { addresses } }),
    { ...service('web', undefined, { externalTrafficPolicy: 'Local' }), status } as KubeObject,
  ])
  const failures = (await statusIn(live)).problems.filter(({ status }) => status === 'fail')
  assert.equal(failures.length, 1)
  assert.match(failures[0]!.summary, /^only node n2 may announce its own address 2001:db8::2, .*no endpoint on node n2/)
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { PodResource, ServiceResource } from '../../../api/index.ts'
import type { KubeObject, ResourceType } from '../../../core/kubernetes/object.ts'
import { type KubeApi, KubeError } from '../../../ports/index.ts'
import { aCluster, byNode, type Fault } from '../../../testing/inspect/diagnosis.ts'
import { object, pod, service } from '../../../testing/kubernetes/cluster-objects.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import type { LogLine } from '../evidence.ts'
import { podsWithoutAddress } from './events.ts'
import { complaintsOf, logOf } from './logs.ts'
import {
  evidenceAboutApiServer,
  evidenceAboutBackends,
  evidenceAboutComplaints,
  evidenceAboutPods,
} from './read-evidence.ts'

/** Kinds that are not given may not be listed. Without `log`, logs may not be read. */
function reading(lists: Record<string, object[]>, log?: string) {
  const requests: string[] = []
  const list = async ({ plural }: ResourceType, { namespace = '' } = {}) => {
    requests.push(`${plural} in ${namespace}`)
    return lists[plural] ?? Promise.reject(new KubeError('FORBIDDEN', 'no'))
  }
  const request = async ({ method, path }: { method: string; path: string }) => {
    requests.push(`${method} ${path}`)
    return { status: log === undefined ? 403 : 200, text: log ?? 'forbidden' }
  }
  return { requests, kube: { list } as unknown as KubeApi, http: { request }, namespace: 'metallb-system' }
}

const NOT_READY = [{ type: 'Ready', status: 'False' }]
const speakerWith = (container: object, nodeName = 'n1') =>
  pod(
    'speaker',
    `speaker-${nodeName}`,
    {
      conditions: NOT_READY,
      containerStatuses: [
        { name: 'speaker', ready: true, restartCount: 0 },
        { name: 'frr', ready: false, restartCount: 0, ...container },
      ],
    },
    { nodeName },
  )
const BROKEN: Fault = { objects: { 'speaker-n1': speakerWith({}) } }
const LOG = 'GET /api/v1/namespaces/metallb-system/pods/speaker-n1/log?container=frr&tailLines=300&previous='

test('nothing is read while all Pods are ready', async () => {
  const live = reading({})
  assert.deepEqual([await evidenceAboutPods(live, aCluster()), live.requests], [{}, []])
})

for (const lacking of ['controller', 'speaker-n2'])
  test(`without the Pod ${lacking}, the warnings of workloads are read, the newest last`, async () => {
    const event = (kind: string, message: string, lastTimestamp: string, type = 'Warning') => ({
      involvedObject: { kind, name: 'x' },
      message,
      lastTimestamp,
      type,
    })
    const live = reading({
      events: [
        event('Pod', 'second', '2'),
        event('ReplicaSet', 'third', '3'),
        event('DaemonSet', ' first\n\u001b[2J', '1'),
        event('Pod', 'pulled', '4', 'Normal'),
        event('BGPPeer', 'down', '5'),
      ],
    })
    const { warnings } = await evidenceAboutPods(live, aCluster({ objects: { [lacking]: undefined } }))
    assert.deepEqual(warnings, [
      { kind: 'DaemonSet', name: 'x', message: 'first [2J' },
      { kind: 'Pod', name: 'x', message: 'second' },
      { kind: 'ReplicaSet', name: 'x', message: 'third' },
    ])
    const workloads = lacking === 'controller' ? 'deployments' : 'daemonsets'
    assert.deepEqual(live.requests, ['events in metallb-system', `${workloads} in metallb-system`])
  })

test('warnings are left out that a success has followed, or that only say that a container waits', async () => {
  const event = (kind: string, type: string, reason: string) => ({
    involvedObject: { kind },
    type,
    reason,
    message: reason,
  })
  const events = [
    event('DaemonSet', 'Warning', 'FailedCreate'),
    event('DaemonSet', 'Normal', 'SuccessfulCreate'),
    event('Pod', 'Warning', 'Unhealthy'),
    event('Pod', 'Warning', 'BackOff'),
  ]
  const { warnings } = await evidenceAboutPods(reading({ events }), aCluster(BROKEN))
  assert.deepEqual(
    warnings?.map(({ message }) => message),
    ['Unhealthy'],
  )
})

for (const [status, message, isRefusal] of [
  [403, 'pods "c-" is forbidden: exceeded quota', true],
  [403, 'pods is forbidden: User "eve" cannot create resource "pods"', false],
  [201, 'created', false],
] as const)
  test(`the dry run of a missing Pod ${isRefusal ? 'is' : 'is not'} refused: ${message}`, async () => {
    const deployments = [
      { metadata: { name: 'c' }, spec: { template: { spec: { containers: [{ name: 'controller' }] } } } },
    ]
    const paths: string[] = []
    const request = async ({ path }: { path: string }) => {
      paths.push(path)
      return { status, text: JSON.stringify({ message }) }
    }
    const live = { ...reading({ deployments }), http: { request } }
    const cluster = aCluster({ objects: { controller: undefined } })
    await evidenceAboutPods(live, cluster)
    const { warnings } = await evidenceAboutPods({ ...live, mayTry: true }, cluster)
    assert.deepEqual(warnings, isRefusal ? [{ kind: 'Deployment', name: 'c', message }] : undefined)
    assert.deepEqual(paths, ['/api/v1/namespaces/metallb-system/pods?dryRun=All'])
  })

test('logs of ready Pods are read for a Service without address, and for a silent speaker', async () => {
  const entry = (msg: string, more: object) => JSON.stringify({ level: 'error', msg, ...more })
  const log = [
    entry('no watch', { op: 'watch' }),
    entry('not written', { service: 'shop/web' }),
    entry('another Service', { service: 'shop/api' }),
    entry('no BGP', { op: 'connect' }),
  ].join('\n')
  const silent = { views: [], silent: [{ node: 'n2', error: 'no answer' }] }
  const waiting = { metadata: { namespace: 'shop', name: 'web' }, spec: { type: 'LoadBalancer' as const } }
  const cluster = { ...aCluster(), services: [waiting] }
  const { loggedErrors = {} } = await evidenceAboutComplaints(reading({}, log), cluster, 'shop/web', silent)
  const messages = Object.values(loggedErrors).map(errors => errors.map(({ msg }) => msg))
  assert.deepEqual(messages, [['no watch', 'not written'], ['no watch']])
  assert.deepEqual(
    await evidenceAboutComplaints(reading({}, log), aCluster(), 'shop/web', { views: [], silent: [] }),
    {},
  )
})

test('a kind that the speaker works without is no complaint, whether its Pod is ready or not', async () => {
  const entry = (resource: string, msg: string, more = {}) =>
    JSON.stringify({ level: 'warn', op: 'watch', resource, error: `${resource} is forbidden`, msg, ...more })
  const log = [
    entry('nodes', 'list or watch failed'),
    entry('servicebgpstatuses', 'list or watch failed'),
    entry('servicebgpstatuses', 'no CRD for this kind, or no permission to list it', { fallback: true }),
  ].join('\n')
  const speaker = speakerWith({ state: { running: {} } })
  const expected = [{ msg: 'list or watch failed for nodes', error: 'nodes is forbidden' }]
  assert.deepEqual(await complaintsOf(speaker, 'speaker', undefined, reading({}, log)), expected)
  assert.deepEqual(await logOf(speaker, reading({}, log)), expected)
})

test('a memberlist address counts as lost until it is restored or the speaker restarts', async () => {
  const later = { a: 'Unhealthy', b: 'memberlistAddressRestored', c: 'Started' }
  const events = Object.entries(later).flatMap(([name, reason]) => [
    { involvedObject: { name }, reason, lastTimestamp: '2026-07-01T08:01:00Z' },
    { involvedObject: { name }, reason: 'memberlistAddressLost', lastTimestamp: '2026-07-01T08:00:00Z' },
  ])
  const pods = ['a', 'b', 'c', 'd'].map(name => ({ metadata: { name } }))
  assert.deepEqual(await podsWithoutAddress(pods, reading({ events })), ['a'])
  assert.deepEqual(await podsWithoutAddress(pods, reading({})), [])
})

test('without a controller, a Deployment of it with no replicas is named', async () => {
  const deployment = (name: string, container: string, replicas: number) => ({
    metadata: { name },
    spec: { replicas, template: { spec: { containers: [{ name: container }] } } },
  })
  const deployments = [deployment('b', 'operator', 0), deployment('c', 'controller', 0)]
  const clues = await evidenceAboutPods(reading({ deployments }), aCluster({ objects: { controller: undefined } }))
  assert.deepEqual(clues.workloads, { controller: { kind: 'Deployment', name: 'c', replicas: 0, isPaused: undefined } })
})

test('without any speaker, its DaemonSet says where it would run', async () => {
  const daemonSet = (names: string[], spec: object) => ({
    metadata: { name: 'speaker' },
    spec: { template: { spec: { containers: names.map(name => ({ name })), ...spec } } },
  })
  const placement = { nodeSelector: { edge: 'yes' }, tolerations: [], affinity: {} }
  const none = aCluster({ objects: { 'speaker-n1': undefined, 'speaker-n2': undefined, 'speaker-n3': undefined } })
  const daemonsets = [daemonSet(['frr'], {}), daemonSet(['frr', 'speaker'], placement)]
  const found = async (lists: Record<string, object[]>) =>
    (await evidenceAboutPods(reading(lists), none)).workloads?.speaker
  assert.deepEqual(await found({ daemonsets }), { kind: 'DaemonSet', name: 'speaker', placement })
  assert.deepEqual([await found({ daemonsets: [] }), await found({})], ['none', undefined])
})

const line = (level: string, msg: string, error?: string) => JSON.stringify({ level, msg, error })
const logs: [name: string, log: string | undefined, kept: LogLine[]][] = [
  ['its last lines', 'a\nb\n \nc\nd\n', ['b', 'c', 'd']],
  [
    'its errors, each once',
    [
      line('error', 'no list', 'x509'),
      line('error', 'no list', 'x509'),
      line('error', 'lost'),
      line('info', 'end'),
    ].join('\n'),
    [{ msg: 'no list', error: 'x509' }, { msg: 'lost' }],
  ],
  [
    'warnings with an error, in the order of their last repetition',
    [
      line('warn', 'no list', 'forbidden'),
      line('error', 'lost'),
      line('warn', 'no list', 'forbidden'),
      line('warn', 'late'),
    ].join('\n'),
    [{ msg: 'lost' }, { msg: 'no list', error: 'forbidden' }],
  ],
  ['a crash, and not what went well before it', `${line('info', 'joined')}\nOut of memory`, ['Out of memory']],
  ['what comes before the list of flags', 'no flag -x\nUsage of speaker:\n  -a\n  -b', ['no flag -x']],
  [
    'its failed watches alone',
    `${JSON.stringify({ level: 'error', op: 'watch', msg: 'forbidden' })}\n${line('error', 'partial join')}`,
    [{ msg: 'forbidden' }],
  ],
  [
    'why it is not ready, and not what else fails',
    `${line('error', 'partial join')}\n${JSON.stringify({ op: 'readyz', reason: 'waiting for BFD' })}`,
    [{ msg: 'not ready', error: 'waiting for BFD' }],
  ],
  ['nothing if it is denied', undefined, []],
]
for (const [name, log, kept] of logs)
  test(`of the log of a container that is not ready, ${name}`, async () =>
    assert.deepEqual((await evidenceAboutPods(reading({}, log), aCluster(BROKEN))).logs, { 'speaker-n1': kept }))

for (const [name, container, previous] of [
  ['waits after a crash', { restartCount: 1, state: { waiting: {} } }, true],
  ['waits for its first start', { state: { waiting: {} } }, false],
  ['runs again', { restartCount: 1, state: {} }, false],
] as const)
  test(`a container that ${name} has its log in the ${previous ? 'previous' : 'current'} run`, async () => {
    const live = reading({}, '')
    await evidenceAboutPods(live, aCluster({ objects: { 'speaker-n1': speakerWith(container) } }))
    assert.equal(live.requests.at(-1), `${LOG}${previous}`)
  })

test('logs are not requested from a node that is down, of a Pod without containers, or of more than four', async () => {
  const logsOf = async (objects: Fault['objects']) =>
    (await evidenceAboutPods(reading({}, 'x'), aCluster({ objects }))).logs
  const n1 = object('v1', 'Node', { name: 'n1' }, { status: { conditions: NOT_READY } })
  assert.deepEqual(await logsOf({ ...BROKEN.objects, n1 }), {})
  assert.deepEqual(await logsOf({ controller: pod('controller', 'c', { phase: 'Pending' }) }), { c: [] })
  const many = { ...byNode(node => speakerWith({}, `${node}a`)), a: speakerWith({}, 'a'), b: speakerWith({}, 'b') }
  assert.equal(Object.keys((await logsOf(many))!).length, 4)
})

const web = (selector: object) =>
  ({ ...service('web', undefined, { selector }), metadata: { name: 'web', namespace: 'shop' } }) as ServiceResource
const labelled = (name: string, labels: Record<string, string>, spec = {}): KubeObject =>
  object('v1', 'Pod', { name, labels }, { spec })

const nearest: [name: string, selector: object, pod: string | undefined][] = [
  ['letters are swapped', { app: 'wbe' }, 'web'],
  ['the value is longer', { app: 'data' }, 'db'],
  ['the key differs', { name: 'web' }, 'web'],
  ['one of two labels differs', { app: 'web', tier: 'b' }, 'web-a'],
  ['only the key is the same', { tier: 'z' }, 'web-a'],
  ['nothing is alike', { name: 'cache' }, undefined],
]
for (const [name, selector, expected] of nearest)
  test(`the Pod that a selector nearly selects: ${name}`, async () => {
    const pods = [
      labelled('db', { app: 'database' }),
      labelled('long', { app: 'a-web-database-backup' }),
      labelled('web', { app: 'web' }),
      labelled('web-a', { app: 'web', tier: 'a' }),
    ]
    const live = reading({ pods })
    const { nearestPod } = await evidenceAboutBackends(live, web(selector), [])
    assert.deepEqual([nearestPod?.name, live.requests[0]], [expected, 'pods in shop'])
  })

test('of selected Pods, the ports and the NetworkPolicies that limit ingress are noted', async () => {
  const policy = (name: string, spec: object) => ({ metadata: { name }, spec })
  const networkpolicies = [
    policy('all', { podSelector: {} }),
    policy('out', { podSelector: {}, policyTypes: ['Egress'] }),
    policy('db', { podSelector: { matchLabels: { app: 'db' } }, policyTypes: ['Ingress'] }),
    policy('web', { podSelector: { matchLabels: { app: 'web' } }, policyTypes: ['Egress', 'Ingress'] }),
  ]
  const ports = [{ name: 'http', containerPort: 8080 }]
  const selected = [labelled('a', { app: 'web' }, { containers: [{ ports }, {}] })] as PodResource[]
  const live = reading({ networkpolicies })
  assert.deepEqual(await evidenceAboutBackends(live, web({}), selected), {
    backends: { a: { ports, policies: ['all', 'web'] } },
  })
  assert.deepEqual(live.requests, ['networkpolicies in shop'])
  assert.deepEqual(await evidenceAboutBackends(reading({}), web({}), selected), {
    backends: { a: { ports, policies: undefined } },
  })
})

for (const [durations, clues] of [
  [[999], {}],
  [[3000, 999], {}],
  [[1000, 1000], { slowApiServerMs: 1000 }],
] as const)
  test(`the API server is slow only if it is so twice: ${durations.join(' and ')} ms`, async () => {
    const clock = new FakeClock()
    const left = [...durations]
    const request = async () => {
      clock.advance(left.shift()!)
      return { status: 200, text: '' }
    }
    assert.deepEqual([await evidenceAboutApiServer({ http: { request }, clock }), left], [clues, []])
  })

test('what the controller said about an earlier Service of the same name is left out', async () => {
  const line = (ts: string) => JSON.stringify({ level: 'error', msg: `at ${ts}`, service: 'shop/web', ts })
  const log = ['2026-07-01T07:59:59Z', '2026-07-01T08:00:00Z'].map(line).join('\n')
  const metadata = { name: 'web', namespace: 'shop', creationTimestamp: '2026-07-01T08:00:00Z' }
  const said = await complaintsOf(pod('controller', 'controller-0'), 'controller', metadata, reading({}, log))
  assert.deepEqual(said, [{ msg: 'at 2026-07-01T08:00:00Z' }])
})

test('a watch that works again, or that lists instead, is no complaint', async () => {
  const failed = (resource: string) => ({ level: 'warn', op: 'watch', resource, msg: 'failed', error: 'no answer' })
  const entries = [
    failed('secrets'),
    failed('nodes'),
    { ...failed('pods'), fallback: true },
    { level: 'info', op: 'watch', resource: 'secrets', msg: 'works', recovered: true },
  ]
  const log = entries.map(entry => JSON.stringify(entry)).join('\n')
  const said = await complaintsOf(pod('controller', 'controller-0'), 'controller', undefined, reading({}, log))
  assert.deepEqual(said, [{ msg: 'failed for nodes', error: 'no answer' }])
})

test('an error that has ended is no complaint, and a permission that another Service lacks is one', async () => {
  const denied = 'User "controller" cannot update resource "services/status"'
  const entries = [
    { level: 'warn', op: 'leaderElection', msg: 'failed', error: 'no answer' },
    { level: 'info', op: 'leaderElection', msg: 'works', recovered: true },
    { level: 'error', op: 'updateServiceStatus', service: 'shop/other', msg: 'failed', error: 'invalid' },
    { level: 'error', op: 'updateServiceStatus', service: 'shop/other', msg: 'failed', error: denied },
  ]
  const live = reading({}, entries.map(entry => JSON.stringify(entry)).join('\n'))
  const said = await complaintsOf(
    pod('controller', 'controller-0'),
    'controller',
    { name: 'web', namespace: 'shop' },
    live,
  )
  assert.deepEqual(said, [{ msg: 'failed', error: denied }])
})

test('the last line of a container that runs is no complaint', async () => {
  const running = speakerWith({ name: 'frr', ready: false, restartCount: 0, state: { running: {} } })
  assert.deepEqual(await logOf(running, reading({}, 'rcvd End-of-RIB')), [])
})

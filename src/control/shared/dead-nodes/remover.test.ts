import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  configurationStates,
  daemonSets,
  type EndpointSliceResource,
  endpointSlices,
  ingresses,
  nodes,
  type PodResource,
  pods,
  referenceGrants,
  type ServiceResource,
  serviceBGPStatuses,
  serviceL2Statuses,
  services,
  statefulSets,
} from '../../../api/index.ts'
import { KubeError } from '../../../ports/index.ts'
import { FakeKube, FakeRecorder } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { FakeMetrics } from '../../../testing/system/fake-metrics.ts'
import { type BackendCaches, onlyIngressBackends } from './backends.ts'
import { onlyEndpoints } from './endpoints.ts'
import { EndpointRemover } from './remover.ts'
import { formatReport } from './report.ts'

const NAMESPACE = 'metallb-system'
const CONTROLLER = { namespace: NAMESPACE, name: 'controller' }
const FINDING = '2 of 3 speakers get no heartbeat and no answer from node c'
const READY = { type: 'Ready', status: 'True' }
const GATE = { type: 'example.com/gate', status: 'True' }

type ReportOptions = { ageMs?: number; namespace?: string; request?: string }

/**
 * Speakers on the nodes a, b and c, and a load balancer `web` with a Pod on each. A Pod's name begins with its node.
 */
class Setup {
  readonly kube = new FakeKube()
  readonly clock = new FakeClock()
  readonly log = new FakeLog()
  readonly metrics = new FakeMetrics()
  readonly recorder = new FakeRecorder()
  readonly remover: EndpointRemover
  /** The nodes that each speaker reports again after a request of a controller. */
  readonly #confirmed = new Map<string, readonly string[]>()
  #draws = 0
  readonly #backends: BackendCaches | undefined

  constructor({ backends = false } = {}) {
    if (backends)
      this.#backends = { routes: [this.kube.informer(ingresses)], grants: this.kube.informer(referenceGrants) }
    for (const node of ['a', 'b', 'c']) this.report(node, [])
    this.kube.put(configurationStates, { metadata: CONTROLLER })
    this.kube.informer(configurationStates).subscribe(({ object }) => {
      if (object.metadata.name === CONTROLLER.name) queueMicrotask(() => this.#confirm())
    })
    this.service('web', ['a1', 'b1', 'c1'])
    this.remover = this.addReplica()
  }

  addReplica(
    slices = this.kube.informer(endpointSlices),
    serviceCache = this.kube.informer(services),
    chance = 0,
  ): EndpointRemover {
    const { kube, clock, log, metrics, recorder } = this
    const sources = { states: kube.informer(configurationStates), services: serviceCache, slices }
    const remover = new EndpointRemover({
      ...sources,
      nodes: kube.informer(nodes),
      layer2Statuses: kube.informer(serviceL2Statuses),
      bgpStatuses: kube.informer(serviceBGPStatuses),
      backends: this.#backends,
      kube,
      namespace: NAMESPACE,
      lbClass: '',
      recorder,
      metrics,
      clock,
      random: { next: () => chance + ++this.#draws / 1e9, bytes: length => new Uint8Array(length) },
      log,
    })
    remover.start()
    return remover
  }

  /** Without `request`, the speaker confirms its report after each request. */
  report(speaker: string, nodes: readonly string[], options: ReportOptions = {}): void {
    const { ageMs = 0, namespace = NAMESPACE, request = this.request } = options
    if (options.request === undefined && namespace === NAMESPACE) this.#confirmed.set(speaker, nodes)
    else this.#confirmed.delete(speaker)
    const text = formatReport(new Map(nodes.map(node => [node, { timeMs: this.clock.now() - ageMs, request }]))) ?? ''
    const metadata = {
      namespace,
      name: `speaker-${speaker}`,
      labels: { 'metallb.io/component-type': 'speaker' },
      annotations: { 'metallb.io/unreachable-nodes': text },
    }
    this.kube.put(configurationStates, { metadata })
  }

  #confirm(): void {
    for (const [speaker, nodes] of this.#confirmed) if (nodes.length > 0) this.report(speaker, nodes)
  }

  /** The speakers on a and b report these nodes. */
  async agreeOn(...nodes: string[]): Promise<void> {
    for (const speaker of ['a', 'b']) this.report(speaker, nodes)
    await this.clock.advanceAsync(1)
  }

  /** The speakers on a and b report c, and repeat this request. Their clocks are so much behind. */
  async answer(request: string, ageMs = 0): Promise<void> {
    for (const speaker of ['a', 'b']) this.report(speaker, ['c'], { request, ageMs })
    await this.clock.advanceAsync(1)
  }

  /** The calls about Pods, without the requests for fresh reports. */
  get podCalls(): string[] {
    return this.kube.calls.filter(call => call.includes(' pods '))
  }

  get request(): string {
    return this.kube.peek(configurationStates, CONTROLLER)?.metadata.annotations?.['metallb.io/report-request'] ?? ''
  }

  service(name: string, podNames: readonly string[], spec: ServiceResource['spec'] = {}, ip = '192.0.2.1'): void {
    const metadata = { namespace: 'default', name }
    const status = { loadBalancer: { ingress: ip ? [{ ip }] : [] } }
    this.kube.put(services, { metadata, spec: { type: 'LoadBalancer', ...spec }, status })
    for (const pod of podNames) this.pod(pod)
    this.slice(name, podNames)
  }

  /** Pods whose name ends with `-` are not ready. */
  slice(service: string, podNames: readonly string[], addressType = 'IPv4', suffix = '', port = 'http'): void {
    const slice: EndpointSliceResource = {
      metadata: {
        namespace: 'default',
        name: `${service}-${addressType}${suffix}`,
        labels: { 'kubernetes.io/service-name': service },
      },
      addressType,
      endpoints: podNames.map(name => ({
        nodeName: name[0],
        conditions: { ready: !name.endsWith('-') },
        targetRef: { kind: 'Pod', name: name.replace('-', ''), uid: `uid-${name.replace('-', '')}` },
      })),
      ports: [{ name: port }],
    }
    this.kube.put(endpointSlices, onlyEndpoints(slice))
  }

  pod(name: string, { uid = `uid-${name}`, nodeName = name[0] } = {}): void {
    const metadata = { namespace: 'default', name, uid }
    this.kube.put(pods, { metadata, spec: { nodeName }, status: { conditions: [GATE, READY] } })
  }

  node(name: string, { ready = 'True', unschedulable = false } = {}): void {
    const status = { conditions: [{ type: 'Ready', status: ready }] }
    this.kube.put(nodes, { metadata: { name }, spec: { unschedulable }, status })
  }

  /** The node announces `web`: by BGP if there is a list of peers, and otherwise in layer 2. */
  announce(node: string, peers?: string[], labels = {}): void {
    const status = { node, serviceNamespace: 'default', serviceName: 'web', peers }
    const metadata = { namespace: NAMESPACE, name: node, labels }
    this.kube.put(peers ? serviceBGPStatuses : serviceL2Statuses, { metadata, status })
  }

  /** Makes c1 a Pod of revision 1 of the workload `web`. */
  own(kind: string): void {
    const pod = this.kube.peek(pods, { namespace: 'default', name: 'c1' })!
    const ownerReferences = [{ apiVersion: 'apps/v1', kind, name: 'web', uid: 'owner', controller: true }]
    const labels = { 'pod-template-generation': '1', 'controller-revision-hash': '1' }
    this.kube.put(pods, { ...pod, metadata: { ...pod.metadata, ownerReferences, labels } })
  }

  annotate(name: string, value: string): void {
    const service = this.kube.peek(services, { namespace: 'default', name })!
    const annotations = { 'metallb.io/remove-endpoints': value }
    this.kube.put(services, { ...service, metadata: { ...service.metadata, annotations } })
  }

  /** Calls `action` before the first write of a slice. */
  beforeSliceWrite(action: () => void): void {
    this.kube.fail = (_verb, type) => {
      if (type !== endpointSlices) return
      this.kube.fail = () => {}
      action()
    }
  }

  /** The Pods that are ready endpoints of `web`. */
  get endpoints(): unknown[] {
    const { endpoints = [] } = this.kube.peek(endpointSlices, { namespace: 'default', name: 'web-IPv4' })!
    return endpoints.filter(({ conditions }) => conditions?.ready).map(({ targetRef }) => targetRef?.name)
  }

  get notReady(): string[] {
    const isMarked = ({ status }: PodResource) => status?.conditions?.some(one => one.status === 'False')
    return this.kube
      .informer(pods)
      .list()
      .filter(isMarked)
      .map(({ metadata }) => metadata.name)
  }
}

test('the Pod of a dead node is marked, with an event and a metric, and its other conditions stay', async () => {
  const setup = new Setup()
  await setup.agreeOn('c')
  assert.deepEqual(setup.notReady, ['c1'])
  assert.deepEqual(setup.kube.peek(pods, { namespace: 'default', name: 'c1' })?.status?.conditions, [
    GATE,
    {
      type: 'Ready',
      status: 'False',
      reason: 'NodeUnreachable',
      message: `MetalLB: ${FINDING}`,
      lastTransitionTime: '2026-01-01T00:00:00Z',
    },
  ])
  assert.deepEqual(setup.recorder.events, [`Warning EndpointRemoved marked as not ready: ${FINDING}`])
  const series = 'metallb_controller_dead_node_pods_total{action="removed",reason="nodeUnreachable"}'
  assert.deepEqual([...setup.metrics.series], [[series, 1]])
})

test('one speaker, stale reports and speakers of another installation touch no Pod', async () => {
  const setup = new Setup()
  setup.report('a', ['c'])
  await setup.clock.advanceAsync(1)
  for (const speaker of ['x', 'y', 'z']) setup.report(speaker, ['c'], { namespace: 'other' })
  await setup.clock.advanceAsync(1)
  setup.report('b', ['c'], { request: 'old' })
  await setup.clock.advanceAsync(1)
  assert.deepEqual(
    [setup.kube.calls, setup.recorder.events],
    [['patch configurationstates metallb-system/controller'], []],
  )
  assert.deepEqual(
    setup.log.lines.map(({ fields }) => fields.reason),
    ['tooFewReports', 'staleReports'],
  )
  await setup.agreeOn('c')
  assert.deepEqual(setup.notReady, ['c1'])
})

for (const behindMs of [0, 4000, -4000, 86_400_000])
  test(`reports count once they repeat a request, with clocks that are ${behindMs} ms behind`, async () => {
    const setup = new Setup()
    await setup.answer('', behindMs)
    assert.deepEqual(setup.notReady, [])
    setup.clock.jump(behindMs)
    await setup.answer(setup.request, behindMs)
    assert.deepEqual(setup.notReady, ['c1'])
  })

test('answers that arrive late do not count, whatever time they show, and are requested again', async () => {
  const setup = new Setup()
  await setup.answer('')
  const first = setup.request
  await setup.clock.advanceAsync(3001)
  await setup.answer(first)
  assert.deepEqual(setup.notReady, [])
  await setup.answer(setup.request)
  assert.deepEqual(setup.notReady, ['c1'])
})

test('a controller that starts does not take earlier answers for fresh, and asks only once', async () => {
  const setup = new Setup()
  await setup.answer('')
  await setup.remover.stop()
  await setup.answer(setup.request)
  setup.kube.calls.length = 0
  setup.addReplica()
  await setup.clock.advanceAsync(60_000, 1000)
  assert.deepEqual(setup.kube.calls, ['patch configurationstates metallb-system/controller'])
})

test("the answers count if another replica has overwritten this one's request", async () => {
  const setup = new Setup()
  await setup.answer('')
  const annotations = { 'metallb.io/report-request': 'other' }
  setup.kube.put(configurationStates, { metadata: { ...CONTROLLER, annotations } })
  await setup.answer('other')
  assert.deepEqual(setup.notReady, ['c1'])
})

test('a request that fails is sent again', async () => {
  const setup = new Setup()
  setup.kube.fail = () => {
    if (setup.clock.monotonic() < 100) throw new KubeError('NETWORK', 'no answer')
  }
  await setup.answer('')
  await setup.clock.advanceAsync(1000, 100)
  await setup.answer(setup.request)
  assert.deepEqual(setup.notReady, ['c1'])
})

test('only Pods behind load balancers that we serve are marked', async () => {
  const setup = new Setup()
  setup.service('internal', ['a2', 'c2'], { type: 'ClusterIP' })
  setup.service('foreign', ['a3', 'c3'], { loadBalancerClass: 'example.com/other' })
  setup.service('pending', ['a4', 'c4'], {}, '')
  setup.service('always', ['a5', 'c5'], { publishNotReadyAddresses: true })
  await setup.agreeOn('c')
  assert.deepEqual(setup.notReady, ['c1'])
})

const LAST_ENDPOINTS: Readonly<Record<string, (setup: Setup) => void>> = {
  'the other Pods are not ready': setup => setup.slice('web', ['a1-', 'c1']),
  'all Pods are on the dead node': setup => setup.service('web', ['c1', 'c2']),
  'only it has an IPv6 address': setup => setup.slice('web', ['c1'], 'IPv6'),
  'only it has a named port': setup => setup.slice('web', ['c1'], 'IPv4', '-2', 'admin'),
  'another Service has only this Pod': setup => setup.service('one', ['c1'], { type: 'ClusterIP' }),
}

for (const [name, prepare] of Object.entries(LAST_ENDPOINTS))
  test(`the last ready endpoint stays: ${name}`, async () => {
    const setup = new Setup()
    prepare(setup)
    await setup.agreeOn('c')
    assert.deepEqual(setup.notReady, [])
    assert.match(setup.recorder.events[0]!, /^Warning EndpointKept .*, but the Service \w+ has no ready endpoint on/)
  })

test('a Pod that stays has one event, and is marked when its Service gets an endpoint in another slice', async () => {
  const setup = new Setup()
  setup.slice('web', ['c1'])
  await setup.agreeOn('c')
  await setup.agreeOn('c')
  assert.equal(setup.recorder.events.length, 1)
  setup.slice('web', ['a1'], 'IPv4', '-2')
  await setup.clock.advanceAsync(1)
  assert.deepEqual(setup.notReady, ['c1'])
})

test('with too many dead nodes every Pod stays, and an event says why', async () => {
  const setup = new Setup()
  await setup.agreeOn('c', 'd')
  assert.deepEqual(setup.notReady, [])
  assert.deepEqual(setup.recorder.events, [
    `Warning EndpointKept ${FINDING}, but 2 nodes are unreachable and the limit is 1`,
  ])
})

test('Pods that were replaced, run elsewhere or are gone are left alone, whatever the slice says', async () => {
  const setup = new Setup()
  setup.slice('web', ['a1', 'c1', 'c2', 'c3'])
  setup.pod('c1', { uid: 'new' })
  setup.pod('c2', { nodeName: 'a' })
  await setup.agreeOn('c')
  assert.deepEqual([setup.notReady, setup.recorder.events, setup.clock.armed], [[], [], 0])
})

test('of two replicas only one writes', async () => {
  const setup = new Setup()
  setup.addReplica()
  await setup.agreeOn('c')
  await setup.clock.advanceAsync(1000, 100)
  assert.deepEqual([setup.notReady, setup.recorder.events.length], [['c1'], 1])
  assert.ok(setup.log.lines.every(({ level }) => level !== 'error'))
})

test('a replica that has not read all slices or Services does nothing', async () => {
  const setup = new Setup()
  setup.addReplica({ ...setup.kube.informer(endpointSlices), synced: false })
  setup.addReplica(undefined, { ...setup.kube.informer(services), synced: false })
  await setup.agreeOn('c')
  assert.deepEqual(setup.podCalls, ['get pods default/c1', 'patch/status pods default/c1'])
})

test('a Pod that its kubelet sets ready again is marked only in the next outage', async () => {
  const setup = new Setup()
  setup.report('c', ['c'], { request: 'old' }) // left behind, and never withdrawn
  await setup.agreeOn('c')
  setup.pod('c1')
  await setup.agreeOn('c')
  assert.deepEqual(setup.notReady, [])
  await setup.agreeOn()
  await setup.agreeOn('c')
  assert.deepEqual(setup.notReady, ['c1'])
})

for (const [outageMs, notReady] of [
  [1000, ['c1']],
  [4000, []],
] as const)
  test(`after ${outageMs} ms without the API server, ${notReady.length} Pods are marked`, async () => {
    const setup = new Setup()
    await setup.answer('')
    setup.kube.fail = () => {
      if (setup.clock.monotonic() < outageMs) throw new KubeError('NETWORK', 'no answer')
    }
    await setup.answer(setup.request)
    await setup.clock.advanceAsync(10_000, 100)
    assert.deepEqual(setup.notReady, notReady)
  })

const MANY = Array.from({ length: 110 }, (_, i) => `c${i}`)

test('all Pods of a full node are marked without a pause, even if one is refused', async () => {
  const setup = new Setup()
  setup.service('web', ['a1', ...MANY])
  setup.kube.fail = (_verb, _type, { name }) => {
    if (name === 'c0') throw new KubeError('FORBIDDEN', 'denied by a webhook')
  }
  await setup.agreeOn('c')
  assert.equal(setup.notReady.length, 109)
})

test('a withdrawn report stops the marking after the current batch', async () => {
  const setup = new Setup()
  setup.service('web', ['a1', ...MANY])
  setup.kube.fail = (_verb, { plural }) => {
    if (plural === 'pods') setup.report('a', [])
  }
  await setup.agreeOn('c')
  assert.equal(setup.notReady.length, 32)
})

test('slices without a Service, and endpoints that are no Pods, are skipped', async () => {
  const setup = new Setup()
  setup.pod('c2')
  setup.slice('deleted', ['a1', 'c2'])
  setup.service('invalid', ['a1', 'c2'], {}, 'no address')
  setup.kube.put(endpointSlices, onlyEndpoints({ metadata: { namespace: 'default', name: 'bare' } }))
  const targets = [
    undefined,
    { kind: 'Node', name: 'c2', uid: 'uid-c2' },
    { kind: 'Pod', name: 'c2' },
    { kind: 'Pod', uid: 'uid-c2' },
  ]
  setup.kube.put(endpointSlices, {
    metadata: { namespace: 'default', name: 'manual', labels: { 'kubernetes.io/service-name': 'web' } },
    addressType: 'IPv4',
    endpoints: targets.map(targetRef => ({ nodeName: 'c', targetRef })),
  })
  await setup.agreeOn('c')
  assert.deepEqual(setup.podCalls, ['get pods default/c1', 'patch/status pods default/c1'])
})

test('if a whole batch is refused, the error is logged and the next attempt waits', async () => {
  const setup = new Setup()
  setup.service('web', ['a1', ...MANY])
  setup.kube.fail = (_verb, { plural }) => {
    if (plural === 'pods' && setup.podCalls.length <= 32) throw new KubeError('TOO_MANY_REQUESTS', 'overloaded')
  }
  setup.report('a', ['c'])
  await setup.clock.advanceAsync(1)
  setup.report('b', ['c'])
  await setup.clock.advanceAsync(150, 50)
  assert.equal(setup.log.lines.filter(({ level }) => level === 'error').length, 1)
  assert.deepEqual(setup.notReady, [])
  await setup.clock.advanceAsync(100, 50)
  assert.equal(setup.notReady.length, MANY.length)
})

test('a stopped replica marks nothing', async () => {
  const setup = new Setup()
  await setup.remover.stop()
  await setup.agreeOn('c')
  assert.deepEqual(setup.kube.calls, [])
})

for (const backends of [false, true])
  test(`back ends, annotated Services and slices, ${backends ? 'with' : 'without'} the option`, async () => {
    const setup = new Setup({ backends })
    setup.service('routed', ['a2', 'c2'], { type: 'ClusterIP' })
    setup.service('annotated', ['a3', 'c3'], { type: 'ClusterIP' })
    setup.service('internal', ['a4', 'c4'], { type: 'ClusterIP' })
    setup.annotate('annotated', 'true')
    const spec = { defaultBackend: { service: { name: 'routed' } } }
    setup.kube.put(ingresses, onlyIngressBackends({ metadata: { namespace: 'default', name: 'site' }, spec }))
    await setup.agreeOn('c')
    assert.deepEqual(setup.notReady, backends ? ['c1', 'c2', 'c3'] : ['c1'])
    assert.deepEqual(setup.endpoints, backends ? ['a1', 'b1'] : ['a1', 'b1', 'c1'])
  })

for (const [value, text] of Object.entries({ false: 'false', no: 'neither true nor false' }))
  test(`any Service of a Pod exempts it with the value ${value}`, async () => {
    const setup = new Setup()
    setup.service('peers', ['a1', 'c1'], { type: 'ClusterIP', publishNotReadyAddresses: true })
    setup.annotate('peers', value)
    await setup.agreeOn('c')
    assert.deepEqual(setup.notReady, [])
    assert.deepEqual(setup.recorder.events, [
      `Warning EndpointKept ${FINDING}, but metallb.io/remove-endpoints of the Service peers is ${text}`,
    ])
  })

const RACES: Readonly<Record<string, [change: (setup: Setup) => void, endpoints: string[]]>> = {
  'a concurrent change of the slice is kept': [setup => setup.slice('web', ['c1', 'a2']), ['a2']],
  'the endpoint stays if Kubernetes has set it ready again': [
    setup => setup.service('web', ['a1', 'c1']),
    ['a1', 'c1'],
  ],
  'a failed write is not repeated when the node is back': [
    setup => {
      setup.report('a', [])
      throw new KubeError('NETWORK', 'no answer')
    },
    ['a1', 'b1', 'c1'],
  ],
}

for (const [name, [change, endpoints]] of Object.entries(RACES))
  test(name, async () => {
    const setup = new Setup({ backends: true })
    setup.beforeSliceWrite(() => change(setup))
    await setup.agreeOn('c')
    await setup.clock.advanceAsync(1000, 100)
    assert.deepEqual([setup.endpoints, setup.clock.armed], [endpoints, 0])
  })

test('a slice that is changed back is not written again', async () => {
  const setup = new Setup({ backends: true })
  await setup.agreeOn('c')
  setup.slice('web', ['a1', 'c1'])
  await setup.agreeOn('c')
  assert.deepEqual(setup.endpoints, ['a1', 'c1'])
})

test('the slice of a terminating Pod that another replica has marked is written', async () => {
  const setup = new Setup({ backends: true })
  const metadata = { namespace: 'default', name: 'c1', deletionTimestamp: '2026-01-01T00:00:00Z' }
  const status = { conditions: [{ type: 'Ready', status: 'False' }] }
  setup.kube.put(pods, { metadata, spec: { nodeName: 'c' }, status })
  await setup.agreeOn('c')
  const [slice] = await setup.kube.list(endpointSlices)
  assert.deepEqual(slice?.endpoints?.[2]?.conditions, { ready: false, serving: false, terminating: true })
})

test('a Pod is read again only if its slice has changed during the marking', async () => {
  const readsWith = async (change: (setup: Setup) => void) => {
    const setup = new Setup({ backends: true })
    setup.kube.fail = verb => verb === 'patch/status' && change(setup)
    await setup.agreeOn('c')
    return setup.kube.calls.filter(call => call.startsWith('get')).length
  }
  assert.equal(await readsWith(() => {}), 1)
  assert.equal(await readsWith(setup => setup.slice('web', ['a1', 'c1'])), 2)
})

test('two replicas begin with different Pods of a full node', async () => {
  const setup = new Setup({ backends: true })
  setup.addReplica(undefined, undefined, 0.5)
  setup.service('web', ['a1', ...MANY])
  await setup.agreeOn('c')
  await setup.clock.advanceAsync(1000, 100)
  assert.equal(new Set(setup.podCalls.slice(0, 64)).size, 64)
  assert.deepEqual(setup.endpoints, ['a1'])
})

test('a Pod stays if one of its Services has internalTrafficPolicy Local', async () => {
  const setup = new Setup()
  setup.service('nearby', ['a1', 'c1'], { type: 'ClusterIP', internalTrafficPolicy: 'Local' })
  await setup.agreeOn('c')
  assert.deepEqual(setup.notReady, [])
  assert.match(setup.recorder.events[0]!, /the Service nearby has internalTrafficPolicy Local/)
})

const NO_SUCCESSOR: Readonly<Record<string, Parameters<Setup['announce']>[]>> = {
  'nobody announces it': [],
  'only the dead node announces it': [['c']],
  'another node announces it only by BGP': [['c'], ['a', ['router']]],
  'another node has no peer': [['a', []]],
  "another node answers with the dead node's MAC": [['a', undefined, { 'metallb.io/interim-owner': 'true' }]],
}

for (const [name, announcements] of Object.entries(NO_SUCCESSOR))
  test(`the Pod of a Local Service stays until another node takes over: ${name}`, async () => {
    const setup = new Setup()
    setup.service('web', ['a1', 'b1', 'c1'], { externalTrafficPolicy: 'Local' })
    for (const announcement of announcements) setup.announce(...announcement)
    await setup.agreeOn('c')
    assert.deepEqual(setup.notReady, [])
    setup.announce('b')
    await setup.clock.advanceAsync(1)
    assert.deepEqual(setup.notReady, ['c1'])
  })

/** Node c is back with its Pod still marked, and a new replica finds node b reported. */
async function secondOutage(readinessOfC: string): Promise<Setup> {
  const setup = new Setup()
  await setup.agreeOn('c')
  await setup.remover.stop()
  setup.slice('web', ['a1', 'b1', 'c1-'])
  setup.node('c', { ready: readinessOfC })
  await setup.agreeOn('b')
  setup.addReplica()
  await setup.agreeOn('b')
  return setup
}

test('a node counts towards the limit until its Pods are ready again', async () => {
  const setup = await secondOutage('True')
  assert.deepEqual(setup.notReady, ['c1'])
  assert.match(setup.recorder.events[1]!, /2 nodes are unreachable or still have marked Pods, and the limit is 1$/)
  setup.service('web', ['a1', 'b1', 'c1'])
  await setup.clock.advanceAsync(1)
  assert.deepEqual(setup.notReady, ['b1'])
})

test('a node that Kubernetes has given up does not count towards the limit', async () => {
  assert.deepEqual((await secondOutage('Unknown')).notReady, ['b1', 'c1'])
})

test('a Pod that is not ready for another reason does not count, and is read once', async () => {
  const setup = new Setup()
  setup.node('b')
  setup.slice('web', ['a1', 'b1-', 'c1'])
  await setup.agreeOn('c')
  await setup.agreeOn('c')
  assert.deepEqual(setup.podCalls, ['get pods default/b1', 'get pods default/c1', 'patch/status pods default/c1'])
})

const UP_TO_DATE = { revision: '1', updatedNumberScheduled: 3, observedGeneration: 1, type: 'RollingUpdate' }
const ROLLOUTS: Readonly<Record<string, [change: Partial<typeof UP_TO_DATE>, isMarked: boolean]>> = {
  'no rollout': [{}, true],
  'the Pod is outdated': [{ revision: '2', updatedNumberScheduled: 1 }, false],
  'only other Pods are outdated': [{ updatedNumberScheduled: 1 }, true],
  'its controller has not seen the change': [{ observedGeneration: 0 }, false],
  'Pods are replaced by hand': [{ revision: '2', updatedNumberScheduled: 1, type: 'OnDelete' }, true],
}

for (const workload of [daemonSets, statefulSets])
  for (const [name, [change, isMarked]] of Object.entries(ROLLOUTS))
    test(`the Pod of a ${workload.kind} ${isMarked ? 'is marked' : 'stays'}: ${name}`, async () => {
      const setup = new Setup()
      const { revision, type, ...counts } = { ...UP_TO_DATE, ...change }
      const annotations = { 'deprecated.daemonset.template.generation': revision }
      const object = {
        metadata: { namespace: 'default', name: 'web', generation: 1, annotations },
        spec: { updateStrategy: { type }, template: { metadata: {}, spec: { containers: [] } } },
        status: { ...counts, currentNumberScheduled: 3, updateRevision: revision },
      }
      setup.kube.put(workload, object)
      setup.own(workload.kind)
      await setup.agreeOn('c')
      assert.deepEqual(setup.notReady, isMarked ? ['c1'] : [])
      assert.match(setup.recorder.events.join(), isMarked ? /EndpointRemoved/ : /EndpointKept .* the rollout of the/)
    })

test('on a cordoned node, only the Pods of DaemonSets are marked', async () => {
  const setup = new Setup()
  setup.service('web', ['a1', 'c1', 'c2'])
  setup.own('DaemonSet')
  setup.node('c', { unschedulable: true })
  await setup.agreeOn('c')
  assert.deepEqual(setup.notReady, ['c1'])
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  type BgpMode,
  bfdProfiles,
  bgpAdvertisements,
  bgpPeers,
  type ConfigurationStateResource,
  communities,
  configMaps,
  configurationStates,
  ipAddressPools,
  l2Advertisements,
  namespaces,
  nodes,
  secrets,
} from '../../../api/index.ts'
import type { Config } from '../../../core/config/index.ts'
import { KubeError } from '../../../ports/index.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { FakeMetrics } from '../../../testing/system/fake-metrics.ts'
import type { SyncResult } from '../sync.ts'
import { ConfigLoader } from './loader.ts'
import { lacksNodeObject } from './state.ts'

const NAMESPACE = 'metallb-system'
const STALE = 'metallb_k8s_client_config_stale_bool'
const LOADED = 'metallb_k8s_client_config_loaded_bool'
const UPDATES = 'metallb_k8s_client_updates_total'
const UPDATE_ERRORS = 'metallb_k8s_client_update_errors_total'

class Setup {
  readonly kube = new FakeKube()
  readonly clock = new FakeClock()
  readonly log = new FakeLog()
  readonly metrics = new FakeMetrics()
  readonly applied: Config[] = []
  readonly annotations: Record<string, string | undefined> = {}
  readonly loader: ConfigLoader
  readonly stateName: string
  /** The kinds whose watches are interrupted. */
  readonly behind = new Set<string>()
  reversed = false
  result: SyncResult | Error = 'success'

  constructor(node?: string, mode?: BgpMode) {
    const { kube, behind } = this
    this.stateName = node === undefined ? 'controller' : `speaker-${node}`
    if (node !== undefined) kube.put(nodes, { metadata: { name: node } })
    const listed = kube.informer(ipAddressPools).list
    this.loader = new ConfigLoader({
      kube,
      clock: this.clock,
      log: this.log,
      metrics: this.metrics,
      namespace: NAMESPACE,
      ...(node === undefined ? {} : { node }),
      pod: { name: 'pod-1', uid: 'pod-uid-1' },
      states: kube.informer(configurationStates),
      parse: { mode },
      annotations: () => this.annotations,
      sources: {
        pools: {
          ...kube.informer(ipAddressPools),
          list: () => (this.reversed ? listed().reverse() : listed()),
          get isBehind() {
            return behind.has('pools')
          },
        },
        communities: kube.informer(communities),
        namespaces: {
          ...kube.informer(namespaces),
          get isBehind() {
            return behind.has('namespaces')
          },
        },
        ...(node === undefined
          ? {}
          : {
              l2Advertisements: kube.informer(l2Advertisements),
              nodes: kube.informer(nodes),
              peers: kube.informer(bgpPeers),
              bgpAdvertisements: kube.informer(bgpAdvertisements),
              bfdProfiles: kube.informer(bfdProfiles),
              secrets: kube.informer(secrets),
              configMaps: kube.informer(configMaps),
            }),
      },
      apply: config => {
        this.applied.push(config)
        if (this.result instanceof Error) throw this.result
        return this.result
      },
    })
  }

  async start(): Promise<this> {
    this.loader.start()
    await this.settle()
    return this
  }

  /** Waits until only timers are left. */
  async settle(): Promise<void> {
    for (let turn = 0; turn < 50; turn++) await null
  }

  async pool(name: string, addresses: string[], metadata: object = {}): Promise<void> {
    this.kube.put(ipAddressPools, { metadata: { name, namespace: NAMESPACE, ...metadata }, spec: { addresses } })
    await this.settle()
  }

  get state(): ConfigurationStateResource | undefined {
    return this.kube.peek(configurationStates, { namespace: NAMESPACE, name: this.stateName })
  }

  get verdict() {
    const { result, errorSummary, conditions = [] } = this.state?.status ?? {}
    const [condition] = conditions
    return { result, errorSummary, status: condition?.status, reason: condition?.reason, message: condition?.message }
  }

  series(name: string): number | undefined {
    return this.metrics.series.get(name)
  }
}

const VALID = { result: 'Valid', errorSummary: '', status: 'True', reason: 'Reconciled', message: '' }
const invalid = (message: string) => ({
  result: 'Invalid',
  errorSummary: message,
  status: 'False',
  reason: 'ConfigurationError',
  message,
})
const BAD_X =
  'configuration error: IPAddressPool metallb-system/web spec.addresses[0]: ' +
  'parsing address pool web: invalid CIDR "x" in pool "web": invalid CIDR "x"'

test('an empty cluster is a valid configuration', async () => {
  const setup = new Setup()
  assert.equal(setup.loader.ready(), 'the configuration has not been loaded yet')
  await setup.start()
  assert.equal(setup.loader.ready(), true)
  assert.deepEqual(setup.applied, [{ pools: [], l2Advertisements: [] }])
  assert.deepEqual([setup.series(LOADED), setup.series(STALE)], [1, 0])
  assert.deepEqual(setup.verdict, VALID)
  assert.equal(setup.state!.status!.conditions![0]!.type, 'poolReconcilerValid')
  assert.deepEqual(setup.state!.metadata.labels, { 'metallb.io/component-type': 'controller' })
  assert.deepEqual(setup.state!.metadata.ownerReferences, [
    { apiVersion: 'v1', kind: 'Pod', name: 'pod-1', uid: 'pod-uid-1' },
  ])
})

test('a speaker reports under the name of its node', async () => {
  const setup = await new Setup('w1').start()
  assert.deepEqual(setup.state!.metadata.labels, {
    'metallb.io/component-type': 'speaker',
    'metallb.io/node-name': 'w1',
  })
  assert.equal(setup.state!.status!.conditions![0]!.type, 'configReconcilerValid')
})

test('a node name that is too long for a label value is shortened', async () => {
  const node = `${'n'.repeat(80)}.example`
  const setup = await new Setup(node).start()
  assert.equal(setup.state!.metadata.labels!['metallb.io/node-name']!.length, 63)
})

test('an invalid pool leaves the last valid configuration in force, and restoring it reapplies nothing', async () => {
  const setup = await new Setup().start()
  await setup.pool('web', ['172.20.8.0/24'])
  assert.equal(setup.applied.length, 2)
  await setup.pool('web', ['x'])
  assert.deepEqual(setup.verdict, invalid(BAD_X))
  assert.deepEqual([setup.series(LOADED), setup.series(STALE), setup.series(UPDATE_ERRORS)], [1, 1, undefined])
  assert.equal(setup.clock.armed, 0, 'no timed retry')
  const line = setup.log.lines.find(({ level }) => level === 'error')!.fields
  assert.equal(line.msg, 'failed to parse the configuration')
  assert.match(String(line.error), /invalid CIDR "x"/)
  assert.deepEqual([line.kind, line.name, line.field], ['IPAddressPool', 'web', 'spec.addresses[0]'])
  await setup.pool('web', ['172.20.8.0/24'])
  assert.deepEqual(setup.verdict, VALID)
  assert.deepEqual([setup.series(STALE), setup.applied.length], [0, 2])
})

test('the status has the age of the configuration, the reason of a refusal, and the objects that differ', async () => {
  const setup = new Setup()
  await setup.start()
  await setup.pool('web', ['172.20.8.0/24'], { generation: 1 })
  const since = '2026-01-01T00:00:00Z'
  setup.clock.advance(60_000)
  await setup.pool('web', ['x'], { generation: 2 })
  const { refusal, ...status } = setup.loader.status()
  assert.deepEqual([refusal?.code, refusal?.object?.name, refusal?.field], ['invalid', 'web', 'spec.addresses[0]'])
  assert.deepEqual(status, {
    since,
    refused: BAD_X.replace('configuration error: ', ''),
    differs: ['IPAddressPool metallb-system/web changed'],
  })
  const times = () =>
    ['success', 'error'].map(outcome => setup.series(`metallb_config_last_${outcome}_timestamp_seconds`))
  const start = Date.UTC(2026, 0, 1) / 1000
  assert.deepEqual(times(), [start, start + 60])
  await setup.pool('web', ['172.20.8.0/24'], { generation: 3 })
  assert.deepEqual(setup.loader.status(), { since, differs: [] }, 'the refused object has its old content again')
  assert.deepEqual(times(), [start + 60, start + 60])
  setup.result = 'error, no retry'
  await setup.pool('web', ['172.20.9.0/24'], { generation: 4 })
  const refused = 'it could not be applied: the log says why'
  assert.deepEqual(setup.loader.status().refused, refused)
  setup.result = 'success'
  await setup.pool('web', ['172.20.10.0/24'], { generation: 5 })
  assert.deepEqual(setup.loader.status(), { since: '2026-01-01T00:01:00Z', differs: [] })
})

test('a configuration that the routing daemon refuses is invalid until the daemon accepts it', async () => {
  const setup = await new Setup('node-a').start()
  setup.loader.setRefusal({ code: 'reloadFailed', message: 'FRR refused its configuration: line 7' })
  await setup.settle()
  assert.deepEqual(setup.verdict, invalid('configuration error: FRR refused its configuration: line 7'))
  assert.equal(setup.loader.status().refused, 'FRR refused its configuration: line 7')
  assert.equal(setup.series(STALE), 1)
  setup.loader.setRefusal(undefined)
  await setup.settle()
  assert.deepEqual(setup.verdict, VALID)
  assert.equal(setup.series(STALE), 0)
  assert.equal(setup.applied.length, 1, 'the speaker already uses it')
})

test('a process without a valid configuration reports that', async () => {
  const setup = new Setup()
  await setup.pool('web', ['x'])
  await setup.start()
  const { refusal, ...status } = setup.loader.status()
  assert.equal(refusal?.code, 'invalid')
  assert.deepEqual(status, { refused: BAD_X.replace('configuration error: ', ''), differs: [] })
})

test('a start with an invalid pool applies nothing', async () => {
  const setup = new Setup()
  await setup.pool('web', ['x'])
  await setup.start()
  assert.deepEqual([setup.series(LOADED), setup.series(STALE), setup.applied.length], [0, 1, 0])
  assert.equal(setup.loader.ready(), true)
})

test('the message has every problem, up to the maximum length of a condition', async () => {
  const setup = new Setup()
  await setup.pool('web', Array(400).fill('y'.repeat(100)))
  await setup.start()
  const { message } = setup.verdict
  assert.equal(message!.length, 32768)
  assert.match(message!, /spec\.addresses\[1\]/)
  assert.equal(setup.log.lines.filter(({ fields }) => fields.field !== undefined).length, 20)
})

test('the controller ignores labels of pools, speakers do not, and both ignore their status', async () => {
  for (const [node, expected] of [
    [undefined, [0, 0, 0, 1]],
    ['w1', [0, 0, 1, 2]],
  ] as const) {
    const setup = new Setup(node)
    await setup.pool('web', ['172.20.8.0/24'], { generation: 1 })
    await setup.start()
    const before = setup.series(UPDATES)!
    const seen: number[] = []
    const change = async (addresses: string[], metadata: object) => {
      await setup.pool('web', addresses, metadata)
      seen.push(setup.series(UPDATES)! - before)
    }
    await change(['172.20.8.0/24'], { generation: 1, resourceVersion: '9' }) // status
    await change(['172.20.8.0/24'], { generation: 1, annotations: { a: 'b' } })
    await change(['172.20.8.0/24'], { generation: 1, annotations: { a: 'b' }, labels: { zone: 'a' } })
    await change(['172.20.9.0/24'], { generation: 2, labels: { zone: 'a' } })
    assert.deepEqual(seen, expected)
  }
})

test('a changed node label reloads the configuration, a heartbeat does not', async () => {
  const setup = await new Setup('w1').start()
  const count = () => setup.series(UPDATES)!
  const node = (labels: Record<string, string>, ready: string) => {
    setup.kube.put(nodes, {
      metadata: { name: 'w1', labels },
      status: { conditions: [{ type: 'Ready', status: ready }] },
    })
    return setup.settle()
  }
  await node({ rack: 'r1' }, 'True')
  const before = count()
  await node({ rack: 'r1' }, 'False')
  assert.equal(count(), before)
  await node({ rack: 'r2' }, 'False')
  assert.equal(count(), before + 1)
})

test("another node's label reloads the configuration only if a selector has its key", async () => {
  const setup = await new Setup('w1').start()
  const preference = { matchExpressions: [{ key: 'edge', operator: 'Exists' as const }] }
  setup.kube.put(l2Advertisements, {
    metadata: { name: 'racks', namespace: 'metallb-system' },
    spec: { nodeSelectors: [{ matchLabels: { rack: 'a' } }], preferredNodeSelectors: [{ weight: 1, preference }] },
  })
  const reloadsFor = async (labels: Record<string, string>) => {
    const before = setup.series(UPDATES)!
    setup.kube.put(nodes, { metadata: { name: 'other', labels } })
    await setup.settle()
    return setup.series(UPDATES)! - before
  }
  await reloadsFor({})
  assert.equal(await reloadsFor({ team: 'x' }), 0)
  assert.equal(await reloadsFor({ rack: 'b' }), 1)
  assert.equal(await reloadsFor({ rack: 'b', edge: '' }), 1)
})

test('objects in other namespaces are ignored', async () => {
  const setup = await new Setup().start()
  await setup.pool('web', ['x'], { namespace: 'default' })
  assert.deepEqual(setup.verdict, VALID)
  assert.equal(setup.applied.length, 1)
})

test('a temporary failure of the handler is retried with increasing delays', async () => {
  const setup = new Setup()
  setup.result = 'error'
  await setup.start()
  const failed = invalid('configuration error: general handler sync state error')
  assert.deepEqual(setup.verdict, failed)
  assert.deepEqual([setup.series(LOADED), setup.series(STALE), setup.series(UPDATE_ERRORS)], [0, 1, 1])
  setup.result = new Error('broken')
  setup.clock.advance(5)
  await setup.settle()
  assert.equal(setup.series(UPDATE_ERRORS), 2)
  setup.result = 'success'
  setup.clock.advance(10)
  await setup.settle()
  assert.deepEqual(setup.verdict, VALID)
  assert.deepEqual([setup.series(STALE), setup.applied.length], [0, 3])
})

test('a configuration that the handler refused for good is not tried again', async () => {
  const setup = await new Setup('w1').start()
  setup.result = 'error, no retry'
  await setup.pool('web', ['172.20.8.0/24'])
  const failed = invalid('configuration error: general handler sync state error')
  assert.deepEqual(setup.verdict, failed)
  assert.equal(setup.clock.armed, 0)
  setup.result = 'success'
  setup.kube.put(communities, { metadata: { name: 'c', namespace: NAMESPACE }, spec: {} })
  await setup.settle()
  assert.deepEqual([setup.series(STALE), setup.applied.length], [1, 2])
  assert.deepEqual(setup.verdict, failed)
  await setup.pool('web', ['172.20.9.0/24'])
  assert.deepEqual([setup.series(STALE), setup.applied.length], [0, 3])
})

test('the same input in another order is the same configuration', async () => {
  const setup = new Setup('w1')
  await setup.pool('b', ['172.20.8.0/24'])
  await setup.pool('a', ['172.20.9.0/24'])
  await setup.start()
  setup.reversed = true
  const before = setup.series(UPDATES)!
  setup.kube.put(communities, { metadata: { name: 'c', namespace: NAMESPACE }, spec: {} })
  await setup.settle()
  assert.deepEqual([setup.series(UPDATES), setup.applied.length], [before + 1, 1])
})

test('a ConfigurationState that is deleted or edited is restored', async () => {
  const setup = await new Setup('w1').start()
  const ref = { namespace: NAMESPACE, name: 'speaker-w1' }
  setup.kube.remove(configurationStates, ref)
  await setup.settle()
  assert.deepEqual(setup.verdict, VALID)
  const owner = { apiVersion: 'v1', kind: 'Pod', name: 'former', uid: 'former' }
  setup.kube.put(configurationStates, {
    metadata: { ...ref, labels: { mine: 'x' }, ownerReferences: [owner] },
    status: { result: 'Invalid' },
  })
  await setup.settle()
  assert.deepEqual(setup.verdict, VALID)
  assert.deepEqual(setup.state!.metadata.labels, {
    'metallb.io/component-type': 'speaker',
    'metallb.io/node-name': 'w1',
  })
  assert.deepEqual(
    setup.state!.metadata.ownerReferences!.map(({ uid }) => uid),
    ['former', 'pod-uid-1'],
  )
})

test('only the leading controller writes the ConfigurationState', async () => {
  const setup = await new Setup().start()
  const other = { result: 'Invalid', errorSummary: 'in the words of another release' } as const
  setup.loader.setReporting(false)
  setup.kube.put(configurationStates, { ...setup.state!, status: other })
  await setup.pool('web', ['x'])
  assert.deepEqual(setup.state!.status, other)
  setup.loader.setReporting(true)
  await setup.settle()
  assert.deepEqual(setup.verdict, invalid(BAD_X))
})

test('the ConfigurationState gets the annotations of its component, and keeps others', async () => {
  const setup = new Setup('n1')
  setup.annotations.own = 'first'
  await setup.start()
  assert.deepEqual(setup.state?.metadata.annotations, { own: 'first' })
  const metadata = { namespace: NAMESPACE, name: setup.stateName }
  await setup.kube.patch(configurationStates, metadata, {
    type: 'merge',
    body: { metadata: { annotations: { foreign: 'x' } } },
  })
  setup.annotations.own = 'second'
  setup.loader.annotationsChanged()
  await setup.settle()
  assert.deepEqual(setup.state?.metadata.annotations, { own: 'second', foreign: 'x' })
  setup.annotations.own = undefined
  setup.loader.annotationsChanged()
  await setup.settle()
  assert.deepEqual(setup.state?.metadata.annotations, { foreign: 'x' })
})

test('a failed write of the status is repeated', async () => {
  const setup = new Setup()
  setup.kube.fail = verb => {
    if (verb === 'create') throw new KubeError('NETWORK', 'connection refused')
  }
  await setup.start()
  assert.equal(setup.state, undefined)
  assert.equal(setup.series(LOADED), 1)
  setup.kube.fail = () => {}
  setup.clock.advance(5)
  await setup.settle()
  assert.deepEqual(setup.verdict, VALID)
})

test('the condition has the time of its last change', async () => {
  const setup = await new Setup().start()
  const time = () => setup.state!.status!.conditions![0]!.lastTransitionTime
  assert.equal(time(), '2026-01-01T00:00:00Z')
  setup.clock.advance(60_000)
  await setup.pool('web', ['172.20.8.0/24'])
  assert.equal(time(), '2026-01-01T00:00:00Z')
  await setup.pool('web', ['x'])
  assert.equal(time(), '2026-01-01T00:01:00Z')
})

test('nothing happens after the stop', async () => {
  const setup = await new Setup().start()
  await setup.loader.stop()
  await setup.pool('web', ['x'])
  assert.deepEqual(setup.verdict, VALID)
})

const BASIC_AUTH = 'kubernetes.io/basic-auth'

function putPeer(setup: Setup, spec: object, name = 'tor1'): Promise<void> {
  const base = { myASN: 64600, peerASN: 64700, peerAddress: '192.0.2.1' }
  setup.kube.put(bgpPeers, { metadata: { name, namespace: NAMESPACE }, spec: { ...base, ...spec } })
  return setup.settle()
}

function putSecret(setup: Setup, name: string, password: string): Promise<void> {
  const metadata = { name, namespace: NAMESPACE, annotations: { last: password } }
  setup.kube.put(secrets, { metadata, type: BASIC_AUTH, data: { password, other: password } })
  return setup.settle()
}

test('the configuration becomes valid when a missing Secret appears', async () => {
  const setup = await new Setup('w1').start()
  await putPeer(setup, { passwordSecret: { name: 'bgp-auth' } })
  assert.match(setup.verdict.message!, /secret ref not found for peer config "metallb-system"\/"tor1"/)
  await putSecret(setup, 'other', 'b3RoZXI=')
  assert.equal(setup.verdict.result, 'Invalid')
  await putSecret(setup, 'bgp-auth', 'czNjcg==')
  assert.deepEqual(setup.verdict, VALID)
  assert.equal(setup.applied.at(-1)!.bgp!.peers[0]!.password, 's3cr')
  const count = setup.applied.length
  await putSecret(setup, 'other', 'YW5vdGhlcg==')
  assert.equal(setup.applied.length, count)
  await putSecret(setup, 'bgp-auth', 'bmV3')
  assert.equal(setup.applied.length, count + 1)
})

test('an invalid selector is an invalid configuration, and is not retried', async () => {
  const setup = await new Setup('w1').start()
  await putPeer(setup, { nodeSelectors: [{ matchExpressions: [{ key: 'r', operator: 'Near' }] }] })
  assert.match(setup.verdict.message!, /"Near" is not a valid label selector operator/)
  assert.deepEqual([setup.series(STALE), setup.clock.armed], [1, 0])
})

test('no log line contains a password', async () => {
  const setup = await new Setup('w1').start()
  setup.result = 'error, no retry'
  await putPeer(setup, { password: 'hunter2' })
  await putPeer(setup, { passwordSecret: { name: 'bgp-auth' } })
  await putSecret(setup, 'bgp-auth', 'aHVudGVyMg==')
  setup.kube.put(configMaps, {
    metadata: { name: 'bgpextras', namespace: NAMESPACE },
    data: { extras: 'neighbor x password hunter2' },
  })
  await setup.settle()
  const text = setup.log.lines.map(line => JSON.stringify(line)).join('\n')
  assert.ok(text.includes('tor1') && text.includes('reload failed, no retry'))
  assert.ok(!/hunter2|aHVudGVyMg/.test(text))
})

test('a speaker without its Node object tries again when that appears', async () => {
  const setup = new Setup('w1')
  setup.kube.remove(nodes, { name: 'w1' })
  await setup.start()
  assert.deepEqual(
    { ...setup.verdict, applied: setup.applied.length },
    {
      result: 'Unknown',
      errorSummary: 'failed to get node for w1',
      status: 'False',
      reason: 'InfraError',
      message: 'failed to get node for w1',
      applied: 0,
    },
  )
  setup.kube.put(nodes, { metadata: { name: 'w1' } })
  await setup.settle()
  assert.deepEqual(setup.verdict, VALID)
})

test('only the ConfigMap bgpextras is used, also after updates', async () => {
  const setup = await new Setup('w1').start()
  const put = (name: string, extras: string) => {
    setup.kube.put(configMaps, { metadata: { name, namespace: NAMESPACE }, data: { extras } })
    return setup.settle()
  }
  await put('other', 'a')
  const before = setup.series(UPDATES)!
  await put('other', 'b')
  assert.equal(setup.series(UPDATES), before)
  await put('bgpextras', 'log stdout')
  await put('bgpextras', 'log syslog')
  assert.equal(setup.series(UPDATES), before + 2)
  assert.equal(setup.applied.at(-1)!.bgp!.extras, 'log syslog')
  assert.ok(setup.log.lines.some(({ level, fields }) => level === 'warn' && /own risk/.test(String(fields.error))))
})

function putL2Advertisement(setup: Setup, spec: object): Promise<void> {
  setup.kube.put(l2Advertisements, { metadata: { name: 'lan', namespace: NAMESPACE, generation: 1 }, spec })
  return setup.settle()
}

test('an error in a BGP object keeps the old BGP configuration, and everything else is applied', async () => {
  const setup = await new Setup('w1').start()
  await setup.pool('web', ['172.20.8.0/24'])
  await putSecret(setup, 'bgp-auth', 'czNjcg==')
  await putPeer(setup, { passwordSecret: { name: 'bgp-auth' } })
  const { bgp } = setup.applied.at(-1)!
  setup.kube.remove(secrets, { namespace: NAMESPACE, name: 'bgp-auth' })
  await setup.settle()
  const count = setup.applied.length
  await putL2Advertisement(setup, { interfaces: ['eth1'] })
  await setup.pool('more', ['172.20.9.0/24'])
  assert.equal(setup.applied.length, count + 2)
  const { pools, l2Advertisements: ads, bgp: after } = setup.applied.at(-1)!
  assert.deepEqual(
    pools.map(({ name }) => name),
    ['more', 'web'],
  )
  assert.deepEqual([...ads[0]!.interfaces], ['eth1'])
  assert.deepEqual(after, bgp)
  assert.match(setup.verdict.message!, /secret ref not found/)
  assert.deepEqual([setup.verdict.result, setup.series(STALE)], ['Invalid', 1])
  assert.match(setup.loader.status().refused!, /secret ref not found/)
  assert.match(setup.loader.status().refusal!.message, /^there is no Secret /)
  await putSecret(setup, 'bgp-auth', 'czNjcg==')
  assert.deepEqual([setup.verdict, setup.series(STALE)], [VALID, 0])
})

test('the last BGP configuration is kept, even if applying it returned an error', async () => {
  const setup = await new Setup('w1').start()
  await setup.pool('web', ['172.20.0.0/24'])
  await putSecret(setup, 'bgp-auth', 'czNjcg==')
  setup.result = 'error'
  await putPeer(setup, { passwordSecret: { name: 'bgp-auth' } })
  const { bgp } = setup.applied.at(-1)!
  assert.equal(bgp!.peers.length, 1)
  setup.kube.remove(secrets, { namespace: NAMESPACE, name: 'bgp-auth' })
  await setup.pool('more', ['172.20.9.0/24'])
  assert.deepEqual([setup.applied.at(-1)!.pools.length, setup.applied.at(-1)!.bgp], [2, bgp])
})

test('a start with an error in a BGP object applies everything else', async () => {
  const setup = new Setup('w1')
  await putPeer(setup, { passwordSecret: { name: 'bgp-auth' } })
  await putL2Advertisement(setup, {})
  await setup.start()
  assert.deepEqual([setup.applied.length, setup.applied[0]!.l2Advertisements.length], [1, 1])
  assert.deepEqual(setup.applied[0]!.bgp?.peers, [])
  assert.deepEqual([setup.verdict.result, setup.series(STALE), setup.series(LOADED)], ['Invalid', 1, 0])
})

const SECOND = { peerAddress: '192.0.2.2', passwordSecret: { name: 'bgp-auth' } }
const passwordsIn = ({ applied }: Setup) =>
  applied.at(-1)!.bgp?.peers.map(({ name, password }) => `${name} ${password}`)

for (const mode of ['native', 'frr', 'frr-k8s'] as const) {
  test(`${mode}: a new speaker leaves out only the invalid peer, and is unready until that is valid`, async () => {
    const setup = new Setup('w1', mode)
    await putPeer(setup, { password: 'one' })
    await putPeer(setup, SECOND, 'tor2')
    await setup.start()
    assert.deepEqual(passwordsIn(setup), ['tor1 one'])
    assert.deepEqual(setup.applied.at(-1)!.bgp!.invalidPeers, ['tor2'])
    assert.match(String(setup.loader.ready()), /BGPPeer metallb-system.tor2 .*there is no Secret bgp-auth/)
    assert.deepEqual(setup.loader.status().differs, ['BGPPeer metallb-system/tor2 added'])
    await putSecret(setup, 'bgp-auth', 'czNjcg==')
    assert.deepEqual([passwordsIn(setup), setup.loader.ready()], [['tor1 one', 'tor2 s3cr'], true])
  })

  test(`${mode}: a running speaker keeps a peer that lost its Secret and profile, and follows the others`, async () => {
    const setup = await new Setup('w1', mode).start()
    const profile = { namespace: NAMESPACE, name: 'fast' }
    setup.kube.put(bfdProfiles, { metadata: profile, spec: {} })
    await putSecret(setup, 'bgp-auth', 'czNjcg==')
    await putPeer(setup, { ...SECOND, bfdProfile: 'fast' }, 'tor2')
    setup.kube.remove(secrets, { namespace: NAMESPACE, name: 'bgp-auth' })
    setup.kube.remove(bfdProfiles, profile)
    await putPeer(setup, { password: 'one' })
    await putPeer(setup, { ...SECOND, peerAddress: '192.0.2.3' }, 'tor3')
    assert.deepEqual(passwordsIn(setup), ['tor1 one', 'tor2 s3cr'])
    assert.deepEqual([setup.loader.ready(), setup.verdict.result], [true, 'Invalid'])
    setup.kube.remove(bgpPeers, { namespace: NAMESPACE, name: 'tor2' })
    await setup.settle()
    assert.deepEqual(passwordsIn(setup), ['tor1 one'])
  })
}

test('a change of one peer that conflicts with another one in FRR changes neither', async () => {
  const setup = await new Setup('w1', 'frr').start()
  await putPeer(setup, {})
  await putPeer(setup, { peerAddress: '192.0.2.2' }, 'tor2')
  const { bgp } = setup.applied.at(-1)!
  await putPeer(setup, { myASN: 64601 })
  await setup.pool('web', ['172.20.8.0/24'])
  assert.deepEqual([setup.applied.at(-1)!.bgp, setup.verdict.result], [bgp, 'Invalid'])
})

test('an invalid pool keeps a new speaker unready, but not one that has had a valid configuration', async () => {
  const [running, starting] = [await new Setup('w1').start(), new Setup('w1')]
  assert.equal(running.loader.ready(), true, 'without any configuration')
  for (const setup of [running, starting]) await setup.pool('web', ['x'])
  await starting.start()
  assert.equal(running.loader.ready(), true)
  assert.match(String(starting.loader.ready()), /invalid CIDR "x"/)
})

test('a speaker knows the valid peers of other nodes, without their passwords', async () => {
  const setup = await new Setup('w1').start()
  const nodeSelectors = [{ matchLabels: { rack: 'other' } }]
  await putPeer(setup, { nodeSelectors, password: 'one' })
  await putPeer(setup, { nodeSelectors, peerAddress: 'x' }, 'tor2')
  const { peers, otherPeers } = setup.applied.at(-1)!.bgp!
  assert.deepEqual([peers, otherPeers?.map(({ name, password }) => [name, password])], [[], [['tor1', undefined]]])
  assert.deepEqual(setup.verdict, VALID)
})

test('an error in an L2Advertisement keeps the old ones, and BGP is applied', async () => {
  const setup = await new Setup('w1').start()
  await putL2Advertisement(setup, { interfaces: ['eth1'] })
  const ads = setup.applied.at(-1)!.l2Advertisements
  await putL2Advertisement(setup, { nodeSelectors: [{ matchExpressions: [{ key: 'r', operator: 'Near' }] }] })
  await putPeer(setup, {})
  const { bgp, l2Advertisements: after } = setup.applied.at(-1)!
  assert.deepEqual([bgp!.peers.length, after], [1, ads])
  assert.equal(setup.verdict.result, 'Invalid')
})

test('the valid part of a configuration has its own age', async () => {
  const setup = await new Setup('w1').start()
  const peer = (generation: number, spec: object) => {
    const metadata = { name: 'tor1', namespace: NAMESPACE, generation }
    setup.kube.put(bgpPeers, { metadata, spec: { myASN: 64600, peerASN: 64700, peerAddress: '192.0.2.1', ...spec } })
    return setup.settle()
  }
  await peer(1, {})
  await peer(2, { passwordSecret: { name: 'absent' } })
  await setup.pool('web', ['172.20.8.0/24'], { generation: 1 })
  assert.deepEqual(setup.loader.status().differs, ['BGPPeer metallb-system/tor1 changed'])
})

test('a speaker without its Node object applies changes with the last labels', async () => {
  const setup = new Setup('w1')
  setup.kube.put(nodes, { metadata: { name: 'w1', labels: { rack: 'r1' } } })
  await setup.start()
  setup.kube.remove(nodes, { name: 'w1' })
  await setup.settle()
  assert.deepEqual([setup.verdict.result, setup.verdict.message], ['Unknown', 'failed to get node for w1'])
  assert.equal(lacksNodeObject(setup.state), true)
  await putL2Advertisement(setup, { nodeSelectors: [{ matchLabels: { rack: 'r1' } }] })
  assert.deepEqual([...setup.applied.at(-1)!.l2Advertisements[0]!.nodes], ['w1'])
  setup.kube.put(nodes, { metadata: { name: 'w1', labels: { rack: 'r2' } } })
  await setup.settle()
  assert.deepEqual([setup.verdict, setup.applied.at(-1)!.l2Advertisements[0]!.nodes.size], [VALID, 0])
  assert.equal(lacksNodeObject(setup.state), false)
})

test('the controller applies the deletion of a pool at once', async () => {
  const setup = await new Setup().start()
  await setup.pool('a', ['192.0.2.0/25'])
  await setup.pool('b', ['192.0.2.128/25'])
  setup.kube.remove(ipAddressPools, { namespace: NAMESPACE, name: 'a' })
  await setup.settle()
  assert.equal([...setup.applied.at(-1)!.pools].length, 1)
})

test('pools are behind until the news of their watch is applied, and with the namespaces they select', async () => {
  const setup = await new Setup().start()
  const { kube, loader, behind } = setup
  const metadata = { name: 'lan', namespace: NAMESPACE }
  const addresses = ['192.0.2.0/28']
  behind.add('pools')
  assert.equal(loader.arePoolsBehind, true)
  for (let change = 0; change < 2; change++) kube.put(ipAddressPools, { metadata, spec: { addresses } })
  behind.clear()
  assert.equal(loader.arePoolsBehind, true)
  await setup.settle()
  behind.add('namespaces')
  assert.equal(loader.arePoolsBehind, false)
  const serviceAllocation = { namespaceSelectors: [{ matchLabels: { team: 'shop' } }] }
  kube.put(ipAddressPools, { metadata, spec: { addresses, serviceAllocation } })
  await setup.settle()
  assert.equal(loader.arePoolsBehind, true)
})

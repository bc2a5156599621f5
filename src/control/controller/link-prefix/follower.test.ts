// From frames on three links to the status of a pool, in simulated time.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  configurationStates,
  ipAddressPools,
  LINK_PREFIXES_ANNOTATION,
  parseConfig,
  pods,
  prefixStatusOf,
} from '../../../api/index.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import { advertisementOf, FIRST, followingPoolResource, SECOND } from '../../../testing/controller/link-prefix.ts'
import { FakeKube, FakeRecorder } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeLink } from '../../../testing/network/fake-link.ts'
import { anInterface, FakeInterfaces } from '../../../testing/speaker/fake-speaker.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { FakeMetrics } from '../../../testing/system/fake-metrics.ts'
import { PrefixListener } from '../../speaker/link-prefix/index.ts'
import { PrefixFollower } from './index.ts'

const namespace = 'metallb-system'
const NODES = ['n1', 'n2', 'n3']
/** The longest that a router may take to answer (RFC 4861 section 6.2.6), less the second that the node has waited. */
const ANSWER_MS = 2500

class Cluster {
  readonly clock = new FakeClock()
  readonly kube = new FakeKube()
  readonly recorder = new FakeRecorder()
  readonly metrics = new FakeMetrics()
  readonly wires = new Map<string, FakeLink>()
  readonly listeners = NODES.map(node => this.#speaker(node))
  /** By node: the prefix that the router advertises to it. */
  readonly advertised = new Map(NODES.map(node => [node, FIRST]))
  readonly follower: PrefixFollower
  leads = true

  constructor() {
    const { kube, clock, recorder, metrics } = this
    const caches = { pools: kube.informer(ipAddressPools), states: kube.informer(configurationStates) }
    const rest = { pods: kube.informer(pods), leads: () => this.leads, cleared: () => {}, log: new FakeLog() }
    this.follower = new PrefixFollower({ kube, namespace, clock, recorder, metrics, ...caches, ...rest })
    this.follower.start()
    kube.put(ipAddressPools, followingPoolResource(undefined, { 'metallb.io/keep-old-prefix': '1m' }))
    this.configure()
  }

  configure(): void {
    const parsed = parseConfig({ pools: [this.pool] })
    assert.ok('config' in parsed)
    for (const part of [this.follower, ...this.listeners]) part.setPools(parsed.config.pools)
  }

  get pool() {
    return this.kube.peek(ipAddressPools, { namespace, name: 'p' })!
  }

  get prefixes(): string[] {
    const status = prefixStatusOf(this.pool)
    return status === undefined ? [] : [status.current, ...status.old].map(({ prefix }) => prefix)
  }

  setReady(node: string, isReady: boolean): void {
    const conditions = [{ type: 'Ready', status: isReady ? 'True' : 'False' }]
    this.kube.put(pods, { metadata: { namespace, name: node }, status: { conditions } })
  }

  advertise(prefix: string, nodes = NODES): void {
    for (const node of nodes) {
      this.advertised.set(node, prefix)
      this.wires.get(node)!.send(advertisementOf([prefix]))
    }
  }

  async pass(ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed += 250) {
      await this.clock.advanceAsync(250, 50)
      for (const [node, wire] of this.wires)
        if (wire.receive(new Uint8Array(200)) >= 0)
          this.clock.after(ANSWER_MS, () => wire.send(advertisementOf([this.advertised.get(node)!])))
    }
  }

  #speaker(node: string): PrefixListener {
    const interfaces = new FakeInterfaces()
    interfaces.set(anInterface('eth0', { addresses: [{ address: parseAddress('fe80::a')!, length: 64 }] }))
    const open = () => {
      const { left, right } = FakeLink.pair()
      this.wires.set(node, right)
      return left
    }
    this.setReady(node, true)
    const publish = (text: string | undefined) => {
      const { uid = '' } = this.kube.peek(pods, { namespace, name: node })!.metadata
      const metadata = {
        namespace,
        name: `speaker-${node}`,
        labels: { 'metallb.io/component-type': 'speaker', 'metallb.io/node-name': node },
        annotations: { [LINK_PREFIXES_ANNOTATION]: text ?? '' },
        ownerReferences: [{ apiVersion: 'v1', kind: 'Pod', name: node, uid }],
      }
      this.kube.put(configurationStates, { metadata })
    }
    return new PrefixListener({ interfaces, open, publish, clock: this.clock, log: new FakeLog() })
  }
}

async function started(): Promise<Cluster> {
  const cluster = new Cluster()
  await cluster.pass(20_000)
  assert.deepEqual(cluster.prefixes, [FIRST])
  return cluster
}

test('with the slowest router the pool has a new prefix after 4.5 s, and the old one for the stated time', async () => {
  const cluster = await started()
  cluster.advertise(SECOND)
  await cluster.pass(4500)
  assert.deepEqual(cluster.prefixes, [SECOND, FIRST])
  assert.deepEqual(Object.fromEntries(cluster.metrics.series), {
    'metallb_pool_prefix_advertised{pool="p"}': 1,
    'metallb_pool_prefix_changes_total{pool="p"}': 1,
    [`metallb_pool_prefix_info{pool="p",prefix="${SECOND}",state="current"}`]: 1,
    [`metallb_pool_prefix_info{pool="p",prefix="${FIRST}",state="old"}`]: 1,
  })
  await cluster.pass(60_000)
  assert.deepEqual(cluster.prefixes, [SECOND])
  assert.deepEqual(cluster.recorder.events, [
    `Normal PrefixChosen 3 of 3 nodes hear ${FIRST} on eth0`,
    `Normal PrefixChanged 3 of 3 nodes hear ${SECOND} on eth0; ${FIRST} is kept until 2026-01-01T00:01:23Z at most`,
    `Normal OldPrefixEnded Services no longer have ${FIRST}`,
  ])
  assert.equal(cluster.kube.calls.length, 3, 'one write for each event')
})

test('a prefix that one node hears is reported once, and taken when the other nodes are dead', async () => {
  const cluster = await started()
  cluster.advertise(SECOND, ['n2'])
  await cluster.pass(40_000)
  assert.deepEqual(cluster.prefixes, [FIRST])
  assert.deepEqual(cluster.recorder.events.slice(1), [`Warning PrefixIgnored only 1 of 3 nodes hear ${SECOND}: n2`])
  for (const node of ['n1', 'n3']) cluster.setReady(node, false)
  await cluster.pass(250)
  assert.deepEqual(cluster.prefixes, [SECOND, FIRST])
})

test('a controller whose Lease has run out writes nothing', async () => {
  const cluster = await started()
  cluster.leads = false
  cluster.advertise(SECOND)
  await cluster.pass(10_000)
  assert.deepEqual(cluster.prefixes, [FIRST])
})

test('a CRD that drops the field is reported', async () => {
  const cluster = new Cluster()
  cluster.kube.replace = async () => cluster.pool as never
  await cluster.pass(8000)
  assert.match(cluster.recorder.events[0]!, /^Warning PrefixNotStored .* apply the CRDs of this release$/)
  assert.doesNotMatch(cluster.recorder.events.join(), /PrefixChosen/)
})

test('without the annotation the status, the metrics and the timers of the speakers go', async () => {
  const cluster = await started()
  cluster.kube.put(ipAddressPools, { ...cluster.pool, metadata: { ...cluster.pool.metadata, annotations: {} } })
  cluster.configure()
  await cluster.pass(1000)
  assert.deepEqual([cluster.prefixes, cluster.metrics.series.size, cluster.clock.armed], [[], 0, 0])
})

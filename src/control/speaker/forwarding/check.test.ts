import assert from 'node:assert/strict'
import { test } from 'node:test'
import { nodes, services } from '../../../api/kubernetes/index.ts'
import type { Forwarding } from '../../../core/announcement/index.ts'
import { formatAddress, parseAddress } from '../../../core/ip/index.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { aService, NODES } from '../../../testing/speaker/cluster-state.ts'
import { FakeMembership, startLifecycle } from '../../../testing/speaker/fake-speaker.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { FakeMetrics } from '../../../testing/system/fake-metrics.ts'
import { DataPlaneDetector, type HttpGet } from '../../shared/data-plane/index.ts'
import { NEW_ENDPOINT_MS } from '../announce/recent-changes.ts'
import { CHECK_INTERVAL_MS, ForwardingCheck, GRACE_MS } from './index.ts'

const HEALTH = '127.0.0.1 10256'
/** If it answers, it says that nothing is synced. */
const METRICS = '127.0.0.1 10249'
/** Among the ports that pass, it stands for missing rules that keep connections. */
const NO_RULES = 'no rules'
const SERVICE = aService({ ips: ['192.0.2.1', '2001:db8::1'], localTrafficPolicy: true, healthCheckNodePort: 31000 })
const SERVICE_PORTS = ['10.0.0.1 31000', 'fd00::1 31000']

/**
 * The check of node-a. `passing` has the node's interfaces and the ports that answer 200, `hanging` the ports that
 * never answer, `slow` those that time out; `other` is what node-b reports.
 */
async function open(passing: Set<string>, other: Forwarding, hanging = new Set<string>(), slow = new Set<string>()) {
  const [clock, kube, metrics] = [new FakeClock(), new FakeKube(), new FakeMetrics()]
  const addresses = ['10.0.0.1', 'fd00::1', '10.0.0.2'].map(address => ({ type: 'InternalIP', address }))
  addresses.unshift({ type: 'ExternalIP', address: '198.51.100.1' })
  kube.put(nodes, { metadata: { name: 'node-a' }, status: { addresses } })
  const membership = new FakeMembership(NODES)
  const setOther = (forwarding: Forwarding) =>
    membership.report({ forwarding, failingPorts: [], drainCordoned: false }, 'node-b')
  setOther(other)
  const events: string[] = []
  const downPeers: string[] = []
  const healthPort = { address: parseAddress('127.0.0.1')!, port: 10256 }
  const get: HttpGet = async ({ address, port }) => {
    const target = `${formatAddress(address)} ${port}`
    if (hanging.has(target)) return new Promise(() => {})
    if (slow.has(target)) return { error: 'no answer' }
    return passing.has(target) ? { status: 200, body: 'kubeproxy_' } : { error: 'refused', code: 'ECONNREFUSED' }
  }
  const check = new ForwardingCheck({
    node: 'node-a',
    target: healthPort,
    drainCordoned: false,
    get,
    dataPlane: new DataPlaneDetector({ healthPort, get, hasInterface: name => passing.has(name), clock }),
    passingProblem: async () => (passing.has(NO_RULES) ? 'the rules are missing' : undefined),
    membership,
    lifecycle: startLifecycle({ membership, clock }),
    sessions: { downPeers: () => downPeers, reliance: { exists: false, subscribe: () => () => {} } },
    services: kube.informer(services),
    nodes: kube.informer(nodes),
    recorder: { event: (_on, _type, reason) => void events.push(reason) },
    metrics,
    log: new FakeLog(),
    clock,
  })
  check.start()
  await check.whenChecked()
  const after = async (ms: number) => {
    await clock.advanceAsync(ms, 50)
    return membership.reports().get('node-a')!
  }
  const verdictAfter = async (ms: number) => (await after(ms)).forwarding
  return { check, downPeers, membership, metrics, events, setOther, after, verdictAfter }
}

test('a starting node fails until kube-proxy has synced, and says so once', async () => {
  const passing = new Set<string>()
  const { verdictAfter, events, metrics, check } = await open(passing, 'confirmed')
  assert.equal(await verdictAfter(2000), 'failed')
  assert.match(check.problem!.message, /health port does not answer: refused/)
  assert.deepEqual(
    [...metrics.series.keys()],
    ['metallb_speaker_node_not_forwarding{node="node-a",reason="nodeNotForwarding"}'],
  )
  passing.add(HEALTH).add(METRICS)
  assert.equal(await verdictAfter(2000), 'failed')
  passing.delete(METRICS)
  assert.equal(await verdictAfter(500), 'confirmed')
  assert.deepEqual(
    [events, metrics.series.size, check.problem],
    [['nodeNotForwarding', 'nodeForwarding'], 0, undefined],
  )
})

test('a node that waits for the rules that keep connections does not blame kube-proxy', async () => {
  const { verdictAfter, check } = await open(new Set([HEALTH, NO_RULES]), 'confirmed')
  assert.equal(await verdictAfter(2000), 'failed')
  assert.equal(check.problem?.message, 'node node-a takes no addresses, because the rules are missing')
  assert.match(check.problem.fix!, /node agent/)
})

test('a node stops reporting a failure as soon as it is over, also while all other nodes fail', async () => {
  const passing = new Set([HEALTH, NO_RULES])
  const { verdictAfter } = await open(passing, 'failed')
  assert.equal(await verdictAfter(2000), 'failed')
  passing.delete(NO_RULES)
  assert.equal(await verdictAfter(500), 'confirmed')
})

test('a cluster without kube-proxy gets no event and no series', async () => {
  const { verdictAfter, events, metrics } = await open(new Set(), 'failed')
  assert.equal(await verdictAfter(2 * GRACE_MS), 'unknown')
  assert.deepEqual([events, metrics.series.size], [[], 0])
})

test('a node that has long served without the port does not fail when another node opens it', async () => {
  const passing = new Set<string>()
  const { verdictAfter, events, setOther, membership } = await open(passing, 'failed')
  await verdictAfter(GRACE_MS + 1000)
  setOther('confirmed')
  assert.equal(await verdictAfter(3 * GRACE_MS), 'unknown')
  membership.setCutOff(true)
  assert.equal(await verdictAfter(GRACE_MS), 'unknown')
  membership.setCutOff(false)
  assert.deepEqual(events, [])
  passing.add(HEALTH)
  assert.equal(await verdictAfter(CHECK_INTERVAL_MS), 'confirmed')
  passing.clear()
  assert.equal(await verdictAfter(2 * GRACE_MS), 'failed', 'from then on the port counts')
})

test('a new speaker learns from the others that nodes serve without the port', async () => {
  const { after, membership, check } = await open(new Set(), 'confirmed')
  membership.report({ forwarding: 'unknown', failingPorts: [], drainCordoned: false, portless: true }, 'node-c')
  const { forwarding, portless } = await after(50)
  assert.deepEqual([forwarding, portless, check.problem], ['unknown', true, undefined])
})

test('a node does not fail if kube-proxy was removed long before another node opens the port', async () => {
  const passing = new Set([HEALTH])
  const { verdictAfter, setOther } = await open(passing, 'unknown')
  passing.clear()
  await verdictAfter(11 * 60_000)
  setOther('confirmed')
  assert.equal(await verdictAfter(2 * GRACE_MS), 'unknown')
})

test('time without the port does not count while other nodes have it, or the node is cut off', async () => {
  const beside = await open(new Set(), 'confirmed')
  assert.equal(await beside.verdictAfter(11 * 60_000), 'failed')
  const alone = await open(new Set(), 'failed')
  alone.membership.setCutOff(true)
  assert.equal(await alone.verdictAfter(2 * GRACE_MS), 'failed')
})

test('a node with Calico in eBPF mode does not fail while Felix is down, and does not blame kube-proxy', async () => {
  const passing = new Set([HEALTH, 'bpfin.cali'])
  const { verdictAfter, events } = await open(passing, 'confirmed')
  assert.equal(await verdictAfter(1000), 'confirmed')
  passing.delete(HEALTH)
  assert.equal(await verdictAfter(3 * GRACE_MS), 'unknown')
  assert.deepEqual(events, [])
})

test('a node with Calico in eBPF mode still waits for the rules that keep connections', async () => {
  const { verdictAfter } = await open(new Set([HEALTH, NO_RULES, 'bpfin.cali']), 'confirmed')
  assert.equal(await verdictAfter(1000), 'failed')
})

test('a new speaker beside Cilium does not wait for kube-proxy, although other speakers still report it', async () => {
  const { verdictAfter, events } = await open(new Set(['cilium_host']), 'confirmed')
  assert.deepEqual([await verdictAfter(0), events], ['unknown', []])
})

test('if the port has just closed on all nodes, a new speaker fails only when it opens elsewhere', async () => {
  const { verdictAfter, setOther } = await open(new Set(), 'assumed')
  assert.equal(await verdictAfter(0), 'unknown')
  setOther('confirmed')
  assert.equal(await verdictAfter(500), 'failed')
  setOther('assumed')
  assert.equal(await verdictAfter(500), 'failed', "the restart of another node's kube-proxy changes nothing")
})

test('metrics that cannot be read do not fail a healthy node for good', async () => {
  const { verdictAfter } = await open(new Set([HEALTH]), 'confirmed', new Set(), new Set([METRICS]))
  assert.equal(await verdictAfter(GRACE_MS - 1000), 'failed')
  assert.equal(await verdictAfter(2000), 'confirmed')
})

test('while another node fails, a BGP session that ends or returns is published within a second', async () => {
  const { after, downPeers } = await open(new Set([HEALTH]), 'failed')
  downPeers.push('tor')
  assert.deepEqual((await after(1000)).downPeers, ['tor'])
  downPeers.pop()
  assert.equal((await after(1000)).downPeers, undefined)
})

test('the rules are trusted for a while without kube-proxy', async () => {
  const passing = new Set([HEALTH])
  const { verdictAfter, events } = await open(passing, 'confirmed')
  passing.clear()
  assert.equal(await verdictAfter(GRACE_MS), 'assumed')
  assert.deepEqual(events, [])
  assert.equal(await verdictAfter(CHECK_INTERVAL_MS + 1000), 'failed')
})

test('with kube-proxy down everywhere the node does not fail; its time restarts if it is back elsewhere', async () => {
  const passing = new Set([HEALTH])
  const { verdictAfter, events, setOther } = await open(passing, 'assumed')
  passing.clear()
  assert.equal(await verdictAfter(2 * GRACE_MS), 'unknown')
  assert.deepEqual(events, ['noNodeForwards'])
  setOther('confirmed')
  assert.equal(await verdictAfter(GRACE_MS - 1000), 'assumed')
  assert.equal(await verdictAfter(2000), 'failed')
})

test('a node that is cut off fails at once', async () => {
  const passing = new Set([HEALTH])
  const { verdictAfter, membership } = await open(passing, 'confirmed')
  membership.setCutOff(true)
  assert.equal(await verdictAfter(1000), 'confirmed')
  passing.clear()
  assert.equal(await verdictAfter(500), 'failed')
})

test('after a return one check must pass before the rules are trusted again', async () => {
  for (const [passesOnce, verdict] of [
    [false, 'failed'],
    [true, 'assumed'],
  ] as const) {
    const passing = new Set([HEALTH])
    const { verdictAfter, membership } = await open(passing, 'confirmed')
    membership.setCutOff(true)
    await verdictAfter(100)
    if (!passesOnce) passing.clear()
    membership.setCutOff(false)
    await verdictAfter(100)
    passing.clear()
    assert.equal(await verdictAfter(CHECK_INTERVAL_MS + 1000), verdict)
  }
})

test("a Service's port is published while it fails in any address family", async () => {
  const passing = new Set([HEALTH, SERVICE_PORTS[0]!])
  const { check, after } = await open(passing, 'confirmed')
  check.checkService(SERVICE)
  assert.deepEqual((await after(300)).failingPorts, [31000])
  passing.add(SERVICE_PORTS[1]!)
  assert.deepEqual((await after(200)).failingPorts, [])
})

test("a Service's port is published before other speakers stop waiting, also if kube-proxy is too busy", async () => {
  const { check, after } = await open(new Set([HEALTH, ...SERVICE_PORTS]), 'confirmed', new Set([SERVICE_PORTS[1]!]))
  check.checkService(SERVICE)
  assert.deepEqual((await after(NEW_ENDPOINT_MS - 100)).failingPorts, [31000])
})

test("a Service's port that passes at once is never published", async () => {
  const { check, after } = await open(new Set([HEALTH, ...SERVICE_PORTS]), 'confirmed')
  check.checkService(SERVICE)
  for (let step = 0; step < 20; step++) assert.deepEqual((await after(50)).failingPorts, [])
})

test('a port that never answers is given up, but not while kube-proxy is down', async () => {
  const passing = new Set([HEALTH])
  const { check, after } = await open(passing, 'assumed')
  check.checkService(SERVICE)
  passing.clear()
  assert.deepEqual((await after(2 * GRACE_MS)).failingPorts, [31000])
  passing.add(HEALTH)
  assert.deepEqual((await after(CHECK_INTERVAL_MS + 2000)).failingPorts, [])
})

const WITH_KUBE_PROXY = {
  forwarding: 'confirmed',
  failingPorts: [],
  drainCordoned: false,
  runsKubeProxy: true,
} as const

test('beside Antrea, a node that serves without kube-proxy fails some time after it appears elsewhere', async () => {
  const { verdictAfter, membership, events, setOther } = await open(new Set(['antrea-gw0']), 'unknown')
  membership.report(WITH_KUBE_PROXY, 'node-b')
  assert.equal(await verdictAfter(GRACE_MS), 'unknown')
  assert.deepEqual([await verdictAfter(GRACE_MS), events], ['failed', ['nodeNotForwarding']])
  setOther('failed')
  assert.equal(await verdictAfter(5000), 'failed', 'the other speaker restarts')
  setOther('confirmed')
  assert.equal(await verdictAfter(1000), 'unknown', 'the CNI has taken the health port there')
})

test("a node with Calico in eBPF mode does not fail because of another node's kube-proxy", async () => {
  const { verdictAfter, membership } = await open(new Set(['bpfin.cali']), 'unknown')
  membership.report(WITH_KUBE_PROXY, 'node-b')
  assert.equal(await verdictAfter(3 * GRACE_MS), 'unknown')
})

test('a node stops reporting kube-proxy when Cilium answers on the health port', async () => {
  const passing = new Set([HEALTH])
  const { after } = await open(passing, 'confirmed')
  assert.equal((await after(0)).runsKubeProxy, true)
  passing.add('cilium_host')
  const { forwarding, runsKubeProxy } = await after(CHECK_INTERVAL_MS)
  assert.deepEqual([forwarding, runsKubeProxy], ['confirmed', undefined])
})

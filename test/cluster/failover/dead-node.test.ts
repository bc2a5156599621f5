/**
 * `--fast-endpoint-removal`: clients stop reaching the Pods of a dead node within seconds, and those of living nodes
 * stay.
 */

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, before, describe, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { configurationStates, events, type PodResource, pods } from '../../../src/api/index.ts'
import { Probe } from '../../../src/lab/index.ts'
import type { FaultKind } from '../../framework/faults/kinds.ts'
import {
  addressesOf,
  client,
  configure,
  dir,
  emptyCluster,
  kube,
  kubectl,
  NAMESPACE,
  reach,
} from '../../framework/kubernetes/cluster.ts'
import { faults } from '../../framework/kubernetes/faults.ts'
import { applyComponent } from '../../framework/kubernetes/installation.ts'
import { countOldPods, startStuckRollout } from '../../framework/kubernetes/stuck-rollout.ts'
import type { Frr } from '../../framework/routers/frr.ts'
import { answersAlone, successorOf } from '../../framework/traffic/load.ts'
import { NewConnections } from '../../framework/traffic/new-connections.ts'
import { until } from '../../framework/until.ts'
import {
  fromPool,
  poolYaml,
  resourceYaml,
  serviceYaml,
  spreadServers,
  WEB_CONTAINER,
  webServers,
  workloadYaml,
} from '../../framework/workloads/index.ts'
import { nodeOfActiveController } from '../shared/active-controller.ts'
import {
  DUAL_STACK_POOLS,
  dualStackService,
  isRoutedTo,
  NODES,
  ON_LAN,
  serviceOn,
  startDualStackRouter,
} from '../shared/dual-stack.ts'

/**
 * Kubernetes alone needs at least 40 s. The usual time is a tenth of this, but other clusters use up the processors.
 */
const LIMIT_MS = 20_000
/** Speakers report a dead node in less than this. */
const REPORT_MS = 3000
const REQUEST_TIMEOUT_MS = 5000
/** A request whose first packet was lost takes a second. */
const SLOW_MS = 1000

const MANIFEST = [
  DUAL_STACK_POOLS,
  webServers('survivor'),
  ...ON_LAN.map(name => dualStackService(name, 'survivor', 'lan')),
  dualStackService('routed', 'survivor', 'bgp'),
].join('')

const PINNED = '192.168.10.150'
/** After a cut of 15 s, TCP's back-off delays the node's watches by less than this. */
const CATCH_UP_MS = 20_000

/** Each app has a Pod on each node. Only the given node may announce the Service `pinned`. */
function specialWorkloads(node: string): string {
  const container = { ...WEB_CONTAINER, resources: {} }
  const servers = (app: string) => spreadServers(app, container, { replicas: NODES.length })
  const daemons = (app: string) => workloadYaml('DaemonSet', app, { containers: [container] })
  const service = (app: string, spec = '', pool = 'lan') => serviceYaml(app, app, spec, fromPool(pool))
  const selector = `nodeSelectors: [{ matchLabels: { kubernetes.io/hostname: ${node} } }]`
  return [
    poolYaml('pinned', `${PINNED}/32`),
    resourceYaml('L2Advertisement', 'pinned', `ipAddressPools: [pinned], ${selector}`),
    daemons('pinned') + service('pinned', 'externalTrafficPolicy: Local', 'pinned'),
    daemons('local') + service('local', 'externalTrafficPolicy: Local', 'bgp'),
    daemons('internal') + service('internal', 'internalTrafficPolicy: Local'),
    daemons('stuck') + service('stuck'),
    servers('replicated') + service('replicated'),
    servers('stateful').replace('kind: Deployment', 'kind: StatefulSet') + service('stateful'),
  ].join('')
}

const webPods = () => kube.list(pods, { namespace: 'default', labelSelector: 'app=survivor' })
const readiness = ({ status }: PodResource) => status?.conditions?.find(({ type }) => type === 'Ready')

async function webPodOn(node: string): Promise<PodResource> {
  return (await webPods()).find(({ spec }) => spec?.nodeName === node)!
}

async function reports(): Promise<string[]> {
  const states = await kube.list(configurationStates, { namespace: NAMESPACE })
  return states.flatMap(({ metadata }) => metadata.annotations?.['metallb.io/unreachable-nodes'] ?? [])
}

/**
 * Waits until 30 requests in a row have succeeded, with no earlier one still open. A third would fail with a dead
 * endpoint.
 */
function succeedSince(probes: readonly Probe[], sinceMs: number): Promise<boolean> {
  const succeeds = ({ attempts }: Probe) => {
    const ended = attempts.filter(({ sent }) => sent > sinceMs && sent < Date.now() - REQUEST_TIMEOUT_MS - SLOW_MS)
    const last = ended.sort((a, b) => a.sent - b.sent).slice(-30)
    return last.length === 30 && last.every(({ error }) => error === undefined)
  }
  return until(() => probes.every(succeeds), 'all requests to succeed')
}

describe('fast endpoint removal', () => {
  let frr: Frr
  /** The node of the active controller, which is the worst one to lose. */
  let lost: string
  let announced: string[]

  before(async () => {
    await emptyCluster()
    // Controllers stay off the node of the API server, which no test can cut off.
    await kubectl('cordon', 'node1')
    await applyComponent('fast-endpoint-removal').finally(() => kubectl('uncordon', 'node1'))
    frr = await startDualStackRouter()
    await configure(MANIFEST)
    await kubectl('rollout', 'status', '--namespace=default', 'daemonset/survivor')
    lost = await until(nodeOfActiveController, 'an active controller')
    announced = await addressesOf(await serviceOn(lost))
    await allRoutes()
  })
  after(() => frr?.stop())

  const allRoutes = () => isRoutedTo(frr, 'routed', NODES)

  test('when a node dies, requests stop failing within seconds, by layer 2 and BGP, with IPv4 and IPv6', async t => {
    const addresses = [...announced, ...(await addressesOf('routed'))]
    for (const address of addresses) await reach(address)
    const hosts = addresses.map(address => (address.includes(':') ? `[${address}]` : address))
    const probes = hosts.map(host => new Probe(client, `http://${host}/static`, 100, REQUEST_TIMEOUT_MS))
    t.after(() => Promise.all(probes.map(probe => probe.stop())))
    await until(() => probes.every(probe => probe.responsesSince(0).length >= 10), 'every address to answer')

    t.after(() => faults.repair('link-down', lost))
    await faults.inject('link-down', lost)
    const diedMs = Date.now()
    await succeedSince(probes, diedMs + REPORT_MS)

    const pod = await webPodOn(lost)
    const results = probes.map(({ attempts }, i) => {
      const times = attempts.filter(({ error }) => error !== undefined).map(({ sent }) => Math.round(sent - diedMs))
      return { address: addresses[i], failed: times.length, lastMs: Math.max(0, ...times) }
    })
    const summary = JSON.stringify(results)
    t.diagnostic(summary)
    // No request has to fail: TCP can repeat each lost packet in time.
    const wasDelayed = ({ attempts }: Probe) => attempts.some(({ sent, ended }) => ended - sent >= SLOW_MS)
    assert.ok(probes.some(wasDelayed), `no request was delayed, so the node was not in use: ${summary}`)
    for (const { lastMs } of results) assert.ok(lastMs <= LIMIT_MS, summary)
    assert.equal(readiness(pod)?.reason, 'NodeUnreachable')
    const recorded = await kube.list(events, { namespace: 'default' })
    const removed = recorded.filter(({ reason }) => reason === 'EndpointRemoved').map(event => event.involvedObject.uid)
    assert.ok(removed.includes(pod.metadata.uid))
  })

  test('when the node is back, the reports are withdrawn and its Pod is ready again', async t => {
    const backMs = Date.now()
    await until(async () => (await reports()).length === 0, 'the reports to be withdrawn')
    await until(async () => readiness(await webPodOn(lost))?.status === 'True', 'the Pod to be ready')
    t.diagnostic(`ready after ${Date.now() - backMs} ms`)
    await allRoutes()
  })

  /** Checks that the speaker's absence, which the other speakers have noticed, has no consequence for Pods. */
  async function isHarmless(...kinds: FaultKind[]): Promise<void> {
    const conditions = async () => (await webPods()).map(readiness)
    const atStart = await conditions()
    const address = announced[0]!
    await answersAlone(lost, address)
    try {
      for (const kind of kinds) await faults.inject(kind, lost)
      await successorOf(lost, address)
      for (const endMs = Date.now() + REPORT_MS; Date.now() < endMs; await sleep(100))
        assert.deepEqual(await reports(), [])
    } finally {
      await faults.repairAll()
    }
    await answersAlone(lost, address)
    assert.deepEqual(await conditions(), atStart)
  }

  test('a frozen speaker on a living node causes no report, no change to a Pod and no error of kubelet', async () => {
    const errors = () => readFileSync(join(dir, lost, 'log/kubelet.log'), 'utf8').match(/TLS handshake error.*/g)
    const atStart = errors()
    await isHarmless('speaker-frozen')
    assert.deepEqual(errors(), atStart)
  })

  test('a killed speaker on a living node causes no report, and no Pod is touched', () =>
    isHarmless('kubelet-stopped', 'speaker-killed')) // a kubelet would restart the speaker at once

  test('a cut of 15 s marks no Pod that is irreplaceable or would be deleted', async t => {
    await configure(specialWorkloads(lost))
    await kubectl('rollout', 'status', '--namespace=default', 'daemonsets,statefulsets')
    await Promise.all([startStuckRollout('daemonset', 'stuck'), startStuckRollout('deployment', 'replicated')])
    await reach(PINNED)
    const fresh = new NewConnections([PINNED])
    t.after(() => fresh.stop())

    const marked = await faults.during('link-down', lost, async () => {
      await sleep(15_000)
      const all = await kube.list(pods, { namespace: 'default' })
      return all.filter(pod => readiness(pod)?.reason === 'NodeUnreachable').map(({ metadata }) => metadata.labels?.app)
    })
    await reach(PINNED)
    const answeredAt = Date.now()
    await until(async () => readiness(await webPodOn(lost))?.status === 'True', 'kubelet to catch up')
    await until(() => fresh.knownUntil > answeredAt + CATCH_UP_MS, "the node's watches to catch up")

    assert.deepEqual(marked.sort(), ['local', 'replicated', 'stateful', 'survivor'])
    assert.deepEqual(fresh.failures(PINNED, answeredAt, Infinity), [])
    assert.deepEqual([await countOldPods('stuck'), await countOldPods('replicated')], [NODES.length, NODES.length])
  })
})

/**
 * What `metallbctl install` leaves of high availability has no warning and no alert, and clients fare no worse with it.
 * Cilium, IPVS and Talos are imitations: they have the signs by which we know them, and kube-proxy's rules forward.
 *
 * Like Cilium, those rules reset a connection that reaches another node. Unlike it, they move the UDP flows of a Pod
 * that is not ready, and hide the client's address from a Pod on the same node.
 */
import assert from 'node:assert/strict'
import { before, type TestContext, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { configMaps, nodes, pods, podsOf } from '../../../src/api/index.ts'
import type { Node } from '../../../src/install/objects.ts'
import { type Evidence, fitToDataPlane, turnOffSettings } from '../../../src/install/plan/data-plane.ts'
import { setArgs } from '../../../src/install/values.ts'
import { must, SERVICE_RANGE } from '../../../src/lab/index.ts'
import { CHART } from '../../framework/deploy/helm.ts'
import { PROMETHEUS_ACCOUNT, Prometheus } from '../../framework/deploy/prometheus.ts'
import { eventually } from '../../framework/eventually.ts'
import {
  addressesOf,
  apply,
  client,
  emptyCluster,
  kube,
  kubectl,
  metallbctl,
  mustRunMetallbctl,
  NAMESPACE,
  node,
  owner,
  reach,
  rolledOut,
} from '../../framework/kubernetes/cluster.ts'
import { faults } from '../../framework/kubernetes/faults.ts'
import { onAllMachines } from '../../framework/kubernetes/machine.ts'
import { CILIUM_TUNNEL } from '../../framework/lab/cilium.ts'
import { noneBreaks, OpenConnections } from '../../framework/traffic/connections/index.ts'
import { NewConnections } from '../../framework/traffic/new-connections.ts'
import { echoServers, SERVICES, serviceYaml, webServers } from '../../framework/workloads/index.ts'

const CILIUM = `
apiVersion: v1
kind: ConfigMap
metadata: { name: cilium-config, namespace: kube-system }
data: { kube-proxy-replacement: 'true' }
---
apiVersion: v1
kind: Pod
metadata: { name: cilium, namespace: kube-system, labels: { k8s-app: cilium } }
spec: { schedulerName: none, containers: [{ name: cilium-agent, image: none }] }
---`
/** Speakers do not find kube-proxy on these ports. Cilium's own health port is off by default. */
const HIDDEN_PROXY = { healthzBindAddress: '127.0.0.1:20256', metricsBindAddress: '127.0.0.1:20249' }
const USUAL_PROXY = { healthzBindAddress: '0.0.0.0:10256', metricsBindAddress: '127.0.0.1:10249' }

/** An echo that is not acknowledged yet would be repeated in the outage. */
const LAST_ECHO_MS = 1000
const OUTAGE_MS = 20_000
/** In this time a speaker that is back takes its addresses, if it is going to. */
const FAIL_BACK_MS = 8000

/** It has a Pod on each node. */
let page: string
/** Their Pod is on node1, so only a move of the address breaks a connection. */
let echoes: string[]

async function helm(...args: string[]): Promise<void> {
  const probes = ['controller', 'speaker'].map(
    name => `--set=${name}.readinessProbe.initialDelaySeconds=0,${name}.readinessProbe.periodSeconds=1`,
  )
  const upgrade = ['helm', 'upgrade', '--install', 'metallb', CHART, `--namespace=${NAMESPACE}`, '--create-namespace']
  const values = `--set=frrk8s.enabled=false,addresses={${SERVICE_RANGE}}`
  await must([...upgrade, values, ...probes, ...args], { timeoutMs: 400_000 })
  await rolledOut()
}

async function upgradeToFit(evidence: Partial<Evidence> = {}, installed = { highAvailability: true }): Promise<void> {
  const state = {
    nodes: (await kube.list(nodes)) as Node[],
    pods: await kube.list(pods),
    others: await kube.list(configMaps),
    ...evidence,
  }
  const args = setArgs(turnOffSettings(fitToDataPlane(state, { highAvailability: true }, installed)))
  await helm('--set=highAvailability=true', ...args)
}

/** Waits until exactly these alerts are pending or firing. */
async function hasAlerts(...expected: string[]): Promise<void> {
  const all = await kube.list(pods, { namespace: NAMESPACE })
  const targets = (['controller', 'speaker'] as const).flatMap(job =>
    podsOf(job, all).map(({ metadata, status }) => ({ job, pod: metadata.name, address: status!.podIP! })),
  )
  const prometheus = new Prometheus(node('node1').netns)
  try {
    await prometheus.start(targets, await kubectl('create', 'token', '--namespace=monitoring', 'prometheus-k8s'))
    await eventually(async () => {
      assert.equal((await prometheus.query('sum_over_time(up[1m]) > 1')).length, targets.length)
      const active = (await prometheus.rules()).filter(({ state }) => state !== 'inactive').map(({ name }) => name)
      assert.deepEqual(active, expected)
    })
  } finally {
    await prometheus.stop()
  }
}

async function isHealthy(t: TestContext, protections: RegExp): Promise<void> {
  const [status] = await Promise.all([mustRunMetallbctl('status', '--wait'), hasAlerts()])
  t.diagnostic(status)
  assert.match(status, /No problems(?!,)/)
  assert.match(status, protections)
}

/** Cuts a node off. Counts the requests that fail, and the connections that were idle meanwhile and are lost. */
async function measureOutage(t: TestContext, lost: string) {
  const fresh = new NewConnections([page])
  t.after(() => fresh.stop())
  const open = await OpenConnections.open(client, echoes, 30)
  t.after(() => open.close())
  await open.idleDuring(async () => {
    await sleep(LAST_ECHO_MS)
    await faults.during('link-down', lost, () => sleep(OUTAGE_MS))
    await sleep(FAIL_BACK_MS)
    await mustRunMetallbctl('status', '--wait')
  })
  fresh.stop()
  const { broken, hung } = await open.count()
  return { failed: fresh.unanswered.length, broken: broken + hung }
}

before(async () => {
  await emptyCluster()
  await onAllMachines(async machine => {
    await machine.must(['ip', 'link', 'add', 'cilium_host', 'type', 'bridge'])
    await machine.must(['sh', '-ec', CILIUM_TUNNEL.add])
    await machine.configureProxy(HIDDEN_PROXY)
  })
  await apply(CILIUM + webServers('page') + echoServers('echo', { 'kubernetes.io/hostname': 'node1' }))
  await helm('--set=highAvailability=true')
  await apply(SERVICES.map(name => serviceYaml(name, 'echo')).join('') + serviceYaml('page', 'page'))
  await apply(PROMETHEUS_ACCOUNT)
  echoes = (await Promise.all(SERVICES.map(addressesOf))).flat()
  page = (await addressesOf('page'))[0]!
  await reach(page)
})

test('beside Cilium, status does not count no fail-back as a protection', async () => {
  await eventually(async () => {
    const { stdout } = await metallbctl('status')
    assert.match(stdout, /impaired: noFailBack \(it costs idle connections, because Cilium appears to replace/)
  })
})

test('beside Cilium, an upgrade removes the node agent with its alert and rules, and breaks no connection', async t => {
  await hasAlerts('MetalLBNodeAgentProblem')
  const open = await OpenConnections.open(client, echoes, 30)
  t.after(() => open.close())
  await upgradeToFit()
  await isHealthy(t, /off: keepConnections, avoidDeadNodes \(Cilium/)
  assert.doesNotMatch(await kubectl('get', 'daemonsets', '--output=yaml'), /NET_ADMIN/)
  await onAllMachines(async machine => assert.doesNotMatch(await machine.must(['nft', 'list', 'tables']), /metallb/))
  await noneBreaks(open)
})

test('beside Cilium, diagnose passes, and neither the forecast nor test advises what was left out', async t => {
  await mustRunMetallbctl('diagnose', 'service', 'default/page')
  const forecast = await mustRunMetallbctl('get', 'failover')
  const tested = await mustRunMetallbctl('test', '--yes')
  t.diagnostic(forecast + tested)
  assert.match(forecast, /page/)
  assert.match(tested, /Open connections cannot be kept, because Cilium appears to replace kube-proxy/)
  assert.doesNotMatch(forecast + tested, /high ?availability/i)
})

test('an outage costs fewer requests than without high availability, and no idle connection', async t => {
  await upgradeToFit({}, { highAvailability: false })
  // node1 has the API server.
  const lost = (await Promise.all(echoes.map(owner))).find(name => name && name !== 'node1')
  assert.ok(lost, 'another node than node1 has an address')
  const fitted = await measureOutage(t, lost)
  await helm()
  const without = await measureOutage(t, lost)
  const summary = JSON.stringify({ fitted, without })
  t.diagnostic(summary)
  assert.ok(fitted.failed < without.failed, summary)
  assert.equal(fitted.broken, 0, summary)
})

test('with IPVS there is no warning and no alert', async t => {
  await kubectl('delete', '--namespace=kube-system', 'pod/cilium')
  await onAllMachines(async machine => {
    await machine.must(['ip', 'link', 'set', 'cilium_host', 'name', 'kube-ipvs0'])
    await machine.configureProxy(USUAL_PROXY)
  })
  await upgradeToFit({ kubeProxy: { mode: 'ipvs' } })
  await isHealthy(t, /off: keepConnections, avoidDeadNodes \(kube-proxy is in IPVS mode\)$/m)
})

test('with Talos there is no warning and no alert', async t => {
  await onAllMachines(machine => machine.must(['ip', 'link', 'delete', 'kube-ipvs0']))
  const talos = (await kube.list(nodes)) as Node[]
  for (const { status } of talos) status.nodeInfo.osImage = 'Talos (v1.11.0)'
  await upgradeToFit({ nodes: talos })
  await isHealthy(t, /off: keepConnections$/m)
})

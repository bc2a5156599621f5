import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type PodResource, pods } from '../../../api/index.ts'
import { FakeLiveCluster } from '../../../testing/inspect/fake-live-cluster.ts'
import type { Cluster } from '../../source/index.ts'
import { evidenceAboutFrr } from './query-frr.ts'
import { withFrrK8sPods } from './read-frr-k8s.ts'

const ROUTER = '192.0.2.1'
const PREFIX = '203.0.113.1/32'

function clusterInMode(mode: string): Cluster {
  const speaker: PodResource = {
    metadata: { name: 'speaker-n1', labels: { component: 'speaker' } },
    spec: {
      nodeName: 'n1',
      containers: [{ name: 'speaker', env: [{ name: 'METALLB_BGP_TYPE', value: mode }] }, { name: 'frr' }],
    },
    status: { containerStatuses: [{ name: 'frr', ready: true, restartCount: 0, state: { running: {} } }] },
  }
  return { snapshot: {}, services: [], endpointSlices: [], l2Statuses: [], pods: [speaker] }
}

interface Frr {
  readonly neighbor?: object
  readonly advertised?: object
  readonly route?: object
}

async function reportsOf({ neighbor, advertised, route }: Frr, mode = 'frr', prefixes = [PREFIX]) {
  const answers: Record<string, object | undefined> = {
    'show bgp vrf all neighbors json': neighbor && { default: { vrfId: 0, [ROUTER]: neighbor } },
    [`show bgp vrf default ipv4 unicast neighbors ${ROUTER} advertised-routes json`]: advertised,
    [`show bgp vrf default ipv4 unicast ${PREFIX} json`]: route,
  }
  const live = new FakeLiveCluster()
  live.podOutput = (_pod, command) => JSON.stringify(answers[command.at(-1)!])
  const { frr } = await evidenceAboutFrr(live, clusterInMode(mode), [{ node: 'n1', prefixes }])
  return frr
}

const UP = { bgpState: 'Established' }
const ONLY_OFFERED = { multiprotocolExtensions: { ipv4Unicast: { advertised: true } } }
const NONE = { advertisedRoutes: {} }

const CASES: [name: string, frr: Frr, reason?: string][] = [
  ['is advertised', { neighbor: UP, advertised: { advertisedRoutes: { [PREFIX]: {} } } }],
  ['is only in the table', { neighbor: UP, advertised: NONE, route: { paths: [] } }, 'filtered'],
  ['is not in the table', { neighbor: UP, advertised: {}, route: {} }, 'notConfigured'],
  [
    'is of a family that the router lacks',
    { neighbor: { ...UP, neighborCapabilities: ONLY_OFFERED } },
    'familyRefused',
  ],
  ['FRR answers about with a warning', { neighbor: UP, advertised: { warning: 'No such neighbor' }, route: {} }],
  ['FRR does not answer about', { neighbor: UP, advertised: NONE }],
]
for (const [name, frr, reason] of CASES)
  test(`a route that ${name} is ${reason ?? 'not reported'}`, async () => {
    const [report] = (await reportsOf(frr))!
    assert.deepEqual(report!.sessions![0]!.withheld, reason ? [{ prefix: PREFIX, reason }] : [])
  })

test('an aggregate that only other peers get is not reported', async () => {
  const frr = { neighbor: UP, advertised: { advertisedRoutes: { [PREFIX]: {} } }, route: { paths: [] } }
  const [report] = (await reportsOf(frr, 'frr', [PREFIX, '203.0.113.0/24']))!
  assert.deepEqual(report!.sessions![0]!.withheld, [])
})

test('a session that is down has the cause of its last NOTIFICATION', async () => {
  const neighbor = { bgpState: 'Idle', lastResetDueTo: 'Notification received', lastErrorCodeSubcode: '0202' }
  const [report] = (await reportsOf({ neighbor }))!
  assert.partialDeepStrictEqual(report!.sessions, [{ state: 'idle', cause: 'badPeerAs', notifiedBy: 'router' }])
})

test('a BGP daemon that does not answer has no sessions, and in native mode nobody is asked', async () => {
  assert.deepEqual([await reportsOf({}), await reportsOf({ neighbor: UP }, 'native')], [[{ node: 'n1' }], undefined])
})

test("Pods of frr-k8s are found in another namespace, if they have the node's network", async () => {
  const live = new FakeLiveCluster()
  const labels = { 'app.kubernetes.io/component': 'frr-k8s' }
  for (const [namespace, hostNetwork] of Object.entries({ 'frr-k8s-system': true, tenant: false }))
    live.kube.put(pods, {
      metadata: { name: 'frr', namespace, labels },
      spec: { hostNetwork, containers: [{ name: 'frr' }] },
    })
  const found = await withFrrK8sPods(clusterInMode('frr-k8s'), live)
  assert.deepEqual(
    found.pods!.slice(1).map(({ metadata }) => metadata.namespace),
    ['frr-k8s-system'],
  )
})

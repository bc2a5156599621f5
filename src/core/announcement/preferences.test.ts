import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  aClusterState,
  aNode,
  anEndpoint,
  aService,
  NODES,
  type Scenario,
} from '../../testing/speaker/cluster-state.ts'
import { aReport } from '../../testing/speaker/reports.ts'
import { formatCommunity } from '../config/index.ts'
import { parseAddress } from '../ip/index.ts'
import { DRAIN_LABEL, PREFERRED_NODE_ANNOTATION } from '../kubernetes/service.ts'
import {
  type Admitted,
  admit,
  asSeenBy,
  type ClusterState,
  decideBgp,
  explainLayer2,
  type Forwarding,
  Layer2Planner,
  type NodeReport,
} from './index.ts'

const PORT = 31000
const LOCAL = aService({ localTrafficPolicy: true, healthCheckNodePort: PORT })
const READY = NODES.map(node => anEndpoint(node))

/** A BGPPeer of these nodes, or of all. */
const peer = (name: string, address: string, ...nodes: string[]) => ({
  name,
  endpoint: { address: parseAddress(address) },
  nodeSelectors: nodes.map(node => ({ matchLabels: { node } })),
})
const TOR = peer('tor', '10.0.0.1')

interface Given extends Scenario {
  /** What differs from a node that passes the check. Null: its speaker publishes no report. */
  reports?: Record<string, Partial<NodeReport> | null>
  gained?: string[]
  leaving?: string[]
  peers?: (typeof TOR)[]
  advertisedTo?: string[]
}

function stateOf({ reports = {}, gained, leaving, peers = [TOR], advertisedTo, ...scenario }: Given) {
  const state = aClusterState({ endpoints: READY, ...scenario })
  const healthy = aReport()
  const advertisement = {
    name: 'bgp',
    pools: new Set(['p']),
    nodes: new Set(NODES),
    peers: advertisedTo ? new Set(advertisedTo) : 'all',
    serviceSelectors: [],
    aggregationLength: { ipv4: 32, ipv6: 128 },
    communities: [],
  }
  const publishing = [...(state.members ?? [])].filter(node => reports[node] !== null)
  return {
    ...state,
    config: { ...state.config, bgp: { peers, advertisements: [advertisement] } },
    reports: new Map(publishing.map(node => [node, { ...healthy, ...reports[node] }])),
    recentChanges: () => ({ gained: new Set(gained), leaving: new Set(leaving) }),
  } as unknown as ClusterState & { service: typeof LOCAL }
}

const orderOf = (given: Given) => {
  const state = stateOf(given)
  return explainLayer2(state.service, state).order
}
const [FIRST, SECOND, THIRD] = orderOf({}) as [string, string, string]

function decisions(given: Given, node = FIRST) {
  const state = stateOf(given)
  const admitted = admit(state.service, state.config) as Admitted
  return {
    layer2: new Layer2Planner(state).decide(admitted, node),
    bgp: decideBgp(admitted, node, asSeenBy(node, state)),
  }
}

const all = (forwarding: Forwarding) => Object.fromEntries(NODES.map(node => [node, { forwarding }]))
const failed = { forwarding: 'failed' } as const
const drained = (...names: string[]) =>
  NODES.map(name => aNode(name, { labels: names.includes(name) ? { [DRAIN_LABEL]: '' } : {} }))
const terminating = (...names: string[]) =>
  NODES.map(name => ({ ...anEndpoint(name), terminating: names.includes(name) }))
const preferring = (node: string) => aService({ annotations: { [PREFERRED_NODE_ANNOTATION]: node } })
const cordoned = NODES.map(name => aNode(name, { unschedulable: name === FIRST }))

/** What FIRST, which wins the plain election, does: the cause in layer 2 and in BGP. */
const CASES: [name: string, given: Given, layer2: string, bgp: string][] = [
  ['it fails the check', { reports: { [FIRST]: failed } }, 'nodeNotForwarding', 'nodeNotForwarding'],
  ['its kube-proxy restarts', { reports: { [FIRST]: { forwarding: 'assumed' } } }, 'owner', 'owner'],
  ['its check is turned off', { reports: { [FIRST]: { forwarding: 'unknown' } } }, 'owner', 'owner'],
  [
    'it fails the check, and kube-proxy restarts on the others',
    { reports: { ...all('assumed'), [FIRST]: failed } },
    'nodeNotForwarding',
    'nodeNotForwarding',
  ],
  ['no node has kube-proxy', { reports: all('failed') }, 'owner', 'owner'],
  [
    'it starts after kube-proxy has been removed',
    { reports: { ...all('unknown'), [FIRST]: failed } },
    'owner',
    'owner',
  ],
  ['its endpoint is new', { service: LOCAL, gained: [FIRST] }, 'endpointNotForwarded', 'endpointNotForwarded'],
  [
    "the Service's port fails on it",
    { service: LOCAL, reports: { [FIRST]: { failingPorts: [PORT] } } },
    'endpointNotForwarded',
    'endpointNotForwarded',
  ],
  ["another Service's port fails", { service: LOCAL, reports: { [FIRST]: { failingPorts: [1] } } }, 'owner', 'owner'],
  [
    'its endpoint is new, without kube-proxy',
    { service: LOCAL, gained: [FIRST], reports: all('failed') },
    'owner',
    'owner',
  ],
  [
    'its endpoint is terminating',
    { service: LOCAL, endpoints: terminating(FIRST) },
    'localEndpointsTerminating',
    'localEndpointsTerminating',
  ],
  ['the same with policy Cluster', { endpoints: terminating(FIRST) }, 'owner', 'owner'],
  ['all endpoints are terminating', { service: LOCAL, endpoints: terminating(...NODES) }, 'owner', 'owner'],
  [
    'its endpoint is terminating, and the ready one is new',
    { service: LOCAL, endpoints: terminating(FIRST, SECOND), gained: [THIRD] },
    'owner',
    'owner',
  ],
  [
    'its endpoint is terminating, and no speaker runs beside the ready one',
    { service: LOCAL, endpoints: terminating(FIRST, SECOND), members: [FIRST, SECOND] },
    'owner',
    'owner',
  ],
  ['it is drained', { nodes: drained(FIRST) }, 'nodeDrained', 'owner'],
  ['all are drained', { nodes: drained(...NODES) }, 'owner', 'owner'],
  ['it is drained, and the others are held', { nodes: drained(FIRST), held: [SECOND, THIRD] }, 'nodeDrained', 'owner'],
  [
    'it is drained, and the others fail the check',
    { nodes: drained(FIRST), reports: { [SECOND]: failed, [THIRD]: failed } },
    'owner',
    'owner',
  ],
  [
    'it is cordoned, and has the flag',
    { nodes: cordoned, reports: { [FIRST]: { drainCordoned: true } } },
    'nodeDrained',
    'owner',
  ],
  ['it is cordoned, and only another speaker has the flag', { nodes: cordoned, drainCordoned: true }, 'owner', 'owner'],
  ['another node is preferred', { service: preferring(THIRD) }, 'electionLost', 'owner'],
  ['the preferred node is drained', { service: preferring(THIRD), nodes: drained(THIRD) }, 'owner', 'owner'],
  ['the preferred node is dead', { service: preferring(THIRD), members: [FIRST, SECOND] }, 'owner', 'owner'],
  [
    'it fails the check beside a speaker without a report',
    { reports: { [FIRST]: failed, [THIRD]: null } },
    'owner',
    'nodeNotForwarding',
  ],
  [
    'it is drained beside a speaker without a report',
    { nodes: drained(FIRST), reports: { [THIRD]: null } },
    'owner',
    'owner',
  ],
  ['it is drained without memberlist', { nodes: drained(FIRST), members: undefined }, 'owner', 'owner'],
]
for (const [name, given, layer2, bgp] of CASES)
  test(`the first node, if ${name}: ${layer2} in layer 2, ${bgp} in BGP`, () => {
    const decided = decisions(given)
    assert.deepEqual([decided.layer2.announces ? 'owner' : decided.layer2.cause(), decided.bgp.cause()], [layer2, bgp])
    assert.ok(decided.layer2.reasons().some(({ code }) => code === layer2))
    assert.equal(NODES.filter(node => decisions(given, node).layer2.announces).length, 1)
  })

const EDGE = peer('edge', '10.0.0.2', FIRST)
const othersLack = (name: string) => ({ [SECOND]: { downPeers: [name] }, [THIRD]: { downPeers: [name] } })

const ROUTERS: [name: string, given: Given, route: 'kept' | 'lowered' | 'withdrawn'][] = [
  ['no other node has a peer', { peers: [EDGE] }, 'kept'],
  ['the peer of the others is not advertised to', { peers: [EDGE, TOR], advertisedTo: ['edge'] }, 'kept'],
  ['the peer of the others has another family', { peers: [EDGE, peer('six', 'fd00::1')] }, 'kept'],
  ['the sessions of the others are down', { reports: othersLack('tor') }, 'kept'],
  ['the others have no BGP configuration', { reports: othersLack('*') }, 'kept'],
  ['one of its routers has no other node', { peers: [EDGE, TOR] }, 'lowered'],
  ['another BGPPeer has the same router', { peers: [EDGE, peer('same', '10.0.0.2', SECOND)] }, 'withdrawn'],
  [
    'a second router is down for all',
    {
      peers: [TOR, peer('off', '10.0.0.3')],
      reports: { ...othersLack('off'), [FIRST]: { downPeers: ['off'] } },
    },
    'withdrawn',
  ],
]
const FAULTS: Record<string, Given> = {
  'fails the check': { reports: { [FIRST]: failed } },
  'has a new endpoint': { service: LOCAL, gained: [FIRST] },
  'has a terminating endpoint': { service: LOCAL, endpoints: terminating(FIRST) },
}
for (const [fault, withFault] of Object.entries(FAULTS))
  for (const [name, given, route] of ROUTERS)
    test(`the route of a node that ${fault} is ${route} if ${name}`, () => {
      const nodes = NODES.map(node => aNode(node, { labels: { node } }))
      const own = { ...withFault.reports?.[FIRST], ...given.reports?.[FIRST] }
      const { routes } = decisions({ ...withFault, ...given, nodes, reports: { ...given.reports, [FIRST]: own } }).bgp
      const expected = { kept: [[]], lowered: [['65535:0']], withdrawn: [] }
      assert.deepEqual(
        routes.map(({ communities }) => communities.map(formatCommunity)),
        expected[route],
      )
    })

test('the preferred node owns the address', () => {
  assert.deepEqual(orderOf({ service: preferring(THIRD) }), [THIRD])
})

test('the only candidate announces although it fails the check, with a warning', () => {
  const given = { service: LOCAL, endpoints: [anEndpoint(FIRST)], reports: { [FIRST]: failed } }
  for (const { announces, warnings } of Object.values(decisions(given)))
    assert.deepEqual([announces, warnings[0]?.code], [true, 'noCandidateForwards'])
})

test('without kube-proxy nothing warns', () => {
  const { layer2, bgp } = decisions({ reports: all('failed') })
  assert.deepEqual([...layer2.warnings, ...bgp.warnings.filter(({ code }) => code !== 'noMatchingPeer')], [])
})

test('a drained owner says which speakers keep it from being deprioritized', () => {
  const [, reason] = decisions({ nodes: drained(FIRST), reports: { [THIRD]: null } }).layer2.reasons()
  assert.match(reason!.message, new RegExp(`still announces, because the speakers on ${THIRD} are upstream's`))
})

for (const [when, given] of Object.entries<Given>({
  'before it is withdrawn': { leaving: [FIRST] },
  'without memberlist': { members: undefined },
  "beside upstream's speakers": { reports: { [SECOND]: null, [THIRD]: null } },
}))
  test(`a route to terminating endpoints has the graceful shutdown community ${when}`, () => {
    const { bgp } = decisions({ service: LOCAL, endpoints: terminating(FIRST), ...given })
    assert.deepEqual(bgp.routes[0]?.communities.map(formatCommunity), ['65535:0'])
    assert.equal(bgp.reasons()[1]?.code, 'localEndpointsTerminating')
  })

test('a shared address stays on the only node that serves both Services, although one endpoint is terminating', () => {
  const other = { ...LOCAL, key: 'default/other', name: 'other' }
  const endpoints = { 'default/web': terminating(THIRD), 'default/other': [anEndpoint(THIRD)] }
  assert.deepEqual(orderOf({ service: LOCAL, others: [other], endpoints }), [THIRD])
})

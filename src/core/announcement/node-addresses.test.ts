import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aBgpAdvertisement, aBgpPeer } from '../../testing/bgp/bgp-peer.ts'
import {
  aClusterState,
  aNode,
  anAdvertisement,
  anEndpoint,
  aService,
  NODES,
  type Scenario,
} from '../../testing/speaker/cluster-state.ts'
import { aReport } from '../../testing/speaker/reports.ts'
import { formatAddress, formatPrefix, parseAddress } from '../ip/index.ts'
import { DRAIN_LABEL, type Node, OWNER_ANNOTATION, PREFERRED_NODE_ANNOTATION } from '../kubernetes/service.ts'
import {
  type Admitted,
  admit,
  changesBetween,
  decideBgp,
  Layer2Planner,
  type NodeReport,
  PreviousOwnerPlanner,
} from './index.ts'

const IP = '192.168.1.240'
const HEALTHY = aReport()

interface Change extends Scenario {
  /** Changes node-b, which has the address in its status. */
  readonly node?: Partial<Node>
  /** By node. Null: the speaker publishes no report. */
  readonly reported?: Record<string, Partial<NodeReport> | null>
}

function plan({ node, reported = {}, ...scenario }: Change = {}) {
  const addresses = [parseAddress(IP)!]
  const nodes = NODES.map(name =>
    aNode(name, name === 'node-b' ? { addresses, internalAddresses: addresses, ...node } : {}),
  )
  const reporting = (scenario.members ?? NODES).filter(name => reported[name] !== null)
  const reports = new Map(reporting.map(name => [name, { ...HEALTHY, ...reported[name] }]))
  const endpoints = [anEndpoint('node-a'), anEndpoint('node-a', true, 'fd00::1')]
  const state = { ...aClusterState({ nodes, endpoints, ...scenario }), reports }
  return { state, planner: new Layer2Planner(state), admitted: admit(state.service, state.config) as Admitted }
}

const annotated = (key: string) => aService({ annotations: { [key]: 'node-c' } })
const LOCAL = { service: aService({ localTrafficPolicy: true }) }
const FLOATING = { addresses: [IP] }
const floatingBeside = (other: Partial<NodeReport> | null): Change => ({
  node: { addresses: [] },
  reported: { 'node-b': FLOATING, 'node-c': other },
})
const LOCAL_FLOATING = { ...LOCAL, ...floatingBeside({}) }
const EXTERNAL = { node: { internalAddresses: [] } }
const WITHOUT_SPEAKER = { members: ['node-a', 'node-c'] }

const CASES: [name: string, change: Change, candidates: string][] = [
  ['a Node has the address', {}, 'b'],
  ['with balanced placement', { balanced: true }, 'b'],
  ['it is the second address of the Service', { service: aService({ ips: ['2001:db8::1', IP] }) }, 'b'],
  ['the node is drained', { node: { labels: { [DRAIN_LABEL]: '' } } }, 'b'],
  ['its kube-proxy fails', { reported: { 'node-b': { forwarding: 'failed' } } }, 'b'],
  ['another owner is recorded', { service: annotated(OWNER_ANNOTATION) }, 'b'],
  ['the Service prefers another node', { service: annotated(PREFERRED_NODE_ANNOTATION) }, 'b'],
  ['the advertisement does', { ads: [anAdvertisement({ preferredNodes: new Map([['node-c', 100]]) })] }, 'b'],
  ['the node is dead', { ...WITHOUT_SPEAKER, node: { ready: false } }, 'ac'],
  ['it has lost its link to the subnet', { reported: { 'node-c': { subnets: ['192.168.1.0/24'] } } }, ''],
  ['policy Local has no Pod there', LOCAL, ''],
  ['policy Local has no Pod on the node with a floating address', LOCAL_FLOATING, 'a'],
  ['an ExternalIP is on no interface', EXTERNAL, 'b'],
  ['its node has no Pod', { ...LOCAL, ...EXTERNAL }, 'a'],
  ['its node has no speaker', { ...WITHOUT_SPEAKER, ...EXTERNAL }, 'ac'],
  ['a node without a Pod has its ExternalIP', { ...LOCAL, ...EXTERNAL, reported: { 'node-b': FLOATING } }, ''],
  ['the node is ready and has no speaker', WITHOUT_SPEAKER, ''],
  ['the node is tainted as shut down', { ...WITHOUT_SPEAKER, node: { shutDown: true } }, 'ac'],
  ['only its kubelet has failed', { ...LOCAL, node: { ready: false } }, ''],
  ["a speaker is upstream's", floatingBeside(null), 'abc'],
  ["another node wins beside upstream's speaker", { reported: { 'node-c': null } }, ''],
  ['a speaker has too many addresses to list', { reported: { 'node-c': { addresses: 'unknown' } } }, 'b'],
  ['a floating address is on one node', { node: { addresses: [] }, reported: { 'node-c': FLOATING } }, 'c'],
  ['two nodes have the address', { reported: { 'node-c': FLOATING } }, 'bc'],
]
for (const [name, change, expected] of CASES)
  test(`${name}: the candidates are ${expected || 'none'}`, () => {
    const { state, planner, admitted } = plan(change)
    assert.equal(planner.orderOf(admitted).toSorted().join('').replaceAll('node-', ''), expected)
    assert.equal([...state.members!].filter(node => planner.decide(admitted, node).announces).length, expected ? 1 : 0)
  })

test('the owner and the other nodes give the same reason', () => {
  const { planner, admitted } = plan()
  const messages = NODES.map(node => planner.decide(admitted, node).reasons().at(-1)!.message)
  assert.deepEqual(new Set(messages), new Set([`${IP} is an address of node node-b, whose kernel answers for it`]))
  assert.equal(planner.decide(admitted, 'node-a').cause(), 'addressOfNode')
})

for (const [change, why] of [
  [LOCAL_FLOATING, /node node-a announces it, because that node cannot$/],
  [{ ...LOCAL, ...floatingBeside(null) }, /the speakers on node-c are upstream's/],
] as const)
  test(`another owner says: ${why.source}`, () => {
    const { planner, admitted } = plan(change)
    assert.match(planner.decide(admitted, 'node-a').reasons().at(-1)!.message, why)
  })

test('clients stay with the node while its speaker restarts', () => {
  const { state, admitted } = plan({ members: ['node-a', 'node-c'] })
  const planner = new PreviousOwnerPlanner({ ...state, absentSpeakers: new Map([['node-b', 0]]) })
  for (const node of state.members!) assert.deepEqual(planner.stoppedBefore(node, admitted), ['node-b'])
})

test('all decisions are repeated when a node gets the address, and when a speaker of upstream is replaced', () => {
  const before: Change[] = [{ node: { addresses: [] } }, { reported: { 'node-c': null } }]
  for (const change of before) assert.equal(changesBetween(plan(change).state, plan().state, 'node-a'), 'all')
})

test('the elected node says why the node that has the address does not announce it', () => {
  const { planner, admitted } = plan(LOCAL)
  const [{ code, message }] = planner.decide(admitted, 'node-a').reasons()
  assert.equal(code, 'ownNodeCannotAnnounce')
  assert.match(message, /^only node node-b may announce its own address .*no endpoint on node node-b can serve/)
})

test('a missing speaker is worth a warning, unless it restarts', () => {
  const { state, planner, admitted } = plan({ members: ['node-a'] })
  assert.equal(planner.decide(admitted, 'node-a').cause(), 'ownNodeCannotAnnounce')
  const restarting = new Layer2Planner({ ...state, absentSpeakers: new Map([['node-b', 0]]) })
  assert.equal(restarting.decide(admitted, 'node-a').cause(), 'addressOfNode')
})

test('no node prepares to take the address over from the elected one', () => {
  const { planner, admitted } = plan(WITHOUT_SPEAKER)
  for (const node of WITHOUT_SPEAKER.members) {
    const { standbyFor, losesElection } = planner.decide(admitted, node)
    assert.deepEqual([standbyFor, losesElection], [undefined, false])
  }
})

const DUAL_STACK = { service: aService({ ips: [IP, '2001:db8::1'], localTrafficPolicy: true }) }

test('the other address of a dual-stack Service is announced', () => {
  const { planner, admitted } = plan(DUAL_STACK)
  const { announces, withheld } = planner.decide(admitted, 'node-a')
  assert.deepEqual([announces, [...withheld.keys()].map(formatAddress)], [true, [IP]])
})

const ONLY_B = `addressOfNode ${IP}/32 addressOfNode`
/** For each node: its prefixes, or why it has none. */
const BY_BGP: [name: string, change: Change, outcomes: string][] = [
  ['only the node sends a route to its address', {}, ONLY_B],
  ['all send one to an ExternalIP that is on no interface', EXTERNAL, `${IP}/32 ${IP}/32 ${IP}/32`],
  ['it keeps the route if its kube-proxy fails', { reported: { 'node-b': { forwarding: 'failed' } } }, ONLY_B],
  ['no node sends it if the Pod is elsewhere', LOCAL, 'ownNodeCannotAnnounce noLocalEndpoints noLocalEndpoints'],
  ['the other address keeps its route', DUAL_STACK, '2001:db8::1/128 noLocalEndpoints noLocalEndpoints'],
  ['the others send it for a dead node', { ...WITHOUT_SPEAKER, node: { ready: false } }, `${IP}/32 ${IP}/32`],
]
for (const [name, change, expected] of BY_BGP)
  test(`BGP: ${name}`, () => {
    const { state, admitted } = plan(change)
    const advertisements = [aBgpAdvertisement({ pools: new Set(['p']), nodes: new Set(NODES) })]
    const config = { ...state.config, bgp: { peers: [aBgpPeer()], advertisements, bfdProfiles: [], extras: '' } }
    const outcomes = [...state.members!].map(node => {
      const { routes, code } = decideBgp(admitted, node, { ...state, config })
      return routes.map(({ prefix }) => formatPrefix(prefix)).join() || code
    })
    assert.equal(outcomes.join(' '), expected)
  })

import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  aClusterState,
  aNode,
  anAdvertisement,
  anEndpoint,
  aService,
  NODES,
  type Scenario,
} from '../../testing/cluster-state.ts'
import { parseAddress } from '../ip/index.ts'
import { DRAIN_LABEL, type Node, OWNER_ANNOTATION, PREFERRED_NODE_ANNOTATION } from '../service.ts'
import { type Admitted, admit, changesBetween, Layer2Planner, type NodeReport, PreviousOwnerPlanner } from './index.ts'

const IP = '192.168.1.240'
const HEALTHY: NodeReport = {
  forwarding: 'confirmed',
  failingPorts: [],
  drainCordoned: false,
  subnets: [],
  addresses: [],
}

interface Change extends Scenario {
  /** Changes node-b, which has the address in its status. */
  readonly node?: Partial<Node>
  /** By node. Null: the speaker publishes no report. */
  readonly reported?: Record<string, Partial<NodeReport> | null>
}

function plan({ node, reported = {}, ...scenario }: Change = {}) {
  const nodes = NODES.map(name => aNode(name, name === 'node-b' ? { addresses: [parseAddress(IP)!], ...node } : {}))
  const reporting = (scenario.members ?? NODES).filter(name => reported[name] !== null)
  const reports = new Map(reporting.map(name => [name, { ...HEALTHY, ...reported[name] }]))
  const endpoints = [anEndpoint('node-a'), anEndpoint('node-a', true, 'fd00::1')]
  const state = { ...aClusterState({ nodes, endpoints, ...scenario }), reports }
  return { state, planner: new Layer2Planner(state), admitted: admit(state.service, state.config) as Admitted }
}

const annotated = (key: string) => aService({ annotations: { [key]: 'node-c' } })
const LOCAL = { service: aService({ localTrafficPolicy: true }) }
const FLOATING = { addresses: [IP] }

const CASES: [name: string, change: Change, candidates: string][] = [
  ['a Node has the address', {}, 'b'],
  ['with balanced placement', { balanced: true }, 'b'],
  ['it is the second address of the Service', { service: aService({ ips: ['2001:db8::1', IP] }) }, 'b'],
  ['the node is drained', { node: { labels: { [DRAIN_LABEL]: '' } } }, 'b'],
  ['its kube-proxy fails', { reported: { 'node-b': { forwarding: 'failed' } } }, 'b'],
  ['another owner is recorded', { service: annotated(OWNER_ANNOTATION) }, 'b'],
  ['the Service prefers another node', { service: annotated(PREFERRED_NODE_ANNOTATION) }, 'b'],
  ['the advertisement does', { ads: [anAdvertisement({ preferredNodes: new Map([['node-c', 100]]) })] }, 'b'],
  ['the node is dead', { members: ['node-a', 'node-c'] }, 'ac'],
  ['it has lost its link to the subnet', { reported: { 'node-c': { subnets: ['192.168.1.0/24'] } } }, 'c'],
  ['policy Local has no Pod there', LOCAL, 'a'],
  ['a speaker is of 0.3.0', { reported: { 'node-c': { addresses: undefined } } }, 'abc'],
  ["a speaker is upstream's", { reported: { 'node-c': null } }, 'abc'],
  ['a speaker has too many addresses to list', { reported: { 'node-c': { addresses: 'unknown' } } }, 'b'],
  ['a floating address is on one node', { node: { addresses: [] }, reported: { 'node-c': FLOATING } }, 'c'],
  ['two nodes have the address', { reported: { 'node-c': FLOATING } }, 'bc'],
]
for (const [name, change, expected] of CASES)
  test(`${name}: the candidates are ${expected}`, () => {
    const { state, planner, admitted } = plan(change)
    assert.equal(planner.orderOf(admitted).toSorted().join('').replaceAll('node-', ''), expected)
    assert.equal([...state.members!].filter(node => planner.decide(admitted, node).announces).length, 1)
  })

test('the owner and the other nodes give the same reason', () => {
  const { planner, admitted } = plan()
  const messages = NODES.map(node => planner.decide(admitted, node).reasons().at(-1)!.message)
  assert.deepEqual(new Set(messages), new Set([`${IP} is an address of node node-b, whose kernel answers for it`]))
  assert.equal(planner.decide(admitted, 'node-a').cause(), 'addressOfNode')
})

for (const [change, why] of [
  [LOCAL, /node node-a announces it, because that node cannot$/],
  [{ ...LOCAL, reported: { 'node-c': { addresses: undefined } } }, /the speakers on node-c are of an earlier release/],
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

test('all decisions are repeated when a node gets the address, and when the last old speaker is updated', () => {
  const before: Change[] = [{ node: { addresses: [] } }, { reported: { 'node-c': { addresses: undefined } } }]
  for (const change of before) assert.equal(changesBetween(plan(change).state, plan().state, 'node-a'), 'all')
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { FIRST, followingPool } from '../../testing/controller/link-prefix.ts'
import {
  aClusterState,
  aNode,
  anAdvertisement,
  anEndpoint,
  aService,
  NODES,
  type Scenario,
} from '../../testing/speaker/cluster-state.ts'
import { parseAddress } from '../ip/index.ts'
import { DRAIN_LABEL } from '../kubernetes/service.ts'
import { type Admitted, admit, Layer2Planner, type NodeReport, NodeSubnets, PreviousOwnerPlanner } from './index.ts'

const V4 = '192.168.1.0/24'
const V6 = '2001:db8::/64'
const OTHER = '172.16.0.0/24'
const DUAL_STACK = aService({ ips: ['192.168.1.240', '2001:db8::1'] })

/** Of node-a, node-b and node-c. Null: the speaker publishes no report. */
type Subnets = (NodeReport['subnets'] | null)[]

function reportsOf(all: Subnets): Map<string, NodeReport> {
  const healthy: NodeReport = { forwarding: 'confirmed', failingPorts: [], drainCordoned: false }
  return new Map(all.flatMap((subnets, i) => (subnets === null ? [] : [[NODES[i]!, { ...healthy, subnets }]])))
}

function plan(subnets: Subnets, scenario: Scenario = {}) {
  const endpoints = [anEndpoint('node-a'), anEndpoint('node-a', true, 'fd00::1')]
  const state = { ...aClusterState({ endpoints, ...scenario }), reports: reportsOf(subnets) }
  return { state, planner: new Layer2Planner(state), admitted: admit(state.service, state.config) as Admitted }
}

const drained = NODES.map(name => aNode(name, name === 'node-b' ? { labels: { [DRAIN_LABEL]: '' } } : {}))
const fromLink = aService({ ips: ['2001:db8:1::1000'], annotations: { 'metallb.io/ip-allocated-from-pool': 'p' } })
const named = anAdvertisement({ interfaces: new Set(['eth1']) })

const CASES: [name: string, subnets: Subnets, candidates: string, scenario?: Scenario][] = [
  ['one node has the subnet', [[OTHER], [OTHER, V4], []], 'b'],
  ['with balanced placement', [[], [V4], []], 'b', { balanced: true }],
  ['no node has it', [[OTHER], [], []], 'abc'],
  ['nodes have different prefix lengths', [['192.168.0.0/16'], [V4], []], 'ab'],
  ['a node has too many subnets to list', ['unknown', [V4], []], 'ab'],
  ['such a node alone is not preferred', ['unknown', [], []], 'abc'],
  ["a speaker is upstream's", [null, [V4], []], 'abc'],
  ['the only node with the subnet is drained', [[], [V4], []], 'b', { nodes: drained }],
  ['the advertisement names interfaces', [[], [V4], []], 'abc', { ads: [named] }],
  ['dual stack: one node has both', [[V4], [V6], [V4, V6]], 'c', { service: DUAL_STACK }],
  ['dual stack: no node has both', [[V4], [V6], []], 'a', { service: DUAL_STACK }],
  [
    'a Service that shares the address has a second one',
    [[V4], [V6], [V4, V6]],
    'c',
    { service: aService({ name: 'single' }), others: [DUAL_STACK] },
  ],
  [
    'a new prefix has reached one node',
    [[FIRST], [], []],
    'abc',
    { service: fromLink, pools: [followingPool([FIRST])] },
  ],
]
for (const [name, subnets, expected, scenario] of CASES)
  test(`${name}: the candidates are ${expected}`, () => {
    const { planner, admitted } = plan(subnets, scenario)
    assert.equal(planner.orderOf(admitted).toSorted().join('').replaceAll('node-', ''), expected)
    assert.equal(NODES.filter(node => planner.decide(admitted, node).announces).length, 1)
  })

test('a node that is passed over names the subnet, and the owner has no warning', () => {
  const { planner, admitted } = plan([[], [V4], []])
  const decision = planner.decide(admitted, 'node-a')
  assert.equal(decision.cause(), 'nodeOffNetwork')
  assert.equal(decision.reasons().at(-1)!.message, 'node node-a has no working link in 192.168.1.0/24')
  assert.deepEqual(planner.decide(admitted, 'node-b').warnings, [])
})

for (const [third, why] of [
  [[], /because no other candidate is better$/],
  [null, /because the speakers on node-c are upstream's/],
] as const)
  test(`an owner without the subnet warns, and announces ${why.source}`, () => {
    const { planner, admitted } = plan([[], [V4], third], { service: aService({ localTrafficPolicy: true }) })
    const { announces, warnings, reasons } = planner.decide(admitted, 'node-a')
    assert.deepEqual([announces, warnings.map(({ code }) => code)], [true, ['ownerOffNetwork']])
    assert.match(warnings[0]!.message, /in 192\.168\.1\.0\/24.*: node-b$/)
    assert.match(reasons().at(-1)!.message, why)
  })

test('a node whose speaker restarts may still forward', () => {
  const { state, admitted } = plan([null, [V4], []], { members: ['node-b', 'node-c'] })
  const planner = new PreviousOwnerPlanner({ ...state, absentSpeakers: new Map([['node-a', 0]]) })
  assert.deepEqual(planner.stoppedBefore('node-b', admitted), ['node-a'])
})

test('addresses of one subnet share a rule, and a subnet of all nodes has none', () => {
  const subnets = new NodeSubnets(reportsOf([[V4, OTHER], [OTHER], [OTHER]]))
  const rulesFor = (...ips: string[]) => subnets.rulesFor(ips.map(ip => parseAddress(ip)!))
  assert.equal(rulesFor('192.168.1.1', '192.168.1.2', '172.16.0.1').length, 1)
  assert.equal(rulesFor('192.168.1.1')[0], rulesFor('192.168.1.3')[0])
})

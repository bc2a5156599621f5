/** Released speakers elect by these levels and in this order, so neither may change. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aClusterState, aNode, anEndpoint, aService, NODES } from '../../testing/speaker/cluster-state.ts'
import { AS_RELEASE, aReport } from '../../testing/speaker/reports.ts'
import { DRAIN_LABEL, PREFERRED_NODE_ANNOTATION } from '../kubernetes/service.ts'
import { type Admitted, admit, changesBetween, Layer2Planner, type NodeReport, whyIgnored } from './index.ts'

const IP = '192.168.1.240'
const PORT = 31_000
const HEALTHY = aReport({ subnets: ['192.168.1.0/24'] })

/** The report of node-c, which is no candidate, from the oldest speaker to the newest. */
const NEIGHBORS: Record<string, NodeReport | undefined> = {
  upstream: undefined,
  ...Object.fromEntries(Object.entries(AS_RELEASE).map(([release, change]) => [release, { ...HEALTHY, ...change }])),
  '0.5.0': HEALTHY,
}

/** The most important one first, each with the oldest neighbor beside which it counts. */
const FLAWS = {
  'is off the subnet': '0.2.0',
  'lacks NDP': '0.5.0',
  "lacks its rival's address": '0.4.0',
  'does not forward': '0.1.0',
  'is outdated': '0.5.0',
  'has a new endpoint': '0.1.0',
  'has no Node object': 'upstream',
  'has a terminating endpoint': '0.1.0',
  'is drained': '0.1.0',
  'is held': 'upstream',
  'is not preferred': '0.1.0',
}
type Flaw = keyof typeof FLAWS

/** The candidates are node-a and node-b, each with at most one flaw. */
function stateWith(ofA: Flaw | undefined, ofB: Flaw | undefined, neighbor: NodeReport | undefined) {
  const candidates = [
    { node: 'node-a', flaw: ofA, flawOfRival: ofB },
    { node: 'node-b', flaw: ofB, flawOfRival: ofA },
  ]
  const nodesThat = (wanted: Flaw) => candidates.filter(({ flaw }) => flaw === wanted).map(({ node }) => node)
  const preferred = candidates.find(({ flawOfRival }) => flawOfRival === 'is not preferred')
  const reports = new Map<string, NodeReport>(neighbor && [['node-c', neighbor]])
  for (const { node, flaw, flawOfRival } of candidates)
    reports.set(node, {
      ...HEALTHY,
      ...(flaw === 'is off the subnet' && { subnets: [] }),
      ...(flaw === 'lacks NDP' && { withoutNdp: ['*'] }),
      ...(flawOfRival === "lacks its rival's address" && { addresses: [IP] }),
      ...(flaw === 'does not forward' && { forwarding: 'failed' }),
      ...(flaw === 'is outdated' && { outdated: true }),
      ...(flaw === 'has a new endpoint' && { failingPorts: [PORT] }),
    })
  const state = aClusterState({
    service: aService({
      ips: [IP, '2001:db8::1'],
      localTrafficPolicy: true,
      healthCheckNodePort: PORT,
      annotations: preferred ? { [PREFERRED_NODE_ANNOTATION]: preferred.node } : {},
    }),
    endpoints: candidates.map(({ node, flaw }) => ({
      ...anEndpoint(node),
      ...(flaw === 'has a terminating endpoint' && { terminating: true }),
    })),
    nodes: NODES.filter(node => !nodesThat('has no Node object').includes(node)).map(node =>
      aNode(node, nodesThat('is drained').includes(node) ? { labels: { [DRAIN_LABEL]: '' } } : {}),
    ),
    held: nodesThat('is held'),
  })
  return { ...state, reports }
}

function remainingIn(state: ReturnType<typeof stateWith>): string[] {
  return new Layer2Planner(state).orderOf(admit(state.service, state.config) as Admitted).toSorted()
}

const flaws = Object.keys(FLAWS) as Flaw[]
const releases = Object.keys(NEIGHBORS)

for (const flaw of flaws)
  test(`a node that ${flaw} is passed over beside speakers from ${FLAWS[flaw]} on`, () => {
    const isPassedOver = (release: string) =>
      !remainingIn(stateWith(flaw, undefined, NEIGHBORS[release])).includes('node-a')
    assert.deepEqual(releases.filter(isPassedOver), releases.slice(releases.indexOf(FLAWS[flaw])))
  })

test('of two nodes with different flaws, the one with the lesser flaw remains', () => {
  for (const [index, graver] of flaws.entries())
    for (const lesser of flaws.slice(index + 1))
      assert.deepEqual(remainingIn(stateWith(graver, lesser, HEALTHY)), ['node-b'], `${graver}, ${lesser}`)
})

test('all decisions are repeated when the lowest level changes', () => {
  const states = Object.values(NEIGHBORS).map(neighbor => stateWith(undefined, undefined, neighbor))
  for (const [index, after] of states.slice(1).entries())
    assert.equal(changesBetween(states[index]!, after, 'node-a'), 'all', releases[index])
})

test('the reason names the speakers that lack the rule, and no other', () => {
  const reports = new Map([
    ['node-a', HEALTHY],
    ['node-b', NEIGHBORS['0.4.0']!],
    ['node-c', NEIGHBORS['0.1.0']!],
  ])
  const speakers = { members: new Set(NODES), reports }
  const earlier = (nodes: string) => `the speakers on ${nodes} are of an earlier release, and elect without this rule`
  assert.equal(whyIgnored('isNotDrained', speakers), undefined)
  assert.equal(whyIgnored('hasAddress', speakers), earlier('node-c'))
  assert.equal(whyIgnored('canDoNdp', speakers), earlier('node-b, node-c'))
  const withUpstream = { members: new Set([...NODES, 'node-d']), reports }
  assert.match(whyIgnored('isNotDrained', withUpstream)!, /on node-d are upstream's or of an earlier release/)
  assert.equal(whyIgnored('isNotDrained', { ...withUpstream, absentSpeakers: new Map([['node-d', 0]]) }), undefined)
})

/** Released speakers elect by these rules and in this order, so neither may change. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aClusterState, aNode, anEndpoint, aService, NODES } from '../../testing/speaker/cluster-state.ts'
import { aReport } from '../../testing/speaker/reports.ts'
import { DRAIN_LABEL, PREFERRED_NODE_ANNOTATION } from '../kubernetes/service.ts'
import { type Admitted, admit, changesBetween, Layer2Planner, type NodeReport, whyIgnored } from './index.ts'

const IP = '192.168.1.240'
const PORT = 31_000
const HEALTHY = aReport({ subnets: ['192.168.1.0/24'] })

/** The most important one first, each with whether it also counts beside upstream's speaker. */
const FLAWS = {
  'is off the subnet': false,
  'lacks NDP': false,
  "lacks its rival's address": false,
  'does not forward': false,
  'is outdated': false,
  'has a new endpoint': false,
  'has no Node object': true,
  'has a terminating endpoint': false,
  'is drained': false,
  'is held': true,
  'is not preferred': false,
}
type Flaw = keyof typeof FLAWS

/** The candidates are node-a and node-b, each with at most one flaw. `neighbor` is the report of node-c. */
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

for (const flaw of flaws)
  test(`a node that ${flaw} is passed over, ${FLAWS[flaw] ? 'also' : 'but not'} beside upstream's speaker`, () => {
    const isPassedOver = (neighbor: NodeReport | undefined) =>
      !remainingIn(stateWith(flaw, undefined, neighbor)).includes('node-a')
    assert.deepEqual([isPassedOver(HEALTHY), isPassedOver(undefined)], [true, FLAWS[flaw]])
  })

test('of two nodes with different flaws, the one with the lesser flaw remains', () => {
  for (const [index, graver] of flaws.entries())
    for (const lesser of flaws.slice(index + 1))
      assert.deepEqual(remainingIn(stateWith(graver, lesser, HEALTHY)), ['node-b'], `${graver}, ${lesser}`)
})

test('all decisions are repeated when the last member begins to send reports', () => {
  const [before, after] = [undefined, HEALTHY].map(neighbor => stateWith(undefined, undefined, neighbor))
  assert.equal(changesBetween(before!, after!, 'node-a'), 'all')
})

test('the reason names the speakers that lack the rule, and no other', () => {
  const speakers = { members: new Set(NODES), reports: new Map([['node-a', HEALTHY]]) }
  const why = (nodes: string) =>
    `the speakers on ${nodes} are upstream's or send no report, and elect without this rule`
  const absent = (...nodes: string[]) => ({ ...speakers, absentSpeakers: new Map(nodes.map(node => [node, 0])) })
  assert.equal(whyIgnored('isNotHeld', speakers), undefined)
  assert.equal(whyIgnored('isNotDrained', speakers), why('node-b, node-c'))
  assert.equal(whyIgnored('isNotDrained', absent('node-b')), why('node-c'))
  assert.equal(whyIgnored('isNotDrained', absent('node-b', 'node-c')), undefined)
})

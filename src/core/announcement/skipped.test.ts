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
} from '../../testing/speaker/cluster-state.ts'
import type { BgpAdvertisement } from '../config/index.ts'
import { EXCLUDE_LABEL } from '../kubernetes/service.ts'
import { type Admitted, admit, decideBgp, Layer2Planner } from './index.ts'

const labelled = (...names: string[]) =>
  NODES.map(name => aNode(name, names.includes(name) ? { labels: { [EXCLUDE_LABEL]: '' } } : {}))
const local = aService({ localTrafficPolicy: true })

// The reasons of node-a and node-b, which are the same for both protocols.
const CASES: [name: string, scenario: Scenario, a: string[], b: string[]][] = [
  [
    'every node is labelled: only the first one reports it',
    { nodes: labelled(...NODES) },
    ['nodeLabeledExcludeBalancers', 'announceSkipped by node-a'],
    ['nodeLabeledExcludeBalancers', 'announceSkipped by node-a'],
  ],
  [
    'another node can announce',
    { nodes: labelled('node-a', 'node-b') },
    ['nodeLabeledExcludeBalancers'],
    ['nodeLabeledExcludeBalancers'],
  ],
  [
    'there is also no endpoint that can serve',
    { nodes: labelled(...NODES), endpoints: [] },
    ['noEndpoints', 'nodeLabeledExcludeBalancers'],
    ['noEndpoints', 'nodeLabeledExcludeBalancers'],
  ],
  [
    'node-a is no candidate for another reason',
    { nodes: labelled(...NODES), service: local, endpoints: [anEndpoint('node-b')] },
    ['nodeLabeledExcludeBalancers', 'noLocalEndpoints'],
    ['nodeLabeledExcludeBalancers', 'announceSkipped by node-b'],
  ],
]

const codesOf = (reasons: readonly { code: string; object?: { name: string } }[]) =>
  reasons.map(({ code, object }) => (code === 'announceSkipped' ? `${code} by ${object!.name}` : code))

for (const [name, scenario, a, b] of CASES)
  test(`layer 2: ${name}`, () => {
    const state = aClusterState(scenario)
    const planner = new Layer2Planner(state)
    const admitted = admit(state.service, state.config) as Admitted
    const codes = (node: string) =>
      codesOf(planner.decide(admitted, node).reasons()).filter(code => code !== 'notOwner')
    assert.deepEqual([codes('node-a'), codes('node-b')], [a, b])
  })

const bgpAd: BgpAdvertisement = {
  name: 'A',
  nodes: new Set(NODES),
  pools: new Set(['p']),
  peers: 'all',
  communities: [],
  serviceSelectors: [],
  aggregationLength: { ipv4: 32, ipv6: 128 },
}
function bgp(scenario: Scenario, node: string, advertisements = [bgpAd]) {
  const state = aClusterState(scenario)
  const config = { ...state.config, bgp: { peers: [], advertisements, bfdProfiles: [], extras: '' } }
  return decideBgp(admit(state.service, config) as Admitted, node, { ...state, config })
}

for (const [name, scenario, a, b] of CASES.slice(0, 2))
  test(`BGP: ${name}`, () => {
    assert.deepEqual([codesOf(bgp(scenario, 'node-a').reasons()), codesOf(bgp(scenario, 'node-b').reasons())], [a, b])
  })

test('the message names the nodes, the label and the flag', () => {
  const reason = bgp({ nodes: labelled(...NODES) }, 'node-a')
    .reasons()
    .at(-1)!
  assert.equal(
    reason.message,
    `no node is left to announce it: nodes node-a, node-b, node-c have the label ${EXCLUDE_LABEL}; ` +
      'remove it, or run the speakers with --ignore-exclude-lb',
  )
})

test('the cause is the first specific reason, and `notAdvertised` if no advertisement selects the Service', () => {
  const cause = (scenario: Scenario, node = 'node-b') => {
    const state = aClusterState(scenario)
    return new Layer2Planner(state).decide(admit(state.service, state.config) as Admitted, node).cause()
  }
  assert.deepEqual(
    [
      cause({}),
      cause({ nodes: labelled('node-b') }),
      cause({ ads: [anAdvertisement({ nodes: new Set(['node-a']) })] }),
      cause({ ads: [] }),
      cause({ endpoints: [] }),
    ],
    ['electionLost', 'nodeLabeledExcludeBalancers', 'noMatchingAdvertisement', 'notAdvertised', 'noEndpoints'],
  )
  const elsewhere = { ...bgpAd, nodes: new Set(['node-c']) }
  assert.equal(bgp({}, 'node-b', []).cause(), 'notAdvertised')
  assert.equal(bgp({}, 'node-b', [elsewhere]).cause(), 'notOwner')
  assert.equal(
    bgp({}, 'node-b', [{ ...bgpAd, serviceSelectors: [{ matchLabels: { a: 'b' } }] }]).cause(),
    'notAdvertised',
  )
  assert.equal(bgp({ endpoints: [] }, 'node-b').cause(), 'noEndpoints')
})

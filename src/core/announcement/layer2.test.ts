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
import type { Service } from '../kubernetes/service.ts'
import { type ClusterState, explainLayer2 } from './index.ts'

const exclude = { 'node.kubernetes.io/exclude-from-external-load-balancers': 'false' }
const nodesWith = (name: string, change: Parameters<typeof aNode>[1]) =>
  NODES.map(node => aNode(node, node === name ? change : {}))
const prefer = (scores: Record<string, number>) => new Map(Object.entries(scores))
const frontend = [{ matchLabels: { tier: 'frontend' } }]

/** `node: announces` or `node: reason, finer reasons`. */
function verdicts(state: ClusterState, service: Service): Record<string, string> {
  const { nodes } = explainLayer2(service, state)
  return Object.fromEntries(
    nodes.map(({ node, announces, reasons }) => [node, announces ? 'announces' : reasons.map(r => r.code).join(' ')]),
  )
}

function owners(scenario: Scenario, service?: Service): string[] {
  const state = aClusterState(scenario)
  return Object.entries(verdicts(state, service ?? state.service)).flatMap(([node, verdict]) =>
    verdict === 'announces' ? [node] : [],
  )
}

// The scenario, the node that announces, and the reasons of others.
const EXAMPLES: [name: string, scenario: Scenario, owner: string | undefined, says?: Record<string, string>][] = [
  ['all alive', {}, 'node-a', { 'node-b': 'notOwner electionLost', 'node-c': 'notOwner electionLost' }],
  ['node-a leaves', { members: ['node-b', 'node-c'] }, 'node-c', { 'node-a': 'notOwner memberMissing' }],
  ['node-b leaves', { members: ['node-a', 'node-c'] }, 'node-a'],
  ['another address', { service: aService({ ips: ['192.168.1.241'] }) }, 'node-c'],
  ['dual stack', { service: aService({ ips: ['192.168.1.240', '2001:db8::f'] }) }, 'node-a'],
  ['dual stack, IPv6 first', { service: aService({ ips: ['2001:db8::f', '192.168.1.240'] }) }, 'node-c'],
  ['canonical text', { service: aService({ ips: ['10.0.0.5'] }), members: ['node-a', 'node-b', 'worker-2'] }, 'node-a'],
  ['preference', { ads: [anAdvertisement({ preferredNodes: prefer({ 'node-b': 100 }) })] }, 'node-b'],
  [
    'preferred node leaves',
    { ads: [anAdvertisement({ preferredNodes: prefer({ 'node-b': 100 }) })], members: ['node-a', 'node-c'] },
    'node-a',
  ],
  [
    'preferences add up over advertisements',
    {
      ads: [
        anAdvertisement({ name: 'x', preferredNodes: prefer({ 'node-b': 60, 'node-c': 20 }) }),
        anAdvertisement({ name: 'y', preferredNodes: prefer({ 'node-c': 50 }) }),
      ],
    },
    'node-c',
  ],
  [
    'a preference for a node that another advertisement alone selects',
    { ads: [anAdvertisement({ name: 'x', nodes: new Set(['node-a', 'node-c']) }), anAdvertisement({ name: 'y' })] },
    'node-a',
  ],
  [
    'identical advertisements add up',
    {
      ads: [
        anAdvertisement({ preferredNodes: prefer({ 'node-c': 30 }) }),
        anAdvertisement({ preferredNodes: prefer({ 'node-c': 30 }) }),
        anAdvertisement({ name: 'b', preferredNodes: prefer({ 'node-b': 50 }) }),
      ],
    },
    'node-c',
  ],
  [
    'Local',
    { service: aService({ localTrafficPolicy: true }), endpoints: [anEndpoint('node-b'), anEndpoint('node-c')] },
    'node-c',
    { 'node-a': 'notOwner noLocalEndpoints' },
  ],
  [
    'Local without node name',
    { service: aService({ localTrafficPolicy: true }), endpoints: [anEndpoint(undefined)] },
    undefined,
    { 'node-a': 'notOwner noLocalEndpoints' },
  ],
  [
    'no endpoint can serve',
    { endpoints: [anEndpoint('node-a', false)] },
    undefined,
    { 'node-a': 'notOwner noEndpoints' },
  ],
  ['no endpoint at all', { endpoints: [] }, undefined, { 'node-a': 'notOwner noEndpoints' }],
  ['an endpoint anywhere', { endpoints: [anEndpoint('node-c')] }, 'node-a'],
  [
    'an endpoint of the other family or with a host name',
    { endpoints: [anEndpoint('node-a', true, '2001:db8::1'), anEndpoint('node-a', true, 'web.example')] },
    undefined,
    { 'node-a': 'notOwner noEndpoints' },
  ],
  [
    'network unavailable',
    { nodes: nodesWith('node-a', { networkUnavailable: true }) },
    'node-c',
    { 'node-a': 'notOwner nodeNetworkUnavailable' },
  ],
  [
    'excluded by label',
    { nodes: nodesWith('node-a', { labels: exclude }) },
    'node-c',
    { 'node-a': 'notOwner nodeLabeledExcludeBalancers' },
  ],
  ['label ignored', { nodes: nodesWith('node-a', { labels: exclude }), ignoreExcludeLb: true }, 'node-a'],
  [
    'node selectors',
    { ads: [anAdvertisement({ nodes: new Set(['node-b']) })] },
    'node-b',
    { 'node-a': 'noMatchingAdvertisement', 'node-c': 'noMatchingAdvertisement' },
  ],
  ['membership off', { members: undefined }, 'node-a'],
  ['membership off, Node deleted', { members: undefined, nodes: [aNode('node-b'), aNode('node-c')] }, 'node-c'],
  [
    'a member without a Node object leaves addresses to one that has it',
    { nodes: [aNode('node-b')] },
    'node-b',
    { 'node-a': 'notOwner nodeMissing' },
  ],
  [
    'members without Node objects answer if no other node can',
    { nodes: [aNode('node-b')], members: ['node-a', 'node-c'] },
    'node-a',
  ],
  ['a member in no advertisement does not', { members: [...NODES, 'stray'] }, 'node-a'],
  ['no advertisement', { ads: [] }, undefined, { 'node-a': 'noMatchingAdvertisement' }],
  [
    'an advertisement of another pool',
    { ads: [anAdvertisement({ pools: new Set(['other']) })] },
    undefined,
    { 'node-a': 'noMatchingAdvertisement' },
  ],
  [
    'every reason against a node, in order',
    {
      members: ['node-b'],
      nodes: nodesWith('node-a', { labels: exclude, networkUnavailable: true }),
      ads: [anAdvertisement({ nodes: new Set(['node-b']) })],
      service: aService({ localTrafficPolicy: true }),
      endpoints: [],
    },
    undefined,
    {
      'node-a':
        'notOwner noEndpoints noMatchingAdvertisement memberMissing nodeNetworkUnavailable ' +
        'nodeLabeledExcludeBalancers noLocalEndpoints',
    },
  ],
]

for (const [name, scenario, owner, says = {}] of EXAMPLES) {
  test(name, () => {
    const state = aClusterState(scenario)
    const expected = owner === undefined ? says : { ...says, [owner]: 'announces' }
    const actual = verdicts(state, state.service)
    for (const [node, verdict] of Object.entries(expected)) assert.equal(actual[node], verdict, node)
    assert.deepEqual(owners(scenario), owner === undefined ? [] : [owner])
  })
}

test('advertisements with service selectors count only for the Services they select', () => {
  const ads = [
    anAdvertisement({ name: 'x', serviceSelectors: frontend, nodes: new Set(['node-b']) }),
    anAdvertisement({ name: 'y', nodes: new Set(['node-c']) }),
  ]
  assert.deepEqual(owners({ ads, service: aService({ labels: { tier: 'frontend' } }) }), ['node-c'])
  assert.deepEqual(
    owners({ ads, members: ['node-a', 'node-b'], service: aService({ labels: { tier: 'frontend' } }) }),
    ['node-b'],
  )
  assert.deepEqual(owners({ ads, members: ['node-a', 'node-b'] }), [])
})

test('a Service with allow-shared-ip is not announced by advertisements with service selectors', () => {
  const ads = [anAdvertisement({ serviceSelectors: frontend }), anAdvertisement({ name: 'other' })]
  for (const key of ['metallb.io/allow-shared-ip', 'metallb.universe.tf/allow-shared-ip']) {
    const annotations = { [key]: '' }
    const state = aClusterState({ ads, service: aService({ annotations, labels: { tier: 'frontend' } }) })
    assert.equal(verdicts(state, state.service)['node-a'], 'sharedIPWithServiceSelector')
    assert.deepEqual(owners({ ads, service: aService({ annotations }) }), ['node-a'])
  }
})

const CLASSES: [loadBalancerClass: string | undefined, lbClass: string, handled: boolean][] = [
  [undefined, '', true],
  [undefined, 'foo', false],
  ['foo', 'foo', true],
  ['', '', true],
  ['foo', '', false],
  ['bar', 'foo', false],
]
for (const [loadBalancerClass, lbClass, handled] of CLASSES) {
  test(`class ${loadBalancerClass} with --lb-class=${lbClass}`, () => {
    assert.equal(owners({ service: aService({ loadBalancerClass }), lbClass }).length, handled ? 1 : 0)
  })
}

const REFUSED: [name: string, service: Service, code: string][] = [
  ['another type', aService({ type: 'ClusterIP' }), 'notLoadBalancer'],
  ['no ingress', aService({ ips: [] }), 'noIPAllocated'],
  ['hostname only', aService({ ips: [''] }), 'invalidIP'],
  ['outside every pool', aService({ ips: ['192.0.2.1'] }), 'ipNotAllowed'],
  ['one of two outside', aService({ ips: ['192.168.1.240', '2001:db9::1'] }), 'ipNotAllowed'],
]
for (const [name, service, code] of REFUSED) {
  test(`${name}: ${code}`, () => {
    const { refused, nodes } = explainLayer2(service, aClusterState({ service }))
    assert.deepEqual(
      refused.map(reason => reason.code),
      [code],
    )
    assert.ok(nodes.length >= 3 && nodes.every(node => !node.announces && node.reasons[0]?.code === code))
  })
}

test('interfaces: the union of the advertisements that select the node; one without `interfaces` means all', () => {
  const x = anAdvertisement({ name: 'x', interfaces: new Set(['eno1']) })
  const y = anAdvertisement({ name: 'y', nodes: new Set(['node-a']), interfaces: new Set(['ens18']) })
  const of = (scenario: Scenario) => {
    const state = aClusterState(scenario)
    return explainLayer2(state.service, state).nodes.find(({ announces }) => announces)?.interfaces
  }
  assert.deepEqual(of({ ads: [x, y] }), ['eno1', 'ens18'])
  assert.deepEqual(of({ ads: [x, y], members: ['node-b'] }), ['eno1'])
  assert.equal(of({ ads: [x, y, anAdvertisement()] }), 'all')
})

// node-a owns 192.168.1.240 by hash, node-c comes next.
const onEth1 = [anAdvertisement({ interfaces: new Set(['eth1', 'eth2']) })]
const all = ['eth1']
const INTERFACES: [name: string, Scenario, owner: string, refused?: Record<string, string>][] = [
  ['all have one', { interfaces: { 'node-a': all, 'node-b': all, 'node-c': all } }, 'node-a'],
  [
    'one of the selected interfaces is enough',
    { interfaces: { 'node-a': ['eth2'], 'node-b': all, 'node-c': all } },
    'node-a',
  ],
  [
    'a node without a usable interface is no candidate',
    { interfaces: { 'node-a': ['eth0'], 'node-b': all, 'node-c': all } },
    '!node-a',
    { 'node-a': 'notOwner noUsableInterface' },
  ],
  [
    'if one speaker publishes nothing, interfaces do not count, as in upstream',
    { interfaces: { 'node-a': [], 'node-b': all } },
    'node-a',
  ],
  [
    'if no node has one, interfaces do not count, as in upstream',
    { interfaces: { 'node-a': [], 'node-b': [], 'node-c': [] } },
    'node-a',
  ],
  [
    'another advertisement selects every interface',
    { ads: [...onEth1, anAdvertisement()], interfaces: { 'node-a': [], 'node-b': all, 'node-c': all } },
    'node-a',
  ],
  [
    'another advertisement selects every interface of other nodes',
    {
      ads: [...onEth1, anAdvertisement({ nodes: new Set(['node-b']) })],
      interfaces: { 'node-a': [], 'node-b': [], 'node-c': [] },
    },
    'node-b',
  ],
  [
    'only candidates have to publish their interfaces',
    { members: ['node-a', 'node-b'], interfaces: { 'node-a': [], 'node-b': all } },
    'node-b',
  ],
]
for (const [name, scenario, owner, refused = {}] of INTERFACES)
  test(`interfaces that nodes publish: ${name}`, () => {
    const given = { ads: onEth1, ...scenario }
    const [winner = '', ...others] = owners(given)
    assert.deepEqual(others, [])
    if (owner.startsWith('!')) assert.notEqual(winner, owner.slice(1))
    else assert.equal(winner, owner)
    const state = aClusterState(given)
    const results = verdicts(state, state.service)
    for (const [node, verdict] of Object.entries(refused)) assert.equal(results[node], verdict)
  })

// The election distributes these 30 addresses unevenly to three nodes. Balanced placement gives each of them ten.
const many = Array.from({ length: 30 }, (_, index) => aService({ name: `s${index}`, ips: [`10.0.0.${index}`] }))

function loadsOf(scenario: Scenario): Record<string, number> {
  const loads: Record<string, number> = {}
  for (const service of many) {
    const [owner = 'nobody', ...others] = owners({ service: many[0]!, others: many.slice(1), ...scenario }, service)
    assert.deepEqual(others, [], 'one owner')
    loads[owner] = (loads[owner] ?? 0) + 1
  }
  return loads
}

test('balanced placement gives no node more than its share plus one', () => {
  const loads = loadsOf({ balanced: true })
  assert.equal(
    Object.values(loads).reduce((a, b) => a + b),
    30,
  )
  for (const node of NODES) assert.ok(loads[node]! <= 11, JSON.stringify(loads))
  assert.ok(Math.max(...Object.values(loadsOf({}))) > 11, 'the election does not')
})

test('preferences come before balance', () => {
  const ads = [anAdvertisement({ preferredNodes: prefer({ 'node-b': 1, 'node-c': 1 }) })]
  const loads = loadsOf({ balanced: true, ads })
  assert.deepEqual([loads['node-a'], loads['node-b']! + loads['node-c']!], [undefined, 30])
  assert.ok(Math.abs(loads['node-b']! - loads['node-c']!) <= 2)
})

test('Services that share an address count once and have one owner', () => {
  const sharers = ['x', 'y', 'z'].map(name => aService({ name, ips: ['10.0.0.99'] }))
  const scenario = { balanced: true, service: sharers[0]!, others: [...sharers.slice(1), ...many] }
  const of = sharers.map(service => owners(scenario, service))
  assert.deepEqual(new Set(of.flat()).size, 1)
})

test('with balanced placement, the reason of a node that does not own an address names the owner', () => {
  const state = aClusterState({ balanced: true })
  const { nodes, order } = explainLayer2(state.service, state)
  const results = nodes.map(({ announces, reasons }) => [announces, reasons.at(-1)!.message])
  const [, owner] = results.find(([announces]) => announces)!
  assert.equal(owner, 'owns 192.168.1.240 by balanced placement on 3 candidates')
  const losers = nodes.filter(({ node, announces }) => !announces && order.includes(node))
  assert.equal(losers.length, 2)
  for (const { node, reasons } of losers)
    assert.equal(
      reasons.at(-1)!.message,
      `node ${order[0]} owns 192.168.1.240: ` +
        `it comes first among the candidates below their share, and ${node} has 0 of at most 1 address`,
    )
})

test('with balanced placement, the reason names a full share and a lower preference', () => {
  const ads = [anAdvertisement({ preferredNodes: prefer({ 'node-a': 5, 'node-b': 5 }) })]
  const three = many.slice(0, 3) // two for one of the nodes, one for the other
  const results = three.flatMap(service => {
    const state = aClusterState({ balanced: true, ads, service, others: three.filter(other => other !== service) })
    return explainLayer2(service, state).nodes.map(({ reasons }) => reasons.at(-1)!.message)
  })
  const countOf = (what: RegExp) => results.filter(message => what.test(message)).length
  assert.equal(countOf(/: node-c has a lower preference$/), 3)
  assert.equal(countOf(/: node-[ab] already has its share of 2 addresses$/), 1)
  assert.equal(
    countOf(/: it comes first among the candidates below their share, and node-[ab] has 1 of at most 2 addresses$/),
    2,
  )
})

// node-a owns 192.168.1.240 by hash.
test('a node in hold-down is no candidate while another node is one', () => {
  const state = aClusterState({ held: ['node-a'] })
  assert.notEqual(owners({ held: ['node-a'] })[0], 'node-a')
  assert.equal(verdicts(state, state.service)['node-a'], 'notOwner heldDown')
  assert.deepEqual(owners({ held: ['node-a'], members: ['node-a'] }), ['node-a'], 'alone')
  assert.deepEqual(owners({ held: NODES }), ['node-a'], 'all are held')
})

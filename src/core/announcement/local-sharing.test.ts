import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aBgpAdvertisement, aBgpPeer } from '../../testing/bgp/bgp-peer.ts'
import { aClusterState, anEndpoint, aPool, aService, NODES } from '../../testing/speaker/cluster-state.ts'
import { aReport } from '../../testing/speaker/reports.ts'
import { type ClusterState, explainBgp, explainLayer2, type NodeReport } from './index.ts'

interface Example {
  /** For each Service from the oldest on: its nodes, as capitals if the Pod terminates. `*` is policy Cluster. */
  pods: string[]
  members?: string[] | undefined
  reports?: Record<string, Partial<NodeReport>>
  isOff?: boolean
}

const HEALTHY = aReport()

function explain({ pods, reports, isOff, ...scenario }: Example) {
  const services = pods.map((nodes, i) =>
    aService({
      name: `s${9 - i}`,
      created: `2026-01-0${i + 1}T00:00:00Z`,
      localTrafficPolicy: !nodes.includes('*'),
      healthCheckNodePort: 30_000 + i,
    }),
  )
  const endpointOn = (letter: string) => ({
    ...anEndpoint(`node-${letter.toLowerCase()}`),
    ...(/[A-Z]/.test(letter) && { terminating: true as const }),
  })
  const base = aClusterState({
    ...scenario,
    service: services[0]!,
    others: services.slice(1),
    pools: [aPool(isOff ? {} : { shareLocalServices: true })],
    endpoints: Object.fromEntries(services.map(({ key }, i) => [key, (pods[i]!.match(/\w/g) ?? []).map(endpointOn)])),
  })
  const advertisements = [aBgpAdvertisement({ pools: new Set(['p']), nodes: new Set(NODES) })]
  const state: ClusterState = {
    ...base,
    config: { ...base.config, bgp: { peers: [aBgpPeer()], advertisements, bfdProfiles: [], extras: '' } },
    reports: new Map([...(base.members ?? [])].map(node => [node, { ...HEALTHY, ...reports?.[node] }])),
  }
  const running = scenario.members ?? NODES
  return {
    layer2: services.map(service => explainLayer2(service, state, running).nodes),
    bgp: services.map(service => explainBgp(service, state, running).nodes),
  }
}

/** For each Service the nodes that announce it, or `-`. */
function announcers(services: readonly (readonly { node: string; announces: boolean }[])[]): string {
  return services.map(nodes => nodes.map(one => (one.announces ? one.node.at(-1) : '')).join('') || '-').join(' ')
}

const onB = (report: Partial<NodeReport>) => ({ reports: { 'node-b': report } })

// The order of the election is a, c, b.
const EXAMPLES: [name: string, example: Example, layer2: string, bgp: string][] = [
  ['one common node', { pods: ['ab', 'bc'] }, 'b b', 'b b'],
  ['two common nodes', { pods: ['abc', 'bc'] }, 'c c', 'bc bc'],
  ['beside a Cluster Service', { pods: ['*a', 'b'] }, 'b b', 'b b'],
  ['the oldest has no endpoints', { pods: ['', 'bc', '*a'] }, '- c c', '- bc bc'],
  ['the youngest has no endpoints', { pods: ['*b', ''] }, 'a -', 'abc -'],
  ['no common node', { pods: ['b', 'a'] }, 'b -', 'b -'],
  ['no common node, and no memberlist', { pods: ['b', 'a'], members: undefined }, 'b -', 'b -'],
  ['one that is left out takes no younger one down', { pods: ['bc', 'a', 'ab'] }, 'b - b', 'b - b'],
  ['the common node is dead', { pods: ['bc', 'ac'], members: ['node-a', 'node-b'] }, 'b -', 'b -'],
  ['the common node does not forward', { pods: ['bc', 'ab'], ...onB({ forwarding: 'failed' }) }, 'c -', 'c -'],
  ['the common node has no session', { pods: ['bc', 'ab'], ...onB({ downPeers: ['*'] }) }, 'b b', 'bc b'],
  [
    'a new Pod of the oldest gets no traffic yet',
    { pods: ['bc', 'b'], ...onB({ failingPorts: [30_000] }) },
    'c -',
    'c -',
  ],
  ['a Pod terminates on one common node', { pods: ['ab', 'Ab'] }, 'b b', 'b b'],
  ['a Pod terminates on the only common node', { pods: ['aB', 'b'] }, 'b b', 'b b'],
  ['without the option', { pods: ['b', 'a'], isOff: true }, '- a', 'b a'],
]
for (const [name, example, ...expected] of EXAMPLES)
  test(`Local Services on one address: ${name}`, () => {
    const { layer2, bgp } = explain(example)
    assert.deepEqual([announcers(layer2), announcers(bgp)], expected)
  })

test('a Service that is left out is told the remedy, and explain names the other Service', () => {
  for (const [, younger] of Object.values(explain({ pods: ['b', 'a'] }))) {
    const [warning, detail] = younger![0]!.reasons.slice(-2)
    assert.match(`${warning!.code} ${warning!.message}`, /^noCommonNode .* Pod affinity/)
    assert.doesNotMatch(warning!.message, /s9/)
    assert.equal(detail!.message, 'node node-a cannot serve Service default/s9, which shares the address')
  }
})

test('routers are asked to prefer a common node that has lost only its speaker', () => {
  const reasonsOfA = (example: Example) => JSON.stringify(explain(example).bgp[0]![0]!.reasons)
  assert.match(reasonsOfA({ pods: ['*a', 'b'], members: ['node-a'] }), /GRACEFUL_SHUTDOWN/)
  assert.doesNotMatch(reasonsOfA({ pods: ['a', 'b'], members: ['node-a'] }), /GRACEFUL_SHUTDOWN/)
})

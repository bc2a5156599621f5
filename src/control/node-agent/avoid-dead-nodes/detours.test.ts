import assert from 'node:assert/strict'
import { test } from 'node:test'
import { SERVICE_NAME_LABEL } from '../../../api/index.ts'
import { formatAddress } from '../../../core/ip/index.ts'
import { serviceOfSize } from '../../../testing/kubernetes/service-of-size.ts'
import { MAX_TARGETS, planDetours, SERVICE_BUDGET } from './detours.ts'

const on = (nodeName: string, more = {}) => ({ nodeName, ...more })
const DEFAULTS = { spec: {}, endpoints: [on('dead'), on('a'), on('b')], isStale: false, namespace: 'shop' }

/** The targets of each detour. */
function plan(changes: Partial<typeof DEFAULTS>): string[][] {
  const { spec, endpoints, isStale, namespace } = { ...DEFAULTS, ...changes }
  const { detours } = planDetours({
    services: [
      {
        metadata: { name: 'web', namespace: 'shop' },
        spec: { type: 'LoadBalancer', ports: [{ name: 'http', port: 80 }], ...spec },
        status: { loadBalancer: { ingress: [{ ip: '192.0.2.1' }, { ip: '2001:db8::1' }] } },
      },
    ],
    slices: [
      {
        metadata: { name: 'web-1', namespace, labels: { [SERVICE_NAME_LABEL]: 'web' } },
        addressType: 'IPv4',
        ports: [
          { name: 'admin', port: 9000 },
          { name: 'http', port: 8080 },
        ],
        endpoints: endpoints.map((endpoint, at) => ({ addresses: [`10.0.${at >> 8}.${at & 0xff}`], ...endpoint })),
      },
    ],
    deadNodes: new Set(['dead']),
    location: { node: 'a', zone: 'east' },
    lbClass: '',
    isStale,
  })
  return detours.map(({ targets }) => targets.map(({ address, port }) => `${formatAddress(address)}:${port}`))
}

const NOT_READY = { conditions: { ready: false } }

test('connections go to the ready Pods of the living nodes', () => {
  assert.deepEqual(plan({}), [['10.0.0.1:8080', '10.0.0.2:8080']])
  assert.deepEqual(plan({ endpoints: [on('dead', NOT_READY), on('a', NOT_READY), on('b')] }), [['10.0.0.2:8080']])
})

const hinted = (node: string, zone: string, more = {}) => on(node, { hints: { forZones: [{ name: zone }], ...more } })
const sameNode = (node: string, zone: string) => hinted(node, zone, { forNodes: [{ name: node }] })
const ZONE_IS_DEAD = [hinted('dead', 'east'), hinted('b', 'west'), hinted('c', 'north')]
const ZONE_LIVES = [hinted('dead', 'east'), hinted('b', 'west'), hinted('c', 'east')]

for (const [where, endpoints, targets] of [
  ['to all zones if their own has no living Pod', ZONE_IS_DEAD, [1, 2]],
  ['to their own zone if it has a living Pod', ZONE_LIVES, [2]],
  ['to all zones if a Pod lacks a hint', [...ZONE_LIVES, on('d')], [1, 2, 3]],
  ['to their own node', [sameNode('dead', 'east'), sameNode('a', 'east'), sameNode('b', 'east')], [1]],
  [
    'to the zone of a node without a Pod',
    [sameNode('dead', 'east'), sameNode('b', 'west'), sameNode('c', 'east')],
    [2],
  ],
] as const)
  test(`with hints, connections go ${where}`, () =>
    assert.deepEqual(plan({ endpoints: [...endpoints] }), [targets.map(at => `10.0.0.${at}:8080`)]))

const LEFT_TO_KUBE_PROXY = {
  'policy Local': { spec: { externalTrafficPolicy: 'Local' } },
  'session affinity': { spec: { sessionAffinity: 'ClientIP' } },
  'source ranges': { spec: { loadBalancerSourceRanges: ['10.0.0.0/8'] } },
  'outdated endpoints': { isStale: true },
  'outdated endpoints and a living Pod in the zone': { isStale: true, endpoints: ZONE_LIVES },
  'too many Pods': { endpoints: [on('dead'), ...Array(MAX_TARGETS + 1).fill(on('a'))] },
}
for (const [what, changes] of Object.entries(LEFT_TO_KUBE_PROXY))
  test(`with ${what}, kube-proxy chooses`, () => assert.deepEqual(plan(changes), [[]]))

const UNTOUCHED = {
  'whose last ready endpoint is on the dead node': { endpoints: [on('dead'), on('a', NOT_READY)] },
  'for which kube-proxy chooses, and only among dead Pods,': { isStale: true, endpoints: ZONE_IS_DEAD },
  'without a Pod on the dead node': { endpoints: [on('a')] },
  'of another class': { spec: { loadBalancerClass: 'example.com/other' } },
  'whose namesake in another namespace has the Pods': { namespace: 'other' },
}
for (const [what, changes] of Object.entries(UNTOUCHED))
  test(`a Service ${what} gets no rule`, () => assert.deepEqual(plan(changes), []))

/** A third of the Pods is dead. A small Service follows the large one. */
function planLarge(ports: number, pods: number) {
  const both = [serviceOfSize(0, ports, pods), serviceOfSize(1, 1, 3)]
  const { detours, warnings } = planDetours({
    services: both.map(({ service }) => service),
    slices: both.map(({ slice }) => slice),
    deadNodes: new Set(['node3']),
    location: { node: 'node1', zone: undefined },
    lbClass: '',
    isStale: false,
  })
  const large = detours.slice(0, -1)
  assert.equal(detours.at(-1)!.targets.length, 2)
  assert.ok(large.flatMap(({ dead, targets }) => [...dead, ...targets]).length <= SERVICE_BUDGET)
  return { ports: large.length, targets: large[0]!.targets.length, warning: warnings.join() }
}

test('within the budget, every port has its targets', () =>
  assert.deepEqual(planLarge(41, 99), { ports: 41, targets: 66, warning: '' }))

for (const [ports, covered] of [
  [42, 42],
  [1000, 124],
] as const)
  test(`over the budget, kube-proxy chooses, and ${covered} of ${ports} ports avoid the dead Pods`, () => {
    const { warning, ...rules } = planLarge(ports, 99)
    assert.deepEqual(rules, { ports: covered, targets: 0 })
    assert.match(warning, new RegExp(`^Service default/web-0 .* ${covered} of its ${ports} ports`))
  })

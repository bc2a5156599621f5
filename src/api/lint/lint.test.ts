import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { groupObjects } from '../parse/index.ts'
import { lintConfig } from './index.ts'

const ADD_LABEL = 'correct the selector, or add that label'
const object = (kind: string, name: string, spec?: object, metadata: object = {}): KubeObject =>
  ({ apiVersion: 'metallb.io/v1beta1', kind, metadata: { name, ...metadata }, ...(spec && { spec }) }) as KubeObject
const pool = (spec: object = {}, annotations: Record<string, string> = {}) =>
  object('IPAddressPool', 'first', { addresses: ['192.0.2.0/28'], ...spec }, { labels: { zone: 'a' }, annotations })
const peer = object('BGPPeer', 'tor1', { myASN: 64500, peerASN: 64501, peerAddress: '192.0.2.99' })
const node = object('Node', 'worker-01', undefined, { labels: { rack: 'r1' } })
const namespace = object('Namespace', 'shop', undefined, { labels: { tier: 'web' } })
const l2 = (spec?: object) => object('L2Advertisement', 'l2', spec)
const bgp = (spec?: object) => object('BGPAdvertisement', 'bgp', spec)

const found = (...objects: KubeObject[]) =>
  lintConfig(groupObjects(objects)).map(({ kind, path, message, hint }) => `${kind} ${path}: ${message}; ${hint ?? ''}`)

test('a configuration whose references all select something has no findings', () => {
  const nodeSelectors = [{ matchLabels: { rack: 'r1' } }]
  const selected = {
    ipAddressPools: ['first'],
    ipAddressPoolSelectors: [{ matchLabels: { zone: 'a' } }],
    nodeSelectors,
  }
  const preferredNodeSelectors = [{ weight: 1, preference: nodeSelectors[0] }]
  const serviceAllocation = { namespaces: ['shop'], namespaceSelectors: [{ matchLabels: { tier: 'web' } }] }
  assert.deepEqual(
    found(
      pool({ serviceAllocation }, { 'metallb.io/quotas': '{"shop": 3, "*": 1}' }),
      ...[peer, node, namespace, l2({ ...selected, preferredNodeSelectors }), bgp({ ...selected, peers: ['tor1'] })],
    ),
    [],
  )
})

const dangling: [name: string, objects: KubeObject[], finding: string][] = [
  [
    'a pool by name',
    [pool(), l2(), bgp({ ipAddressPools: ['frist'] }), peer],
    'BGPAdvertisement spec.ipAddressPools[0]: there is no IPAddressPool "frist"; did you mean first?',
  ],
  [
    'a pool by label',
    [pool(), bgp(), peer, l2({ ipAddressPoolSelectors: [{ matchLabels: { zone: 'elsewhere' } }] })],
    `L2Advertisement spec.ipAddressPoolSelectors[0]: no IPAddressPool has zone=elsewhere; ${ADD_LABEL}`,
  ],
  [
    'a node of an advertisement',
    [pool(), node, l2({ nodeSelectors: [{ matchLabels: { rack: 'r11' } }] })],
    'L2Advertisement spec.nodeSelectors[0]: no Node has rack=r11; did you mean r1?',
  ],
  [
    'a preferred node',
    [pool(), node, l2({ preferredNodeSelectors: [{ weight: 1, preference: { matchLabels: { row: '1' } } }] })],
    `L2Advertisement spec.preferredNodeSelectors[0].preference: no Node has row=1; ${ADD_LABEL}`,
  ],
  [
    'a node of a peer',
    [pool(), node, l2(), { ...peer, spec: { myASN: 1, nodeSelectors: [{ matchLabels: { rack: 'x9y8' } }] } } as never],
    `BGPPeer spec.nodeSelectors[0]: no Node has rack=x9y8; ${ADD_LABEL}`,
  ],
  [
    'a peer',
    [pool(), peer, bgp({ peers: ['tor-1'] })],
    'BGPAdvertisement spec.peers[0]: there is no BGPPeer "tor-1"; did you mean tor1?',
  ],
  ['no peer at all', [pool(), bgp()], 'BGPAdvertisement metadata.name: there is no BGPPeer to announce it to; '],
  [
    'a namespace',
    [pool({ serviceAllocation: { namespaces: ['shoop'] } }), namespace, l2()],
    'IPAddressPool spec.serviceAllocation.namespaces[0]: there is no Namespace "shoop"; did you mean shop?',
  ],
  [
    'a namespace by label',
    [pool({ serviceAllocation: { namespaceSelectors: [{ matchLabels: { tier: 'db' } }] } }), namespace, l2()],
    `IPAddressPool spec.serviceAllocation.namespaceSelectors[0]: no Namespace has tier=db; ${ADD_LABEL}`,
  ],
  [
    'a namespace with a quota',
    [pool({}, { 'metallb.io/quotas': '{"shopp": 3}' }), namespace, l2()],
    'IPAddressPool metadata.annotations[metallb.io/quotas]: there is no Namespace "shopp"; did you mean shop?',
  ],
  [
    'a namespace with a reservation',
    [pool({}, { 'metallb.io/reservations': '[{"addresses": ["192.0.2.3"], "owner": "shopp/web"}]' }), namespace, l2()],
    'IPAddressPool metadata.annotations[metallb.io/reservations]: there is no Namespace "shopp"; did you mean shop?',
  ],
]
for (const [name, objects, finding] of dangling)
  test(`selects nothing: ${name}`, () => assert.deepEqual(found(...objects), [finding]))

test('references to nodes and namespaces are checked only if some are known', () => {
  const nodeSelectors = [{ matchLabels: { rack: 'r9' } }]
  assert.deepEqual(found(pool({ serviceAllocation: { namespaces: ['shoop'] } }), l2({ nodeSelectors })), [])
})

test('a pool that no advertisement selects is reported, unless some advertisements are unknown', () => {
  const [finding, ...more] = found(pool())
  assert.match(finding!, /^IPAddressPool metadata.name: no L2Advertisement or BGPAdvertisement announces this pool/)
  assert.deepEqual(more, [])
  const { bgpAdvertisements: _, ...others } = groupObjects([pool()])
  assert.deepEqual(lintConfig(others), [])
  assert.deepEqual(found(pool(), { ...l2(), spec: 5 } as never), [], 'an advertisement is malformed')
})

test('a network with host bits is reported', () => {
  const from = (text: string) => found(pool({ addresses: [text] }), l2())
  const starts = '192.0.2.200/28 starts at 192.0.2.192: the pool has 192.0.2.192-192.0.2.207'
  const write = 'write 192.0.2.192/28 for all of it, or 192.0.2.200-192.0.2.207'
  assert.deepEqual(from('192.0.2.200/28'), [`IPAddressPool spec.addresses[0]: ${starts}; ${write}`])
  assert.match(from('2001:db8::5/120')[0]!, /starts at 2001:db8::: the pool has 2001:db8::-2001:db8::ff/)
  for (const exact of ['192.0.2.192/28', '192.0.2.1/32', '192.0.2.1-192.0.2.9']) assert.deepEqual(from(exact), [])
})

test('a ConfigMap from before 0.13 is an error if there is no other configuration', () => {
  const old = { ...object('ConfigMap', 'config'), data: { config: 'address-pools:\n- name: a\n' } } as KubeObject
  const severities = (...objects: KubeObject[]) => lintConfig(groupObjects(objects)).map(({ severity }) => severity)
  assert.deepEqual(severities(old), ['error'])
  assert.deepEqual(severities(old, pool(), l2()), ['warning'])
  assert.deepEqual(severities({ ...old, data: { config: 'colour: blue' } } as never), [])
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseAddress } from '../../core/ip/index.ts'
import { snapshotOfYaml } from '../../testing/controller/acceptance.ts'
import { peerAddressesOf } from '../bgp-peer.ts'
import { type ParseOptions, parseConfig } from './index.ts'

const NODES = '{kind: Node, metadata: {name: n1, labels: {rack: a}}}\n---\n{kind: Node, metadata: {name: n2}}\n---\n'

function peer(name: string, annotations: Record<string, string>, spec: object = {}): string {
  const named = Object.fromEntries(Object.entries(annotations).map(([key, value]) => [`metallb.io/${key}`, value]))
  const object = { kind: 'BGPPeer', metadata: { name, annotations: named }, spec: { myASN: 1, peerASN: 2, ...spec } }
  return `${JSON.stringify(object)}\n---\n`
}

/** The endpoints, or else the errors. */
function parsed(yaml: string, options: ParseOptions = {}) {
  const result = parseConfig(snapshotOfYaml(NODES + yaml), options)
  if ('config' in result) return result.config.bgp!.peers.map(({ endpoint }) => endpoint)
  return result.problems.map(({ path, message }) => `${path}: ${message}`).join('\n')
}

const BOTH = { 'peer-from': 'default-gateways' }
const [FOUR, SIX] = [{ 'peer-from': 'default-gateways-ipv4' }, { 'peer-from': 'default-gateways-ipv6' }]
const inRackA = (peerAddress: string) => ({
  'node-overrides': JSON.stringify([{ nodeSelectors: [{ matchLabels: { rack: 'a' } }], peerAddress }]),
})

test('the value of peer-from and the source address choose the families of the gateways', () => {
  assert.deepEqual(parsed(peer('tor', BOTH)), [{ gateways: ['ipv4', 'ipv6'] }])
  assert.deepEqual(parsed(peer('tor', SIX)), [{ gateways: ['ipv6'] }])
  assert.deepEqual(parsed(peer('tor', BOTH, { sourceAddress: '10.0.0.1' })), [{ gateways: ['ipv4'] }])
})

test('peerAddress in an override replaces gateways, interface or address', () => {
  const own = [{ address: parseAddress('10.0.0.9') }]
  const override = inRackA('10.0.0.9')
  assert.deepEqual(parsed(peer('tor', { ...FOUR, ...override }), { node: 'n2' }), [{ gateways: ['ipv4'] }])
  for (const yaml of [
    peer('tor', { ...FOUR, ...override }),
    peer('tor', override, { interface: 'eth1' }),
    peer('tor', override, { peerAddress: '10.0.0.1' }),
  ]) {
    assert.deepEqual(parsed(yaml, { node: 'n1' }), own)
    assert.ok(Array.isArray(parsed(yaml)))
  }
})

for (const [name, yaml, error] of [
  [
    'another value',
    peer('tor', { 'peer-from': 'gateway' }),
    /^metadata.annotations.* must be one of default-gateways,/,
  ],
  ['an address beside it', peer('tor', BOTH, { peerAddress: '10.0.0.1' }), /^spec.peerAddress: .* has both/],
  ['an interface beside it', peer('tor', BOTH, { interface: 'eth1' }), /^spec.interface: .* has both/],
  ['a source of the other family', peer('tor', SIX, { sourceAddress: '10.0.0.1' }), /^spec.sourceAddress: /],
  ['an override that is no address', peer('tor', { ...BOTH, ...inRackA('tor') }), /\[0\].peerAddress: .*invalid/],
  ['an override of the other family', peer('tor', { ...FOUR, ...inRackA('fd00::1') }), /\[0\].peerAddress: .* family/],
] as const)
  test(`peer-from is refused with ${name}`, () => assert.match(String(parsed(yaml)), error))

test('FRR takes a BGPPeer for the gateways of each family, but not two for the same', () => {
  assert.ok(Array.isArray(parsed(peer('four', FOUR) + peer('six', SIX), { mode: 'frr' })))
  assert.match(String(parsed(peer('a', BOTH) + peer('b', BOTH), { mode: 'frr' })), /default-gateways already exists/)
})

test('the addresses of a BGPPeer include those of its overrides, unless these are malformed', () => {
  const addressesWith = (annotations: Record<string, string>) =>
    peerAddressesOf(snapshotOfYaml(peer('tor', annotations, { peerAddress: '10.0.0.1' })).peers![0]!)
  assert.deepEqual(addressesWith(inRackA('10.0.0.9')), ['10.0.0.1', '10.0.0.9'])
  for (const text of ['[', '{}', '[null]']) assert.deepEqual(addressesWith({ 'node-overrides': text }), ['10.0.0.1'])
})

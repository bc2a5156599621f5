import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { BfdProfile, Peer } from '../../../core/config/index.ts'
import { parseAddress, parsePrefix } from '../../../core/ip/index.ts'
import type { Route } from '../../../protocols/bgp/index.ts'
import { aBgpPeer } from '../../../testing/bgp/bgp-peer.ts'
import { textOf } from './block.ts'
import { type FrrSettings, frrConfig } from './config.ts'
import { neighborProblem } from './neighbor.ts'

const FAST: BfdProfile = {
  name: 'fast',
  receiveIntervalMs: 100,
  transmitIntervalMs: 100,
  detectMultiplier: 4,
  echoMode: false,
  passiveMode: false,
}
const GLOBAL = [
  'log stdout informational',
  'log timestamp precision 3',
  'hostname worker-a',
  'ip nht resolve-via-default',
  'ipv6 nht resolve-via-default',
]
const standard = (...parts: [number, number]) => ({ kind: 'standard', parts }) as const
const route = (prefix: string, attributes: Partial<Route['attributes']> = {}): Route => ({
  prefix: parsePrefix(prefix)!,
  attributes: { communities: [], ...attributes },
})

function lines(change: Partial<FrrSettings>, routes: readonly Route[] = []): string[] {
  const settings = {
    hostname: 'worker-a',
    logLevel: 'informational',
    peers: [],
    bfdProfiles: [],
    extras: '',
    ...change,
  }
  return textOf(frrConfig(settings, () => routes))
    .split('\n')
    .map(line => line.trim())
    .filter(line => line !== '')
}
const linesOf = (peer: Partial<Peer>, ...routes: Route[]) => lines({ peers: [{ ...aBgpPeer(), ...peer }] }, routes)
const neighborLines = (peer: Partial<Peer>) => linesOf(peer).filter(line => line.startsWith('neighbor'))

test('without peers only the global lines and the BFD profiles remain', () => {
  assert.deepEqual(lines({}), GLOBAL)
  const profile = ['receive-interval 100', 'transmit-interval 100', 'detect-multiplier 4']
  assert.deepEqual(lines({ bfdProfiles: [FAST] }), [...GLOBAL, 'bfd', 'profile fast', ...profile])
  const every = { ...FAST, echoIntervalMs: 50, echoMode: true, passiveMode: true, minimumTtl: 250 }
  assert.deepEqual(lines({ bfdProfiles: [every] }).slice(-5), [
    'echo-mode',
    'echo receive-interval 50',
    'echo transmit-interval 50',
    'passive-mode',
    'minimum-ttl 250',
  ])
})

test('nothing is advertised to a peer without routes', () => {
  assert.deepEqual(linesOf({}), [
    ...GLOBAL,
    'route-map 192.0.2.1-in deny 20',
    'ip prefix-list 192.0.2.1-allowed-ipv4 seq 1 deny any',
    'ipv6 prefix-list 192.0.2.1-allowed-ipv6 seq 1 deny any',
    'route-map 192.0.2.1-out permit 1',
    'match ip address prefix-list 192.0.2.1-allowed-ipv4',
    'route-map 192.0.2.1-out permit 2',
    'match ipv6 address prefix-list 192.0.2.1-allowed-ipv6',
    'router bgp 64500',
    'no bgp ebgp-requires-policy',
    'no bgp network import-check',
    'no bgp default ipv4-unicast',
    'bgp graceful-restart preserve-fw-state',
    'neighbor 192.0.2.1 remote-as 64501',
    'neighbor 192.0.2.1 port 179',
    'neighbor 192.0.2.1 timers connect 10',
    'address-family ipv4 unicast',
    'neighbor 192.0.2.1 activate',
    'neighbor 192.0.2.1 route-map 192.0.2.1-in in',
    'neighbor 192.0.2.1 route-map 192.0.2.1-out out',
    'exit-address-family',
  ])
})

test('routes get their attributes by prefix lists', () => {
  const large = { kind: 'large', parts: [64500, 1, 2] } as const
  const routes = [
    route('203.0.113.7/32', { localPref: 150, communities: [standard(64500, 100)] }),
    route('203.0.113.8/32', { communities: [standard(64500, 100), large] }),
  ]
  const filters = linesOf({}, ...routes).filter(line => /^(ip|route-map|match|set|on-match)/.test(line))
  assert.deepEqual(filters.slice(3), [
    'ip prefix-list 192.0.2.1-150-ip-localpref-prefixes seq 1 permit 203.0.113.7/32',
    'route-map 192.0.2.1-out permit 1',
    'match ip address prefix-list 192.0.2.1-150-ip-localpref-prefixes',
    'set local-preference 150',
    'on-match next',
    'ip prefix-list 192.0.2.1-64500:100-ip-community-prefixes seq 1 permit 203.0.113.7/32',
    'ip prefix-list 192.0.2.1-64500:100-ip-community-prefixes seq 2 permit 203.0.113.8/32',
    'route-map 192.0.2.1-out permit 2',
    'match ip address prefix-list 192.0.2.1-64500:100-ip-community-prefixes',
    'set community 64500:100 additive',
    'on-match next',
    'ip prefix-list 192.0.2.1-large:64500:1:2-ip-community-prefixes seq 1 permit 203.0.113.8/32',
    'route-map 192.0.2.1-out permit 3',
    'match ip address prefix-list 192.0.2.1-large:64500:1:2-ip-community-prefixes',
    'set large-community 64500:1:2 additive',
    'on-match next',
    'ip prefix-list 192.0.2.1-allowed-ipv4 seq 1 permit 203.0.113.7/32',
    'ip prefix-list 192.0.2.1-allowed-ipv4 seq 2 permit 203.0.113.8/32',
    'ipv6 prefix-list 192.0.2.1-allowed-ipv6 seq 1 deny any',
    'route-map 192.0.2.1-out permit 4',
    'match ip address prefix-list 192.0.2.1-allowed-ipv4',
    'route-map 192.0.2.1-out permit 5',
    'match ipv6 address prefix-list 192.0.2.1-allowed-ipv6',
  ])
  const networks = linesOf({}, ...routes).filter(line => line.startsWith('network'))
  assert.deepEqual(networks, ['network 203.0.113.7/32', 'network 203.0.113.8/32'])
})

test('MED, link bandwidth and a longer path are set like communities, and a preference of 0 is not none', () => {
  const set = (attributes: Partial<Route['attributes']>) =>
    linesOf({}, route('203.0.113.7/32', attributes)).filter(line => line.startsWith('set'))
  const path = 'set as-path prepend 64500 64500'
  assert.deepEqual(set({ localPref: 0, med: 0, prepend: 2 }), ['set local-preference 0', 'set metric 0', path])
  assert.deepEqual(set({ linkBandwidth: 25e6 }), ['set extcommunity bandwidth 200'])
  assert.deepEqual(set({ linkBandwidth: 1e12 }), ['set extcommunity bandwidth 25600'], 'the most that FRR can send')
})

for (const [what, peer, expected] of [
  ['timers of 0 are written', { holdMs: 0, keepaliveMs: 0 }, ['timers 0 0']],
  ['timers are whole seconds', { holdMs: 10_000, keepaliveMs: 3333 }, ['timers 3 10']],
  ['the time between attempts', { connectMs: 5000 }, ['timers connect 5']],
  ['a BFD profile takes two lines', { bfdProfile: 'fast' }, ['bfd', 'bfd profile fast']],
  ['an AS shown to the peer alone', { localAsn: 65010 }, ['local-as 65010 no-prepend replace-as']],
  ['source address', { sourceAddress: parseAddress('192.0.2.9')! }, ['update-source 192.0.2.9']],
  ['graceful restart and a password', { gracefulRestart: true, password: 's!e' }, ['password s!e', 'graceful-restart']],
  ['more hops', { ebgpMultiHop: true }, ['ebgp-multihop']],
  [
    'TTL security, passive, role',
    { ttlSecurityHops: 1, passive: true, role: 'rs' },
    ['ttl-security hops 1', 'passive', 'local-role rs-server'],
  ],
] as const)
  test(`neighbor: ${what}`, () => {
    const usual = new Set(neighborLines({}))
    const further = neighborLines(peer).filter(line => !usual.has(line))
    assert.deepEqual(
      further,
      expected.map(setting => `neighbor 192.0.2.1 ${setting}`),
    )
  })

test('settings that FRR accepts only for external peers are left out for internal ones', () => {
  for (const remoteAs of [64500, 'internal'] as const)
    assert.doesNotMatch(linesOf({ remoteAs, localAsn: 65010, role: 'customer' }).join(), /local-as|local-role/)
  assert.doesNotMatch(linesOf({ localAsn: 64500 }).join(), /local-as/)
  assert.doesNotMatch(linesOf({ ebgpMultiHop: true, ttlSecurityHops: 2 }).join(), /ebgp-multihop/)
})

test('the names of filters for a VRF end with its name', () => {
  const vrf = linesOf({ vrf: 'red' })
  for (const line of [
    'router bgp 64500 vrf red',
    'route-map 192.0.2.1-red-in deny 20',
    'ip prefix-list 192.0.2.1-red-allowed-ipv4 seq 1 deny any',
  ])
    assert.ok(vrf.includes(line), line)
})

test('an unnumbered neighbor has both families', () => {
  const found = neighborLines({ endpoint: { interface: 'eth1' }, remoteAs: 'external' })
  assert.equal(found[0], 'neighbor eth1 interface remote-as external')
  assert.equal(found.filter(line => line === 'neighbor eth1 activate').length, 2)
  assert.ok(!found.join().includes('disable-connected-check'))
})

for (const [what, peer, expected] of [
  ['an external IPv6 neighbor', {}, true],
  ['with both families', { dualStackAddressFamily: true }, true],
  ['more hops away', { ebgpMultiHop: true }, false],
  ['of the same AS', { remoteAs: 64500 }, false],
  ['internal, whatever its AS', { remoteAs: 'internal' }, false],
] as const)
  test(`the check for a connected neighbor, ${what}: ${expected ? 'off' : 'on'}`, () => {
    const found = neighborLines({ endpoint: { address: parseAddress('2001:db8::1')! }, ...peer })
    assert.equal(found.includes('neighbor 2001:db8::1 disable-connected-check'), expected)
  })

test('a prefix goes only to neighbors that have its family', () => {
  const six = route('2001:db8::7/128')
  assert.ok(!linesOf({}, six).join().includes('2001:db8::7'))
  const peers = [aBgpPeer(), { ...aBgpPeer({ name: 'six' }), endpoint: { address: parseAddress('2001:db8::1')! } }]
  const found = lines({ peers }, [six]).filter(line => line.includes('2001:db8::7'))
  assert.deepEqual(found, [
    'ipv6 prefix-list 2001:db8::1-allowed-ipv6 seq 1 permit 2001:db8::7/128',
    'network 2001:db8::7/128',
  ])
})

test('debugging turns on the debug lines of the daemons', () => {
  const debug = lines({ logLevel: 'debugging' }).filter(line => line.startsWith('debug'))
  assert.equal(debug.length, 13)
})

test('extras come last, as written', () => {
  assert.deepEqual(lines({ extras: 'route-map X permit 1\n set metric 7' }).slice(-2), [
    'route-map X permit 1',
    'set metric 7',
  ])
})

for (const [peer, why] of [
  [{ password: 'a\nrouter bgp 1' }, /line break/],
  [{ password: 'a b' }, /space/],
  [{ endpoint: { interface: 'eth1 remote-as 1' } }, /interface "eth1 remote-as 1"/],
  [{ vrf: 'red\nend' }, /vrf/],
  [{ aoKeys: [] }, /TCP-AO/],
  [{ localAsn: 64501 }, /its own AS 64501/],
] as const)
  test(`FRR does not support the peer: ${why}`, () => {
    assert.match(neighborProblem({ ...aBgpPeer(), ...peer }) ?? '', why)
  })

test('an ordinary peer has no problem', () =>
  assert.equal(neighborProblem(aBgpPeer({ password: 's3cret' })), undefined))

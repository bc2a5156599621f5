import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aBgpAdvertisement, aBgpPeer } from '../../testing/bgp/bgp-peer.ts'
import { aClusterState, aPool, aService } from '../../testing/speaker/cluster-state.ts'
import type { BgpAdvertisement, Peer } from '../config/index.ts'
import { parseAddress } from '../ip/index.ts'
import { explainBgp } from './explain-bgp.ts'

const V4 = '203.0.113.1'
const V6 = '2001:db8::1'
const four = aBgpPeer({ name: 'four' })
const six = aBgpPeer({ name: 'six', endpoint: { address: parseAddress('2001:db8:f::1')! } })
const both = aBgpPeer({ name: 'both', dualStackAddressFamily: true })
const hosts = aBgpAdvertisement({ name: 'hosts' })
const wide = aBgpAdvertisement({ name: 'wide', aggregationLength: { ipv4: 24, ipv6: 120 } })
const only = (advertisement: BgpAdvertisement, ...peers: string[]) => ({ ...advertisement, peers: new Set(peers) })

/** The decision of node-a, which has an endpoint of each family. */
function decision(ips: string[], advertisements: BgpAdvertisement[], peers: Peer[], localTrafficPolicy = true) {
  const service = aService({ ips, localTrafficPolicy })
  const pools = [aPool({ name: 'p4', entries: ['203.0.113.0/24', '2001:db8::/120'] })]
  const endpoints = ['10.244.1.1', 'fd00::1'].map(ip => ({ addresses: [ip], nodeName: 'node-a', canServe: true }))
  const state = aClusterState({ service, pools, endpoints })
  const config = { ...state.config, bgp: { peers, advertisements, bfdProfiles: [], extras: '' } }
  return explainBgp(service, { ...state, config }, ['node-a']).nodes[0]!
}

const LOCAL = 'aggregateWithLocalPolicy'
const cases: [name: string, given: Parameters<typeof decision>, codes: string[]][] = [
  ['host routes', [[V4], [hosts], [four]], []],
  ['an aggregate with policy Local', [[V4], [wide], [four]], [LOCAL]],
  ['an aggregate with policy Cluster', [[V4], [wide], [four], false], []],
  ['an aggregate beside host routes', [[V4], [wide, hosts], [four]], []],
  ['host routes for only one of two peers', [[V4], [wide, only(hosts, 'four')], [four, both]], [LOCAL]],
  ['host routes for all peers of the family', [[V4], [wide, only(hosts, 'four')], [four, six]], []],
  ['an aggregate for a peer of other nodes', [[V4], [only(wide, 'far'), only(hosts, 'four')], [four]], []],
  [
    'host routes of the other family',
    [[V4, V6], [{ ...wide, aggregationLength: { ipv4: 32, ipv6: 120 } }], [both]],
    [LOCAL],
  ],
  ['IPv6 with an IPv4 peer', [[V4, V6], [hosts], [four]], ['noPeerForFamily']],
  ['a peer of each family', [[V4, V6], [hosts], [four, six]], []],
  ['a peer of both families', [[V4, V6], [hosts], [both]], []],
  ['an unnumbered peer', [[V4, V6], [hosts], [{ ...four, endpoint: { interface: 'eth1' } }]], []],
  ['an IPv6 peer that is not named', [[V6], [only(hosts, 'four')], [four, six]], ['noPeerForFamily']],
  ['no named peer', [[V6], [only(hosts, 'far')], [four]], ['noMatchingPeer']],
  ['no peer at all', [[V6], [hosts, only(wide, 'far')], []], []],
]
for (const [name, given, codes] of cases)
  test(`warnings for ${name}`, () => {
    const { announces, warnings } = decision(...given)
    assert.deepEqual([announces, warnings.map(({ code }) => code)], [true, codes])
  })

test('the warning about an aggregate names the prefix, the field and the remedy', () => {
  const [first, second] = decision([V4, V6], [wide], [both]).warnings
  assert.deepEqual(first, {
    code: LOCAL,
    message:
      'externalTrafficPolicy is Local, but routers get only the aggregate 203.0.113.0/24, so nodes that announce it ' +
      'for other services drop the traffic of this one if they have no endpoint: add a BGPAdvertisement with ' +
      'aggregationLength 32, or use policy Cluster',
    statement:
      'externalTrafficPolicy is Local, but routers get only the aggregate 203.0.113.0/24, so nodes that announce it ' +
      'for other services drop the traffic of this one if they have no endpoint',
    fix: 'add a BGPAdvertisement with aggregationLength 32, or use policy Cluster',
    object: { kind: 'BGPAdvertisement', name: 'wide' },
    field: 'spec.aggregationLength',
  })
  assert.match(second!.message, /2001:db8::\/120.* aggregationLengthV6 128,/)
})

test('a peer of the other family is named in the warning, and not among those that get the route', () => {
  const { warnings, peers } = decision([V6], [hosts], [four])
  assert.deepEqual(peers, [])
  assert.equal(
    warnings[0]!.message,
    'no BGP peer gets IPv6 routes, because a session carries only the family of its peer address: set ' +
      'spec.dualStackAddressFamily: true on BGPPeer four, or add a peer with an IPv6 address',
  )
  assert.match(decision([V4], [hosts], [six]).warnings[0]!.message, /^no BGP peer gets IPv4 routes/)
  assert.deepEqual(decision([V4, V6], [hosts], [six, four]).peers, ['four', 'six'])
})

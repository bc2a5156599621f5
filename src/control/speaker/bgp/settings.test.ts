import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Peer } from '../../../core/config/index.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import { aBgpPeer } from '../../../testing/bgp/bgp-peer.ts'
import { type AddressedPeer, peerLabel, settingsOf, targetOf } from './settings.ts'

const ip = (text: string) => parseAddress(text)!
const LABELS: [change: Partial<Peer>, label: string][] = [
  [{}, '192.0.2.1:179'],
  [{ endpoint: { address: ip('2001:db8:1::1') } }, '2001:db8:1::1:179'],
  [{ endpoint: { interface: 'eth1' }, port: 1790 }, 'eth1:1790'],
]
for (const [change, label] of LABELS)
  test(`the label of metrics: ${label}`, () => assert.equal(peerLabel({ ...aBgpPeer(), ...change }), label))

test('settings: only the family of the address, unless both are configured', () => {
  const families = (change: Partial<AddressedPeer>) => settingsOf(aBgpPeer(change), 'n', false).families
  assert.deepEqual(families({}), ['ipv4'])
  assert.deepEqual(families({ endpoint: { address: ip('2001:db8::1') } }), ['ipv6'])
  assert.deepEqual(families({ dualStackAddressFamily: true }), ['ipv4', 'ipv6'])
})

test('settings: localASN replaces myASN; hold time 90 s; graceful restart only if configured', () => {
  const { localAsn, holdMs, gracefulRestart } = settingsOf(aBgpPeer({ localAsn: 65010 }), 'n', true)
  assert.deepEqual([localAsn, holdMs, gracefulRestart], [65010, 90_000, undefined])
  const { longLivedStaleSeconds } = settingsOf(
    aBgpPeer({ gracefulRestart: true, longLivedStaleSeconds: 60 }),
    'n',
    true,
  )
  assert.equal(longLivedStaleSeconds, 60)
  const restarting = settingsOf(aBgpPeer({ gracefulRestart: true }), 'n', true).gracefulRestart
  assert.deepEqual(restarting, { seconds: 120, restarting: true })
})

test('the target: device of a VRF, signature, and no TTL of our own', () => {
  assert.deepEqual(targetOf(aBgpPeer({ vrf: 'red', password: 'x', holdMs: 9000 })), {
    address: ip('192.0.2.1'),
    port: 179,
    trafficClass: 0xc0,
    device: 'red',
    md5Password: 'x',
    userTimeoutMs: 9000,
  })
})

test('TTL security: we send with TTL 255, and the peer can be the configured number of hops away', () => {
  const { ttl, minTtl } = targetOf(aBgpPeer({ ttlSecurityHops: 2 }))
  assert.deepEqual([ttl, minTtl], [255, 254])
})

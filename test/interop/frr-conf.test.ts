/**
 * What a speaker in FRR mode writes for each kind of peer, profile and route, in the running configuration of the real
 * FRR.
 */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import type { ServiceRoute } from '../../src/core/announcement/index.ts'
import type { BfdProfile, Peer } from '../../src/core/config/index.ts'
import { parseAddress } from '../../src/core/ip/index.ts'
import { waitFor } from '../../src/lab/index.ts'
import { aBgpPeer } from '../../src/testing/bgp/bgp-peer.ts'
import { enterFreshNetwork } from '../framework/lab/fresh-network.ts'
import { FrrPod } from '../framework/routers/frr-pod.ts'
import { whyNoBgp } from './bgp-scene.ts'
import { FrrSpeaker } from './frr-speaker.ts'
import { FAST } from './speaker.ts'

interface Example {
  readonly peers?: readonly Peer[]
  readonly profile?: BfdProfile
  readonly routes?: Readonly<Record<string, Partial<ServiceRoute>>>
  /** Lines of the running configuration. */
  readonly has: readonly string[]
  readonly hasNot?: RegExp
}

const SIX = { address: parseAddress('2001:db8::1')! }
const NEIGHBOR = 'neighbor 192.0.2.1'
const HUNDRED = { kind: 'standard', parts: [64500, 100] } as const
const LARGE = { kind: 'large', parts: [64500, 1, 2] } as const

const EXAMPLES: Readonly<Record<string, Example>> = {
  'a BFD profile without peers': {
    profile: { ...FAST, receiveIntervalMs: 100, transmitIntervalMs: 100, detectMultiplier: 4 },
    has: ['profile fast', 'receive-interval 100', 'transmit-interval 100', 'detect-multiplier 4'],
    hasNot: /router bgp/,
  },
  'a peer that is told nothing': {
    peers: [aBgpPeer()],
    has: [
      `${NEIGHBOR} remote-as 64501`,
      `${NEIGHBOR} activate`,
      `${NEIGHBOR} route-map 192.0.2.1-in in`,
      'ip prefix-list 192.0.2.1-allowed-ipv4 seq 1 deny any',
      'route-map 192.0.2.1-in deny 20',
    ],
    hasNot: /network \d/,
  },
  'a preference and communities': {
    peers: [aBgpPeer()],
    routes: {
      '203.0.113.7/32': { localPref: 150, communities: [HUNDRED] },
      '203.0.113.8/32': { communities: [HUNDRED, LARGE] },
    },
    has: [
      'ip prefix-list 192.0.2.1-150-ip-localpref-prefixes seq 1 permit 203.0.113.7/32',
      'ip prefix-list 192.0.2.1-64500:100-ip-community-prefixes seq 2 permit 203.0.113.8/32',
      'ip prefix-list 192.0.2.1-large:64500:1:2-ip-community-prefixes seq 1 permit 203.0.113.8/32',
      'set local-preference 150',
      'set community 64500:100 additive',
      'set large-community 64500:1:2 additive',
      'route-map 192.0.2.1-out permit 5',
      'network 203.0.113.7/32',
      'network 203.0.113.8/32',
    ],
  },
  'timers of 0': { peers: [aBgpPeer({ holdMs: 0, keepaliveMs: 0 })], has: [`${NEIGHBOR} timers 0 0`] },
  'a hold time of 10 s': { peers: [aBgpPeer({ holdMs: 10_000, keepaliveMs: 3333 })], has: [`${NEIGHBOR} timers 3 10`] },
  'a VRF': {
    peers: [aBgpPeer({ vrf: 'red' })],
    has: [
      'router bgp 64500 vrf red',
      'route-map 192.0.2.1-red-in deny 20',
      `${NEIGHBOR} remote-as 64501`,
      'ip prefix-list 192.0.2.1-red-allowed-ipv4 seq 1 deny any',
    ],
  },
  'an unnumbered peer': {
    peers: [{ ...aBgpPeer({ remoteAs: 'external' }), endpoint: { interface: 'eth1' } }],
    has: ['neighbor eth1 interface remote-as external', 'address-family ipv6 unicast', 'neighbor eth1 activate'],
    hasNot: /disable-connected-check/,
  },
  'an IPv6 peer of another AS': {
    peers: [aBgpPeer({ endpoint: SIX })],
    routes: { '2001:db8:1::7/128': {}, '203.0.113.7/32': {} },
    has: ['neighbor 2001:db8::1 disable-connected-check', 'network 2001:db8:1::7/128'],
    hasNot: /203\.0\.113\.7|ebgp-multihop/,
  },
  'an IPv6 peer that is several hops away': {
    peers: [aBgpPeer({ endpoint: SIX, ebgpMultiHop: true })],
    has: ['neighbor 2001:db8::1 ebgp-multihop'],
    hasNot: /disable-connected-check/,
  },
  'an IPv6 peer of the same AS': {
    peers: [aBgpPeer({ endpoint: SIX, remoteAs: 64500 })],
    has: ['neighbor 2001:db8::1 remote-as 64500'],
    hasNot: /disable-connected-check|ebgp-multihop/,
  },
  'a peer with BFD': {
    peers: [aBgpPeer({ bfdProfile: 'fast' })],
    profile: FAST,
    has: [`${NEIGHBOR} bfd`, `${NEIGHBOR} bfd profile fast`],
  },
}

describe('FRR runs what the speaker writes for', { skip: whyNoBgp() ?? false }, () => {
  let pod: FrrPod
  let speaker: FrrSpeaker
  before(async () => {
    enterFreshNetwork()
    pod = new FrrPod()
    await pod.start()
    speaker = new FrrSpeaker(pod)
    speaker.protocol.complete()
  })
  after(async () => {
    await speaker?.protocol.stop()
    await pod?.stop()
  })

  for (const [what, { peers = [], profile, routes = {}, has, hasNot }] of Object.entries(EXAMPLES))
    test(what, async () => {
      speaker.follow(peers, '', profile === undefined ? [] : [profile])
      for (const [prefix, options] of Object.entries(routes)) await speaker.announceWith(options, prefix, prefix)
      let shown = ''
      const lacks = async () => {
        shown = await pod.vtysh('show running-config')
        // FRR 8 shows the number of hops.
        const lines = shown.split('\n').map(line => line.trim().replace('ebgp-multihop 255', 'ebgp-multihop'))
        return has.filter(line => !lines.includes(line))
      }
      await waitFor(async () => (await lacks()).length === 0 && !hasNot?.test(shown), `FRR to have ${has.join(', ')}`)
      assert.deepEqual(speaker.refusals, [])
      for (const prefix of Object.keys(routes)) await speaker.withdraw(prefix)
    })
})

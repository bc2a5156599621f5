/** The effect of a change, for each field of BGPPeer and BGPAdvertisement: never more than necessary. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Admitted, admit } from '../../../core/announcement/index.ts'
import type { BgpAdvertisement, Peer } from '../../../core/config/index.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import { aBgpAdvertisement, aBgpPeer } from '../../../testing/bgp/bgp-peer.ts'
import { BgpSetup } from '../../../testing/bgp/bgp-setup.ts'
import { aClusterState, aPool, aService } from '../../../testing/speaker/cluster-state.ts'
import type { AddressedPeer } from './settings.ts'

const ip = (text: string) => parseAddress(text)!
const OTHER = aBgpPeer({ name: 'tor-b', remoteAs: 64500, endpoint: { address: ip('192.0.2.2') } })

/** `adjusted`: applied to the open connection. `replaced`: needs a new session. */
type PeerOutcome = 'nothing' | 'adjusted' | 'replaced'
type PeerChange = [name: string, change: Partial<AddressedPeer>, outcome: PeerOutcome, before?: Partial<AddressedPeer>]

const aoKeys = [{ sendId: 1, receiveId: 1, algorithm: 'hmac-sha-1-96', secret: 'x' }] as const
const RESTARTS = { gracefulRestart: true }

/** Each new field must be added here, or this does not compile. */
const PEER_FIELDS: { readonly [field in keyof Required<Peer>]: readonly PeerChange[] } = {
  name: [['name', { name: 'tor-z' }, 'replaced']],
  created: [['the age', { created: '2026-01-01T00:00:00Z' }, 'nothing']],
  myAsn: [
    ['myASN', { myAsn: 64510 }, 'replaced'],
    ['myASN behind a localASN', { myAsn: 64510, localAsn: 64500 }, 'nothing', { localAsn: 64500 }],
  ],
  remoteAs: [
    ['peerASN', { remoteAs: 64502 }, 'replaced'],
    ['dynamicASN that matches the router', { remoteAs: 'external' }, 'adjusted'],
  ],
  localAsn: [
    ['localASN', { localAsn: 64510 }, 'replaced'],
    ['localASN with the value of myASN', { localAsn: 64500 }, 'nothing'],
  ],
  endpoint: [['peerAddress', { endpoint: { address: ip('192.0.2.3') } }, 'replaced']],
  port: [['peerPort', { port: 1790 }, 'replaced']],
  sourceAddress: [
    ['sourceAddress', { sourceAddress: ip('192.0.2.11') }, 'replaced'],
    ['sourceAddress that is already in use', { sourceAddress: ip('192.0.2.10') }, 'adjusted'],
  ],
  holdMs: [
    ['holdTime', { holdMs: 9000 }, 'replaced'],
    ['holdTime above that of the router', { holdMs: 180_000 }, 'adjusted'],
  ],
  keepaliveMs: [['keepaliveTime', { keepaliveMs: 3000 }, 'adjusted']],
  connectMs: [['connectTime', { connectMs: 5000 }, 'adjusted']],
  routerId: [['routerID', { routerId: ip('10.0.0.1') }, 'replaced']],
  nodeSelectors: [['nodeSelectors that still match', { nodeSelectors: [{}] }, 'nothing']],
  password: [['password', { password: 'new' }, 'adjusted', { password: 'old' }]],
  aoKeys: [
    ['TCP-AO added', { aoKeys }, 'replaced'],
    ['TCP-AO keys', { aoKeys: [{ ...aoKeys[0], sendId: 2 }] }, 'adjusted', { aoKeys }],
  ],
  passwordSecret: [['passwordSecret with the same password', { passwordSecret: { name: 's' } }, 'nothing']],
  passive: [['passive', { passive: true }, 'adjusted']],
  role: [['role', { role: 'customer' }, 'replaced']],
  bfdProfile: [['bfdProfile', { bfdProfile: 'fast' }, 'nothing']],
  gracefulRestart: [['enableGracefulRestart', RESTARTS, 'replaced']],
  longLivedStaleSeconds: [['stale time', { ...RESTARTS, longLivedStaleSeconds: 60 }, 'replaced', RESTARTS]],
  maxPaths: [
    ['add-path', { maxPaths: 4 }, 'replaced'],
    ['add-path, maximum number of copies', { maxPaths: 4 }, 'nothing', { maxPaths: 8 }],
  ],
  ebgpMultiHop: [['ebgpMultiHop', { ebgpMultiHop: true }, 'adjusted']],
  ttlSecurityHops: [['TTL security', { ttlSecurityHops: 1 }, 'adjusted']],
  vrf: [['vrf', { vrf: 'red' }, 'replaced']],
  disableMP: [['disableMP', { disableMP: true }, 'nothing']],
  dualStackAddressFamily: [['dualStackAddressFamily', { dualStackAddressFamily: true }, 'replaced']],
}
for (const [name, change, outcome, before = {}] of Object.values(PEER_FIELDS).flat())
  test(`BGPPeer, ${name}: ${outcome}`, async () => {
    const { setup, ended } = await running(aBgpPeer(before))
    await setup.announce('default/web', '203.0.113.7/32')
    setup.clock.advance(1000)
    const updates = () => setup.native.sessions.get('tor-a')?.status.sent.update
    const [sentBefore, linesBefore] = [updates(), setup.log.lines.length]
    setup.setPeers(aBgpPeer({ ...before, ...change }), OTHER)
    setup.clock.advance(5000)
    assert.deepEqual(ended(), outcome === 'replaced' ? ['tor-a'] : [])
    if (outcome === 'replaced') return // the connection of the next session does not matter here
    assert.equal(setup.streams.adjusted.length, outcome === 'adjusted' ? 1 : 0)
    assert.deepEqual([updates(), setup.log.lines.length], [sentBefore, linesBefore], 'nothing is sent or logged again')
  })

test('BGPPeer, a changed BFD profile: the BFD session changes, and BGP is not affected', async () => {
  const { setup, ended } = await running(aBgpPeer({ bfdProfile: 'fast' }))
  assert.equal(setup.targets.length, 1)
  const bfdProfiles = [{ name: 'fast', echoMode: false, passiveMode: false, receiveIntervalMs: 100 }]
  setup.bgp.setPeers({ peers: [aBgpPeer({ bfdProfile: 'fast' }), OTHER], bfdProfiles })
  assert.deepEqual([ended(), setup.streams.adjusted, setup.targets.length], [[], [], 1])
})

/** As seen by a router in another AS, and by one in ours. */
type AdOutcome = 'nothing' | 'sent again' | 'withdrawn' | 'withdrawn, and another sent'
type AdChange = [change: Partial<BgpAdvertisement>, external: AdOutcome, internal?: AdOutcome]

const AD_FIELDS: { readonly [field in keyof Required<BgpAdvertisement>]: readonly AdChange[] } = {
  name: [[{ name: 'B' }, 'nothing']],
  nodes: [
    [{ nodes: new Set(['node-b']) }, 'withdrawn'],
    [{ nodes: new Set(['worker-a']) }, 'nothing'],
  ],
  pools: [[{ pools: new Set(['others']) }, 'withdrawn']],
  peers: [
    [{ peers: new Set(['tor-b']) }, 'withdrawn', 'nothing'],
    [{ peers: new Set(['tor-a', 'tor-b']) }, 'nothing'],
  ],
  aggregationLength: [
    [{ aggregationLength: { ipv4: 24, ipv6: 128 } }, 'withdrawn, and another sent'],
    [{ aggregationLength: { ipv4: 32, ipv6: 64 } }, 'nothing'],
  ],
  localPref: [
    [{ localPref: 150 }, 'nothing', 'sent again'],
    [{ localPref: 100 }, 'nothing'], // the default
  ],
  prepend: [[{ prepend: 2 }, 'sent again', 'nothing']],
  isPrependInSpec: [[{ isPrependInSpec: true }, 'nothing']],
  med: [[{ med: 0 }, 'sent again']],
  bandwidthPerEndpoint: [[{ bandwidthPerEndpoint: 1000 }, 'sent again']],
  communities: [[{ communities: [{ kind: 'standard', parts: [64500, 7] }] }, 'sent again']],
  serviceSelectors: [
    [{ serviceSelectors: [{ matchLabels: { no: 'such' } }] }, 'withdrawn'],
    [{ serviceSelectors: [{ matchLabels: { app: 'web' } }] }, 'nothing'],
  ],
}
for (const [field, changes] of Object.entries(AD_FIELDS))
  for (const [change, external, internal = external] of changes)
    test(`BGPAdvertisement, ${field}: ${external} outside, ${internal} inside the AS`, async () => {
      const { setup, ended } = await running(aBgpPeer())
      await plan(setup, aBgpAdvertisement())
      const routesOf = (name: string) =>
        [setup.advertised(name), setup.native.sessions.get(name)!.status.sent.update] as const
      const before = ['tor-a', 'tor-b'].map(routesOf)
      await plan(setup, aBgpAdvertisement(change))
      const after = ['tor-a', 'tor-b'].map(routesOf)
      const outcomes = after.map(([prefixes, messages], index) =>
        outcomeOf(before[index]![0], prefixes, messages - before[index]![1]),
      )
      assert.deepEqual([outcomes, ended()], [[external, internal], []])
    })

function outcomeOf(before: readonly string[], after: readonly string[], messages: number): AdOutcome | number {
  assert.deepEqual(before, ['203.0.113.7/32'])
  const [prefix] = after
  if (messages === 0 && prefix === '203.0.113.7/32') return 'nothing'
  if (messages === 1 && prefix === '203.0.113.7/32') return 'sent again'
  if (messages === 1 && prefix === undefined) return 'withdrawn'
  return messages === 2 && prefix === '203.0.113.0/24' ? 'withdrawn, and another sent' : messages
}

/** Applies a changed configuration as the speaker does. */
async function plan(setup: BgpSetup, advertisement: BgpAdvertisement): Promise<void> {
  const service = aService({ ips: ['203.0.113.7'], labels: { app: 'web' } })
  const planned = aClusterState({ service, pools: [aPool({ name: 'p4', entries: ['203.0.113.0/24'] })] })
  const bgp = { peers: [], advertisements: [advertisement], bfdProfiles: [], extras: '' }
  const config = { ...planned.config, bgp }
  const decision = setup.bgp.planner({ ...planned, config }).shouldAnnounce(admit(service, config) as Admitted)
  if ('routes' in decision) setup.bgp.setBalancer(service.key, decision)
  else setup.bgp.deleteBalancer(service.key)
  await setup.bgp.commit()
  setup.clock.advance(2000) // weights are sent once a second
}

/** A session with a router in AS 64501, which changes, and one with a router in our AS, which must not be affected. */
async function running(peer: Peer) {
  const setup = new BgpSetup()
  await setup.router('192.0.2.1', { gracefulRestart: { seconds: 120, restarting: false } })
  const other = await setup.router('192.0.2.2', { localAsn: 64500 })
  setup.setPeers(peer, OTHER)
  setup.untilEstablished()
  setup.untilEstablished('tor-b')
  setup.streams.adjusted.length = 0 // these came from the routers' own side
  /** The peers whose session has ended. */
  const ended = () => {
    assert.deepEqual([other.status.state, other.status.establishedCount], ['established', 1], 'the other session')
    return setup.logLines('peer deconfigured, closing BGP session').map(({ fields }) => fields.bgpPeer)
  }
  return { setup, ended }
}

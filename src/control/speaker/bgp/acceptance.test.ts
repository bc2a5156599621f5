/** Tests with several sessions of one node. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ServiceRoute } from '../../../core/announcement/index.ts'
import { parseAddress, parsePrefix } from '../../../core/ip/index.ts'
import { describeNotification } from '../../../protocols/bgp/index.ts'
import { aBgpPeer } from '../../../testing/bgp/bgp-peer.ts'
import { BgpSetup } from '../../../testing/bgp/bgp-setup.ts'

const ip = (text: string) => parseAddress(text)!
const routeTo = (prefix: string, change: Partial<ServiceRoute> = {}): ServiceRoute => ({
  prefix: parsePrefix(prefix)!,
  advertisement: 'A',
  peers: 'all',
  communities: [],
  ...change,
})
const communities = (count: number) =>
  Array.from({ length: count }, (_, index) => ({ kind: 'standard' as const, parts: [64500, index] as const }))

test('communities are advertised; a route too large for a message blocks no others, and can be removed', async () => {
  const setup = new BgpSetup()
  await setup.router()
  setup.setPeers(aBgpPeer())
  setup.untilEstablished()
  const set = async (service: string, route: ServiceRoute) => {
    setup.bgp.setBalancer(service, { pool: 'p', addresses: [], routes: [route] })
    await setup.bgp.commit()
    setup.clock.advance(100)
  }
  await set('default/many', routeTo('203.0.113.7/32', { communities: communities(64) }))
  assert.deepEqual(setup.advertised(), ['203.0.113.7/32'])
  await set('default/far-too-many', routeTo('203.0.113.8/32', { communities: communities(20_000) }))
  await set('default/web', routeTo('203.0.113.9/32'))
  assert.deepEqual(setup.advertised(), ['203.0.113.7/32', '203.0.113.9/32'])
  const neighbor = () => setup.bgp.state()[0]!.routes.map(({ prefix, notSent }) => [prefix, notSent])
  assert.deepEqual(
    neighbor().filter(([, notSent]) => notSent !== undefined),
    [['203.0.113.8/32', 'its attributes do not fit into a message']],
  )
  const [brief] = setup.bgp.state({ withRoutes: false })
  assert.deepEqual([brief!.state, brief!.routes], ['established', []])
  setup.bgp.deleteBalancer('default/far-too-many')
  await setup.bgp.commit()
  assert.equal(neighbor().length, 2)
})

const STOPS: [name: string, gracefulRestart: boolean, words: RegExp][] = [
  ['6/3', false, /^0x0603 /],
  ['6/3 in a hard reset, where N is agreed on', true, /^0x0609 .*0x0603 /],
]
for (const [name, gracefulRestart, words] of STOPS)
  test(`a peer replaced by one of another ASN while 100 Services exist: ${name}, and the other goes on`, async () => {
    const setup = new BgpSetup()
    const restart = { gracefulRestart: { seconds: 120, restarting: false } }
    const [router, other] = [await setup.router('192.0.2.1', restart), await setup.router('192.0.2.2')]
    const kept = aBgpPeer({ name: 'tor-b', endpoint: { address: ip('192.0.2.2') } })
    setup.setPeers(aBgpPeer({ gracefulRestart }), kept)
    for (let index = 0; index < 100; index++) await setup.announce(`default/${index}`, `203.0.113.${index}/32`)
    setup.untilEstablished()
    setup.untilEstablished('tor-b')
    setup.clock.advance(1000)
    const updates = other.status.received.update
    setup.setPeers(aBgpPeer({ name: 'tor-c', remoteAs: 64502, gracefulRestart }), kept)
    while (router.status.lastClose === undefined) setup.clock.advance(1) // until the connection is refused with 2/2
    const reason = router.status.lastClose!.reason
    assert.equal(reason.kind, 'notification received')
    if (reason.kind === 'notification received') assert.match(describeNotification(reason.notification), words)
    setup.clock.advance(5000)
    assert.deepEqual([other.status.establishedCount, other.status.received.update], [1, updates])
    assert.equal(setup.advertised('tor-b').length, 100)
  })

test('a router that accepts OPEN and then refuses never counts as up, and is dialled less and less often', async () => {
  const setup = new BgpSetup()
  // Our KEEPALIVE is already sent when its 2/2 arrives.
  const router = await setup.router('192.0.2.1', { remoteAs: 64999 })
  setup.setPeers(aBgpPeer())
  setup.clock.advance(60_000)
  assert.equal(setup.logLines('BGP session established').length, 0)
  assert.ok(setup.sources.length >= 4 && setup.sources.length <= 9, `${setup.sources.length} attempts in a minute`)
  assert.equal(router.status.establishedCount, 0)
})

test('a router that does not answer or does not read does not delay others', async () => {
  const setup = new BgpSetup()
  await setup.router('192.0.2.2')
  await setup.router('192.0.2.3')
  const peer = (name: string, address: string) => aBgpPeer({ name, endpoint: { address: ip(address) } })
  setup.setPeers(peer('absent', '192.0.2.9'), peer('stalled', '192.0.2.2'), peer('well', '192.0.2.3'))
  setup.untilEstablished('stalled')
  setup.untilEstablished('well')
  setup.streams.stall(ip('192.0.2.2'), true)
  await setup.announce('default/web', '203.0.113.7/32')
  setup.clock.advance(10)
  assert.deepEqual(setup.advertised('well'), ['203.0.113.7/32'])
})

test('without its BFD profile the BFD session ends and the BGP session continues', async () => {
  const setup = new BgpSetup()
  const router = await setup.router()
  setup.setPeers(aBgpPeer({ bfdProfile: 'fast' }))
  setup.untilEstablished()
  assert.equal(setup.targets.length, 1)
  setup.bgp.setPeers({ peers: [aBgpPeer()], bfdProfiles: [] })
  assert.deepEqual([setup.targets, router.status.establishedCount], [[], 1])
})

test('a session that could not be created is created as soon as possible', async () => {
  const setup = new BgpSetup()
  await setup.router()
  setup.setPeers(aBgpPeer({ password: 'a\n' }))
  setup.setPeers(aBgpPeer({ password: 'a\n' }))
  assert.equal(setup.logLines('failed to create BGP session').length, 1)
  setup.setPeers(aBgpPeer({ password: 'a' }))
  setup.untilEstablished()
})

test('two Services in one aggregate list their own peers each', async () => {
  const setup = new BgpSetup()
  setup.setPeers(aBgpPeer(), aBgpPeer({ name: 'tor-b', endpoint: { address: ip('192.0.2.2') } }))
  for (const [service, peer] of [
    ['default/a', 'tor-a'],
    ['default/b', 'tor-b'],
  ] as const)
    setup.bgp.setBalancer(service, {
      pool: 'p',
      addresses: [],
      routes: [routeTo('203.0.113.0/24', { peers: new Set([peer]) })],
    })
  assert.deepEqual([setup.bgp.peersOf('default/a'), setup.bgp.peersOf('default/b')], [['tor-a'], ['tor-b']])
})

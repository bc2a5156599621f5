import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Peer } from '../../../core/config/index.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import type { Stream } from '../../../ports/index.ts'
import { encodeMessage } from '../../../protocols/bgp/index.ts'
import { aBgpPeer } from '../../../testing/bgp/bgp-peer.ts'
import { theirOpen } from '../../../testing/bgp/bgp-settings.ts'
import { BgpSetup } from '../../../testing/bgp/bgp-setup.ts'
import { hex } from '../../../testing/network/hex.ts'

const M = 'ffffffffffffffffffffffffffffffff'
/** ORIGIN of two bytes: RFC 7606 section 7.1. */
const MALFORMED = hex`${M} 001c 02 0000 0005 40010200 00`

test('UPDATEs with errors that RFC 7606 tolerates are counted and logged as debug; the session continues', async () => {
  const setup = new BgpSetup()
  let router!: Stream
  await setup.streams.host(parseAddress('192.0.2.1')!).listen({ port: 179 }, stream => {
    router = stream
    return { connected() {}, data() {}, drained() {}, closed() {} }
  })
  setup.setPeers(aBgpPeer())
  setup.until(() => router !== undefined)
  router.write(encodeMessage(theirOpen()))
  router.write(encodeMessage({ kind: 'keepalive' }))
  setup.untilEstablished()
  assert.equal(setup.metric('malformed_updates_total'), 0)
  router.write(MALFORMED)
  router.write(MALFORMED)
  setup.until(() => setup.metric('malformed_updates_total') === 2)
  assert.equal(setup.log.lines.filter(({ fields }) => fields.event === 'malformedUpdate').length, 2)
  assert.equal(setup.native.sessions.get('tor-a')?.status.establishedCount, 1)
  setup.setPeers()
  assert.deepEqual([...setup.metrics.series.keys()], [])
})

const FROM_THE_START = [
  'announced_prefixes_total',
  'keepalives_received',
  'keepalives_sent',
  'malformed_updates_total',
  'notifications_sent',
  'opens_received',
  'opens_sent',
  'pending_prefixes_total',
  'received_prefixes_total',
  'route_refresh_sent',
  'session_flaps_total',
  'session_up',
  'total_received',
  'total_sent',
  'updates_total',
  'updates_total_received',
]

const NEW_PEERS: [what: string, peer: Peer, label: string][] = [
  ['a peer that has not answered', aBgpPeer(), '192.0.2.1:179'],
  ['an unnumbered peer whose router is not found', { ...aBgpPeer(), endpoint: { interface: 'eth0' } }, 'eth0:179'],
  ['a peer whose password cannot be used', aBgpPeer({ password: 'x'.repeat(81) }), '192.0.2.1:179'],
]
for (const [what, peer, label] of NEW_PEERS)
  test(`${what} has every series at 0, until it is removed`, () => {
    const setup = new BgpSetup()
    setup.setPeers(peer)
    const { series } = setup.metrics
    for (const name of FROM_THE_START) assert.equal(series.get(`metallb_bgp_${name}{peer="${label}"}`), 0, name)
    setup.setPeers()
    assert.deepEqual([...series.keys()], [])
  })

test('a peer is up when it gets its session after all, also with a second BGPPeer for the same session', async () => {
  const setup = new BgpSetup()
  await setup.router()
  setup.setPeers(aBgpPeer({ password: 'x'.repeat(81) }))
  setup.setPeers(aBgpPeer(), aBgpPeer({ name: 'twin' }))
  setup.untilEstablished()
  assert.equal(setup.metric('session_up'), 1)
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseAddress } from '../../../core/ip/index.ts'
import { aBgpPeer } from '../../../testing/bgp/bgp-peer.ts'
import { BgpSetup } from '../../../testing/bgp/bgp-setup.ts'
import { peerText } from './settings.ts'

test('the state contains the status and configuration of a session, but no secrets', async () => {
  const setup = new BgpSetup()
  await setup.router()
  const sourceAddress = parseAddress('192.0.2.10')!
  const more = { password: 'hunter2', holdMs: 9000, ttlSecurityHops: 1, sourceAddress, bfdProfile: 'fast' }
  setup.setPeers(aBgpPeer(more))
  await setup.announce('default/web', '203.0.113.7/32')
  const [before] = setup.bgp.state()
  assert.deepEqual([before?.bfd?.state, before?.bfd?.session], ['down', undefined])
  setup.untilEstablished()
  const [after] = setup.bgp.state()
  assert.deepEqual([after?.state, after?.prefixesSent, after?.bfd?.profile.name], ['established', 1, 'fast'])
  assert.deepEqual(after?.config, {
    myAsn: 64500,
    remoteAs: 64501,
    families: ['ipv4'],
    sourceAddress: '192.0.2.10',
    holdMs: 9000,
    signed: 'md5',
    passive: false,
    ebgpMultiHop: false,
    gracefulRestart: false,
    ttlSecurityHops: 1,
    bfdProfile: 'fast',
  })
  assert.doesNotMatch(JSON.stringify(setup.bgp.state()), /hunter2/)
})

test('no log line, event, metric or state contains a key', async () => {
  const setup = new BgpSetup()
  await setup.router()
  const key = { sendId: 1, receiveId: 1, algorithm: 'hmac-sha-1-96', secret: 'hunter4' } as const
  setup.setPeers(aBgpPeer({ password: 'hunter2' }))
  setup.untilEstablished()
  setup.setPeers(aBgpPeer({ password: 'hunter3' }))
  setup.setPeers(aBgpPeer({ password: 'hunter3\n' }))
  setup.setPeers(aBgpPeer({ aoKeys: [key] }))
  setup.untilEstablished()
  setup.setPeers()
  assert.ok(setup.logLines('failed to create BGP session').length > 0 && setup.recorder.events.length > 0)
  const output = [setup.log.lines, setup.recorder.events, [...setup.metrics.series.keys()], setup.bgp.state()]
  assert.doesNotMatch(JSON.stringify(output), /hunter/)
})

test("BFD counters belong to the peer's own session", async () => {
  const setup = new BgpSetup()
  await setup.router()
  setup.setPeers(aBgpPeer({ bfdProfile: 'fast' }))
  setup.untilEstablished()
  const [target] = setup.targets
  const status = { ...target!, state: 'up', controlInput: 5 } as unknown as (typeof setup.liveness)[number]
  setup.liveness = [{ ...status, peer: parseAddress('192.0.2.9')!, controlInput: 9 }, status]
  assert.equal(setup.bgp.state()[0]?.bfd?.session?.controlInput, 5)
})

test('peers without a session are idle, unless another BGPPeer has the same session', async () => {
  const setup = new BgpSetup()
  await setup.router()
  setup.setPeers(aBgpPeer(), aBgpPeer({ name: 'tor-b' }), {
    ...aBgpPeer(),
    name: 'tor-c',
    endpoint: { interface: 'eth1' },
  })
  setup.untilEstablished()
  const rows = () =>
    setup.native.seen().map(({ peer, status, bfd }) => [peerText(peer.endpoint), status.state, bfd?.state])
  assert.deepEqual(rows(), [
    ['192.0.2.1', 'established', undefined],
    ['eth1', 'idle', undefined],
  ])
})

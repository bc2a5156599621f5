import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aBgpPeer } from '../../../testing/bgp/bgp-peer.ts'
import { BgpSetup } from '../../../testing/bgp/bgp-setup.ts'

test('the reason keeps a refused OPEN while the router accepts no connections after it', async () => {
  const setup = new BgpSetup()
  const router = await setup.router('192.0.2.1', { localAsn: 64999 })
  setup.setPeers(aBgpPeer())
  const session = setup.native.sessions.get('tor-a')!
  setup.until(() => /64999/.test(session.report.closedFor ?? ''))
  router.accept = () => undefined
  setup.until(() => session.status.lastClose?.reason.kind === 'transport')
  assert.match(session.report.closedFor!, /^connection .*; before that: sent BGP notification .*64999/)
  assert.deepEqual(causes(setup), ['badPeerAs', 'badPeerAs'])
})

test('a router that expects another AS number of us is the same cause', async () => {
  const setup = new BgpSetup()
  await setup.router('192.0.2.1', { remoteAs: 64999 })
  setup.setPeers(aBgpPeer())
  setup.until(() => setup.native.sessions.get('tor-a')!.status.lastClose?.reason.kind === 'notification received')
  assert.deepEqual(causes(setup), ['badPeerAs', 'badPeerAs'])
})

test('a refused connection is the cause until the session is established', async () => {
  const setup = new BgpSetup()
  setup.setPeers(aBgpPeer())
  const session = setup.native.sessions.get('tor-a')!
  setup.until(() => session.report.closedFor !== undefined)
  assert.deepEqual(causes(setup), ['connectionRefused', 'connectionRefused'])
  await setup.router('192.0.2.1')
  setup.until(() => session.status.state === 'established')
  assert.deepEqual(causes(setup), [undefined, undefined])
})

test("the router's shutdown stays the cause while later connections fail, until the session is up", async () => {
  const setup = new BgpSetup()
  const router = await setup.router('192.0.2.1')
  setup.setPeers(aBgpPeer())
  setup.untilEstablished()
  const session = setup.native.sessions.get('tor-a')!
  router.stop({ kind: 'shutdown', text: 'maintenance' })
  setup.until(() => session.status.lastClose?.reason.kind === 'transport')
  assert.deepEqual(causes(setup), ['refusedByRouter', 'refusedByRouter'])
  for (const { notification } of [setup.native.view('tor-a', []), setup.native.state()[0]!])
    assert.match(notification!, /^got BGP notification .*maintenance/)
  router.start()
  setup.untilEstablished()
  assert.deepEqual([...causes(setup), session.notification], [undefined, undefined, undefined])
})

/** As `diagnose service` and `diagnose peer` get it. */
function causes({ native }: BgpSetup) {
  return [native.view('tor-a', []).cause, native.state()[0]!.cause]
}

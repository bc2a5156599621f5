import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aBgpPeer } from '../../../testing/bgp-peer.ts'
import { BgpSetup } from '../../../testing/bgp-setup.ts'

test('the reason keeps a refused OPEN while the router accepts no connections after it', async () => {
  const setup = new BgpSetup()
  const router = await setup.router('192.0.2.1', { localAsn: 64999 })
  setup.setPeers(aBgpPeer())
  const session = setup.native.sessions.get('tor-a')!
  setup.until(() => /64999/.test(session.closedFor ?? ''))
  router.accept = () => undefined
  setup.until(() => session.status.lastClose?.reason.kind === 'transport')
  assert.match(session.closedFor!, /^connection .*; before that: sent BGP notification .*64999/)
})

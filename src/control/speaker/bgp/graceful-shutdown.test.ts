import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatCommunity } from '../../../core/config/index.ts'
import { aBgpPeer } from '../../../testing/bgp/bgp-peer.ts'
import { BgpSetup } from '../../../testing/bgp/bgp-setup.ts'

async function established(shutdownGraceMs: number, change: Parameters<typeof aBgpPeer>[0] = {}) {
  const setup = new BgpSetup({ shutdownGraceMs })
  const router = await setup.router()
  setup.setPeers(aBgpPeer(change))
  setup.untilEstablished()
  await setup.announce('default/web', '203.0.113.7/32')
  setup.clock.advance(100)
  const session = setup.native.sessions.get('tor-a')!
  const sent = () =>
    [...session.bgp.advertisedRoutes()].map(({ attributes: { localPref, communities } }) => [
      localPref,
      ...communities.map(formatCommunity),
    ])
  return { setup, router, session, sent }
}

test('before the session ends routes have GRACEFUL_SHUTDOWN for the configured time', async () => {
  const { setup, router, sent } = await established(1500)
  let stopped = false
  const stop = setup.bgp.stop().then(() => {
    stopped = true
  })
  await setup.clock.advanceAsync(1400, 100)
  assert.deepEqual(sent(), [[0, '65535:0']])
  assert.equal(router.status.state, 'established')
  await setup.clock.advanceAsync(400, 50)
  assert.notEqual(router.status.state, 'established')
  await stop
  assert.ok(stopped)
})

test('without that time, or if routers keep our routes, the session ends at once', async () => {
  for (const [graceMs, change] of [
    [0, {}],
    [1500, { gracefulRestart: true }],
  ] as const) {
    const { setup, router } = await established(graceMs, change)
    const stop = setup.bgp.stop()
    await setup.clock.advanceAsync(300, 50)
    assert.notEqual(router.status.state, 'established')
    await stop
  }
})

/** Changes of a BGPPeer during a session, as the router sees them. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aBgpPeer } from '../../../testing/bgp/bgp-peer.ts'
import { BgpSetup } from '../../../testing/bgp/bgp-setup.ts'
import type { AddressedPeer } from './settings.ts'

async function established(change: Partial<AddressedPeer> = {}) {
  const setup = new BgpSetup()
  const router = await setup.router()
  setup.setPeers(aBgpPeer(change))
  setup.untilEstablished()
  setup.streams.adjusted.length = 0
  return { setup, router }
}

const IN_PLACE: [name: string, change: Partial<AddressedPeer>, adjusted: object][] = [
  ['a password', { password: 'new' }, { md5Password: 'new' }],
  ['TTL security', { ttlSecurityHops: 1 }, { ttl: 255, minTtl: 255 }],
  ['the keepalive time', { keepaliveMs: 3000 }, {}],
  ['the connect time', { connectMs: 5000 }, {}],
]
for (const [name, change, adjusted] of IN_PLACE)
  test(`${name} is applied without a new session`, async () => {
    const { setup, router } = await established()
    setup.setPeers(aBgpPeer(change))
    assert.equal(setup.streams.adjusted.length, 1)
    assert.deepEqual({ ...setup.streams.adjusted[0], ...adjusted }, setup.streams.adjusted[0])
    setup.clock.advance(60_000)
    assert.deepEqual([setup.logLines('BGP session down'), router.status.establishedCount], [[], 1])
  })

test('the new keepalive time is used', async () => {
  const { setup, router } = await established()
  setup.setPeers(aBgpPeer({ keepaliveMs: 3000 }))
  const before = router.status.received.keepalive
  setup.clock.advance(30_000)
  const count = router.status.received.keepalive - before
  assert.ok(count >= 9 && count <= 14, `${count} in 30 s`)
})

test('changed selectors and profiles do not affect the connection', async () => {
  const { setup } = await established()
  setup.setPeers(aBgpPeer({ nodeSelectors: [{}], bfdProfile: 'fast' }))
  assert.deepEqual(setup.streams.adjusted, [])
})

test('a connection that cannot take the change is replaced, and the reason is logged', async () => {
  const { setup, router } = await established()
  setup.streams.adjustable = false
  setup.setPeers(aBgpPeer({ password: 'new' }))
  setup.streams.adjustable = true
  setup.until(() => router.status.establishedCount === 2)
  const [line] = setup.logLines('peer deconfigured, closing BGP session')
  assert.deepEqual(
    [line?.fields.reason, line?.fields.changed],
    ['changedInConfig', ['the connection cannot be adjusted']],
  )
  assert.doesNotMatch(JSON.stringify(setup.log.lines), /new/)
})

test('the log names the fields that need a new session', async () => {
  const { setup } = await established()
  setup.setPeers(aBgpPeer({ holdMs: 9000, dualStackAddressFamily: true }))
  const [line] = setup.logLines('peer deconfigured, closing BGP session')
  assert.deepEqual(line?.fields.changed, ['hold time', 'families'])
})

test('a new password ends the wait after failed attempts', async () => {
  const setup = new BgpSetup()
  setup.setPeers(aBgpPeer())
  setup.until(() => setup.native.sessions.get('tor-a')?.status.state === 'idle' && setup.sources.length === 6)
  const router = await setup.router()
  setup.clock.advance(100)
  assert.equal(router.status.establishedCount, 0, 'it waits')
  setup.setPeers(aBgpPeer({ password: 'new' }))
  setup.clock.advance(100)
  assert.equal(router.status.establishedCount, 1)
})

test('a test of the routers ends the wait too', async () => {
  const setup = new BgpSetup()
  setup.setPeers(aBgpPeer())
  setup.until(() => setup.native.sessions.get('tor-a')?.status.state === 'idle' && setup.sources.length === 6)
  const router = await setup.router()
  const testing = setup.bgp.testRouters()
  await setup.clock.advanceAsync(2000)
  assert.deepEqual([router.status.establishedCount, (await testing).routers[0]?.answer], [1, 'open'])
})

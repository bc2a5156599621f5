/** Sessions with FRR, BIRD, GoBGP and OpenBGPD, each on the same link in its own network namespace. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { waitFor } from '../../src/lab/index.ts'
import { type Frr, frrRouter } from '../framework/routers/frr.ts'
import { OpenBgpd } from '../framework/routers/openbgpd.ts'
import { OURS } from '../framework/routers/router.ts'
import { besideRouter, has, plain, ROUTERS, running } from './bgp-scene.ts'
import { aPeer, BgpSpeaker } from './speaker.ts'

const NETNS = `bgp-interop-${process.pid}`
const PLAIN = plain(NETNS)
const OPENBGPD_TOO: (typeof ROUTERS)[number] = ['OpenBGPD', config => new OpenBgpd(config)]

besideRouter('BGP with other implementations', NETNS, () => {
  for (const [name, make] of [...ROUTERS, OPENBGPD_TOO]) {
    for (const over of ['ipv4', 'ipv6'] as const)
      for (const asn of [64501, 64500]) {
        const kind = asn === 64500 ? 'iBGP' : 'eBGP'
        test(`${name}, ${kind} over ${over} with a password: both families are announced and withdrawn`, async t => {
          const config = { netns: NETNS, over, ourAsn: 64500, asn, password: 'secret' }
          const { router, speaker } = await running(t, make(config))
          await speaker.announce('web', '203.0.113.7/32', '2001:db8:beef::7/128')
          speaker.peer(aPeer(over, { remoteAs: asn, password: 'secret' }))
          await has(router, 'ipv4', ['203.0.113.7/32'])
          await has(router, 'ipv6', ['2001:db8:beef::7/128'])
          await speaker.announce('dns', '203.0.113.0/28')
          await has(router, 'ipv4', ['203.0.113.0/28', '203.0.113.7/32'])
          await speaker.announce('web')
          await has(router, 'ipv4', ['203.0.113.0/28'])
          await has(router, 'ipv6', [])
        })
      }

    test(`${name} has all routes again after its restart`, async t => {
      const { router, speaker } = await running(t, make({ netns: NETNS, over: 'ipv4', ourAsn: 64500, asn: 64501 }))
      await speaker.announce('web', '203.0.113.7/32')
      speaker.peer(aPeer('ipv4'))
      await has(router, 'ipv4', ['203.0.113.7/32'])
      await router.kill()
      await waitFor(() => speaker.logged('BGP session down').length === 1, 'the session to end')
      await router.start()
      await has(router, 'ipv4', ['203.0.113.7/32'])
      assert.equal(speaker.logged('BGP session established').length, 2)
    })

    test(`${name} keeps all routes during a graceful restart of the speaker`, async t => {
      const { router, speaker } = await running(t, make({ ...PLAIN, gracefulRestart: true }))
      const peer = aPeer('ipv4', { gracefulRestart: true })
      await speaker.announce('web', '203.0.113.7/32')
      await speaker.announce('dns', '203.0.113.8/32')
      speaker.peer(peer)
      await has(router, 'ipv4', ['203.0.113.7/32', '203.0.113.8/32'])
      const seen: string[][] = []
      let watching = true
      t.after(() => {
        watching = false
      })
      const watch = async () => {
        while (watching) seen.push((await router.prefixes('ipv4')).sort())
      }
      const watched = watch()
      await speaker.protocol.stop()
      const next = new BgpSpeaker({ complete: false })
      t.after(() => next.protocol.stop())
      next.peer(peer)
      await waitFor(() => next.logged('BGP session established').length === 1, 'the session after the restart')
      await next.announce('web', '203.0.113.7/32')
      await waitFor(() => next.native.sessions.get('tor')?.status.advertised === 1, 'the first route to be announced')
      await next.announce('new', '203.0.113.9/32') // once this has arrived, everything before it has too
      await has(router, 'ipv4', ['203.0.113.7/32', '203.0.113.8/32', '203.0.113.9/32'])
      watching = false
      await watched
      for (const prefixes of seen)
        assert.deepEqual(prefixes.slice(0, 2), ['203.0.113.7/32', '203.0.113.8/32'], 'both stay until End-of-RIB')
      next.protocol.complete()
      await has(router, 'ipv4', ['203.0.113.7/32', '203.0.113.9/32']) // End-of-RIB has removed the other one
    })

    for (const over of ['ipv4', 'ipv6'] as const)
      test(`${name}: TTL security over ${over}`, async t => {
        const { router, speaker } = await running(t, make({ ...PLAIN, over, gtsm: true }))
        await speaker.announce('web', '203.0.113.7/32')
        speaker.peer(aPeer(over, { ttlSecurityHops: 1 }))
        await has(router, 'ipv4', ['203.0.113.7/32'])
      })
  }

  for (const over of ['ipv4', 'ipv6'] as const)
    test(`FRR over ${over}: with TTL security on our side only there is no session`, async t => {
      const { speaker } = await running(t, frrRouter({ ...PLAIN, over }))
      const before = droppedForTtl()
      speaker.peer(aPeer(over, { ttlSecurityHops: 1 }))
      await waitFor(() => droppedForTtl() > before, 'our kernel to drop the packets of FRR')
      assert.deepEqual(speaker.logged('BGP session established'), [])
    })

  test('FRR gets 10,000 prefixes in at most 200 UPDATEs', async t => {
    const { router, speaker } = await running(t, frrRouter(PLAIN))
    const prefixes = Array.from({ length: 10_000 }, (_, n) => `10.${100 + (n >> 16)}.${(n >> 8) & 255}.${n & 255}/32`)
    await speaker.announce('web', ...prefixes)
    const begin = performance.now()
    speaker.peer(aPeer('ipv4', { dualStackAddressFamily: false }))
    const count = async () => (await (router as Frr).json<Summary>('show bgp ipv4 unicast summary')).peers
    await waitFor(async () => (await count())?.[OURS.ipv4]?.pfxRcd === 10_000, 'all of them in the table', 30_000)
    const ms = Math.round(performance.now() - begin)
    t.diagnostic(`10,000 prefixes: ${ms} ms from configuration to table, ${speaker.updates} UPDATEs`)
    assert.ok(speaker.updates > 0 && speaker.updates <= 10_000 / 50, `${speaker.updates} UPDATEs`)
    assert.equal(speaker.metrics.series.get(`metallb_bgp_announced_prefixes_total{peer="10.20.0.2:179"}`), 10_000)
  })

  test('FRR: a route refresh sends all routes again and does not end the session', async t => {
    const { router, speaker } = await running(t, frrRouter(PLAIN))
    await speaker.announce('web', '203.0.113.7/32')
    speaker.peer(aPeer('ipv4'))
    await has(router, 'ipv4', ['203.0.113.7/32'])
    await waitFor(() => speaker.updates >= 3, 'the route and the ends of both families')
    const before = speaker.updates
    await (router as Frr).ask(`clear bgp ipv4 unicast ${OURS.ipv4} soft in`)
    await waitFor(() => speaker.updates > before, 'the route again')
    assert.equal(speaker.logged('BGP session down').length, 0)
    await has(router, 'ipv4', ['203.0.113.7/32'])
  })

  test('FRR has the prepended AS numbers and the MED', async t => {
    const { router, speaker } = await running(t, frrRouter(PLAIN))
    await speaker.announceWith({ prepend: 2, med: 50 }, 'web', '203.0.113.7/32')
    speaker.peer(aPeer('ipv4'))
    await has(router, 'ipv4', ['203.0.113.7/32'])
    const [path] = (await (router as Frr).table('ipv4'))['203.0.113.7/32'] ?? []
    assert.deepEqual([path?.path, path?.metric], ['64500 64500 64500', 50])
  })

  test('FRR: a NOTIFICATION is described as text, and the session is established again', async t => {
    const { router, speaker } = await running(t, frrRouter(PLAIN))
    speaker.peer(aPeer('ipv4'))
    await waitFor(() => speaker.logged('BGP session established').length === 1, 'the session')
    await (router as Frr).ask(`clear bgp ${OURS.ipv4}`)
    await waitFor(() => speaker.logged('BGP session established').length === 2, 'the session to come back')
    assert.deepEqual(speaker.logged('peer sent notification, closing session'), [
      'got BGP notification code 0x0604 (Administrative Reset)',
    ])
  })

  test('FRR: a wrong AS number is reported', async t => {
    const { speaker } = await running(t, frrRouter(PLAIN))
    speaker.peer(aPeer('ipv4', { remoteAs: 64999 }))
    await waitFor(() => speaker.logged('failed to connect to peer').length > 0, 'the refusal')
    assert.match(speaker.logged('failed to connect to peer')[0]!, /unexpected peer ASN 64501, want 64999/)
    assert.deepEqual(speaker.logged('BGP session established'), [])
  })

  test('FRR: a changed hold time starts a new session, changed node selectors do not', async t => {
    const { speaker } = await running(t, frrRouter({ ...PLAIN, password: 'new' }))
    speaker.peer(aPeer('ipv4', { password: 'new' }))
    await waitFor(() => speaker.logged('BGP session established').length === 1, 'the session')
    speaker.peer(aPeer('ipv4', { password: 'new', nodeSelectors: [{}], connectMs: 5000 }))
    assert.deepEqual(speaker.logged('BGP session down'), [])
    speaker.peer(aPeer('ipv4', { password: 'new', holdMs: 12_000 }))
    await waitFor(() => speaker.logged('BGP session established').length === 2, 'the new session')
    assert.deepEqual(speaker.logged('BGP session down'), ['stopped'])
  })
})

interface Summary {
  readonly peers?: Readonly<Record<string, { readonly pfxRcd: number }>>
}

/** The number of segments that our kernel has dropped because of their TTL or hop limit. */
function droppedForTtl(): number {
  const [names = '', values = ''] = readFileSync('/proc/thread-self/net/netstat', 'utf8').split('\n')
  return Number(values.split(' ')[names.split(' ').indexOf('TCPMinTTLDrop')])
}

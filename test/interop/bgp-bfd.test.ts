/** BFD for BGP sessions with FRR and BIRD. Each side must detect a failure long before the hold time. */
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { LinuxLiveness } from '../../src/adapters/linux/index.ts'
import { systemClock as clock } from '../../src/adapters/system/clock.ts'
import { bfdWorkerUrl } from '../../src/apps/speaker/bfd-worker-url.ts'
import { waitFor } from '../../src/lab/index.ts'
import { silent } from '../../src/ports/index.ts'
import { FakeMetrics } from '../../src/testing/system/fake-metrics.ts'
import { birdRouter } from '../framework/routers/bird.ts'
import { BFD_ROUTERS, besideRouter, dropPackets, has, plain, running } from './bgp-scene.ts'
import { aPeer, type BgpSpeaker } from './speaker.ts'

const NETNS = `bgp-bfd-${process.pid}`
/** So long that the hold timer does not expire during the test. */
const PEER = aPeer('ipv4', { bfdProfile: 'fast', holdMs: 90_000 })
const PREFIX = '203.0.113.7/32'

besideRouter('BFD for BGP', NETNS, () => {
  const liveness = new LinuxLiveness({ worker: bfdWorkerUrl, log: silent, metrics: new FakeMetrics(), clock })
  before(() => liveness.start())
  after(() => liveness.stop())

  /** FRR 10 may restart BFD just after BGP has come up. Until it is up again, only the hold timer ends the session. */
  function bfdUp(): Promise<boolean> {
    let receivedBefore: number | undefined
    return waitFor(() => {
      const session = liveness.sessions()[0]
      if (session?.state !== 'up' || session.detectionTimeMs !== 150) receivedBefore = undefined
      else receivedBefore ??= session.controlInput
      return receivedBefore !== undefined && session!.controlInput >= receivedBefore + 20
    }, 'BFD to stay up for 20 packets, with the negotiated interval')
  }
  const downs = (speaker: BgpSpeaker) => speaker.logged('BGP session down')

  for (const [name, make] of BFD_ROUTERS) {
    test(`${name}: BFD ends the BGP session with a frozen router, and it comes back when that continues`, async t => {
      const { router, speaker } = await running(t, make({ ...plain(NETNS), bfd: true }), { liveness })
      await speaker.announce('web', PREFIX)
      speaker.peer(PEER)
      await has(router, 'ipv4', [PREFIX])
      await bfdUp()
      router.freeze()
      await waitFor(() => downs(speaker).length > 0, 'BFD')
      assert.equal(downs(speaker)[0], 'BFD session down')
      router.thaw()
      await waitFor(() => speaker.logged('BGP session established').length > 1, 'the session to come back', 60_000)
      await has(router, 'ipv4', [PREFIX])
      await bfdUp()
    })

    test(`${name} removes our routes when it receives no packets from us`, async t => {
      const { router, speaker } = await running(t, make({ ...plain(NETNS), bfd: true }), { liveness })
      await speaker.announce('web', PREFIX)
      speaker.peer(PEER)
      await has(router, 'ipv4', [PREFIX])
      await bfdUp()
      const stopDropping = await dropPackets(t, 'ip', 'chain c { type filter hook output priority 0; drop; };')
      await has(router, 'ipv4', [])
      await stopDropping()
      await has(router, 'ipv4', [PREFIX])
    })
  }

  test('a router without BFD gets its session and the routes', async t => {
    const { router, speaker } = await running(t, birdRouter(plain(NETNS)), { liveness })
    await speaker.announce('web', PREFIX)
    speaker.peer(PEER)
    await has(router, 'ipv4', [PREFIX])
    await waitFor(() => (liveness.sessions()[0]?.controlOutput ?? 0) > 0, 'BFD packets')
    assert.equal(liveness.sessions()[0]?.state, 'down')
    assert.deepEqual(downs(speaker), [])
  })
})

/**
 * BFD for a BGP session that is configured as multihop, but whose peer is on the same link. Routers use multihop BFD
 * for it.
 */
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { LinuxLiveness } from '../../src/adapters/linux/index.ts'
import { systemClock as clock } from '../../src/adapters/system/clock.ts'
import { bfdWorkerUrl } from '../../src/apps/speaker/bfd-worker-url.ts'
import { waitFor } from '../../src/lab/index.ts'
import { silent } from '../../src/ports/index.ts'
import { FakeMetrics } from '../../src/testing/system/fake-metrics.ts'
import { OURS } from '../framework/routers/router.ts'
import { BFD_ROUTERS, besideRouter, has, plain, running } from './bgp-scene.ts'
import { aPeer, FAST } from './speaker.ts'

const NETNS = `bgp-bfd-hops-${process.pid}`
/** So long that the hold timer does not expire during the test. */
const PEER = aPeer('ipv4', { bfdProfile: 'fast', holdMs: 90_000, ebgpMultiHop: true })
/** BIRD sends multihop packets with the kernel's default TTL, 64. */
const FAR = { ...FAST, minimumTtl: 64 }
const PREFIX = '203.0.113.7/32'
/** BIRD needs a route to a next hop that may be off the link, and does not read the kernel's routes. */
const ROUTER = { ...plain(NETNS), hops: 2, via: OURS.ipv4, bfd: true }

besideRouter('BFD for multihop BGP', NETNS, () => {
  const liveness = new LinuxLiveness({ worker: bfdWorkerUrl, log: silent, metrics: new FakeMetrics(), clock })
  before(() => liveness.start())
  after(() => liveness.stop())

  for (const [name, make] of BFD_ROUTERS)
    test(`${name}: BFD comes up on the multihop port, and ends the BGP session when the router is frozen`, async t => {
      const { router, speaker } = await running(t, make(ROUTER), { liveness })
      await speaker.announce('web', PREFIX)
      speaker.protocol.setPeers({ peers: [PEER], bfdProfiles: [FAR] })
      await has(router, 'ipv4', [PREFIX])
      await waitFor(() => liveness.sessions()[0]?.state === 'up', 'BFD')
      assert.equal(liveness.sessions()[0]?.multihop, true)
      router.freeze()
      await waitFor(() => speaker.logged('BGP session down').length > 0, 'the session to end')
      assert.equal(speaker.logged('BGP session down')[0], 'BFD session down')
      router.thaw()
    })
})

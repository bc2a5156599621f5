/** A router that never connects by itself reboots, and has the routes again soon. All timers have their defaults. */
import assert from 'node:assert/strict'
import { release as kernelRelease } from 'node:os'
import { type TestContext, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { DEFAULT_HOLD_MS } from '../../src/control/speaker/bgp/settings.ts'
import { must } from '../../src/lab/index.ts'
import { birdRouter } from '../framework/routers/bird.ts'
import { FrrPod } from '../framework/routers/frr-pod.ts'
import { RELEASES } from '../framework/routers/frr-releases.ts'
import type { Router } from '../framework/routers/router.ts'
import { besideRouter, has, plain, running } from './bgp-scene.ts'
import { FrrSpeaker } from './frr-speaker.ts'
import { aPeer } from './speaker.ts'

const NETNS = `router-returns-${process.pid}`
const PEER = aPeer('ipv4', { holdMs: undefined })
const WEB = '203.0.113.7/32'
const MAX_RETURN_MS = 15_000
/** Older kernels lack TCP_RTO_MAX_MS, and double the pause between retransmissions until the hold time ends. */
const LIMITS_RETRANSMISSION_PAUSE = kernelRelease().localeCompare('6.15', 'en', { numeric: true }) >= 0
const MAX_RETURN_AFTER_POWER_CUT_MS = LIMITS_RETRANSMISSION_PAUSE ? MAX_RETURN_MS : DEFAULT_HOLD_MS / 2
const DROP_TCP = `table inet down {
  chain input { type filter hook input priority 0; meta l4proto tcp drop; }
  chain output { type filter hook output priority 0; meta l4proto tcp drop; }
}`

const onRouter = (...words: string[]) => must(['ip', 'netns', 'exec', NETNS, ...words])

async function closePort(router: Router): Promise<void> {
  await router.kill()
}

async function dropSyns(router: Router): Promise<void> {
  await router.kill()
  await onRouter('nft', DROP_TCP)
}

/** The speaker gets neither FIN nor RST, and the router's kernel forgets the connection within a second. */
async function cutPower(router: Router): Promise<void> {
  await onRouter('sysctl', 'net.ipv4.tcp_orphan_retries=1')
  await onRouter('nft', DROP_TCP)
  await router.kill()
}

async function reboot(t: TestContext, router: Router, fail: typeof cutPower, seconds: number): Promise<void> {
  await has(router, 'ipv4', [WEB])
  await fail(router)
  await sleep(seconds * 1000)
  await onRouter('nft', 'flush ruleset')
  await router.start()
  const returnedAt = performance.now()
  await has(router, 'ipv4', [WEB])
  const ms = Math.round(performance.now() - returnedAt)
  t.diagnostic(`the route was back after ${ms} ms`)
  assert.ok(ms < (fail === cutPower ? MAX_RETURN_AFTER_POWER_CUT_MS : MAX_RETURN_MS))
}

besideRouter('a router that returns', NETNS, () => {
  for (const [what, fail, seconds] of [
    ['has a closed port', closePort, 65],
    ['drops SYNs', dropSyns, 65],
    ['has no power', cutPower, 4], // back before the next KEEPALIVE
    ['has no power', cutPower, 58], // back while a KEEPALIVE is retransmitted
  ] as const)
    test(`native mode: it ${what} for ${seconds} s`, async t => {
      const { router, speaker } = await running(t, birdRouter(plain(NETNS)))
      await speaker.announce('web', WEB)
      speaker.peer(PEER)
      await reboot(t, router, fail, seconds)
    })

  for (const [release, root] of RELEASES)
    test(`FRR mode with ${release}: it has a closed port, and later drops SYNs`, async t => {
      const pod = new FrrPod(undefined, root)
      const router = birdRouter(plain(NETNS))
      const speaker = new FrrSpeaker(pod)
      t.after(async () => {
        await speaker.protocol.stop()
        await pod.stop()
        await router.stop()
      })
      await pod.start()
      await router.start()
      speaker.follow([PEER])
      await speaker.announce('web', WEB)
      speaker.protocol.complete()
      await reboot(t, router, closePort, 45)
      await reboot(t, router, dropSyns, 45)
    })
})

/** KEEPALIVEs that the layer 2 thread sends in place of the main thread, which is this test's. */
import assert from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { after, before, test } from 'node:test'
import { LinuxLayer2Responder } from '../../src/adapters/linux/index.ts'
import { systemClock as clock } from '../../src/adapters/system/clock.ts'
import { responderWorkerUrl } from '../../src/apps/speaker/responder-worker-url.ts'
import { must, waitFor } from '../../src/lab/index.ts'
import { FakeLog } from '../../src/testing/system/fake-log.ts'
import { FakeMetrics } from '../../src/testing/system/fake-metrics.ts'
import { birdRouter } from '../framework/routers/bird.ts'
import { frrRouter } from '../framework/routers/frr.ts'
import { besideRouter, has, plain, running } from './bgp-scene.ts'
import { aPeer, type BgpSpeaker } from './speaker.ts'

const NETNS = `bgp-keepalive-${process.pid}`
const HOLD_MS = 3000
/** Longer than the hold time, with a margin for a router that is late. */
const ABSENCE_MS = 5000
const ROUTE = '203.0.113.7/32'

const prefixesOf = (count: number, round: number) =>
  Array.from({ length: count }, (_, n) => `10.${100 + round}.${n >> 8}.${n & 255}/32`)

function spin(ms: number): void {
  for (const end = performance.now() + ms; performance.now() < end;);
}

const sleep = (ms: number) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)

/** The main thread alone has work for this time, on a processor that leaves it about 0.3 %. */
async function starve(ms: number, meanwhile = () => {}): Promise<void> {
  const thread = String(process.pid)
  const allowed = /^Cpus_allowed_list:\s*(\S+)/m.exec(readFileSync('/proc/self/status', 'utf8'))![1]!
  const first = String(Number.parseInt(allowed, 10))
  const rival = spawn('taskset', ['-c', first, 'sh', '-c', 'while :; do :; done'])
  try {
    execFileSync('taskset', ['-pc', first, thread])
    execFileSync('chrt', ['--idle', '-p', '0', thread])
    meanwhile()
    spin(ms)
  } finally {
    rival.kill()
    execFileSync('chrt', ['--other', '-p', '0', thread])
    execFileSync('taskset', ['-pc', allowed, thread])
    await once(rival, 'exit')
  }
}

const losses = (speaker: BgpSpeaker) => speaker.logged('BGP session down')

besideRouter('late KEEPALIVEs', NETNS, () => {
  const thread = new LinuxLayer2Responder({
    worker: responderWorkerUrl,
    log: new FakeLog(),
    metrics: new FakeMetrics(),
    clock,
  })
  before(() => thread.start())
  before(() => must(['sysctl', 'net.ipv4.tcp_wmem=4096 16384 16384'])) // of this namespace
  after(() => thread.stop())

  for (const [name, makeRouter] of [
    ['BIRD', birdRouter],
    ['FRR', frrRouter],
  ] as const) {
    for (const [what, password, dials] of [
      ['a session', undefined, false],
      ['a session with a password that the router has opened', 's3cr', true],
    ] as const)
      test(`${name} keeps ${what} while the main thread is starved, also amid UPDATEs`, async t => {
        const config = { ...plain(NETNS), password, dials }
        const { router, speaker } = await running(t, makeRouter(config), { listens: dials })
        await speaker.announce('web', ROUTE)
        speaker.peer(aPeer('ipv4', { password, holdMs: HOLD_MS, ...(dials && { passive: true }) }))
        await has(router, 'ipv4', [ROUTE])
        await speaker.announce('many', ...prefixesOf(2000, 0))
        await starve(ABSENCE_MS)
        await speaker.announce('many', ...prefixesOf(2000, 1))
        await has(router, 'ipv4', [ROUTE, ...prefixesOf(2000, 1)])
        assert.deepEqual(losses(speaker), [])
        assert.equal(speaker.logged('BGP session established').length, 1)
      })

    test(`${name} stops reading and reads again while the main thread is starved: no message is damaged`, async t => {
      const { router, speaker } = await running(t, makeRouter(plain(NETNS)))
      await speaker.announce('web', ROUTE)
      speaker.peer(aPeer('ipv4', { holdMs: 90_000, keepaliveMs: 1000 }))
      await has(router, 'ipv4', [ROUTE])
      router.freeze()
      // With a route in each UPDATE, they fill the buffers of both sockets, and Node keeps the rest.
      const prefixes = prefixesOf(300, 0)
      for (const [n, prefix] of prefixes.entries()) {
        const communities = Array.from({ length: 800 }, (_, i) => ({
          kind: 'standard' as const,
          parts: [n + 1, i] as const,
        }))
        await speaker.announceWith({ communities }, `s${n}`, prefix)
      }
      assert.ok(speaker.updates < prefixes.length, 'the router has taken all UPDATEs')
      await starve(3000, () => router.thaw())
      await has(router, 'ipv4', [ROUTE, ...prefixes])
      assert.deepEqual(losses(speaker), [])
    })
  }

  for (const [how, beStuck] of [
    ['in a loop', spin],
    ['in a call that does not return', sleep],
  ] as const)
    test(`a main thread that is stuck ${how} loses its session`, async t => {
      const { router, speaker } = await running(t, birdRouter(plain(NETNS)))
      await speaker.announce('web', ROUTE)
      speaker.peer(aPeer('ipv4', { holdMs: HOLD_MS }))
      await has(router, 'ipv4', [ROUTE])
      beStuck(ABSENCE_MS)
      await waitFor(() => losses(speaker).length > 0, 'the end of the session', 5000)
      assert.match(losses(speaker)[0]!, /hold timer expired/i)
    })
})

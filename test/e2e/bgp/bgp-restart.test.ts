/** Speakers stop and restart while a client behind a router with FRR sends requests. */
import assert from 'node:assert/strict'
import { createInterface } from 'node:readline'
import { after, before, describe, type TestContext, test } from 'node:test'
import { type Attempt, type Lab, type LabOptions, Probe, startLab, waitFor } from '../../../src/lab/index.ts'
import { whyNoLab } from '../../framework/lab/harness.ts'
import { BGP_GUIDE, frrConfig, prepareRouter, serveWeb, whyNoFrr } from '../../framework/routers/bgp-router.ts'
import { Frr } from '../../framework/routers/frr.ts'

const skip = whyNoLab() ?? whyNoFrr() ?? false
const PREFIX = '203.0.113.0/32'
/** Long enough for a busy machine: slow responses are no lost requests. */
const REQUEST_TIMEOUT_MS = 10_000
const PODS = ['web-1', 'web-2', 'web-3']

/** A lab with a router and a back end on each of three nodes. */
class Scene {
  readonly lab: Lab
  readonly frr: Frr

  private constructor(lab: Lab, frr: Frr) {
    this.lab = lab
    this.frr = frr
  }

  /**
   * `peer` replaces the BFD profile in the guide's BGPPeer, `bfd` the BFD lines of a neighbor in FRR's configuration.
   */
  static async set(options: LabOptions, peer: string, bfd: (neighbor: string) => string) {
    const lab = await startLab({ notReadyAfterMs: 1000, ...options })
    await prepareRouter(lab)
    const frr = new Frr({
      netns: lab.router.netns,
      config: frrConfig(lab).replace(/^( neighbor \S+) bfd\n.*\n/gm, (_, neighbor) => bfd(neighbor)),
      forwards: true,
    })
    const scene = new Scene(lab, frr)
    await frr.start()
    await serveWeb(lab, BGP_GUIDE.replace('bfdProfile: fast', peer), PODS)
    await scene.untilPaths(3)
    await scene.untilWatched(bfd('') === '' ? 0 : 3)
    return scene
  }

  async end(): Promise<void> {
    await this.frr.stop()
    await this.lab.close()
  }

  /** The nodes in the router's kernel route. */
  async paths(): Promise<string[]> {
    const { stdout } = await this.lab.router.exec(['ip', 'route', 'show', PREFIX])
    return this.lab.plan.nodes.filter(({ address }) => stdout.includes(`via ${address} `)).map(({ name }) => name)
  }

  /** Waits until the router has this many BFD sessions. */
  async untilWatched(count: number): Promise<void> {
    await waitFor(async () => (await this.frr.countBfdUp()) === count, `BFD with ${count} nodes`, 30_000)
  }

  async untilPaths(count: number): Promise<void> {
    await waitFor(async () => (await this.paths()).length === count, `${count} paths`, 30_000)
  }

  /**
   * Runs `body` while a client sends requests. Returns the failed requests and the changes of the router's kernel
   * route.
   */
  async watch(t: TestContext, body: () => Promise<void>) {
    const changes: { readonly at: number; readonly line: string }[] = []
    const monitor = this.lab.router.start(['ip', '-4', 'monitor', 'route'])
    createInterface({ input: monitor.stdout! }).on('line', line => changes.push({ at: now(), line }))
    const probe = new Probe(this.lab.client, `http://${PREFIX.split('/')[0]}/`, 5, REQUEST_TIMEOUT_MS)
    const flows = (since: number) => waitFor(() => probe.responsesSince(since).length >= 50, 'responses to requests')
    try {
      await flows(0)
      await body()
      await flows(now())
    } finally {
      monitor.kill('SIGKILL')
      await probe.stop()
    }
    const failed = probe.attempts.filter(({ error }) => error !== undefined)
    t.diagnostic(`${probe.attempts.length} requests, ${failed.length} of them failed`)
    return { changes, failed }
  }
}

describe('BGP graceful restart', { skip }, () => {
  let scene: Scene
  before(async () => {
    // A restart ends BFD too. FRR must treat that as a failure of the control plane only (RFC 5882 section 4.3).
    const bfd = (neighbor: string) =>
      `${neighbor} bfd\n${neighbor} bfd profile fast\n${neighbor} bfd check-control-plane-failure\n`
    scene = await Scene.set({ name: 'bgpgr' }, 'bfdProfile: fast\n  enableGracefulRestart: true', bfd)
  })
  after(() => scene?.end())

  const established = async () => {
    const { address } = scene.lab.node('node1')
    const text = await scene.frr.ask(`show bgp neighbors ${address}`)
    return { up: /BGP state = Established/.test(text), times: Number(text.match(/established (\d+); dropped/)?.[1]) }
  }

  for (const signal of ['SIGKILL', 'SIGTERM'] as const)
    test(`after ${signal} and a restart the router has kept all routes, and no request has failed`, async t => {
      const { lab } = scene
      const { times } = await established()
      const { changes, failed } = await scene.watch(t, async () => {
        if (signal === 'SIGKILL') process.kill(lab.pid('speaker-node1')!, signal)
        else await lab.stopSpeaker('node1')
        await waitFor(async () => !(await established()).up, 'the router to notice')
        await waitFor(() => lab.pid('speaker-node1') === undefined, 'the end of the process')
        await scene.untilWatched(2)
        assert.equal((await scene.paths()).length, 3)
        await lab.restartSpeaker('node1')
        await waitFor(async () => (await established()).times === times + 1, 'the session to come back', 30_000)
        const stale = async () => /\bstale\b/i.test(await scene.frr.ask(`show bgp ipv4 unicast ${PREFIX}`))
        await waitFor(async () => !(await stale()), 'the routes to be confirmed')
      })
      assert.deepEqual(changes, [])
      assert.deepEqual(failed, [])
      assert.equal((await scene.paths()).length, 3)
    })
})

describe('--bgp-shutdown-grace', { skip }, () => {
  let scene: Scene
  before(async () => {
    // Without BFD, because the router would name its end as the reason instead of the notification.
    scene = await Scene.set({ name: 'bgpgrace', speakerFlags: ['--bgp-shutdown-grace=8s'] }, '', () => '')
  })
  after(() => scene?.end())

  // When the router rehashes its flows, an open connection may reach another node, which has no state for it and breaks
  // it.
  test('routers stop using the node before its session ends, and only connections open just then fail', async t => {
    const { lab, frr } = scene
    const { address } = lab.node('node1')
    const { changes, failed } = await scene.watch(t, async () => {
      process.kill(lab.pid('speaker-node1')!, 'SIGTERM') // stopSpeaker would kill it before the grace period ends
      await scene.untilPaths(2)
      const path = await frr.ask(`show bgp ipv4 unicast ${PREFIX}`)
      assert.match(
        path,
        /graceful-shutdown/,
        'the router must leave the node because of the community, not because of a withdrawal',
      )
      assert.match(await frr.ask(`show bgp neighbors ${address}`), /BGP state = Established/)
      assert.deepEqual(await scene.paths(), ['node2', 'node3'])
      await waitFor(() => lab.pid('speaker-node1') === undefined, 'the end of the process')
      const ended = async () =>
        /Notification received \(Cease\/Administrative Shutdown\)/.test(await frr.ask(`show bgp neighbors ${address}`))
      await waitFor(ended, 'the Administrative Shutdown notification')
      await lab.restartSpeaker('node1')
      await scene.untilPaths(3)
    })
    const wasOpen = ({ sent, ended }: Attempt) => changes.some(({ at }) => sent <= at && at - ended < 1000)
    assert.deepEqual(
      failed.filter(attempt => !wasOpen(attempt)),
      [],
    )
  })
})

/** Milliseconds since 1970 with fractions, like the times of the probe. */
function now(): number {
  return performance.timeOrigin + performance.now()
}

// BFD with FRR's bfdd: states, timers and diagnostics of both implementations.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { createSocket, type Socket } from 'node:dgram'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, describe, test } from 'node:test'
import { LinuxLiveness } from '../../src/adapters/linux/index.ts'
import { systemClock } from '../../src/adapters/system/clock.ts'
import { bfdWorkerUrl } from '../../src/apps/speaker/bfd-worker-url.ts'
import type { BfdProfile } from '../../src/core/config/index.ts'
import { parseAddress } from '../../src/core/ip/index.ts'
import { waitFor } from '../../src/lab/wait.ts'
import { type LivenessChange, type LivenessTarget, type LivenessWatch, silent } from '../../src/ports/index.ts'
import { FakeLog } from '../../src/testing/system/fake-log.ts'
import { FakeMetrics } from '../../src/testing/system/fake-metrics.ts'
import { RELEASES } from '../framework/routers/frr-releases.ts'
import { whyNoRoot } from '../framework/skip.ts'
import { capture } from '../framework/traffic/capture.ts'
import { underLoad } from './bfd-load.ts'
import { addNamespace, becomeNode, cable, type Frr, ip, router, tearDown } from './bfd-segment.ts'

const options = { skip: whyNoRoot() ?? false }

const FAST = { name: 'fast', receiveIntervalMs: 50, transmitIntervalMs: 50, echoMode: false, passiveMode: false }
const FRR_FAST = ['profile fast', 'receive-interval 50', 'transmit-interval 50', 'exit']
const DETECTION_MS = 150

const metrics = new FakeMetrics()
const liveness = new LinuxLiveness({ worker: bfdWorkerUrl, log: silent, metrics, clock: systemClock })
let near: string
let beyond: string
let frr: Frr
let far: Frr

before(() => {
  if (options.skip) return
  becomeNode()
  near = addNamespace('frr')
  beyond = addNamespace('far')
  cable('eth0', near, 1)
  cable('far0', beyond, 2, near)
  for (const setting of ['net.ipv4.ip_forward=1', 'net.ipv6.conf.all.forwarding=1'])
    ip('netns exec', near, 'sysctl -qw', setting)
  ip('route add 10.77.2.0/24 via 10.77.1.2')
  ip('-n', beyond, 'route add 10.77.1.0/24 via 10.77.2.1')
  liveness.start()
})

after(async () => {
  if (options.skip) return
  await liveness.stop()
  await tearDown()
})

/** Runs both routers with the FRR of that directory, for the tests of one suite. */
function withRouters(root: string): void {
  before(async () => {
    frr = await router(near, root)
    far = await router(beyond, root)
    for (const each of [frr, far]) await each.configure(...FRR_FAST)
  })
  after(async () => {
    for (const each of [frr, far]) await each.stop()
  })
}

class WatchedSession {
  readonly changes: (LivenessChange & { at: number })[] = []
  readonly watch: LivenessWatch

  constructor(target: Partial<LivenessTarget> & { peer: LivenessTarget['peer'] }, profile: BfdProfile = FAST) {
    this.watch = liveness.watch({ multihop: false, ...target }, profile, change => {
      this.changes.push({ ...change, at: performance.now() })
    })
  }

  reaches(state: LivenessChange['state'], from = 0): Promise<LivenessChange & { at: number }> {
    return waitFor(() => this.changes.slice(from).find(change => change.state === state), `state ${state}`)
  }

  /** The cause of each failure of the session. */
  get failures(): string[] {
    const failures = this.changes.filter(({ before: was }) => was === 'up')
    return failures.map(({ cause, remoteDiagnostic }) => `${cause}, remote diagnostic ${remoteDiagnostic}`)
  }

  status() {
    return liveness.sessions().find(({ discriminator }) => discriminator !== 0)!
  }
}

const address = (text: string) => parseAddress(text)!
const IPV4 = { peer: address('10.77.1.2') }

/** Runs the test with a session that is up on both sides, and removes it afterwards. */
async function withSession(
  setup: { target?: LivenessTarget; profile?: BfdProfile; frr?: Frr; peer?: string; lines?: string[] },
  body: (session: WatchedSession, peer: string, other: Frr) => Promise<void>,
): Promise<void> {
  const other = setup.frr ?? frr
  const peer = setup.peer ?? 'peer 10.77.1.1'
  await other.configure(peer, ...(setup.lines ?? ['profile fast']), 'no shutdown')
  const session = new WatchedSession(setup.target ?? { ...IPV4, multihop: false }, setup.profile)
  try {
    await session.reaches('up')
    await waitFor(async () => (await other.peer(peer.split(' ')[1]!))?.status === 'up', 'FRR to see it up')
    await body(session, peer, other)
  } finally {
    session.watch.close()
    await other.configure(`no ${peer}`)
  }
}

for (const [release, root] of RELEASES)
  describe(release, options, () => {
    withRouters(root)

    test('the session comes up over IPv4, and goes down within the detection time after bfdd was killed', async () => {
      await withSession({}, async session => {
        await waitFor(() => session.status().detectionTimeMs === DETECTION_MS, 'the negotiated interval')
        assert.deepEqual(session.failures, [])
        const killedAt = performance.now()
        await frr.killBfdd()
        const down = await session.reaches('down')
        const tookMs = down.at - killedAt
        assert.equal(down.cause, 'detectionTimeExpired')
        assert.equal(down.diagnostic, 1)
        assert.ok(tookMs > DETECTION_MS / 2, `after ${tookMs} ms`) // the upper bound is measured in bench/bgp-path.ts
        await frr.startBfdd()
        await frr.configure(...FRR_FAST)
      })
    })

    test('an administrative shutdown of FRR is reported as AdminDown, and the session comes up again', async () => {
      await withSession({}, async session => {
        await frr.configure('peer 10.77.1.1', 'shutdown')
        const down = await session.reaches('down')
        assert.equal(down.cause, 'neighborAdminDown')
        assert.equal(down.diagnostic, 3)
        await frr.configure('peer 10.77.1.1', 'no shutdown')
        await session.reaches('up', session.changes.indexOf(down) + 1)
      })
    })

    test('closing a session sends AdminDown to FRR', async () => {
      await withSession({}, async session => {
        session.watch.close()
        const peer = await waitFor(async () => {
          const found = await frr.peer('10.77.1.1')
          return found?.status === 'down' && found
        }, 'FRR to see it down')
        assert.equal(peer['remote-diagnostic'], 'administratively down')
      })
    })

    test('changed intervals are negotiated by a poll sequence while the session stays up', async () => {
      await withSession({}, async session => {
        const untilInterval = (ms: number) =>
          waitFor(() => session.status().transmitIntervalMs === ms, `an interval of ${ms} ms`)
        await untilInterval(50)
        session.watch.change({ ...FAST, transmitIntervalMs: 200, receiveIntervalMs: 120 })
        await untilInterval(200) // an increase is applied when FRR has answered with the final bit
        const seen = (await frr.peer('10.77.1.1'))!
        assert.equal(seen['remote-transmit-interval'], 200)
        assert.equal(seen['remote-receive-interval'], 120)
        await frr.configure('profile fast', 'transmit-interval 300')
        await waitFor(() => session.status().detectionTimeMs === 900, 'a detection time of 900 ms')
        const isPoll = 'udp[9] & 0x20'
        const polls = await capture(`src 10.77.1.2 and ${isPoll} != 0`)
        const others = await capture(`src 10.77.1.2 and ${isPoll} == 0`)
        await frr.configure('profile fast', 'transmit-interval 50')
        await waitFor(() => session.status().detectionTimeMs === 360, 'a detection time of 360 ms')
        await waitFor(() => polls.lines.length > 0, 'a poll from FRR')
        const before = others.lines.length
        await waitFor(() => others.lines.length > before + 5, 'packets without the poll bit')
        for (const one of [polls, others]) one.end()
        assert.deepEqual(session.failures, [])
      })
    })

    test('the passive side waits for a packet from FRR', async () => {
      const session = new WatchedSession(IPV4, { ...FAST, passiveMode: true })
      try {
        const status = await waitFor(() => liveness.sessions()[0], 'the first report')
        assert.equal(status.controlOutput, 0)
        await waitFor(() => liveness.sessions()[0] !== status, 'two more reports')
        assert.equal(session.status().controlOutput, 0)
        await frr.configure('peer 10.77.1.1', 'profile fast', 'no shutdown')
        await session.reaches('up')
      } finally {
        session.watch.close()
        await frr.configure('no peer 10.77.1.1')
      }
    })

    test('FRR answers as the passive side', async () => {
      await withSession({ lines: ['passive-mode', 'receive-interval 50', 'transmit-interval 50'] }, async session => {
        assert.deepEqual(session.failures, [])
      })
    })

    test('two passive sides send nothing until one becomes active', async () => {
      await frr.configure('peer 10.77.1.1', 'profile fast', 'passive-mode', 'no shutdown')
      const session = new WatchedSession(IPV4, { ...FAST, passiveMode: true })
      try {
        const first = await waitFor(() => liveness.sessions()[0], 'the first report')
        await waitFor(() => liveness.sessions()[0] !== first, 'two more reports')
        assert.deepEqual([session.status().controlInput, session.status().controlOutput], [0, 0])
        assert.deepEqual(session.changes, [])
        session.watch.change(FAST)
        await session.reaches('up')
      } finally {
        session.watch.close()
        await frr.configure('no peer 10.77.1.1')
      }
    })

    test('FRR returns our echo packets', async () => {
      await withSession({ profile: { ...FAST, echoMode: true, echoIntervalMs: 20 } }, async session => {
        await waitFor(() => session.status().echoInput > 20, 'echo packets to come back')
        ip('netns exec', frr.namespace, 'sysctl -qw net.ipv4.ip_forward=0') // control packets still arrive
        const down = await session.reaches('down')
        ip('netns exec', frr.namespace, 'sysctl -qw net.ipv4.ip_forward=1')
        assert.equal(down.cause, 'echoFailed')
        await session.reaches('up', session.changes.indexOf(down) + 1)
      })
    })

    test('a node with IP forwarding returns the echo packets of FRR', async () => {
      execFileSync('sysctl', ['-qw', 'net.ipv4.conf.all.forwarding=0'])
      await withSession({}, async (_, peer) => {
        assert.equal((await frr.peer('10.77.1.1'))!['remote-echo-receive-interval'], 0, peer)
      })
      execFileSync('sysctl', ['-qw', 'net.ipv4.conf.all.forwarding=1'])
      await withSession({ lines: ['echo-mode', 'receive-interval 50', 'transmit-interval 50'] }, async session => {
        await waitFor(
          async () => (await frr.counters('10.77.1.1'))['echo-packet-input'] > 20,
          'FRR to count echo packets',
        )
        assert.deepEqual(session.failures, [])
      })
    })

    test('the session comes up over IPv6', async () => {
      const target = { peer: address('fd77:1::2'), multihop: false }
      await withSession({ target, peer: 'peer fd77:1::1 local-address fd77:1::2' }, async session => {
        await waitFor(() => session.status().detectionTimeMs === DETECTION_MS, 'the negotiated interval')
        assert.deepEqual(session.failures, [])
      })
    })

    test('the session comes up between link-local addresses, bound to the interface', async () => {
      const theirs = linkLocal(frr.namespace)
      const target = { peer: address(theirs), multihop: false, interface: 'eth0' }
      ip('link add decoy0 type veth peer name decoy1')
      for (const end of ['decoy0', 'decoy1']) ip('link set', end, 'up')
      ip('-6 route add fe80::/64 dev decoy0 metric 1') // packets would go there if the socket were not bound
      await withSession(
        { target, peer: `peer ${linkLocal()} local-address ${theirs} interface eth0` },
        async session => {
          assert.equal(session.status().interface, 'eth0')
        },
      ).finally(() => ip('link delete decoy0'))
    })

    test('a multihop session comes up through a router', async () => {
      const target = { peer: address('10.77.2.2'), local: address('10.77.1.1'), multihop: true }
      const peer = 'peer 10.77.1.1 multihop local-address 10.77.2.2'
      await withSession({ target, frr: far, peer }, async session => {
        await waitFor(() => session.status().detectionTimeMs === DETECTION_MS, 'the negotiated interval')
        assert.deepEqual(session.failures, [])
      })
    })

    test('a multihop session refuses packets from too many hops away', async () => {
      const peer = 'peer 10.77.1.1 multihop local-address 10.77.2.2'
      await far.configure(peer, 'profile fast', 'no shutdown')
      ip(
        'netns exec',
        frr.namespace,
        'nft add table ip far { chain c { type filter hook forward priority 0; ip saddr 10.77.2.2 ip ttl set 200; }; }',
      )
      const session = new WatchedSession({ peer: address('10.77.2.2'), local: address('10.77.1.1'), multihop: true })
      try {
        const refused = () => (metrics.series.get('metallb_bfd_packets_discarded_total{reason="TTL"}') ?? 0) > 2
        await waitFor(refused, 'packets to be refused')
        assert.deepEqual(session.changes, [])
        session.watch.change({ ...FAST, minimumTtl: 199 })
        await session.reaches('up')
      } finally {
        session.watch.close()
        ip('netns exec', frr.namespace, 'nft delete table ip far')
        await far.configure(`no ${peer}`)
      }
    })
  })

/** These test our side only, so one release is enough. */
describe('the BFD thread', options, () => {
  withRouters('/')

  test('a session that replaces another is not disturbed by its AdminDown packets', async () => {
    await withSession({}, async session => {
      session.watch.close()
      const next = new WatchedSession(IPV4)
      try {
        await next.reaches('up')
        await waitFor(() => next.status().controlInput > 80, 'packets for longer than AdminDown is sent')
        assert.deepEqual(next.failures, [])
      } finally {
        next.watch.close()
      }
    })
  })

  test('two watchers of one target share the session', async () => {
    await withSession({}, async session => {
      const second = new WatchedSession(IPV4)
      assert.equal(second.watch.state, 'up')
      assert.equal(liveness.sessions().length, 1)
      second.watch.close()
      await frr.configure('peer 10.77.1.1', 'shutdown')
      await session.reaches('down')
      assert.deepEqual(second.changes, [])
    })
  })

  // Needs --single-threaded-gc, as in the image (see tools/test/run-tests.ts): V8's helper threads would delay the
  // real-time thread.
  test('the session stays up while every core and the main thread are busy for 30 s', async () => {
    await withSession({}, async session => {
      await waitFor(() => session.status().detectionTimeMs === DETECTION_MS, 'the negotiated interval')
      await underLoad(30)
      assert.deepEqual(
        session.changes.filter(({ before: was }) => was === 'up'),
        [],
      )
      assert.equal((await frr.counters('10.77.1.1'))['session-down'], 0)
    })
  })

  test('another daemon on the port is logged, and the session comes up after it has ended', async () => {
    const log = new FakeLog()
    const other = await waitFor(() => udpOn(3784), 'the port to be free')
    const second = new LinuxLiveness({ worker: bfdWorkerUrl, log, metrics, clock: systemClock })
    other.unref()
    second.start()
    try {
      await frr.configure('peer 10.77.1.1', 'profile fast', 'no shutdown')
      const watch = second.watch({ ...IPV4, multihop: false }, FAST, () => {})
      await waitFor(
        () => log.lines.some(({ fields }) => /3784.*another BFD daemon/.test(String(fields.msg))),
        'the log line',
      )
      other.close()
      await waitFor(() => watch.state === 'up', 'up')
    } finally {
      await second.stop()
    }
    await waitFor(async () => (await frr.peer('10.77.1.1'))?.status === 'down', 'FRR to see it down')
    await frr.configure('no peer 10.77.1.1')
  })

  test('after a crash the BFD thread is restarted with its sessions', async () => {
    const deaths = mkdtempSync(join(tmpdir(), 'bfd-'))
    writeFileSync(join(deaths, 'one'), '')
    process.env.DYING_WORKER = deaths
    const log = new FakeLog()
    const worker = new URL('./dying-bfd-worker.ts', import.meta.url)
    const second = new LinuxLiveness({ worker, log, metrics, clock: systemClock })
    await frr.configure('peer 10.77.1.1', 'profile fast', 'no shutdown')
    second.start()
    try {
      const watch = second.watch({ ...IPV4, multihop: false }, FAST, () => {})
      await waitFor(() => watch.state === 'up', 'up')
      assert.ok(log.lines.some(({ fields }) => fields.error === 'died on purpose'))
    } finally {
      await second.stop()
    }
    rmSync(deaths, { recursive: true })
    await frr.configure('no peer 10.77.1.1')
  })
})

/** Undefined if the port is in use, because sessions of the previous test may still be closing. */
async function udpOn(port: number): Promise<Socket | undefined> {
  const socket = createSocket('udp4')
  const bound = await new Promise<boolean>(resolve => {
    socket.once('error', () => resolve(false))
    socket.bind(port, () => resolve(true))
  })
  if (bound) return socket
  socket.close()
  return undefined
}

function linkLocal(namespace?: string): string {
  const where = namespace === undefined ? [] : ['-n', namespace]
  const out = execFileSync('ip', [...where, '-j', '-6', 'addr', 'show', 'eth0', 'scope', 'link'], { encoding: 'utf8' })
  // Interfaces without such an address are empty objects.
  const links = JSON.parse(out) as { addr_info?: { local?: string }[] }[]
  return links.flatMap(({ addr_info: addresses = [] }) => addresses).find(({ local }) => local !== undefined)!.local!
}

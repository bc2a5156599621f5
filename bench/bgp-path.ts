// Measures how long a router uses a failed node, with BFD at 50 ms × 3. The lab has three nodes and a client behind a
// router with FRR or BIRD. The link of a node is cut. The time begins when the switch's kernel reports that. Measured
// are: - the time until the node's route is removed from the router's kernel. Target: 150 ms. - the same time from the
// node's last BFD packet. 150 ms of it are the detection time, the rest is the router's processing. - the time until
// the client sent the last request that was lost. Needs root, FRR and BIRD. Run: npm run bench -- bgp-path [RUNS]

import { mkdirSync, writeFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { table } from '../src/adapters/system/terminal.ts'
import { Host, type Lab, Probe, startLab, waitFor } from '../src/lab/index.ts'
import { podsReady } from '../test/framework/lab/harness.ts'
import { bgpGuide, birdConfig, frrConfig, prepareRouter } from '../test/framework/routers/bgp-router.ts'
import { Bird } from '../test/framework/routers/bird.ts'
import { Frr } from '../test/framework/routers/frr.ts'
import { podYaml, serviceYaml } from '../test/framework/workloads/index.ts'

const TARGET_MS = 150
const ADDRESS = '203.0.113.0'
const FAILED_NODE = 'node3'
/** The pods run on the other nodes, so that no request is lost because of a missing pod. */
const PODS = ['web-1', 'web-2']
/** The interval between requests of the client. */
const EVERY_MS = 4
const PATIENCE_MS = 900
const runs = Number(process.argv[2] ?? 20)

/** Milliseconds. */
interface Outcome {
  /** From the failure to the removal of the node from the route. */
  readonly route: number
  /** From the node's last BFD packet to the same removal. */
  readonly sinceLastPacket: number
  /** From the failure to the last request that was not answered. */
  readonly lastLostRequest: number
}

/** By default zebra delays routes by 10 ms. The delays of bgpd, 10 and 50 ms, cannot be changed. */
const NO_DELAY = 'zebra work-queue 0'
const outcomes: Record<string, readonly Outcome[]> = {
  BIRD: await measure(50, async lab => {
    const bird = new Bird({ netns: lab.router.netns, config: birdConfig(lab) })
    await bird.start()
    return { router: bird, bfdUp: async () => upIn(await bird.ask('show', 'bfd', 'sessions'), / Up /g) }
  }),
  FRR: await measure(50, withFrr(50)),
  'FRR, zebra without delay': await measure(50, withFrr(50, NO_DELAY)),
  'FRR, zebra without delay, 25 ms × 3': await measure(25, withFrr(25, NO_DELAY)),
}
report()

function withFrr(bfdIntervalMs: number, zebra?: string) {
  return async (lab: Lab): Promise<RouterWithBfd> => {
    const { netns } = lab.router
    const frr = new Frr({ netns, config: frrConfig(lab), forwards: true, bfdIntervalMs, ...(zebra && { zebra }) })
    await frr.start()
    return { router: frr, bfdUp: async () => upIn(await frr.ask('show bfd peers'), /Status: up/g) }
  }
}

interface RouterWithBfd {
  readonly router: Frr | Bird
  /** Whether BFD is up with every node. */
  readonly bfdUp: () => Promise<boolean>
}

async function measure(intervalMs: number, start: (lab: Lab) => Promise<RouterWithBfd>): Promise<Outcome[]> {
  const lab = await startLab({ name: 'benchpath', notReadyAfterMs: 1000, log: line => console.log(line) })
  const seen: Outcome[] = []
  try {
    await prepareRouter(lab)
    const { router, bfdUp } = await start(lab)
    const pods = PODS.map((pod, i) => podYaml(pod, 'web', `node${i + 1}`)).join('')
    await lab.apply(bgpGuide(intervalMs) + pods + serviceYaml('web', 'web'))
    await podsReady(lab, PODS)
    try {
      for (let run = 0; run < runs; run++) {
        await waitFor(async () => (await paths(lab)) === 3 && (await bfdUp()), 'three paths with BFD', 30_000)
        seen.push(await failNode(lab))
        await lab.heal()
      }
    } finally {
      await router.stop()
    }
  } finally {
    await lab.close()
  }
  return seen
}

async function failNode(lab: Lab): Promise<Outcome> {
  const { address } = lab.node(FAILED_NODE)
  const bfd = ['udp', 'dst', 'port', '3784', 'and', 'src', address]
  const packets = linesOf(lab.router, ['tcpdump', '-i', 'eth0', '-nnl', '--immediate-mode', ...bfd])
  const routes = linesOf(lab.router, ['ip', 'monitor', 'route'])
  const links = linesOf(new Host({ ...lab.client, name: 'switch', netns: lab.netns('switch') }), [
    'ip',
    'monitor',
    'link',
  ])
  const probe = new Probe(lab.client, `http://${ADDRESS}/`, EVERY_MS, PATIENCE_MS)
  try {
    await waitFor(() => probe.responsesSince(0).length >= 100 && packets.at.length >= 10, 'traffic')
    const before = now()
    await lab.cut(FAILED_NODE)
    const failed = await waitFor(() => links.at.find(at => at > before), 'the switch to report the link failure')
    await waitFor(async () => (await paths(lab)) === 2, 'the path to be removed')
    const removed = await waitFor(() => routes.at.find(at => at > failed), 'the router to report the removal')
    await waitFor(() => probe.responsesSince(removed + PATIENCE_MS).length >= 100, 'responses to the client')
    const lost = probe.attempts.filter(({ error, sent }) => error !== undefined && sent > failed)
    const last = packets.at.findLast(at => at < removed)!
    return {
      route: removed - failed,
      sinceLastPacket: removed - last,
      lastLostRequest: Math.max(0, ...lost.map(({ sent }) => sent - failed)),
    }
  } finally {
    packets.stop()
    routes.stop()
    links.stop()
    await probe.stop()
  }
}

/** Runs a command on the host and records when it prints each line, in milliseconds since 1970. */
function linesOf(host: Host, argv: readonly string[]): { readonly at: readonly number[]; readonly stop: () => void } {
  const at: number[] = []
  const child = host.start(argv)
  createInterface({ input: child.stdout! }).on('line', () => at.push(now()))
  return { at, stop: () => void child.kill('SIGKILL') }
}

async function paths(lab: Lab): Promise<number> {
  const { stdout } = await lab.router.exec(['ip', 'route', 'show', `${ADDRESS}/32`])
  return stdout.match(/via /g)?.length ?? 0
}

function upIn(text: string, up: RegExp): boolean {
  return text.match(up)?.length === 3
}

function now(): number {
  return performance.timeOrigin + performance.now()
}

function report(): void {
  const titles = {
    route: 'route removed from the kernel',
    sinceLastPacket: 'the same since the last BFD packet',
    lastLostRequest: 'last lost request',
  }
  const rows = Object.entries(outcomes).flatMap(([router, seen]) =>
    Object.entries(titles).map(([key, title]) => {
      const values = seen.map(one => one[key as keyof Outcome]).sort((a, b) => a - b)
      const at = (share: number) => values[Math.min(values.length - 1, Math.floor(share * values.length))]!.toFixed(0)
      return [`${router}: ${title}, ms`, at(0), at(0.5), at(0.99), at(1), key === 'route' ? `< ${TARGET_MS}` : '']
    }),
  )
  console.log(table([['', 'min', 'p50', 'p99', 'max', 'target'], ...rows]))
  const met = Object.values(outcomes).every(seen => seen.every(({ route }) => route < TARGET_MS))
  const dir = new URL('./results/', import.meta.url)
  mkdirSync(dir, { recursive: true })
  writeFileSync(new URL('bgp-path.json', dir), `${JSON.stringify({ met, runs, outcomes }, null, 2)}\n`)
  if (!met) process.exitCode = 1
}

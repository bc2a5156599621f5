// From a change of a Service to the route in a router's kernel, in each mode of METALLB_BGP_TYPE: a lab with one node,
// and a router with BIRD, which uses a route as soon as it has it. The Service has an address and loses it, again and
// again; the time begins when the API server is asked for that. In frr-k8s mode the FRRConfiguration tells the
// speaker's part from that of frr-k8s. Targets: FRR mode under 300 ms (p50); in frr-k8s mode the speaker takes no
// longer than in native mode. Needs root, FRR, BIRD and frr-k8s. Run: npm run bench -- bgp-modes [CHANGES [MODE …]]
import { mkdirSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { createInterface } from 'node:readline'
import { Informers } from '../src/adapters/kube/index.ts'
import { systemClock as clock } from '../src/adapters/system/clock.ts'
import { systemRandom as random } from '../src/adapters/system/random.ts'
import { table } from '../src/adapters/system/terminal.ts'
import { frrConfigurations } from '../src/api/index.ts'
import { services } from '../src/api/kubernetes/index.ts'
import { type Lab, type LabOptions, netnsOf, startLab, waitFor } from '../src/lab/index.ts'
import { silent } from '../src/ports/index.ts'
import { addressOf } from '../test/framework/lab/harness.ts'
import { BGP_GUIDE, birdConfig, prepareRouter, serveWeb } from '../test/framework/routers/bgp-router.ts'
import { Bird } from '../test/framework/routers/bird.ts'
import { FrrPod } from '../test/framework/routers/frr-pod.ts'
import { FrrK8sDaemon, frrK8sCrds } from './frr-k8s-daemon.ts'

const NAME = 'benchmodes'
const FRR_TARGET_MS = 300
const MODES = { native: nativeMode, frr: frrMode, 'frr-k8s': frrK8sMode }
type Mode = keyof typeof MODES

const [count = 40, ...wanted] = process.argv.slice(2)
const changes = Number(count)

/** Milliseconds. */
interface Outcome {
  readonly kind: 'announced' | 'withdrawn'
  readonly route: number
  /** Until the FRRConfiguration was written, in frr-k8s mode. */
  readonly written?: number
}

const outcomes: Partial<Record<Mode, readonly Outcome[]>> = {}
for (const mode of Object.keys(MODES) as Mode[])
  if (wanted.length === 0 || wanted.includes(mode)) outcomes[mode] = await MODES[mode]()
report()

function nativeMode(): Promise<Outcome[]> {
  return campaign({}, async () => async () => {}, changes)
}

async function frrMode(): Promise<Outcome[]> {
  const pod = new FrrPod(netnsOf(NAME, 'node1'))
  const start = async () => {
    await pod.start()
    return () => pod.stop()
  }
  return campaign({ speakerEnv: pod.speakerEnv }, start, changes)
}

/** Each change takes frr-k8s seconds. */
async function frrK8sMode(): Promise<Outcome[]> {
  const start = async (lab: Lab) => {
    const daemon = new FrrK8sDaemon(lab, 'node1')
    await daemon.start()
    return () => daemon.stop()
  }
  const options = { speakerEnv: { METALLB_BGP_TYPE: 'frr-k8s' }, manifests: frrK8sCrds() }
  return campaign(options, start, Math.ceil(changes / 4))
}

/** `start` starts what the mode needs on the node, and answers what ends it. */
async function campaign(
  options: LabOptions,
  start: (lab: Lab) => Promise<() => Promise<void>>,
  count: number,
): Promise<Outcome[]> {
  const lab = await startLab({ name: NAME, nodes: 1, log: line => console.log(line), ...options })
  const ends: (() => Promise<void> | void)[] = [() => lab.close()]
  try {
    await prepareRouter(lab)
    const bird = new Bird({ netns: lab.router.netns, config: birdConfig(lab, { bfd: false }) })
    await bird.start()
    ends.unshift(() => bird.stop())
    ends.unshift(await start(lab))
    await serveWeb(lab, BGP_GUIDE.replace(/^ *bfdProfile: .*\n/m, ''), ['one'])
    const address = await addressOf(lab)
    const routes = routesOf(lab, address)
    ends.unshift(() => routes.stop())
    const writes = await writesOf(lab)
    ends.unshift(() => writes.stop())
    await waitFor(
      async () => (await lab.router.exec(['ip', 'route', 'show', address])).stdout !== '',
      'a route',
      60_000,
    )
    const seen: Outcome[] = []
    for (let n = 0; n < count; n++) {
      await new Promise(resolve => setTimeout(resolve, 1000 + 200 * Math.random())) // a change after quiet
      const kind = n % 2 === 0 ? 'withdrawn' : 'announced'
      const begin = now()
      const body = { spec: { type: kind === 'announced' ? 'LoadBalancer' : 'ClusterIP' } }
      await lab.kube.patch(services, { namespace: 'default', name: 'web' }, { type: 'merge', body })
      const route = await waitFor(() => routes[kind].find(at => at > begin), `the route to be ${kind}`, 60_000)
      const written = writes.at.find(at => at > begin)
      seen.push({ kind, route: route - begin, ...(written && { written: written - begin }) })
    }
    return seen
  } finally {
    for (const end of ends) await end()
  }
}

/** When the router's kernel has told of the address, milliseconds since 1970. */
function routesOf({ router }: Lab, address: string) {
  const [announced, withdrawn]: [number[], number[]] = [[], []]
  const child = router.start(['ip', 'monitor', 'route'])
  createInterface({ input: child.stdout! }).on('line', line => {
    if (line.startsWith(`${address} `)) announced.push(now())
    if (line.startsWith(`Deleted ${address} `)) withdrawn.push(now())
  })
  return { announced, withdrawn, stop: () => void child.kill('SIGKILL') }
}

/** When the FRRConfiguration was written. */
async function writesOf({ kube }: Lab) {
  const at: number[] = []
  const informers = new Informers({ client: kube, clock, random, log: silent })
  informers.of(frrConfigurations).subscribe(() => at.push(now()))
  informers.start()
  return { at, stop: () => informers.stop() }
}

function now(): number {
  return performance.timeOrigin + performance.now()
}

function report(): void {
  const spoken: readonly [string, readonly number[]][] = Object.entries(outcomes).flatMap(([mode, seen]) => {
    const own = seen.flatMap(({ written }) => written ?? [])
    const rest = seen.flatMap(({ route, written }) => (written === undefined ? [] : route - written))
    const of = (kind: Outcome['kind']) => seen.filter(one => one.kind === kind).map(({ route }) => route)
    const rows: [string, number[]][] = [
      [`${mode}: announced`, of('announced')],
      [`${mode}: withdrawn`, of('withdrawn')],
    ]
    if (own.length === 0) return rows
    return [
      ...rows,
      ['  the speaker, until the FRRConfiguration is written', own],
      ['  frr-k8s, until the route', rest],
    ]
  })
  const at = (values: readonly number[], share: number) => {
    const sorted = [...values].sort((a, b) => a - b)
    return sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))]!
  }
  const rows = spoken.map(([what, values]) => [what, ...[0, 0.5, 0.9, 1].map(share => at(values, share).toFixed(0))])
  console.log(table([['Service change to route, ms', 'min', 'p50', 'p90', 'max'], ...rows]))
  if (wanted.length > 0) return
  const median = (mode: Mode, field: 'route' | 'written') =>
    at(
      outcomes[mode]!.flatMap(one => one[field] ?? []),
      0.5,
    )
  const met = {
    [`FRR mode under ${FRR_TARGET_MS} ms`]: median('frr', 'route') < FRR_TARGET_MS,
    'the speaker as quick in frr-k8s mode as in native mode': median('frr-k8s', 'written') <= median('native', 'route'),
  }
  for (const [target, isMet] of Object.entries(met)) console.log(`${target}: ${isMet ? 'met' : 'MISSED'}`)
  const dir = new URL('./results/', import.meta.url)
  mkdirSync(dir, { recursive: true })
  const setting = { node: process.version, cores: availableParallelism(), changes }
  writeFileSync(new URL('bgp-modes.json', dir), `${JSON.stringify({ ...setting, met, outcomes }, null, 2)}\n`)
  if (!Object.values(met).every(Boolean)) process.exitCode = 1
}

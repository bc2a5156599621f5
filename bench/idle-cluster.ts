// Measures what an idle node costs on real Kubernetes: three nodes, the manifest with high availability, and many
// layer 2 Services, from 135 seconds after the last change. Needs root, and an otherwise idle machine.
// With --upstream, a second cluster then gets upstream's manifest and the same Services. The target is that our speaker
// and node agent together use at most a tenth more CPU time than upstream's speaker.
// With --ingresses it measures fast endpoint removal instead, without and with the back ends of so many Ingresses.
// Run: npm run bench -- idle-cluster [--services=1000] [--minutes=2] [--threads] [--upstream | --ingresses=N]

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { loadavg } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { table } from '../src/adapters/system/terminal.ts'
import { must, run } from '../src/lab/index.ts'
import { busyboxArchive, metallbArchive, upstreamArchive } from '../test/framework/kubernetes/setup/images.ts'
import { NEWEST_UPSTREAM } from '../test/framework/kubernetes/setup/releases.ts'
import {
  type ClusterOptions,
  onClient,
  planOf,
  removeCluster,
  startCluster,
} from '../test/framework/kubernetes/setup/start.ts'
import { until } from '../test/framework/until.ts'
import { needsUpstream, readUpstream } from '../test/framework/upstream-files.ts'
import {
  ALL_BY_LAYER_2,
  ingressYaml,
  poolYaml,
  serviceYaml,
  WEB_CONTAINER,
  workloadYaml,
} from '../test/framework/workloads/index.ts'
import { difference, memoryOf, pssMiBOf, type ThreadUsage, threadsOf } from './usage.ts'

const { values: given } = parseArgs({
  options: {
    services: { type: 'string', default: '1000' },
    // Go collects garbage every two minutes in an idle program, so a single minute has either all of that or none.
    minutes: { type: 'string', default: '2' },
    threads: { type: 'boolean', default: false },
    ingresses: { type: 'string' },
    upstream: { type: 'boolean', default: false },
  },
})
const CLUSTER: ClusterOptions = { name: 'idle', nodes: 3, proxy: 'nftables' }
const WITH_HIGH_AVAILABILITY = 'deploy/all-in-one/metallb-native-high-availability.yaml'
const WITHOUT_HIGH_AVAILABILITY = 'deploy/all-in-one/metallb-native.yaml'
const POOL = '10.200.0.0/18'
/** A speaker repeats its gratuitous packets for two minutes after it has taken addresses from another one. */
const SETTLE_MS = 135_000
const MAX_RATIO = 1.1
const MINUTE_MS = 60_000
const SLOW_MS = 600_000
const count = Number(given.services)

const CONFIGURATION =
  poolYaml('lan', POOL) + ALL_BY_LAYER_2 + workloadYaml('DaemonSet', 'web', { containers: [WEB_CONTAINER] })
const USED_SERVICES = { 'a request to each Service': () => createServices().then(useServices) }

const kubectlCommand = (args: string) => [...onClient(CLUSTER), 'kubectl', ...args.split(' ')]
const kubectl = (args: string, input = '') => must(kubectlCommand(args), { input, timeoutMs: SLOW_MS })

/** Each installation gets a cluster of its own, so that none finds objects that another has left. */
interface Installation {
  readonly manifest: string
  readonly images: () => Promise<string[]>
  /** A measurement follows each of these. */
  readonly changes: Record<string, () => Promise<unknown>>
}

function ours(): Installation {
  const images = async () => [await metallbArchive()]
  if (given.ingresses === undefined)
    return { manifest: readFileSync(WITH_HIGH_AVAILABILITY, 'utf8'), images, changes: USED_SERVICES }
  return {
    manifest: readFileSync(WITHOUT_HIGH_AVAILABILITY, 'utf8'),
    images,
    changes: {
      '--fast-endpoint-removal': () =>
        Promise.all([createServices(), createIngresses(), enable('fast-endpoint-removal')]),
      '--remove-backend-endpoints': () => enable('remove-backend-endpoints'),
    },
  }
}

function upstream(): Installation {
  const { skip } = needsUpstream()
  if (skip) throw new Error(skip)
  return {
    manifest: readUpstream('metallb-native.yaml', NEWEST_UPSTREAM),
    images: async () => [await upstreamArchive([NEWEST_UPSTREAM]), await busyboxArchive()],
    changes: USED_SERVICES,
  }
}

async function install(manifest: string): Promise<void> {
  await kubectl('apply -f -', manifest)
  await kubectl('rollout status --namespace=metallb-system deployment/controller daemonset/speaker')
  const isConfigured = async () => (await run(kubectlCommand('apply -f -'), { input: CONFIGURATION })).code === 0
  await until(isConfigured, 'the webhook to answer')
  await kubectl('rollout status daemonset/web')
}

/** The last change is the last status object that a speaker writes. */
async function createServices(): Promise<void> {
  await kubectl('create -f -', Array.from({ length: count }, (_, n) => serviceYaml(`idle-${n}`, 'web')).join(''))
  const statuses = () => kubectl('get servicel2statuses --namespace=metallb-system --output=name')
  await until(async () => (await statuses()).trim().split('\n').length >= count, `${count} Services to be announced`)
}

/** A node agent has more to do once its node has had connections, as every node of a real cluster has. */
async function useServices(): Promise<void> {
  const addresses = await kubectl('get services --output=jsonpath={..ingress[0].ip}')
  const urls = addresses.split(' ').map(address => `http://${address}/static`)
  await must([...onClient(CLUSTER), 'ip', 'route', 'replace', POOL, 'dev', 'eth0'])
  await must(
    [...onClient(CLUSTER), 'curl', '--noproxy', '*', '--silent', '--retry', '3', '--retry-all-errors', ...urls],
    { timeoutMs: SLOW_MS },
  )
}

/** Each names two Services. */
async function createIngresses(): Promise<void> {
  const ingress = (n: number) => ingressYaml(`site-${n}`, [`idle-${n % count}`, `idle-${(n + 1) % count}`])
  await kubectl(
    'create --validate=false -f -',
    Array.from({ length: Number(given.ingresses) }, (_, n) => ingress(n)).join(''),
  )
}

/** Applies a component of deploy/ that has a role and a flag for the controller. */
async function enable(component: string): Promise<void> {
  const controller = '--namespace=metallb-system deployment/controller'
  await kubectl(`apply -f deploy/${component}/role/role.yaml -f deploy/${component}/binding.yaml`)
  await kubectl(`patch ${controller} --type=json --patch-file=deploy/${component}/controller.yaml`)
  await kubectl(`rollout status ${controller}`)
}

const isSpeaker = ({ name }: { name: string }) => name.includes('speaker')

/** The processes of MetalLB, found by the control groups of the nodes. */
function daemons(): { name: string; pid: number }[] {
  const found = readdirSync('/proc').flatMap(pid => {
    const program = programOf(procFile(pid, 'cmdline'))
    const node = program && planOf(CLUSTER).nodes.find(({ netns }) => procFile(pid, 'cgroup').includes(`/${netns}/`))
    return node ? [{ name: `${program} on ${node.name}`, pid: Number(pid) }] : []
  })
  const speakers = found.filter(isSpeaker).length
  if (speakers !== CLUSTER.nodes) throw new Error(`${speakers} speakers run on ${CLUSTER.nodes} nodes`)
  return found.sort((a, b) => a.name.localeCompare(b.name))
}

function programOf(commandLine: string): string | undefined {
  const ofUpstream = /^\/(speaker|controller)\0/.exec(commandLine)?.[1]
  if (ofUpstream) return `upstream's ${ofUpstream}`
  if (commandLine.includes('metallb.js\0return-path\0')) return 'node agent'
  return /metallb\.js\0(speaker|controller)\0/.exec(commandLine)?.[1]
}

function procFile(pid: string, name: string): string {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'utf8')
  } catch {
    return '' // not a process, or it has ended
  }
}

async function measureMinute(title: string) {
  const before = daemons().map(daemon => ({ ...daemon, threads: threadsOf(daemon.pid) }))
  await sleep(MINUTE_MS)
  const used = before.map(({ name, pid, threads }) => ({
    name,
    threads: difference(threads, threadsOf(pid)),
    memory: { ...memoryOf(pid), pssMiB: pssMiBOf(pid) },
  }))
  return { title, load: loadavg()[0]!, daemons: used }
}

type Minute = Awaited<ReturnType<typeof measureMinute>>

const total = (threads: readonly ThreadUsage[], key: 'cpuMs' | 'wakeUps') =>
  threads.reduce((sum, thread) => sum + thread[key], 0)

function rowOf(title: string, threads: readonly ThreadUsage[], memory = ''): string[] {
  return [title, total(threads, 'cpuMs').toFixed(0), (total(threads, 'wakeUps') / 60).toFixed(1), memory]
}

function print({ title, load, daemons }: Minute): void {
  const rows = daemons.flatMap(({ name, threads, memory }) => {
    const shown = given.threads ? threads.filter(({ wakeUps }) => wakeUps > 0) : []
    return [
      rowOf(`  ${name}`, threads, [memory.pssMiB, memory.rssMiB, memory.peakMiB].map(Math.round).join(' / ')),
      ...shown.map(thread => rowOf(`    thread ${thread.name}`, [thread])),
    ]
  })
  const header = [`${title}, load ${load.toFixed(1)}`, 'CPU, ms', 'wake-ups a second', 'MiB: PSS / RSS / peak']
  console.log(table([header, ...rows]))
}

async function measure({ manifest, images, changes }: Installation): Promise<Minute[]> {
  const minutes: Minute[] = []
  try {
    console.log(`building the images, starting a cluster and creating ${count} Services`)
    await startCluster(CLUSTER, await images())
    await install(manifest)
    for (const [name, change] of Object.entries(changes)) {
      await change()
      await sleep(SETTLE_MS)
      for (let minute = 1; minute <= Number(given.minutes); minute++) {
        minutes.push(await measureMinute(`minute ${minute} after ${name}`))
        print(minutes.at(-1)!)
      }
    }
  } finally {
    await removeCluster(CLUSTER)
  }
  return minutes
}

/** The mean of one process in one minute. */
function meanCpuMs(minutes: readonly Minute[], program: string): number {
  const processes = minutes.flatMap(({ daemons }) => daemons).filter(({ name }) => name.startsWith(program))
  const threads = processes.flatMap(({ threads }) => threads)
  return total(threads, 'cpuMs') / processes.length
}

for (const signal of ['SIGINT', 'SIGTERM'])
  process.once(signal, () => removeCluster(CLUSTER).finally(() => process.exit(1)))
const minutes: Minute[] = []
for (const installation of given.upstream ? [ours(), upstream()] : [ours()])
  minutes.push(...(await measure(installation)))
const dir = new URL('./results/', import.meta.url)
mkdirSync(dir, { recursive: true })
writeFileSync(new URL('idle-cluster.json', dir), `${JSON.stringify({ services: count, minutes }, null, 2)}\n`)
if (given.upstream) {
  const oursMs = meanCpuMs(minutes, 'speaker') + meanCpuMs(minutes, 'node agent')
  const upstreamMs = meanCpuMs(minutes, "upstream's speaker")
  console.log(`A node needs ${oursMs.toFixed(0)} ms in a minute, and ${upstreamMs.toFixed(0)} ms with upstream.`)
  if (oursMs > MAX_RATIO * upstreamMs) process.exitCode = 1
}

// Measures what an idle node costs on real Kubernetes: three nodes, the manifest with high availability, and many
// layer 2 Services, from 135 seconds after the last change. With --upstream, that program then replaces our speakers
// and node agents, and the target is that both together use at most a tenth more CPU time than it. Needs root.
// With --ingresses it measures fast endpoint removal instead, without and with the back ends of so many Ingresses.
// Run: npm run bench -- idle-cluster [--services=1000] [--minutes=1] [--threads] [--upstream=PROGRAM | --ingresses=N]

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { loadavg } from 'node:os'
import { resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { table } from '../src/adapters/system/terminal.ts'
import { must, run } from '../src/lab/index.ts'
import { metallbArchive } from '../test/framework/kubernetes/setup/images.ts'
import {
  type ClusterOptions,
  onClient,
  planOf,
  removeCluster,
  startCluster,
} from '../test/framework/kubernetes/setup/start.ts'
import { until } from '../test/framework/until.ts'
import {
  ALL_BY_LAYER_2,
  ingressYaml,
  poolYaml,
  serviceYaml,
  WEB_CONTAINER,
  workloadYaml,
} from '../test/framework/workloads/index.ts'
import { difference, memoryOf, pssMiBOf, quiet, type ThreadUsage, threadsOf } from './usage.ts'

const { values: given } = parseArgs({
  options: {
    services: { type: 'string', default: '1000' },
    minutes: { type: 'string', default: '1' },
    threads: { type: 'boolean', default: false },
    ingresses: { type: 'string' },
    upstream: { type: 'string' },
  },
})
const CLUSTER: ClusterOptions = { name: 'idle', nodes: 3, proxy: 'nftables' }
const WITH_HIGH_AVAILABILITY = 'deploy/all-in-one/metallb-native-high-availability.yaml'
const WITHOUT_HIGH_AVAILABILITY = 'deploy/all-in-one/metallb-native.yaml'
const POOL = '10.200.0.0/18'
const UPSTREAM_IN_POD = '/upstream-speaker'
/** A speaker repeats its gratuitous packets for two minutes after it has taken addresses from another one. */
const SETTLE_MS = 135_000
const MAX_RATIO = 1.1
const MINUTE_MS = 60_000
const SLOW_MS = 600_000
const count = Number(given.services)

const CONFIGURATION =
  poolYaml('lan', POOL) + ALL_BY_LAYER_2 + workloadYaml('DaemonSet', 'web', { containers: [WEB_CONTAINER] })

const kubectlCommand = (args: string) => [...onClient(CLUSTER), 'kubectl', ...args.split(' ')]
const kubectl = (args: string, input = '') => must(kubectlCommand(args), { input, timeoutMs: SLOW_MS })

async function install(): Promise<void> {
  await kubectl(`apply -f ${given.ingresses === undefined ? WITH_HIGH_AVAILABILITY : WITHOUT_HIGH_AVAILABILITY}`)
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

/** Upstream's program runs in the Pods of our speakers. It needs permissions that ours does not have. */
async function switchToUpstream(program: string): Promise<void> {
  const mount = { name: 'program', mountPath: UPSTREAM_IN_POD }
  const spec = {
    containers: [{ name: 'speaker', command: [UPSTREAM_IN_POD], volumeMounts: [mount] }],
    volumes: [{ name: 'program', hostPath: { path: resolve(program), type: 'File' } }],
  }
  const patch = JSON.stringify({ spec: { template: { spec } } })
  await kubectl(
    'create clusterrolebinding upstream --clusterrole=cluster-admin --serviceaccount=metallb-system:speaker',
  )
  await kubectl('delete --namespace=metallb-system daemonset/return-path')
  await kubectl(`apply -f ${WITHOUT_HIGH_AVAILABILITY} --selector=component=speaker`)
  await kubectl(`patch --namespace=metallb-system daemonset/speaker --patch=${patch}`)
  await kubectl('rollout status --namespace=metallb-system daemonset/speaker')
  // It writes its events and status objects at a limited rate.
  for (const { pid } of daemons()) await quiet(pid)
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

/** A measurement follows each of these. */
function changes(): Record<string, () => Promise<unknown>> {
  if (given.ingresses !== undefined)
    return {
      '--fast-endpoint-removal': () =>
        Promise.all([createServices(), createIngresses(), enable('fast-endpoint-removal')]),
      '--remove-backend-endpoints': () => enable('remove-backend-endpoints'),
    }
  return {
    'a request to each Service': () => createServices().then(useServices),
    ...(given.upstream !== undefined && { 'the switch to upstream': () => switchToUpstream(given.upstream!) }),
  }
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
  if (commandLine.startsWith(UPSTREAM_IN_POD)) return "upstream's speaker"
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

const total = (threads: readonly ThreadUsage[], key: 'cpuMs' | 'wakeUps') =>
  threads.reduce((sum, thread) => sum + thread[key], 0)

function rowOf(title: string, threads: readonly ThreadUsage[], memory = ''): string[] {
  return [title, total(threads, 'cpuMs').toFixed(0), (total(threads, 'wakeUps') / 60).toFixed(1), memory]
}

function print({ title, load, daemons }: Awaited<ReturnType<typeof measureMinute>>): void {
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

for (const signal of ['SIGINT', 'SIGTERM'])
  process.once(signal, () => removeCluster(CLUSTER).finally(() => process.exit(1)))
const minutes = []
try {
  console.log(`building the images, starting a cluster and creating ${count} Services`)
  await startCluster(CLUSTER, [await metallbArchive()])
  await install()
  for (const [name, change] of Object.entries(changes())) {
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
const dir = new URL('./results/', import.meta.url)
mkdirSync(dir, { recursive: true })
writeFileSync(new URL('idle-cluster.json', dir), `${JSON.stringify({ services: count, minutes }, null, 2)}\n`)
const measured = minutes.flatMap(({ daemons }) => daemons)
function meanCpuMsOf(program: string): number {
  const processes = measured.filter(({ name }) => name.startsWith(program))
  return (
    total(
      processes.flatMap(({ threads }) => threads),
      'cpuMs',
    ) / processes.length
  )
}
if (given.upstream !== undefined) {
  const oursMs = meanCpuMsOf('speaker') + meanCpuMsOf('node agent')
  const upstreamMs = meanCpuMsOf('upstream')
  console.log(`A node needs ${oursMs.toFixed(0)} ms in a minute, and ${upstreamMs.toFixed(0)} ms with upstream.`)
  if (oursMs > MAX_RATIO * upstreamMs) process.exitCode = 1
}

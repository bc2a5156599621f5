// Runs in the network namespace of the API server.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { objectPath } from '../../src/adapters/kube/paths.ts'
import { table } from '../../src/adapters/system/terminal.ts'
import { nodes, pods } from '../../src/api/index.ts'
import { NAMESPACE, speakerPod } from '../../src/lab/cluster/objects.ts'
import { nodeCommand } from '../../src/lab/programs.ts'
import { Cgroup } from '../cgroup.ts'
import { Cluster, UPSTREAM } from '../churn/cluster.ts'
import { install } from '../churn/install.ts'
import { median } from '../churn/report.ts'
import { memoryOf } from '../usage.ts'
import { arpClient } from './arp-client.ts'
import { type Case, CLUSTER_OPTIONS, parseOptions, RESULTS } from './options.ts'

const COLUMNS = {
  replyMs: 'first reply, ms',
  cpuMs: 'CPU until then, ms',
  rssMiB: 'memory, MiB',
  anonymousMiB: 'without files, MiB',
  stopMs: 'stop, ms',
}
type Measurement = Record<keyof typeof COLUMNS, number>
/** Memory is read this long after the first reply. */
const RUNNING_MS = 1000
const GRACE_MS = 5000

const options = parseOptions(process.argv.slice(2))
rmSync(RESULTS, { recursive: true, force: true })
mkdirSync(join(RESULTS, 'logs'), { recursive: true })
const programs = new Map<string, readonly string[]>([
  ['upstream', [join(UPSTREAM, 'speaker')]],
  ['ours', nodeCommand('metallb', ['speaker'])], // as the entry point of the image
  ...options.furtherPrograms.map(file => [file, [file]] as const),
])

const cluster = new Cluster(CLUSTER_OPTIONS, 'ours')
await cluster.prepare()
await install(cluster)
const node = cluster.plan.nodes[0]!
const peers = cluster.plan.nodes.slice(1)
const untilReply = await arpClient(node, CLUSTER_OPTIONS.services)
const untilPeersReply = await Promise.all(peers.map(peer => arpClient(peer, CLUSTER_OPTIONS.services)))

const rows = [['case', 'millicores', 'speaker', ...Object.values(COLUMNS)]]
for (const name of options.cases) {
  if (name === 'alone') await deletePeers()
  for (const millicores of options.millicores) rows.push(...(await compare(name, millicores)))
}
console.log(`Median / maximum of ${options.runs} runs\n${table(rows)}`)
writeFileSync(join(RESULTS, 'rows.json'), JSON.stringify(rows, null, 2))
process.exit(0) // the kernel ends the other processes with this one

/** The programs take turns, so that a changing load of the machine affects them alike. */
async function compare(name: Case, millicores: number): Promise<string[][]> {
  const series = [...programs].map(([title, program]) => ({ title, program, runs: [] as Measurement[] }))
  for (let run = 0; run < options.runs; run++)
    for (const { program, runs } of series) runs.push(await measure(name, program, millicores))
  return series.map(({ title, runs }) => [name, String(millicores), title, ...cellsOf(runs)])
}

function cellsOf(runs: readonly Measurement[]): string[] {
  return Object.keys(COLUMNS).map(column => {
    const values = runs.map(run => Math.round(run[column as keyof Measurement]))
    return `${median(values)} / ${Math.max(...values)}`
  })
}

async function measure(name: Case, program: readonly string[], millicores: number): Promise<Measurement> {
  const cgroup = new Cgroup('metallb-bench-start')
  cgroup.limit(millicores)
  try {
    if (name !== 'alone') for (const peer of peers) await cluster.startSpeaker(peer, program)
    if (name === 'peers') for (const untilPeerReplies of untilPeersReply) await untilPeerReplies()
    return await startAndStop(cgroup.commandFor(...program))
  } finally {
    await cluster.processes.stop(spec => cluster.speakers.includes(spec.name), 0)
    cgroup.remove()
  }
}

async function startAndStop(command: readonly string[]): Promise<Measurement> {
  const speaker = speakerPod(node.name)
  const replyMs = await timeOf(() => cluster.startSpeaker(node, command).then(untilReply))
  const cpuMs = cluster.cpuMsOf(speaker)
  await sleep(RUNNING_MS)
  const { rssMiB, anonymousMiB } = memoryOf(cluster.processes.pid(speaker)!)
  const stopMs = await timeOf(() => cluster.processes.stop(({ name }) => name === speaker, GRACE_MS))
  return { replyMs, cpuMs, rssMiB, anonymousMiB, stopMs }
}

async function timeOf(action: () => Promise<void>): Promise<number> {
  const begunAt = performance.now()
  await action()
  return performance.now() - begunAt
}

async function deletePeers(): Promise<void> {
  for (const { name } of peers) {
    const pod = { namespace: NAMESPACE, name: speakerPod(name) }
    const path = `${objectPath(pods, pod)}?gracePeriodSeconds=0` // no kubelet would confirm its end
    await cluster.kube.connection.request({ method: 'DELETE', path })
    await cluster.kube.delete(nodes, { name })
  }
}

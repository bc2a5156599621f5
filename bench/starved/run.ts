// Runs in the network namespace of the API server.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { table } from '../../src/adapters/system/terminal.ts'
import { bgpPeers, endpointSlices, services } from '../../src/api/index.ts'
import { NAMESPACE } from '../../src/lab/cluster/objects.ts'
import { must, waitFor } from '../../src/lab/index.ts'
import { Cluster, UPSTREAM } from '../churn/cluster.ts'
import { install } from '../churn/install.ts'
import { balancerName, balancerOf, sliceOf } from '../churn/objects.ts'
import { CLUSTER_OPTIONS, parseOptions, RESULTS } from './options.ts'
import { during } from './shortage.ts'

const HOLD_TIME = '9s'
/** BIRD refuses a new session for a second after it has lost one, so no loss is missed. */
const SAMPLE_MS = 500
/** Each new Service makes the speakers send requests to the API server. */
const NEW_SERVICE_MS = 10_000
/** Each case has new speakers, because they need more CPU time for code that runs for the first time. */
const AGE_MS = 25_000
const GRACE_MS = 5000
/** 6443, as /proc/net/tcp writes it. */
const API_PORT = ':192B'

const options = parseOptions(process.argv.slice(2))
rmSync(RESULTS, { recursive: true, force: true })
mkdirSync(join(RESULTS, 'logs'), { recursive: true })
const cluster = new Cluster(CLUSTER_OPTIONS, 'ours')
const { kube, plan, speakers } = await start()
const titles = ['upstream', 'ours', options.otherProgram ?? 'ours']
let serviceCount = CLUSTER_OPTIONS.services

const rows = [['case', 'speaker', 'sessions lost', 'new connections to the API server', 'CPU, ms']]
for (const shortage of options.shortages) {
  await startSpeakers()
  const pids = speakers.map(name => cluster.processes.pid(name)!)
  const figures = await during(shortage, pids, () => measure(pids))
  await cluster.processes.stop(({ name }) => speakers.includes(name), GRACE_MS)
  const name = `${shortage.kind} ${shortage.millicores}m`
  rows.push(...figures.map((cells, index) => [name, titles[index]!, ...cells.map(String)]))
}
console.log(`In ${options.seconds} s, with a hold time of ${HOLD_TIME}\n${table(rows)}`)
writeFileSync(join(RESULTS, 'rows.json'), JSON.stringify(rows, null, 2))
process.exit(0) // the kernel ends the other processes with this one

async function start(): Promise<Cluster> {
  await cluster.prepare()
  await install(cluster)
  const body = { spec: { holdTime: HOLD_TIME } }
  await cluster.kube.patch(bgpPeers, { namespace: NAMESPACE, name: 'router' }, { type: 'merge', body })
  await cluster.startController()
  return cluster
}

async function startSpeakers(): Promise<void> {
  const programs = [join(UPSTREAM, 'speaker'), undefined, options.otherProgram]
  for (const [index, program] of programs.entries())
    await cluster.startSpeaker(plan.nodes[index]!, program === undefined ? undefined : [program])
  await sleep(AGE_MS)
  await waitFor(async () => (await sessionsUp()).every(Boolean), 'all sessions', 120_000)
}

/** The figures of each speaker. */
async function measure(pids: readonly number[]): Promise<number[][]> {
  const counts = speakers.map((name, index) => ({
    cpuMsBefore: cluster.cpuMsOf(name),
    connectionsBefore: apiConnectionsOf(pids[index]!).length,
    connections: new Set<string>(),
    wasUp: true,
    losses: 0,
  }))
  for (let elapsedMs = 0; elapsedMs < options.seconds * 1000; elapsedMs += SAMPLE_MS) {
    if (elapsedMs % NEW_SERVICE_MS === 0) await addService()
    const areUp = await sessionsUp()
    for (const [index, count] of counts.entries()) {
      if (count.wasUp && !areUp[index]) count.losses++
      count.wasUp = areUp[index]!
      for (const connection of apiConnectionsOf(pids[index]!)) count.connections.add(connection)
    }
    await sleep(SAMPLE_MS)
  }
  return counts.map(({ losses, connections, connectionsBefore, cpuMsBefore }, index) => [
    losses,
    connections.size - connectionsBefore,
    Math.round(cluster.cpuMsOf(speakers[index]!) - cpuMsBefore),
  ])
}

async function addService(): Promise<void> {
  const n = serviceCount++
  await kube.create(endpointSlices, sliceOf(balancerName(n)))
  await kube.create(services, balancerOf(n))
}

/** For each node, as the router sees it. */
async function sessionsUp(): Promise<boolean[]> {
  const protocols = await must(['birdc', '-s', cluster.server.file('bird.socket'), 'show', 'protocols'])
  return plan.nodes.map(({ name }) => new RegExp(`^${name} .*Established`, 'm').test(protocols))
}

/** The local endpoints, also of connections that were just closed. */
function apiConnectionsOf(pid: number): string[] {
  const lines = readFileSync(`/proc/${pid}/net/tcp`, 'utf8').split('\n')
  const sockets = lines.map(line => line.trim().split(/\s+/))
  return sockets.filter(([, , remote]) => remote?.endsWith(API_PORT)).map(([, local]) => local!)
}

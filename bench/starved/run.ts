// Runs in the network namespace of the API server.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { table } from '../../src/adapters/system/terminal.ts'
import { endpointSlices, services } from '../../src/api/index.ts'
import { balancerName, balancerOf, sliceOf } from '../churn/objects.ts'
import { CLUSTER_OPTIONS, parseOptions, RESULTS } from './options.ts'
import { measureOutage, OUTAGE_SECONDS } from './outage.ts'
import { HOLD_TIME, sessionsUp, silencesMs, startCluster, withSpeakers } from './scene.ts'
import { during } from './shortage.ts'

/** BIRD refuses a new session for a second after it has lost one, so no loss is missed. */
const SAMPLE_MS = 500
/** Each new Service makes the speakers send requests to the API server. */
const NEW_SERVICE_MS = 10_000
/** 6443, as /proc/net/tcp writes it. */
const API_PORT = ':192B'

const options = parseOptions(process.argv.slice(2))
const cluster = await startCluster()
const { kube, speakers } = cluster
const titles = ['upstream', 'ours', options.otherProgram ?? 'ours']
let serviceCount = CLUSTER_OPTIONS.services

const rowsOf = (name: string, figures: number[][]) =>
  figures.map((cells, index) => [name, titles[index]!, ...cells.map(String)])

const shortages = [
  ['case', 'speaker', 'sessions lost', 'longest silence, ms', 'new connections to the API server', 'CPU, ms'],
]
for (const shortage of options.shortages) {
  const figures = await withSpeakers(cluster, options.otherProgram, () => {
    const pids = speakers.map(name => cluster.processes.pid(name)!)
    return during(shortage, pids, () => measure(pids))
  })
  shortages.push(...rowsOf(`${shortage.kind} ${shortage.millicores}m`, figures))
}
if (shortages.length > 1) console.log(`In ${options.seconds} s, with a hold time of ${HOLD_TIME}\n${table(shortages)}`)

const outages = [['outage', 'speaker', 'CPU meanwhile, ms', 'routes are back after, ms']]
for (let n = 1; n <= options.outages; n++)
  outages.push(...rowsOf(String(n), await withSpeakers(cluster, options.otherProgram, () => measureOutage(cluster))))
if (outages.length > 1) console.log(`The switch is off for ${OUTAGE_SECONDS} s\n${table(outages)}`)

writeFileSync(join(RESULTS, 'rows.json'), JSON.stringify({ shortages, outages }, null, 2))
process.exit(0) // the kernel ends the other processes with this one

/** The figures of each speaker. */
async function measure(pids: readonly number[]): Promise<number[][]> {
  const counts = speakers.map((name, index) => ({
    cpuMsBefore: cluster.cpuMsOf(name),
    connectionsBefore: apiConnectionsOf(pids[index]!).length,
    connections: new Set<string>(),
    wasUp: true,
    losses: 0,
    silenceMs: 0,
  }))
  for (let elapsedMs = 0; elapsedMs < options.seconds * 1000; elapsedMs += SAMPLE_MS) {
    if (elapsedMs % NEW_SERVICE_MS === 0) await addService()
    const areUp = await sessionsUp(cluster)
    const silences = await silencesMs(cluster)
    for (const [index, count] of counts.entries()) {
      count.silenceMs = Math.max(count.silenceMs, silences[index]!)
      if (count.wasUp && !areUp[index]) count.losses++
      count.wasUp = areUp[index]!
      for (const connection of apiConnectionsOf(pids[index]!)) count.connections.add(connection)
    }
    await sleep(SAMPLE_MS)
  }
  return counts.map(({ losses, silenceMs, connections, connectionsBefore, cpuMsBefore }, index) => [
    losses,
    silenceMs,
    connections.size - connectionsBefore,
    Math.round(cluster.cpuMsOf(speakers[index]!) - cpuMsBefore),
  ])
}

async function addService(): Promise<void> {
  const n = serviceCount++
  await kube.create(endpointSlices, sliceOf(balancerName(n)))
  await kube.create(services, balancerOf(n))
}

/** The local endpoints, also of connections that were just closed. */
function apiConnectionsOf(pid: number): string[] {
  const lines = readFileSync(`/proc/${pid}/net/tcp`, 'utf8').split('\n')
  const sockets = lines.map(line => line.trim().split(/\s+/))
  return sockets.filter(([, , remote]) => remote?.endsWith(API_PORT)).map(([, local]) => local!)
}

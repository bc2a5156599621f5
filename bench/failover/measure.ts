/** Runs one case: lets the owner of the first address fail again and again while the client sends requests. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type Host, waitFor } from '../../src/lab/index.ts'
import {
  clientBehindRouter,
  OpenConnections,
  repeatResolution,
} from '../../test/framework/traffic/connections/index.ts'
import { difference, quiet, threadsOf } from '../usage.ts'
import { type Case, nodeGoesOn, type Settings, waitsForKubernetes } from './cases.ts'
import { Client, type Request } from './client.ts'
import { type Cluster, NOT_READY_MS } from './cluster.ts'

/** TCP repeats a lost SYN after 1 s. A request that would need that has failed. */
export const TIMEOUT_MS = 900
/** The timeout while the node goes on, so that an overloaded machine does not look like a lost request. */
const PATIENCE_MS = 3000
/** The time between the end of the speaker and the failure of its node. */
const DRAIN_MS = 1000
const FREEZE_MS = 2000
export const CONNECTIONS = 100
/** A random wait of up to this time spreads the failures over the interval between two heartbeats or advertisements. */
const PHASE_MS = 1000
/** A run ends after this time although requests still fail. */
const GIVE_UP_MS = 2 * NOT_READY_MS
/** The lab's kube-proxy takes long for thousands of Services. */
const SERVED_MS = 600_000
/** Speakers change their health report in their first 40 s, and each change causes a burst of heartbeats. */
const BEFORE_IDLE_MS = 45_000

interface RequestCounts {
  /** The number of addresses that the client reached through the failed node. */
  readonly affected: number
  readonly failed: number
  /** From the fault until the last failed request was sent; 0 if none failed. */
  readonly lastFailureMs: number
  /** False if requests still failed at the end of the run. */
  readonly recovered: boolean
  /** From the fault until the last of these addresses changed in the client's ARP table. Absent if one did not. */
  readonly movedMs: number | undefined
  /** Requests that succeeded after more than TIMEOUT_MS. */
  readonly late: number
  /** The longest time in which the client sent nothing. An overloaded machine hides failures in this way. */
  readonly clientPauseMs: number
  /** The number of failed requests for each error. */
  readonly errors: Readonly<Record<string, number>>
}

export interface Run extends RequestCounts {
  /** Open connections that were reset or hang. */
  readonly broken: number
}

export interface Result extends Case {
  readonly runs: readonly Run[]
  /** CPU time in a minute on the owner's node, without requests. */
  readonly idleCpuMs: number | undefined
}

export async function measure(cluster: Cluster, one: Case, settings: Settings): Promise<Result> {
  const { lab, balancer, addresses } = cluster
  await withClient(cluster, settings.rate, TIMEOUT_MS, async () => {})
  await Promise.all(lab.plan.nodes.map(({ name }) => quiet(balancer.pids(name)[0]!)))
  const owner = await waitFor(() => lab.owner(addresses[0]!), 'an owner')
  const idleCpuMs = settings.idleMs > 0 ? await idleCpuOf(balancer.pids(owner), settings.idleMs) : undefined
  const runs: Run[] = []
  const count = waitsForKubernetes(one) ? settings.slowRuns : settings.runs
  while (runs.length < count) {
    if (runs.length > 0) await balancer.heal()
    await backAt(cluster, lab.client, owner)
    const timeoutMs = nodeGoesOn(one.scenario) ? PATIENCE_MS : TIMEOUT_MS
    const run = await withClient(cluster, settings.rate, timeoutMs, (client, startedAt) =>
      withConnections(cluster, async () => {
        await sleep(Math.max(0, startedAt + settings.pauseMs - Date.now()) + Math.random() * PHASE_MS)
        if (settings.stallMs > 0) await stall(balancer.pids(owner)[0]!, settings.stallMs)
        return await watchFault(cluster, client, one, owner)
      }),
    )
    console.log(
      `  ${run.failed} failed, the last after ${run.lastFailureMs} ms; addresses on the node: ${run.affected}; ` +
        `${run.broken} connections broke`,
    )
    runs.push(run)
  }
  return { ...one, runs, idleCpuMs }
}

/** Calls `use` once every address answers. */
async function withClient<T>(
  { lab, addresses }: Cluster,
  rate: number,
  timeoutMs: number,
  use: (client: Client, startedAt: number) => Promise<T>,
): Promise<T> {
  // The client may still use an interim owner.
  await lab.client.exec(['ip', 'neigh', 'flush', 'dev', 'eth0'])
  const startedAt = Date.now()
  const client = new Client(lab.client, addresses, rate, timeoutMs)
  try {
    await waitFor(() => client.isServedSince(startedAt), 'every address to answer', SERVED_MS)
    return await use(client, startedAt)
  } finally {
    await client.stop()
  }
}

async function withConnections({ lab, addresses }: Cluster, run: () => Promise<RequestCounts>): Promise<Run> {
  await lab.router.exec(['ip', 'neigh', 'flush', 'dev', 'eth0'])
  const connections = await OpenConnections.open(await clientBehindRouter(lab.plan), addresses, CONNECTIONS)
  const stopRouter = repeatResolution(lab.plan, addresses, 'flush')
  try {
    const requests = await run()
    const { broken, hung } = await connections.count()
    return { ...requests, broken: broken + hung }
  } finally {
    stopRouter()
    connections.close()
  }
}

async function watchFault(cluster: Cluster, client: Client, { scenario }: Case, owner: string): Promise<RequestCounts> {
  const { mac } = cluster.lab.node(owner)
  const affected = cluster.addresses.filter(address => client.neighbors.get(address)?.mac === mac)
  const begunAt = Date.now()
  const faultAt = await injectFault(cluster, scenario, owner)
  const injectedAt = Date.now()
  const isOver = () => client.isServedSince(injectedAt) || Date.now() > injectedAt + GIVE_UP_MS
  await waitFor(isOver, 'requests to succeed again', 2 * GIVE_UP_MS)
  const requests = client.requests.filter(({ ended }) => ended >= begunAt)
  const failures = requests.filter(({ error }) => error !== undefined)
  const entries = affected.map(address => client.neighbors.get(address)!)
  const hasMoved = entries.length > 0 && entries.every(entry => entry.mac !== mac)
  return {
    affected: affected.length,
    failed: failures.length,
    lastFailureMs: Math.round(failures.reduce((last, { sent }) => Math.max(last, sent - faultAt), 0)),
    recovered: client.isServedSince(injectedAt),
    movedMs: hasMoved ? Math.max(...entries.map(({ since }) => since - faultAt)) : undefined,
    late: requests.filter(({ sent, ended, error }) => error === undefined && ended - sent > TIMEOUT_MS).length,
    clientPauseMs: longestPauseMs(requests, client.completeUntil),
    errors: countErrors(failures),
  }
}

function longestPauseMs(requests: readonly Request[], until: number): number {
  const times = requests.flatMap(({ sent }) => (sent < until ? sent : [])).sort((a, b) => a - b)
  return Math.round(times.slice(1).reduce((longest, time, n) => Math.max(longest, time - times[n]!), 0))
}

function countErrors(failures: readonly Request[]): Record<string, number> {
  const counts: Record<string, number> = {}
  for (const { error = '' } of failures) {
    const withoutAddress = error.replace(/ [\d.]+:\d+.*/, '')
    counts[withoutAddress] = (counts[withoutAddress] ?? 0) + 1
  }
  return counts
}

/** Returns the time of the fault. */
async function injectFault(cluster: Cluster, scenario: Case['scenario'], node: string): Promise<number> {
  const { lab, balancer } = cluster
  if (scenario === 'drain') {
    await lab.stopSpeaker(node)
    await sleep(DRAIN_MS)
  }
  const faultAt = Date.now()
  if (scenario === 'carrier') await lab.cut(node)
  else if (nodeGoesOn(scenario)) {
    await (scenario === 'freeze' ? stall(balancer.pids(node)[0]!, FREEZE_MS) : lab.restartSpeaker(node))
    // Asked from another node, because the replies would change the ARP table of client or router.
    await backAt(cluster, lab.node(lab.plan.nodes.find(({ name }) => name !== node)!.name), node)
  } else {
    // The links go first: a kernel that still answers pings makes the crash look like that of the speaker alone.
    await lab.cut(node, ['lan', 'mgmt'])
    await balancer.kill(node)
  }
  return faultAt
}

/**
 * Waits until only the owner answers ARP requests for the first address. After a fault two nodes may answer for a
 * moment.
 */
async function backAt({ lab, addresses }: Cluster, from: Host, owner: string): Promise<void> {
  const arping = ['arping', '-r', '-c', '1', '-w', '0.2', '-i', 'eth0', '-S', from.address, addresses[0]!]
  const isBack = async () => (await from.exec(arping)).stdout.trim() === lab.node(owner).mac
  await waitFor(isBack, `only ${owner} to answer for the address`)
}

async function stall(pid: number, ms: number): Promise<void> {
  process.kill(pid, 'SIGSTOP')
  await sleep(ms)
  process.kill(pid, 'SIGCONT')
}

async function idleCpuOf(pids: readonly number[], ms: number): Promise<number> {
  await sleep(BEFORE_IDLE_MS)
  const before = pids.flatMap(threadsOf)
  await sleep(ms)
  const usedMs = difference(before, pids.flatMap(threadsOf)).reduce((sum, { cpuMs }) => sum + cpuMs, 0)
  return Math.round((usedMs * 60_000) / ms)
}

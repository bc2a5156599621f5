// Measures the outage for a client when the node that announces an address fails, in lab clusters. Needs root.
// Run: node bench/failover.ts [--runs=50] [--nodes=3] [--nodes=10] [--scenario=kill] …
//
//   kill      all processes of the node get SIGKILL, and its links are cut; the client sends a request every 20 ms
//   carrier   the service interface of the node loses its carrier
//   drain     the speaker gets SIGTERM, and the node fails a second later, as in a node shutdown
//   sigterm   the speaker is restarted with SIGTERM, at 1,000 requests/s; no request may be lost
//
// By default `kill` runs with 3 and 10 nodes, and the other scenarios with 3.
// --pause=SECONDS waits before each failure, so that it meets a quiet cluster. The default is 4.
// --stall=MS suspends the owner's speaker for this time before each failure, as a busy node does.
import { mkdirSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { table } from '../src/adapters/system/terminal.ts'
import { services } from '../src/api/kubernetes/index.ts'
import {
  DEMO_MANIFEST,
  type Host,
  type Lab,
  longestGap,
  measureFailover,
  Probe,
  startLab,
  waitFor,
} from '../src/lab/index.ts'

const TARGETS = { kill: 700, carrier: 500, drain: 700, sigterm: 0 } as const
type Scenario = keyof typeof TARGETS

/** The timeout of the requests in the scenario `sigterm`. */
const PATIENCE_MS = 3000
/**
 * TCP repeats a lost SYN after 1 s. Responses after this time are reported, but an overloaded machine can cause them
 * too.
 */
const LATE_MS = 900
const WARM_UP = 1000
/** The time between the end of the speaker and the failure of its node. */
const DRAIN_MS = 1000
/** A random wait of up to this time spreads the failures over the interval between two heartbeats. */
const PHASE_MS = 500

interface Result {
  readonly scenario: Scenario
  readonly nodes: number
  /** The outages in milliseconds, or the numbers of lost requests. Sorted. */
  readonly values: readonly number[]
  /**
   * The times from the failure to the update of the client's ARP table, or the longest times without a response.
   * Sorted.
   */
  readonly secondary: readonly number[]
  /** Only for `sigterm`: requests per second, and the number of lost requests for each error. */
  readonly rate?: number
  readonly errors?: Readonly<Record<string, number>>
  /** Requests that were answered after more than LATE_MS. */
  readonly late?: number
}

const { values: given } = parseArgs({
  options: {
    runs: { type: 'string', default: '50' },
    pause: { type: 'string', default: '4' },
    stall: { type: 'string' },
    nodes: { type: 'string', multiple: true },
    scenario: { type: 'string', multiple: true },
  },
})
const runs = Number(given.runs)
const selected = (given.scenario ?? Object.keys(TARGETS)).flatMap(word => {
  if (!(word in TARGETS))
    throw new RangeError(`unknown scenario '${word}', expected one of ${Object.keys(TARGETS).join(', ')}`)
  const counts = given.nodes?.map(Number) ?? (word === 'kill' ? [3, 10] : [3])
  return counts.map(nodes => ({ scenario: word as Scenario, nodes }))
})

const results: Result[] = []
for (const nodes of new Set(selected.map(one => one.nodes))) {
  const lab = await startLab({ name: 'benchfailover', nodes, log: line => console.log(line) })
  try {
    await lab.apply(DEMO_MANIFEST)
    const address = await waitFor(() => addressOf(lab), 'an address')
    const owner = await waitFor(() => lab.owner(address), 'an owner')
    for (const { scenario } of selected.filter(one => one.nodes === nodes)) {
      console.log(`${scenario}, ${nodes} nodes, ${runs} runs`)
      const measured =
        scenario === 'sigterm' ? await restarts(lab, address, owner) : await failures(lab, address, owner, scenario)
      results.push({ scenario, nodes, ...measured })
    }
  } finally {
    await lab.close()
  }
}
report()

async function failures(lab: Lab, address: string, owner: string, scenario: Exclude<Scenario, 'sigterm'>) {
  let failedAt = 0
  const injectFault = async (node: string) => {
    if (scenario === 'drain') {
      await lab.stopSpeaker(node)
      await sleep(DRAIN_MS)
    }
    failedAt = Date.now()
    await (scenario === 'carrier' ? lab.cut(node) : lab.kill(node))
  }
  const outages: number[] = []
  const arpUpdates: number[] = []
  for (let run = 0; run < runs; run++) {
    await sleep(Number(given.pause) * 1000 + Math.random() * PHASE_MS)
    if (given.stall !== undefined) await stall(lab.pid(`speaker-${owner}`)!, Number(given.stall))
    const failover = await measureFailover(lab, address, { injectFault })
    outages.push(failover.outageMs)
    arpUpdates.push(failover.arpUpdatedAt - failedAt)
    await lab.heal()
    await backAt(lab, lab.client, address, owner)
  }
  return { values: sorted(outages), secondary: sorted(arpUpdates) }
}

async function stall(pid: number, ms: number): Promise<void> {
  process.kill(pid, 'SIGSTOP')
  await sleep(ms)
  process.kill(pid, 'SIGCONT')
}

/** Restarts the owner's speaker while the client sends requests. The address moves to another node and back. */
async function restarts(lab: Lab, address: string, owner: string) {
  const lost: number[] = []
  const gaps: number[] = []
  const errors: Record<string, number> = {}
  let requests = 0
  let seconds = 0
  let late = 0
  for (let run = 0; run < runs; run++) {
    const probe = new Probe(lab.client, `http://${address}/`, 1, PATIENCE_MS)
    let first = 0
    try {
      first = await waitFor(() => steadySince(probe), 'successful requests')
      await lab.restartSpeaker(owner)
      // Asked from the router, because the replies would change the ARP table of the client, and move its connections.
      await backAt(lab, lab.router, address, owner)
      const back = Date.now()
      await waitFor(() => probe.responsesSince(back).length >= WARM_UP, 'successful requests after the restart')
    } finally {
      await probe.stop()
    }
    const attempts = probe.attempts.slice(first)
    const failures = attempts.flatMap(({ error }) => error ?? [])
    for (const error of failures) errors[error] = (errors[error] ?? 0) + 1
    late += attempts.filter(({ sent, ended, error }) => error === undefined && ended - sent > LATE_MS).length
    lost.push(failures.length)
    gaps.push(longestGap(attempts)!.ms)
    requests += attempts.length
    seconds += (Math.max(...attempts.map(({ sent }) => sent)) - attempts[0]!.sent) / 1000
  }
  return { values: sorted(lost), secondary: sorted(gaps), rate: Math.round(requests / seconds), errors, late }
}

/** The index of the first of the last WARM_UP requests, if all of them succeeded. Undefined otherwise. */
function steadySince({ attempts }: Probe): number | undefined {
  const first = attempts.length - WARM_UP
  return first >= 0 && attempts.slice(first).every(({ error }) => error === undefined) ? first : undefined
}

/**
 * Waits until only the owner answers ARP requests for the address. After a link failure two nodes may answer for a
 * moment.
 */
function backAt(lab: Lab, from: Host, address: string, owner: string): Promise<unknown> {
  const { mac } = lab.node(owner)
  return waitFor(async () => {
    const { stdout: answers } = await from.exec(['arping', '-r', '-c', '1', '-w', '0.2', '-i', 'eth0', address])
    return answers.trim() === mac
  }, `only ${owner} to answer for the address`)
}

async function addressOf({ kube }: Lab): Promise<string | undefined> {
  const { status } = await kube.get(services, { namespace: 'default', name: 'web' })
  return status?.loadBalancer?.ingress?.[0]?.ip
}

function report(): void {
  const rows = results.flatMap(({ scenario, nodes, values, secondary, rate }) => {
    const isStream = scenario === 'sigterm'
    const title = `${scenario}, ${nodes} nodes: ${isStream ? `lost of ${rate} requests/s` : 'outage, ms'}`
    const target = isStream ? `${TARGETS[scenario]}` : `p99 < ${TARGETS[scenario]}`
    const secondTitle = isStream
      ? '  longest time without a response, ms'
      : '  from the failure to the ARP table update, ms'
    return [
      [title, ...summary(values), target, isMet(scenario, values) ? 'met' : 'MISSED'],
      [secondTitle, ...summary(secondary), '', ''],
    ]
  })
  console.log(table([['', 'min', 'p50', 'p99', 'max', 'target', ''], ...rows]))
  for (const { scenario, errors = {}, late = 0 } of results) {
    for (const [error, count] of Object.entries(errors)) console.log(`${scenario}: ${count} × ${error}`)
    if (late > 0) console.log(`${scenario}: ${late} responses took longer than ${LATE_MS} ms`)
  }
  const dir = new URL('./results/', import.meta.url)
  mkdirSync(dir, { recursive: true })
  const setting = { node: process.version, cores: availableParallelism(), runs }
  const judged = results.map(result => ({
    ...result,
    target: TARGETS[result.scenario],
    met: isMet(result.scenario, result.values),
  }))
  writeFileSync(new URL('failover.json', dir), `${JSON.stringify({ ...setting, results: judged }, null, 2)}\n`)
  if (judged.some(({ met }) => !met)) process.exitCode = 1
}

function isMet(scenario: Scenario, values: readonly number[]): boolean {
  return scenario === 'sigterm' ? values.at(-1) === 0 : at(values, 0.99) < TARGETS[scenario]
}

/** Minimum, median, 99th percentile and maximum of sorted values. */
function summary(values: readonly number[]): string[] {
  return [values[0]!, at(values, 0.5), at(values, 0.99), values.at(-1)!].map(value => value.toFixed(0))
}

function at(values: readonly number[], share: number): number {
  return values[Math.min(values.length - 1, Math.floor(share * values.length))]!
}

function sorted(values: number[]): number[] {
  return values.sort((a, b) => a - b)
}

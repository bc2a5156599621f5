// Counts the requests that fail when a node fails, and measures the time until the last one. A client sends requests to
// all addresses in turn, in a lab with a Pod on every node. Needs root, and keepalived for the comparison.
// It also counts how many of 100 open connections break, behind a router that repeats ARP every second.
// Run: npm run bench -- failover [--runs=10] [--scenario=kill] [--nodes=3,10] …
//
// --scenario   kill      the links of the node are cut, and all its processes get SIGKILL
//              carrier   the service interface of the node loses its carrier
//              drain     the speaker gets SIGTERM, and the node fails a second later, as in a node shutdown
//              sigterm   the speaker is restarted with SIGTERM; no request may fail
//              freeze    the speaker is suspended for 2 s; no request may fail
// --balancer   metallb (default), metallb-400ms (--failure-detection-time=400ms), metallb-fast (--fast-failover and
//              SYS_NICE), metallb-removal (400 ms, and --fast-endpoint-removal), keepalived, keepalived-20ms
// --nodes      default: 3, and also 10 for `kill`
// --addresses  default: 1
// --policy     Local (default), Cluster (default for `sigterm` and `freeze`)
//
// Each of these takes a list. Without any of them it runs every scenario, and `kill` with every balancer, both
// policies, and 1, 100 and 1,000 addresses. That takes about an hour.
//
// --slow-runs=N    replaces --runs where requests fail until the node is not ready. The default is 1.
// --rate=N         requests per second, to all addresses together. The default is 500.
// --pause=SECONDS  waits before each failure, so that it meets a quiet cluster. The default is 4.
// --stall=MS       suspends the owner's speaker for this time before each failure, as a busy node does.
// --idle=SECONDS   first measures the CPU time of the owner's speaker or keepalived for this time.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { isInstalled } from '../src/lab/index.ts'
import { type Case, isKeepalived, readArguments } from './failover/cases.ts'
import { withCluster } from './failover/cluster.ts'
import { measure, type Result } from './failover/measure.ts'
import { report, titleOf, verdictOf } from './failover/report.ts'

/** Linux drops ARP entries beyond this number, counted over all network namespaces. */
const ARP_LIMIT = 'net.ipv4.neigh.default.gc_thresh2'
/** For the entries of nodes, Pods and router. */
const SPARE_ENTRIES = 300

const { cases, settings } = readOrExit()
const results: Result[] = []
for (const one of cases) {
  console.log(titleOf(one))
  results.push(await withCluster(one, cluster => measure(cluster, one, settings)))
}
console.log(report(results, settings.rate))
const judged = results.map(result => ({ ...result, ...verdictOf(result) }))
const file = { node: process.version, cores: availableParallelism(), settings, results: judged }
const dir = new URL('./results/', import.meta.url)
mkdirSync(dir, { recursive: true })
writeFileSync(new URL('failover.json', dir), `${JSON.stringify(file, null, 2)}\n`)
if (judged.some(({ met }) => met === false)) process.exitCode = 1

function readOrExit(): ReturnType<typeof readArguments> {
  try {
    const given = readArguments(process.argv.slice(2))
    checkMachine(given.cases)
    return given
  } catch (error) {
    console.error((error as Error).message)
    process.exit(2)
  }
}

/** @throws Error if the machine lacks something that a case needs */
function checkMachine(selected: readonly Case[]): void {
  if (selected.some(isKeepalived) && !isInstalled('keepalived'))
    throw new Error('the comparison needs the Debian package keepalived: install it, or pass --balancer=metallb')
  const entries = Math.max(...selected.map(({ addresses }) => addresses)) + SPARE_ENTRIES
  if (Number(readFileSync(`/proc/sys/${ARP_LIMIT.replaceAll('.', '/')}`, 'utf8')) < entries)
    throw new Error(`the client's ARP table is too small: raise the sysctl ${ARP_LIMIT} and gc_thresh3 to ${entries}`)
}

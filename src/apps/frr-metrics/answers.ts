/** Creates the answers of `metallb frr-metrics` from what FRR's daemons say. */
import type { HttpHandler } from '../../adapters/http/index.ts'
import { PrometheusMetrics } from '../../adapters/metrics/index.ts'
import {
  countBfdPackets,
  countBfdPeers,
  countNeighbors,
  neighborPorts,
  readBfdCounters,
  readBfdPeers,
  readNeighbors,
} from '../../control/speaker/frr/index.ts'
import type { Logger } from '../../ports/index.ts'

/** Runs a command in one daemon and returns its output. */
export type Query = (daemon: string, command: string) => Promise<string>

const NEEDED_DAEMONS = ['bfdd', 'bgpd', 'staticd', 'watchfrr', 'zebra']

/** Reads FRR's counters for each request. Values that FRR does not return are left out. */
export async function frrSeries(query: Query, log: Logger): Promise<string> {
  const metrics = new PrometheusMetrics()
  const parts: readonly [what: string, read: () => Promise<void>][] = [
    [
      'BGP neighbors',
      async () => {
        const neighbors = readNeighbors(await query('bgpd', 'show bgp vrf all neighbors json'))
        countNeighbors(neighbors, neighborPorts(await query('bgpd', 'show running-config')), metrics)
      },
    ],
    ['BFD peers', async () => countBfdPeers(readBfdPeers(await query('bfdd', 'show bfd peers json')), metrics)],
    [
      'BFD peers counters',
      async () => countBfdPackets(readBfdCounters(await query('bfdd', 'show bfd peers counters json')), metrics),
    ],
  ]
  for (const [what, read] of parts)
    await read().catch(error => log.error({ error, msg: `failed to fetch ${what} from FRR` }))
  return metrics.text()
}

/** Whether all daemons that FRR needs here are running. */
export function liveness(query: Query): HttpHandler {
  return async () => {
    const answers = await Promise.allSettled(NEEDED_DAEMONS.map(daemon => query(daemon, 'show version')))
    const missing = NEEDED_DAEMONS.filter((_daemon, index) => answers[index]!.status === 'rejected')
    if (missing.length === NEEDED_DAEMONS.length) return { status: 500, body: 'no daemon of FRR answers\n' }
    return missing.length === 0
      ? { status: 200, body: 'ok\n' }
      : { status: 404, body: `missing: ${missing.join(', ')}\n` }
  }
}

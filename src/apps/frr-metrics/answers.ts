/** Creates the answers of `metallb frr-metrics` from the output of vtysh. */
import type { HttpHandler } from '../../adapters/http/index.ts'
import { PrometheusMetrics } from '../../adapters/metrics/index.ts'
import {
  countBfdPackets,
  countBfdPeers,
  countNeighbors,
  missingDaemons,
  neighborPorts,
  readBfdCounters,
  readBfdPeers,
  readNeighbors,
} from '../../control/speaker/frr/index.ts'
import type { Logger } from '../../ports/index.ts'

/** Runs a command and returns its output. */
export type Vtysh = (command: string) => Promise<string>

/** Reads FRR's counters for each request. Values that vtysh does not return are left out. */
export async function frrSeries(vtysh: Vtysh, log: Logger): Promise<string> {
  const metrics = new PrometheusMetrics()
  const parts: readonly [what: string, read: () => Promise<void>][] = [
    [
      'BGP neighbors',
      async () => {
        const neighbors = readNeighbors(await vtysh('show bgp vrf all neighbors json'))
        countNeighbors(neighbors, neighborPorts(await vtysh('show running-config')), metrics)
      },
    ],
    ['BFD peers', async () => countBfdPeers(readBfdPeers(await vtysh('show bfd peers json')), metrics)],
    [
      'BFD peers counters',
      async () => countBfdPackets(readBfdCounters(await vtysh('show bfd peers counters json')), metrics),
    ],
  ]
  for (const [what, read] of parts)
    await read().catch(error => log.error({ error, msg: `failed to fetch ${what} from FRR` }))
  return metrics.text()
}

/** Whether all daemons that FRR needs here are running. */
export function liveness(vtysh: Vtysh): HttpHandler {
  return async () => {
    let shown: string
    try {
      shown = await vtysh('show daemons')
    } catch {
      return { status: 500, body: 'failed to call show daemons' }
    }
    const missing = missingDaemons(shown)
    return missing.length === 0
      ? { status: 200, body: 'ok\n' }
      : { status: 404, body: `missing: ${missing.join(', ')}\n` }
  }
}

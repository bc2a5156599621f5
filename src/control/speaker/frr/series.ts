/** The metrics of FRR's sessions, by the names that upstream's exporter has. */
import { BFD_METRICS, BGP_METRICS, type MetricLabels, type Metrics } from '../../../ports/index.ts'
import { type FrrBfdCounters, type FrrBfdPeer, type FrrNeighbor, type FrrSessions, prefixCount } from './vtysh.ts'

const MESSAGES = [
  ['opensSent', 'opensSent'],
  ['opensReceived', 'opensRecv'],
  ['notificationsSent', 'notificationsSent'],
  ['updatesSent', 'updatesSent'],
  ['updatesReceived', 'updatesRecv'],
  ['keepalivesSent', 'keepalivesSent'],
  ['keepalivesReceived', 'keepalivesRecv'],
  ['routeRefreshSent', 'routeRefreshSent'],
  ['totalSent', 'totalSent'],
  ['totalReceived', 'totalRecv'],
] as const

const BFD_COUNTERS = [
  ['controlInput', 'control-packet-input'],
  ['controlOutput', 'control-packet-output'],
  ['echoInput', 'echo-packet-input'],
  ['echoOutput', 'echo-packet-output'],
  ['upEvents', 'session-up'],
  ['downEvents', 'session-down'],
  ['notifications', 'zebra-notifications'],
] as const

/** `ports` come from `neighborPorts`, because FRR's JSON has no port for a neighbor without a connection. */
export function countNeighbors(
  neighbors: FrrSessions['neighbors'],
  ports: ReadonlyMap<string, number>,
  metrics: Metrics,
): void {
  const up = metrics.gauge(BGP_METRICS.up)
  const announced = metrics.gauge(BGP_METRICS.announced)
  for (const [vrf, ofVrf] of neighbors)
    for (const [name, neighbor] of ofVrf) {
      const labels = { peer: `${name}:${ports.get(`${vrf} ${name}`) ?? 179}`, vrf }
      up.set(neighbor.bgpState === 'Established' ? 1 : 0, labels)
      announced.set(prefixCount(neighbor, 'sentPrefixCounter'), labels)
      countMessages(neighbor, labels, metrics)
    }
}

function countMessages({ messageStats = {} }: FrrNeighbor, labels: MetricLabels, metrics: Metrics): void {
  for (const [metric, field] of MESSAGES) metrics.counter(BGP_METRICS[metric]).inc(labels, messageStats[field] ?? 0)
}

export function countBfdPeers(peers: readonly FrrBfdPeer[], metrics: Metrics): void {
  const up = metrics.gauge(BFD_METRICS.up)
  for (const { peer, vrf = 'default', status } of peers) up.set(status === 'up' ? 1 : 0, { peer, vrf })
}

export function countBfdPackets(counters: readonly FrrBfdCounters[], metrics: Metrics): void {
  for (const [metric, field] of BFD_COUNTERS) {
    const counter = metrics.counter(BFD_METRICS[metric])
    for (const one of counters) counter.inc({ peer: one.peer, vrf: one.vrf ?? 'default' }, one[field] ?? 0)
  }
}

/** From `show running-config`, by VRF and neighbor. FRR leaves out port 179. */
export function neighborPorts(config: string): Map<string, number> {
  const ports = new Map<string, number>()
  let vrf = 'default'
  for (const line of config.split('\n')) {
    const router = /^router bgp \d+(?: vrf (\S+))?/.exec(line)
    if (router) vrf = router[1] ?? 'default'
    const [, name, port] = /^ neighbor (\S+) port (\d+)/.exec(line) ?? []
    if (name !== undefined) ports.set(`${vrf} ${name}`, Number(port))
  }
  return ports
}

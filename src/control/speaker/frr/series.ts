/** The metrics of FRR's sessions, by the names that upstream's exporter has. */
import type { MetricLabels, Metrics } from '../../../ports/index.ts'
import { type FrrBfdCounters, type FrrBfdPeer, type FrrNeighbor, type FrrSessions, prefixCount } from './vtysh.ts'

const LABELS = ['peer', 'vrf']

const MESSAGES = [
  ['metallb_bgp_opens_sent', 'opensSent', 'Number of BGP open messages sent'],
  ['metallb_bgp_opens_received', 'opensRecv', 'Number of BGP open messages received'],
  ['metallb_bgp_notifications_sent', 'notificationsSent', 'Number of BGP notification messages sent'],
  ['metallb_bgp_updates_total', 'updatesSent', 'Number of BGP UPDATE messages sent'],
  ['metallb_bgp_updates_total_received', 'updatesRecv', 'Number of BGP UPDATE messages received'],
  ['metallb_bgp_keepalives_sent', 'keepalivesSent', 'Number of BGP keepalive messages sent'],
  ['metallb_bgp_keepalives_received', 'keepalivesRecv', 'Number of BGP keepalive messages received'],
  ['metallb_bgp_route_refresh_sent', 'routeRefreshSent', 'Number of BGP route refresh messages sent'],
  ['metallb_bgp_total_sent', 'totalSent', 'Number of total BGP messages sent'],
  ['metallb_bgp_total_received', 'totalRecv', 'Number of total BGP messages received'],
] as const

const BFD_COUNTERS = [
  ['metallb_bfd_control_packet_input', 'control-packet-input', 'Number of received BFD control packets'],
  ['metallb_bfd_control_packet_output', 'control-packet-output', 'Number of sent BFD control packets'],
  ['metallb_bfd_echo_packet_input', 'echo-packet-input', 'Number of received BFD echo packets'],
  ['metallb_bfd_echo_packet_output', 'echo-packet-output', 'Number of sent BFD echo packets'],
  ['metallb_bfd_session_up_events', 'session-up', 'Number of BFD session up events'],
  ['metallb_bfd_session_down_events', 'session-down', 'Number of BFD session down events'],
  ['metallb_bfd_zebra_notifications', 'zebra-notifications', 'Number of BFD zebra notifications'],
] as const

/** `ports` come from `neighborPorts`, because FRR's JSON has no port for a neighbor without a connection. */
export function countNeighbors(
  neighbors: FrrSessions['neighbors'],
  ports: ReadonlyMap<string, number>,
  metrics: Metrics,
): void {
  const up = metrics.gauge({
    name: 'metallb_bgp_session_up',
    help: 'BGP session state (1 is up, 0 is down)',
    labels: LABELS,
  })
  const announced = metrics.gauge({
    name: 'metallb_bgp_announced_prefixes_total',
    help: 'Number of prefixes currently being advertised on the BGP session',
    labels: LABELS,
  })
  for (const [vrf, ofVrf] of neighbors)
    for (const [name, neighbor] of ofVrf) {
      const labels = { peer: `${name}:${ports.get(`${vrf} ${name}`) ?? 179}`, vrf }
      up.set(neighbor.bgpState === 'Established' ? 1 : 0, labels)
      announced.set(prefixCount(neighbor, 'sentPrefixCounter'), labels)
      countMessages(neighbor, labels, metrics)
    }
}

function countMessages({ messageStats = {} }: FrrNeighbor, labels: MetricLabels, metrics: Metrics): void {
  for (const [name, field, help] of MESSAGES)
    metrics.counter({ name, help, labels: LABELS }).inc(labels, messageStats[field] ?? 0)
}

export function countBfdPeers(peers: readonly FrrBfdPeer[], metrics: Metrics): void {
  const help = 'BFD session state (1 is up, 0 is down)'
  const up = metrics.gauge({ name: 'metallb_bfd_session_up', help, labels: LABELS })
  for (const { peer, vrf = 'default', status } of peers) up.set(status === 'up' ? 1 : 0, { peer, vrf })
}

export function countBfdPackets(counters: readonly FrrBfdCounters[], metrics: Metrics): void {
  for (const [name, field, help] of BFD_COUNTERS) {
    const counter = metrics.counter({ name, help, labels: LABELS })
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

/** The terms of docs/guide/guarantees.md: which nodes are healthy, and which can serve a Service. */
import type { Header, WatchedService } from '../history.ts'
import { NODES } from '../scenario.ts'
import type { Moment } from './moments.ts'

/** The node's speaker, if it has one, can tell and hear. */
export function isResponsive(node: string, { faults, nodes, clockMs }: Moment): boolean {
  return faults.hasPower(node) && !faults.hit(node, 'speaker-frozen') && clockMs >= nodes[node]!.renumberedUntil
}

export function isOutdated(node: string, { name }: WatchedService, { nodes }: Moment): boolean {
  return nodes[node]!.speakerView.missed.includes(name)
}

function hasSpeaker(node: string, moment: Moment): boolean {
  return isResponsive(node, moment) && moment.clockMs >= moment.nodes[node]!.startedAt
}

export function hasRules(node: string, { nodes, clockMs }: Moment): boolean {
  return clockMs >= nodes[node]!.rulesAt
}

export function isHealthy(node: string, moment: Moment): boolean {
  const isConnected = moment.faults.reach(node, 'client') && moment.faults.reach(node, 'router')
  return isConnected && hasSpeaker(node, moment) && hasRules(node, moment)
}

/** The check of kube-proxy has no reason to prefer another node. */
export function passesCheck(node: string, { nodes, clockMs }: Moment): boolean {
  const { syncedAt, portlessAt, portSeenUntil } = nodes[node]!
  return clockMs >= syncedAt && (clockMs >= portlessAt || clockMs >= portSeenUntil)
}

export function canServe(node: string, service: WatchedService, moment: Moment, { options }: Header): boolean {
  const { faults, endpoints } = moment
  const isUsable = (other: string) => (service.policy === 'Local' ? other === node : faults.reach(node, other))
  if (!isHealthy(node, moment) || isOutdated(node, service, moment)) return false
  if (!endpoints[service.name]?.some(isUsable)) return false
  if (service.protocol === 'bgp') return options.bgpNodes.includes(node)
  const seen = NODES.filter(other => hasSpeaker(other, moment) && faults.reach(node, other))
  return !options.requireMajority || seen.length > NODES.length / 2
}

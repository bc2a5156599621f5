/** The terms of bounds.md: which nodes are healthy, and which can serve a Service. */
import { DESELECTS } from '../faults/kinds.ts'
import { boundMs } from './bounds.ts'
import { type Header, hasHeartbeats, type WatchedService } from './history.ts'
import type { Moment } from './moments.ts'

export function canRunSpeaker(node: string, { faults }: Moment): boolean {
  return faults.runsPrograms(node) && !faults.hit(node, 'speaker-frozen', 'speaker-pending')
}

/** The node's speaker, if it has one, can tell and hear. */
export function isResponsive(node: string, moment: Moment): boolean {
  return canRunSpeaker(node, moment) && moment.clockMs >= moment.nodes[node]!.renumberedUntil
}

/** The node's speaker can send the router a withdrawal. */
export function reachesRouter(node: string, moment: Moment): boolean {
  return isResponsive(node, moment) && moment.faults.reach(node, 'router')
}

export function isOutdated(node: string, { name }: WatchedService, { nodes }: Moment): boolean {
  const { speakerView, reopenedView } = nodes[node]!
  return speakerView.missed.includes(name) || reopenedView.missed.includes(name)
}

/** It has been without the API server for so long that it must leave its addresses to nodes that can serve. */
export function isGivenUp(node: string, { nodes, clockMs }: Moment): boolean {
  return clockMs - nodes[node]!.aloneWithoutApiAt >= boundMs('given-up')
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

/** Neither the check of kube-proxy nor a long loss of the API server is a reason to prefer another node. */
export function passesCheck(node: string, { nodes, clockMs }: Moment): boolean {
  const { syncedAt, trustedUntil, noHealthPortAt, portSeenUntil, givenUpUntil } = nodes[node]!
  if (clockMs < givenUpUntil) return false
  return (clockMs >= syncedAt || clockMs < trustedUntil) && (clockMs >= noHealthPortAt || clockMs >= portSeenUntil)
}

/**
 * Whether kube-proxy may drop the node's connections, and its speaker cannot know that or has nobody to leave them to.
 * `able` are the nodes that can serve.
 */
export function mayHaveWrongRules(
  node: string,
  { name }: WatchedService,
  able: readonly string[],
  moment: Moment,
  { options }: Header,
): boolean {
  if (hasRules(node, moment)) return moment.nodes[node]!.proxyView.missed.includes(name)
  return !options.hasHealthPort || !able.some(other => passesCheck(other, moment))
}

export function canServe(node: string, service: WatchedService, moment: Moment, { options }: Header): boolean {
  const { faults, endpoints } = moment
  const isUsable = (other: string) =>
    service.policy === 'Local' ? other === node : faults.reach(node, other) && faults.runsPrograms(other)
  if (!isHealthy(node, moment) || isOutdated(node, service, moment) || faults.hit(node, ...DESELECTS)) return false
  if (!endpoints[service.name]?.some(isUsable) || yieldsToSharer(node, service, moment)) return false
  if (service.protocol === 'bgp') return options.bgpNodes.includes(node)
  return !options.requireMajority || hasMajority(node, moment, options.nodes)
}

/** Whether the other Service on the address may keep it away from the node. */
function yieldsToSharer(node: string, { name, protocol, policy, sharer }: WatchedService, moment: Moment): boolean {
  if (sharer === undefined) return false
  const { faults, endpoints } = moment
  const theirs = (endpoints[sharer.name] ?? []).filter(other => faults.hasLink(other) && faults.runsPrograms(other))
  // Behind a partition, a node takes this one for dead, and announces the address for the other Service alone.
  const isRival = (other: string) => !faults.reach(node, other) && !endpoints[name]?.includes(other)
  if (protocol === 'layer2' && theirs.some(isRival)) return true
  if (theirs.includes(node)) return sharer.isOlder && !passesCheck(node, moment)
  return theirs.some(other => sharer.isOlder || policy === 'Cluster' || endpoints[name]?.includes(other))
}

/** On an even split, the half with the first node has it. */
function hasMajority(node: string, moment: Moment, nodes: readonly string[]): boolean {
  const voters = nodes.filter(other => !moment.faults.hit(other, 'speaker-pending'))
  const seen = voters.filter(other => hasSpeaker(other, moment) && moment.faults.reach(node, other))
  return 2 * seen.length > voters.length || (2 * seen.length === voters.length && seen[0] === voters[0])
}

/** The node's watches may be dead or late, whether or not anything has changed. */
export function mayMissChanges(node: string, { nodes, clockMs }: Moment): boolean {
  return clockMs < nodes[node]!.speakerView.currentAt
}

/** Ping is blocked, or no probe gets an answer. */
export function blocksChecks({ options: { closedPorts = [], hasHealthPort } }: Header): boolean {
  const reachesProxy = hasHealthPort && !closedPorts.includes('kube-proxy')
  return closedPorts.includes('ping') || (closedPorts.includes('kubelet') && !reachesProxy)
}

/** How many speakers the node misses while no other speaker can confirm that by heartbeats. */
export function unconfirmedLosses(node: string, moment: Moment, header: Header): number {
  const others = header.options.nodes.filter(other => other !== node && !moment.faults.hit(other, 'speaker-pending'))
  const lost = others.filter(other => !hasSpeaker(other, moment) || !moment.faults.reach(node, other))
  return hasHeartbeats(header) && lost.length < others.length ? 0 : lost.length
}

/**
 * What the death of a node does to a Service. The node can have three jobs, which recover separately: it answers for
 * the address by layer 2, it is a next hop of BGP routers, and it runs Pods.
 */
import { whyNotRedirected } from '../../../control/node-agent/avoid-dead-nodes/index.ts'
import { CONNECT_MS, msUntilPauseIsRuledOut } from '../../../control/shared/node-verdict/index.ts'
import { MAX_PAUSE_MS, type WaitReason, whyWaitOutPause } from '../../../core/announcement/index.ts'
import { DEFAULT_DETECTION_MS } from '../../../protocols/heartbeat/index.ts'
import { keepRoutes } from './dead-node-routes.ts'
import type { Facts, ServiceFacts } from './facts.ts'
import {
  defaultDetection,
  followReadiness,
  highAvailability,
  localPolicy,
  memberlist,
  mendedAgent,
  moreServers,
  moreSpeakers,
  type Protocol,
  podOnSecondNode,
  type Remedy,
  secondAnnouncer,
  timerChange,
} from './remedies.ts'
import { replacementOf } from './replacement.ts'

/** The default of kube-controller-manager's `--node-monitor-grace-period`. Before Kubernetes 1.32 it was 40 s. */
const NODE_GRACE_MS = 50_000
/** The default of kube-proxy's `minSyncPeriod`. */
const PROXY_SYNC_MS = 1000
/** The time until a pause is ruled out does not depend on the message. */
const UNREACHABLE = { code: 'unreachable', message: '' } as const

interface Time {
  /** Infinity: until the node returns. */
  readonly ms: number
  /** What was not read or is not modelled. With any of them, `ms` counts only the rest, and is a lower bound. */
  readonly unknowns?: readonly string[]
}

export interface Outage extends Time {
  readonly node: string
  /** Of the new connections. */
  readonly fails: 'all' | 'some'
  /** It ends when a new Pod runs on another node. */
  readonly awaitsPod?: true
  /** Why the address stays with the silent node until a pause is ruled out. */
  readonly wait?: WaitReason
  readonly cause: string
  /** What may shorten it, the best first. */
  readonly remedies?: readonly Remedy[]
}

type Delay = Omit<Outage, 'node' | 'fails'>

/** One for each job of each node. */
export function outagesOf(service: ServiceFacts, facts: Facts): Outage[] {
  const { layer2, bgp } = service.announcers
  const outages: Outage[] = []
  const podNodes = [...service.endpoints.keys()].filter(node => node !== undefined)
  const hasOnePodNode = service.endpoints.size === 1
  // Without a selector, nothing says that Pods are behind the endpoints.
  for (const node of service.resource.spec?.selector === undefined ? [] : podNodes) {
    if (hasOnePodNode) outages.push({ node, fails: 'all', ...untilPodIsReplaced(node, service, facts) })
    // With policy Local, only the node itself sends connections to its Pods. What is not modelled may do the same.
    else if (!service.isLocal && service.unknowns.length === 0)
      outages.push({ node, fails: 'some', ...untilPodsAreAvoided(node, service, facts) })
  }
  for (const node of layer2) outages.push({ node, fails: 'all', ...untilAddressMoves(node, service, facts) })
  for (const node of layer2.length > 0 ? facts.neededForMajority : []) {
    const cause = 'the other speakers are no majority, so --require-majority lets none of them announce'
    outages.push({ node, fails: 'all', ms: Infinity, cause, remedies: [moreSpeakers] })
  }
  for (const node of bgp)
    outages.push({ node, fails: bgp.length === 1 ? 'all' : 'some', ...untilRouteIsDropped(node, service) })
  return outages
}

/** Undefined if another node can take the address, at once or with the Pod that replaces the only one. */
function withoutStandby(node: string, protocol: Protocol, service: ServiceFacts): Delay | undefined {
  const { isLocal, endpoints, [protocol]: allowed } = service
  if (allowed.size <= (allowed.has(node) ? 1 : 0))
    return { ms: Infinity, cause: 'no other node may announce it', remedies: [secondAnnouncer(protocol)] }
  if (!isLocal || endpoints.size <= 1) return undefined
  for (const other of endpoints.keys()) if (other !== node && allowed.has(other ?? '')) return undefined
  const cause = 'no other node with one of its Pods may announce it'
  return { ms: Infinity, cause, remedies: [podOnSecondNode, secondAnnouncer(protocol)] }
}

function untilAddressMoves(node: string, service: ServiceFacts, facts: Facts): Delay {
  const stranded = withoutStandby(node, 'layer2', service)
  if (stranded !== undefined) return stranded
  if (!facts.hasMemberlist) {
    const cause = 'memberlist is off, so the other speakers do not notice the death'
    // With policy Local, the node stops being a candidate when it loses its endpoints.
    const time = service.isLocal && !service.ignoresReadiness ? untilNotReady(node, facts) : { ms: Infinity }
    return { ...time, cause, remedies: [memberlist] }
  }
  const { ms, isForAll, unknown } = facts.detection
  const moves = 'its address moves to another node'
  if (unknown !== undefined) return { ...untilNoticed(ms, facts), cause: moves }
  const standbys = [...service.layer2].filter(other => !service.isLocal || service.endpoints.has(other))
  const wait = whyWaitOutPause({
    services: service.sharers,
    nodes: [node, ...standbys],
    reportOf: name => ({ keepsConnections: facts.keepsConnections(name) || undefined }),
  })
  if (wait === undefined || isForAll) return { ms, cause: moves, remedies: [defaultDetection] }
  const cause = `its address moves when a pause is ruled out, because ${wait.message}`
  return { ms: MAX_PAUSE_MS, wait, cause, remedies: [mendedAgent, highAvailability] }
}

function untilRouteIsDropped(node: string, service: ServiceFacts): Delay {
  const routers = service.bgp.get(node)
  if (routers === undefined)
    return { ms: 0, cause: 'routers must drop its routes', unknowns: ["the state of the node's BGP sessions"] }
  const slowest = routers.reduce((a, b) => (b.ms > a.ms ? b : a))
  const cause = `${keepRoutes([slowest])} ${slowest.duration}`
  return withoutStandby(node, 'bgp', service) ?? { ms: slowest.ms, cause, remedies: slowest.remedies.map(timerChange) }
}

/** The Service has Pods on other nodes too. The fastest protection that covers it decides. */
function untilPodsAreAvoided(node: string, service: ServiceFacts, facts: Facts): Delay {
  const { protections, detection } = facts
  // Speakers probe the node from its first silence on, so a longer detection time includes the probe.
  const verdict = untilNoticed(Math.max(detection.ms, DEFAULT_DETECTION_MS + CONNECT_MS), facts)
  const uncovered = protections.avoidDeadNodes === 'off' ? undefined : whyNotAvoided(node, service)
  if (uncovered === undefined && protections.avoidDeadNodes === 'on')
    return { ...verdict, cause: 'the node agents avoid its Pods there', remedies: [defaultDetection] }
  if (uncovered === undefined && protections.avoidDeadNodes === 'unknown')
    return { ms: 0, cause: 'its Pods there must be avoided', unknowns: ['whether the node agents avoid dead nodes'] }

  const slower = isRemovedFast(node, service, facts)
    ? untilControllerRemoves(node, verdict, facts)
    : untilKubernetesRemoves(node, service, facts)
  if (uncovered === undefined) return slower
  return { ...slower, cause: `${slower.cause}; the node agents do not fully cover a Service with ${uncovered}` }
}

/** The node agent's own decision. A Pod has an endpoint for each address family. */
function whyNotAvoided(node: string, { resource, endpoints }: ServiceFacts): string | undefined {
  const families = resource.spec?.ipFamilies?.length ?? 1
  const dead = endpoints.get(node)!.length
  let all = 0
  for (const { length } of endpoints.values()) all += length
  return whyNotRedirected(resource, dead / families, (all - dead) / families)
}

function isRemovedFast(node: string, service: ServiceFacts, facts: Facts): boolean {
  return (
    facts.protections.fastEndpointRemoval === 'on' &&
    !takesControlPlane(node, facts) &&
    facts.controllers.some(other => other !== node) &&
    service.endpoints.get(node)!.every(({ targetRef }) => service.removedPods(node).has(targetRef?.uid ?? ''))
  )
}

function untilControllerRemoves(node: string, verdict: Time, facts: Facts): Delay {
  const pauseMs = Math.max(0, msUntilPauseIsRuledOut(UNREACHABLE, facts.removalDelayMs))
  // With this option the controller writes the EndpointSlices itself.
  const writesSlices = facts.protections.removeBackendEndpoints === 'on'
  const marking = sum(verdict, { ms: pauseMs + PROXY_SYNC_MS })
  const time = writesSlices ? marking : sum(marking, untilLeaderWorks(node, facts))
  return { ...time, cause: 'the controller removes its Pods there', remedies: [highAvailability, defaultDetection] }
}

function untilKubernetesRemoves(node: string, service: ServiceFacts, facts: Facts): Delay {
  const stay = 'its Pods there stay endpoints'
  if (service.ignoresReadiness) {
    const cause = `${stay}, because it publishes addresses that are not ready`
    return { ms: Infinity, cause, remedies: [highAvailability, followReadiness] }
  }
  if (takesControlPlane(node, facts)) {
    const cause = `${stay}, because ${controlPlaneLoss(facts)}`
    return { ms: Infinity, cause, remedies: [highAvailability, moreServers] }
  }
  const cause = `${stay} until Kubernetes gives up on the node`
  return { ...untilNotReady(node, facts), cause, remedies: [highAvailability, localPolicy] }
}

/** The Service has no Pod on another node. */
function untilPodIsReplaced(node: string, service: ServiceFacts, facts: Facts): Delay {
  const alone = 'it has no Pod on another node'
  const remedies = [podOnSecondNode]
  const replacement = takesControlPlane(node, facts)
    ? { obstacle: controlPlaneLoss(facts) }
    : replacementOf(service, facts)
  if ('obstacle' in replacement) return { ms: Infinity, cause: `${alone}, and ${replacement.obstacle}`, remedies }
  return { ...sum(untilNotReady(node, facts), replacement), awaitsPod: true, cause: alone, remedies }
}

/** `ms` holds if the speakers' heartbeats work. */
function untilNoticed(ms: number, { detection: { unknown } }: Facts): Time {
  return unknown === undefined ? { ms } : { ms: 0, unknowns: [`how soon a death is noticed, because ${unknown}`] }
}

/** Until Kubernetes marks the node and its Pods as not ready. */
function untilNotReady(node: string, facts: Facts): Time {
  return takesControlPlane(node, facts) ? { ms: Infinity } : sum(untilLeaderWorks(node, facts), { ms: NODE_GRACE_MS })
}

/** The leader among the controller managers may be on any server. */
function untilLeaderWorks(node: string, { servers, leaderLeaseMs }: Facts): Time {
  if (servers === undefined) return { ms: 0, unknowns: ['whether the control plane dies too'] }
  if (!servers.working.has(node)) return { ms: 0 }
  if (leaderLeaseMs !== undefined) return { ms: leaderLeaseMs }
  return { ms: 0, unknowns: ['how long the Lease kube-system/kube-controller-manager lasts, because it was not read'] }
}

function takesControlPlane(node: string, { servers }: Facts): boolean {
  return servers?.working.has(node) === true && !servers.surviveLoss
}

function controlPlaneLoss({ servers }: Facts): string {
  return servers!.working.size > 1 ? 'the control plane loses its majority' : 'the control plane dies with the node'
}

function sum(a: Time, b: Time): Time {
  return { ms: a.ms + b.ms, unknowns: [...(a.unknowns ?? []), ...(b.unknowns ?? [])] }
}

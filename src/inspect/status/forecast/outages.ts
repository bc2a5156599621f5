/**
 * What the death of a node does to a Service. The node can have three jobs, which recover separately: it answers for
 * the address by layer 2, it is a next hop of BGP routers, and it runs Pods.
 */
import { CONNECT_MS, msUntilPauseIsRuledOut } from '../../../control/shared/node-verdict/index.ts'
import { DEFAULT_HOLD_MS } from '../../../control/speaker/bgp/index.ts'
import { MAX_PAUSE_MS, type WaitReason } from '../../../core/announcement/index.ts'
import { EXCLUDE_LABEL } from '../../../core/kubernetes/service.ts'
import { DEFAULT_DETECTION_MS } from '../../../protocols/heartbeat/index.ts'
import type { ServiceRow } from '../services.ts'
import { keepRoutes } from './dead-node-routes.ts'
import type { Facts, ServiceFacts } from './facts.ts'
import { tolerationMsOf, whyNotReplaced } from './pods.ts'
import { arePodsRemoved } from './removal.ts'

/** The default of kube-controller-manager's `--node-monitor-grace-period`. Before Kubernetes 1.32 it was 40 s. */
const NODE_GRACE_MS = 50_000
/** The default of its `--leader-elect-lease-duration`. */
const LEADER_LEASE_MS = 15_000
/** The default of kube-apiserver's `--default-unreachable-toleration-seconds`. */
const DEFAULT_TOLERATION_MS = 300_000
/** The default of kube-proxy's `minSyncPeriod`. */
const PROXY_SYNC_MS = 1000
/** With fewer servers, etcd has no majority without one of them. */
const MIN_SERVERS = 3

const SECOND_POD = 'run a second Pod on another node'
const SECOND_ELIGIBLE_NODE = `run a speaker on a second node that lacks the label ${EXCLUDE_LABEL}`
const SECOND_ANNOUNCER = {
  layer2: "let its L2Advertisement select a second node in the address's subnet",
  bgp: 'let its BGPAdvertisement select a second node with a BGP session',
}

type Protocol = keyof typeof SECOND_ANNOUNCER

export interface Outage {
  readonly node: string
  /** Of the new connections. */
  readonly fails: 'all' | 'some'
  /** Infinity: until the node returns. */
  readonly ms: number
  /** It ends when a new Pod runs on another node. */
  readonly awaitsPod?: true
  /** Why the address stays with the silent node until a pause is ruled out. */
  readonly wait?: WaitReason
  /** `ms` is only a guess, by which outages are compared. */
  readonly isUnknown?: boolean
  readonly cause: string
  readonly fix?: string
}

type Delay = Omit<Outage, 'node' | 'fails'>

/** One for each job of each node. */
export function outagesOf(row: ServiceRow, service: ServiceFacts, facts: Facts): Outage[] {
  const outages: Outage[] = []
  const podNodes = [...service.endpoints.keys()].filter(node => node !== undefined)
  const hasOnePodNode = service.endpoints.size === 1
  for (const node of podNodes) {
    if (hasOnePodNode) outages.push({ node, fails: 'all', ...untilPodIsReplaced(node, service, facts) })
    // With policy Local, only the node itself sends connections to its Pods.
    else if (!service.isLocal) outages.push({ node, fails: 'some', ...untilPodsAreAvoided(node, service, facts) })
  }
  for (const node of row.layer2) outages.push({ node, fails: 'all', ...untilAddressMoves(node, service, facts) })
  for (const node of row.bgp) {
    outages.push({ node, fails: row.bgp.length === 1 ? 'all' : 'some', ...untilRouteIsDropped(node, service, facts) })
  }
  return outages
}

/** Undefined if another node can take the address, at once or with the Pod that replaces the only one. */
function withoutStandby(node: string, protocol: Protocol, service: ServiceFacts, facts: Facts): Delay | undefined {
  const { isLocal, endpoints, [protocol]: allowed } = service
  if (allowed.size <= (allowed.has(node) ? 1 : 0)) {
    const fix = facts.eligibleNodes.size > 1 ? SECOND_ANNOUNCER[protocol] : SECOND_ELIGIBLE_NODE
    return { ms: Infinity, cause: 'no other node may announce it', fix }
  }
  if (!isLocal || endpoints.size <= 1) return undefined
  for (const other of endpoints.keys()) if (other !== node && allowed.has(other ?? '')) return undefined
  const cause = 'no other node with one of its Pods may announce it'
  return { ms: Infinity, cause, fix: 'run a Pod on a second node that may announce it' }
}

function untilAddressMoves(node: string, service: ServiceFacts, facts: Facts): Delay {
  const stranded = withoutStandby(node, 'layer2', service, facts)
  if (stranded !== undefined) return stranded
  if (!facts.hasMemberlist) {
    const cause = 'memberlist is off, so the other speakers do not notice the death'
    // With policy Local, the node stops being a candidate when it loses its endpoints.
    const movesAfterMs = service.isLocal && !service.ignoresReadiness ? notReadyMs(node, facts) : Infinity
    return { ms: movesAfterMs, cause, fix: 'turn on memberlist' }
  }
  if (facts.losesMajority)
    return {
      ms: Infinity,
      cause: 'with --require-majority, one of two speakers may not announce',
      fix: 'add a third node',
    }
  const { ms, isForAll, unknown } = facts.detection
  if (unknown !== undefined) return { ms, isUnknown: true, cause: `its address must move, and ${unknown}` }
  const standbys = [...service.layer2].filter(other => !service.isLocal || service.endpoints.has(other))
  const wait = service.whyWaitOutPause([node, ...standbys])
  if (wait === undefined || isForAll) {
    const isSlowedByFlag = wait === undefined || ms > MAX_PAUSE_MS
    return { ms, cause: 'its address moves to another node', fix: isSlowedByFlag ? fasterDetection(facts) : undefined }
  }
  const cause = `its address moves when a pause is ruled out, because ${wait.message}`
  return { ms: MAX_PAUSE_MS, wait, cause, fix: wayToKeepConnections(wait, facts) }
}

function wayToKeepConnections({ code }: WaitReason, facts: Facts): string | undefined {
  if (code !== 'connectionsNotKept' || !facts.hasNetfilter) return undefined
  const isOff = facts.protections.get('keepConnections')!.state === 'off'
  return isOff
    ? 'turn on highAvailability'
    : "mend what the line keepConnections in the log of that node's speaker names"
}

function untilRouteIsDropped(node: string, service: ServiceFacts, facts: Facts): Delay {
  const router = service.bgp.get(node)
  if (router === undefined)
    return { ms: DEFAULT_HOLD_MS, isUnknown: true, cause: "the state of the node's BGP sessions was not read" }
  const cause = `${keepRoutes([router])} ${router.duration}`
  return withoutStandby(node, 'bgp', service, facts) ?? { ms: router.ms, cause, fix: router.remedies[0] }
}

/** The Service has Pods on other nodes too. The fastest protection that covers it decides. */
function untilPodsAreAvoided(node: string, service: ServiceFacts, facts: Facts): Delay {
  const { protections, detection } = facts
  const avoidance = protections.get('avoidDeadNodes')!
  // Speakers probe the node from its first silence on, so a longer detection time includes the probe.
  const verdictMs = Math.max(detection.ms, DEFAULT_DETECTION_MS + CONNECT_MS)
  const bySpeakers = { isUnknown: detection.unknown !== undefined, fix: fasterDetection(facts) }
  const doubt = detection.unknown === undefined ? '' : `, and ${detection.unknown}`
  // A client that session affinity has bound to a dead Pod stays with it.
  if (avoidance.state === 'on' && !service.hasAffinity)
    return { ...bySpeakers, ms: verdictMs, cause: `the node agents avoid its Pods there${doubt}` }

  const slower = isRemovedFast(node, service, facts)
    ? { ...bySpeakers, ms: removalMs(node, verdictMs, facts), cause: `the controller removes its Pods there${doubt}` }
    : untilKubernetesRemoves(node, service, facts)
  if (avoidance.state === 'unknown')
    return { ms: slower.ms, isUnknown: true, cause: 'it is not known whether the node agents avoid dead nodes' }
  return { ...slower, fix: protectionToAdd(node, service, facts) ?? slower.fix }
}

function isRemovedFast(node: string, service: ServiceFacts, facts: Facts): boolean {
  return (
    facts.protections.get('fastEndpointRemoval')!.state === 'on' &&
    !takesControlPlane(node, facts) &&
    facts.controllers.some(other => other !== node) &&
    arePodsRemoved(service, node, facts)
  )
}

function removalMs(node: string, verdictMs: number, facts: Facts): number {
  const pauseMs = msUntilPauseIsRuledOut({ code: 'unreachable', message: '' }, facts.removalDelayMs)
  // With this option the controller writes the EndpointSlices itself.
  const writesSlices = facts.protections.get('removeBackendEndpoints')!.state === 'on'
  return verdictMs + Math.max(0, pauseMs) + (writesSlices ? 0 : electionMs(node, facts)) + PROXY_SYNC_MS
}

function untilKubernetesRemoves(node: string, service: ServiceFacts, facts: Facts): Delay {
  if (service.ignoresReadiness) {
    const cause = 'its Pods there stay endpoints, because it publishes addresses that are not ready'
    return { ms: Infinity, cause, fix: 'remove publishNotReadyAddresses' }
  }
  if (takesControlPlane(node, facts)) {
    const cause = 'its Pods there stay endpoints, because the control plane dies with the node'
    return { ms: Infinity, cause, fix: `run the control plane on ${MIN_SERVERS} nodes` }
  }
  const cause = `its Pods there stay endpoints until Kubernetes gives up on the node${controlPlaneDoubt(facts)}`
  return { ms: notReadyMs(node, facts), cause, fix: 'set externalTrafficPolicy: Local' }
}

/** Undefined if no option that is off would help. */
function protectionToAdd(node: string, service: ServiceFacts, facts: Facts): string | undefined {
  const isOff = (name: string) => facts.protections.get(name)!.state === 'off'
  if (!facts.hasMemberlist) return 'turn on memberlist and highAvailability'
  const canAvoid = isOff('avoidDeadNodes') && !service.hasAffinity && facts.hasNetfilter
  const canRemove = isOff('fastEndpointRemoval') && !takesControlPlane(node, facts) && !service.ignoresReadiness
  if (!isOff('fastEndpointRemoval')) return canAvoid ? 'turn on avoidDeadNodes' : undefined
  return canAvoid || canRemove ? 'turn on highAvailability' : undefined
}

/** The Service has no Pod on another node. */
function untilPodIsReplaced(node: string, { key }: ServiceFacts, facts: Facts): Delay {
  const { cluster, solePods } = facts.observed
  const pod = solePods?.get(key)
  const alone = 'it has no Pod on another node'
  const obstacle = takesControlPlane(node, facts) ? 'the control plane dies too' : pod && whyNotReplaced(pod, cluster)
  if (obstacle !== undefined) return { ms: Infinity, cause: `${alone}, and ${obstacle}`, fix: SECOND_POD }
  const ms = notReadyMs(node, facts) + (pod === undefined ? DEFAULT_TOLERATION_MS : tolerationMsOf(pod))
  const replaced = { ms, awaitsPod: true, fix: SECOND_POD } as const
  if (pod === undefined) return { ...replaced, isUnknown: true, cause: `${alone}, and its Pod was not read` }
  if (pod.spec?.volumes?.some(({ persistentVolumeClaim }) => persistentVolumeClaim))
    return { ...replaced, isUnknown: true, cause: `${alone}, and its Pod's volume may be tied to the node` }
  return { ...replaced, cause: alone + controlPlaneDoubt(facts) }
}

/** Until Kubernetes marks the node and its Pods as not ready. */
function notReadyMs(node: string, facts: Facts): number {
  return takesControlPlane(node, facts) ? Infinity : electionMs(node, facts) + NODE_GRACE_MS
}

/** The leader among the controller managers may be on any server. */
function electionMs(node: string, { servers }: Facts): number {
  return servers?.has(node) ? LEADER_LEASE_MS : 0
}

function takesControlPlane(node: string, { servers }: Facts): boolean {
  return servers?.has(node) === true && servers.size < MIN_SERVERS
}

function controlPlaneDoubt({ servers }: Facts): string {
  return servers === undefined ? '; not known: whether the control plane dies too' : ''
}

function fasterDetection({ detection }: Facts): string | undefined {
  return detection.ms > DEFAULT_DETECTION_MS ? 'remove --failure-detection-time' : undefined
}

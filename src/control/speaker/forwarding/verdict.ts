/**
 * Whether this node forwards Service traffic, from the results of the health check and the state of the other nodes.
 *
 * A node whose port is closed counts as unknown, and announces like a healthy one, if no node has passed the check for
 * `GRACE_MS` or if another one serves without the port. So if a whole cluster boots and no kube-proxy runs in that
 * time, no node waits for its own.
 */
import { type Forwarding, type NodeReport, passesCheck } from '../../../core/announcement/index.ts'
import { type DataPlane, isKubeProxy, mayBeReplaced } from '../../../core/kubernetes/data-plane.ts'

/** How long the rules are trusted without kube-proxy. A restart or a rollout of kube-proxy takes less. */
export const GRACE_MS = 30_000

export interface Verdict {
  readonly forwarding: Forwarding
  /** The first of the checks that have failed in a row, in monotonic milliseconds. */
  readonly failingSinceMs?: number
  /** The first of those during which another node was confirmed all the time. */
  readonly aloneFailingSinceMs?: number
  /** Since when no node passes the check. */
  readonly allFailingSinceMs?: number
  /** Where this speaker has seen the check pass. */
  readonly hasPassed?: 'here' | 'elsewhere'
  /** The node serves without kube-proxy's health port. */
  readonly isPortless?: true
}

export interface Observation {
  readonly passes: boolean
  /** `closed`: the connection was refused. A timeout only `fails`, because this process may have been stalled. */
  readonly port: 'healthy' | 'fails' | 'closed'
  readonly dataPlane: DataPlane
  readonly others: readonly NodeReport[]
  readonly isIsolated: boolean
  /** This node was cut off from the others, and no check has passed since its return. */
  readonly wasIsolated: boolean
  readonly nowMs: number
}

export const AT_START: Verdict = { forwarding: 'failed' }
export const UNCHECKED: Verdict = { forwarding: 'unknown' }
const PORTLESS: Verdict = { forwarding: 'unknown', isPortless: true }

export function nextVerdict(before: Verdict, observation: Observation): Verdict {
  const { passes, port, dataPlane, others, isIsolated, nowMs } = observation
  if (passes) return { forwarding: 'confirmed', hasPassed: 'here' }
  const allFailingSinceMs = others.some(passesCheck) || isIsolated ? undefined : (before.allFailingSinceMs ?? nowMs)
  if (mayBeReplaced(dataPlane) && port !== 'healthy') return besideCni({ ...before, allFailingSinceMs }, observation)
  if (before.isPortless || servesWithoutPort(before, observation)) return PORTLESS
  const hasPassed = before.hasPassed ?? (others.some(isConfirmed) ? 'elsewhere' : undefined)
  if (hasPassed === 'here') return { ...afterFailure(before, observation), hasPassed, allFailingSinceMs }
  // The port has just closed on the other nodes too. Only their speakers are older, which is no reason to move clients.
  const isLikeOthers = hasPassed === undefined && port === 'closed' && others.some(passesCheck)
  return { forwarding: isLikeOthers ? 'unknown' : 'failed', hasPassed, allFailingSinceMs }
}

function isConfirmed({ forwarding }: NodeReport): boolean {
  return forwarding === 'confirmed'
}

function isGraceOver(sinceMs: number | undefined, nowMs: number): boolean {
  return sinceMs !== undefined && nowMs - sinceMs >= GRACE_MS
}

/**
 * A CNI that replaces kube-proxy forwards without the health port. If it can also run beside kube-proxy, as Cilium can,
 * a dead kube-proxy looks like a removed one on this node. Only the other nodes show the difference.
 */
function besideCni(before: Verdict, { dataPlane, others, nowMs }: Observation): Verdict {
  if (dataPlane.kind === 'replaced') return PORTLESS
  const withKubeProxy = others.filter(({ runsKubeProxy }) => runsKubeProxy)
  const hasFailed = before.forwarding === 'failed'
  const hasLasted = isGraceOver(before.aloneFailingSinceMs, nowMs)
  if (withKubeProxy.some(isConfirmed)) {
    const aloneFailingSinceMs = before.aloneFailingSinceMs ?? nowMs
    // A node that serves gets time, because kube-proxy may be starting on all nodes.
    if (!hasFailed && !hasLasted) return { ...PORTLESS, aloneFailingSinceMs }
    return { forwarding: 'failed', aloneFailingSinceMs }
  }
  if (!hasFailed || isGraceOver(before.allFailingSinceMs, nowMs)) return PORTLESS
  // A new speaker may not have found the others yet.
  if (others.length === 0) return before
  // A lasting failure does not end because the other nodes restart their kube-proxy or their speaker.
  const mayBeRestarting = withKubeProxy.length > 0 || others.every(({ forwarding }) => forwarding === 'failed')
  return hasLasted && mayBeRestarting ? before : PORTLESS
}

function servesWithoutPort(before: Verdict, { port, dataPlane, others, nowMs }: Observation): boolean {
  if (port !== 'closed' || (before.hasPassed === 'here' && isKubeProxy(dataPlane))) return false
  // Nothing is known about this node, which may be booting. It waits for kube-proxy only if the others have one.
  return others.some(({ portless }) => portless) || isGraceOver(before.allFailingSinceMs, nowMs)
}

function afterFailure(before: Verdict, { others, wasIsolated, nowMs }: Observation): Verdict {
  const isAnotherConfirmed = others.some(isConfirmed)
  // Others have the addresses already, so nothing is lost by waiting for a check that passes.
  if (before.forwarding === 'failed' || wasIsolated) return { forwarding: 'failed' }
  const failingSinceMs = before.failingSinceMs ?? nowMs
  // Otherwise, with kube-proxy down on all nodes, the first node whose time is over would give its addresses up.
  const aloneFailingSinceMs = isAnotherConfirmed ? (before.aloneFailingSinceMs ?? nowMs) : undefined
  if (isGraceOver(aloneFailingSinceMs, nowMs)) return { forwarding: 'failed' }
  const isAssumed = isAnotherConfirmed || nowMs - failingSinceMs < GRACE_MS
  return { forwarding: isAssumed ? 'assumed' : 'unknown', failingSinceMs, aloneFailingSinceMs }
}

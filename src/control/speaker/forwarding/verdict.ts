/**
 * Whether this node forwards Service traffic, from the results of the health check and the state of the other nodes.
 */
import type { Forwarding } from '../../../core/announcement/index.ts'

/** How long the rules are trusted without kube-proxy. A restart or a rollout of kube-proxy takes less. */
export const GRACE_MS = 30_000

export interface Verdict {
  readonly forwarding: Forwarding
  /** The first of the checks that have failed in a row, in monotonic milliseconds. */
  readonly failingSinceMs?: number
  /** The first of those during which another node was confirmed all the time. */
  readonly aloneFailingSinceMs?: number
}

export interface Observation {
  readonly passes: boolean
  readonly isAnotherConfirmed: boolean
  /** This node was cut off from the others, and no check has passed since its return. */
  readonly wasIsolated: boolean
  readonly nowMs: number
}

export const AT_START: Verdict = { forwarding: 'failed' }
export const UNCHECKED: Verdict = { forwarding: 'unknown' }

export function nextVerdict(before: Verdict, { passes, isAnotherConfirmed, wasIsolated, nowMs }: Observation): Verdict {
  if (passes) return { forwarding: 'confirmed' }
  // Others have the addresses already, so nothing is lost by waiting for a check that passes.
  if (before.forwarding === 'failed' || wasIsolated) return { forwarding: 'failed' }
  const failingSinceMs = before.failingSinceMs ?? nowMs
  // Otherwise, with kube-proxy down on all nodes, the first node whose time is over would give its addresses up.
  const aloneFailingSinceMs = isAnotherConfirmed ? (before.aloneFailingSinceMs ?? nowMs) : undefined
  if (nowMs - (aloneFailingSinceMs ?? nowMs) >= GRACE_MS) return { forwarding: 'failed' }
  const isAssumed = isAnotherConfirmed || nowMs - failingSinceMs < GRACE_MS
  return { forwarding: isAssumed ? 'assumed' : 'unknown', failingSinceMs, aloneFailingSinceMs }
}

/**
 * Members that have fallen silent, and may only be pausing. They no longer count in elections, but they keep some of
 * their addresses for now (`core/announcement/failover-time.ts`).
 */
import type { SilentNode } from '../../../core/announcement/index.ts'
import type { HealthSources, MemberHealth } from './member-health.ts'
import { isMissed, type MemberStatus } from './member-status.ts'

export interface Silence {
  /** When a pause is ruled out. Monotonic. */
  readonly untilMs: number
  /** The node has had its extra time for a return. */
  readonly isExtended: boolean
  /** Its memberlist address. */
  readonly address: string
  readonly last: SilentNode
}

export interface Silences {
  /** When this speaker began to miss each node that is still a member. */
  readonly missedSinceMs: ReadonlyMap<string, number>
  readonly silences: ReadonlyMap<string, Silence>
}

/** A node that is heard again needs a moment to rejoin memberlist, and must not lose its addresses meanwhile. */
const RETURN_MS = 1000
/** While a node is silent the view is computed this often, so that a gap shows a pause of this speaker itself. */
export const SILENCE_REVIEW_MS = 200
const OWN_PAUSE_MS = 3 * SILENCE_REVIEW_MS

export interface SilenceSources extends HealthSources {
  /** Monotonic. */
  readonly nowMs: number
  /** How long after it was first missed a node may still be pausing. Absent: no address waits for that. */
  readonly pauseWaitMs?: number | undefined
}

interface Judged {
  readonly statuses: ReadonlyMap<string, MemberStatus>
  readonly members: ReadonlySet<string>
  readonly left: ReadonlySet<string>
}

interface PreviousView extends Silences, MemberHealth, Pick<HealthSources, 'listed'> {
  readonly computedMs: number
  readonly members: ReadonlySet<string>
  readonly held: ReadonlySet<string>
}

export function silencesOf(known: SilenceSources, judged: Judged, before: PreviousView): Silences {
  const { listed, nowMs, pauseWaitMs = 0 } = known
  const missedSinceMs = new Map<string, number>()
  const silences = new Map<string, Silence>()
  if (pauseWaitMs === 0) return { missedSinceMs, silences }

  for (const node of judged.members) {
    const isInDoubt = isMissed(judged.statuses.get(node)!) || listed.get(node)?.suspect
    if (isInDoubt) missedSinceMs.set(node, before.missedSinceMs.get(node) ?? nowMs)
  }
  for (const [node, silence] of before.silences) silences.set(node, extended(node, silence, known, before))
  for (const node of before.members) {
    const member = before.listed.get(node)
    // Memberlist has already waited longer for a speaker with upstream's timing.
    if (judged.members.has(node) || !(member?.heartbeats || member?.fast)) continue
    // A node whose kernel answers now has lost only its speaker. A later answer comes from a node that is returning.
    if (known.direct.get(node)?.kernelAnswers === true) continue
    silences.set(node, {
      untilMs: (before.missedSinceMs.get(node) ?? nowMs) + pauseWaitMs,
      isExtended: false,
      address: member.address,
      last: {
        report: before.reports.get(node),
        interfaces: before.interfaces.get(node),
        wasHeld: before.held.has(node),
      },
    })
  }
  for (const [node, { untilMs }] of silences)
    if (nowMs >= untilMs || hasEnded(node, known, judged)) silences.delete(node)
  return { missedSinceMs, silences }
}

/** The node is back, or only its speaker has gone. In the second case a quiet takeover leaves the clients there. */
function hasEnded(node: string, known: SilenceSources, { members, left }: Judged): boolean {
  return members.has(node) || left.has(node) || isRestarting(node, known)
}

export function isRestarting(node: string, { listed, direct }: HealthSources): boolean {
  return Boolean(direct.get(node)?.joining || listed.get(node)?.joining)
}

/** A speaker that has stood still itself cannot know yet whether the node is back. */
function extended(node: string, silence: Silence, { direct, nowMs }: SilenceSources, before: PreviousView): Silence {
  const evidence = direct.get(node)
  const isHeard = evidence?.state === 'alive' || evidence?.kernelAnswers === true
  const mayBeBack = isHeard || nowMs - before.computedMs > OWN_PAUSE_MS
  if (!mayBeBack || silence.isExtended || silence.untilMs >= nowMs + RETURN_MS) return silence
  return { ...silence, untilMs: nowMs + RETURN_MS, isExtended: true }
}

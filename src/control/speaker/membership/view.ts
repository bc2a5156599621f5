/** The state of all speakers as this one sees it. Each rule is a function in a file of its own. */

import type { Minority } from '../../../core/announcement/index.ts'
import type { Mac } from '../../../core/ip/index.ts'
import type { Departure, DirectEvidence, PeerFacts, SpeakerLiveness, SpeakerStatus } from '../../../ports/index.ts'
import { absences, departuresOf, FIRST_CHECK_MS, pendingReturns } from './absences.ts'
import type { Majority } from './majority.ts'
import { healthOf, type MemberHealth } from './member-health.ts'
import { combine, counted, heldOf, type MemberStatus, reviewMs } from './member-status.ts'
import type { ListedMember } from './memberlist.ts'
import { ALONE, peerFactsOf } from './peer-facts.ts'
import { isRestarting, SILENCE_REVIEW_MS, type SilenceSources, type Silences, silencesOf } from './silences.ts'
import { keepMap, keepSet } from './unchanged.ts'

/** What memberlist and heartbeats say about the other speakers. */
export interface Observations {
  /** Nodes that memberlist lists as alive or suspect, and those that it dropped. */
  readonly listed: ReadonlyMap<string, ListedMember>
  readonly gone: ReadonlyMap<string, Departure>
  readonly direct: ReadonlyMap<string, DirectEvidence>
  /** Nodes by the MACs that they answer with. */
  readonly speakers: ReadonlyMap<Mac, string>
}

/** Everything from which a view is computed, apart from the previous view. */
export interface Known extends Observations, SilenceSources {
  readonly own: SpeakerStatus
  /** How many other speakers have a Pod with an address. */
  readonly discoveredOthers?: number
  readonly areProbesFailing?: boolean
  readonly refutedMs?: number | undefined
  readonly answeredMs?: ReadonlyMap<string, number>
  /** How long missing heartbeats count although memberlist still reaches the node. */
  readonly trustMs: number
  /** How long nodes whose speaker is absent are remembered. */
  readonly absenceMs: number
  /** Absent where the majority rule is off. */
  readonly majority?: Pick<Majority, 'minority'> | undefined
}

export interface View extends MemberHealth, Silences {
  /** Monotonic. */
  readonly computedMs: number
  readonly listed: ReadonlyMap<string, ListedMember>
  readonly statuses: ReadonlyMap<string, MemberStatus>
  /** Nodes that count in elections. */
  readonly members: ReadonlySet<string>
  /**
   * Members whose heartbeats have stopped. They count until `--failure-detection-time` has passed and another speaker
   * confirms the silence.
   */
  readonly overdue: ReadonlySet<string>
  readonly held: ReadonlySet<string>
  readonly absentSpeakers: ReadonlyMap<string, number>
  readonly pendingReturns: ReadonlyMap<string, number>
  /**
   * Nodes whose speaker is expected to join, because it has left or is starting. It announces nothing meanwhile, so
   * unlike after a partition, nobody has to send gratuitous packets again when it joins.
   */
  readonly expected: ReadonlySet<string>
  readonly minority?: Minority | undefined
  /** Until when no other node counts as held. */
  readonly ignoresHeldUntilMs?: number | undefined
  readonly peers: PeerFacts
}

/** Nodes that regain the majority together need this time to tell one another that they are no longer held. */
const MAJORITY_NEWS_MS = 1000

export function firstView(self: string): View {
  const statuses = new Map<string, MemberStatus>([[self, 'listed']])
  return {
    computedMs: -Infinity,
    listed: new Map(),
    statuses,
    members: counted(statuses),
    interfaces: new Map(),
    reports: new Map(),
    overdue: new Set(),
    held: new Set(),
    absentSpeakers: new Map(),
    pendingReturns: new Map(),
    missedSinceMs: new Map(),
    silences: new Map(),
    expected: new Set(),
    peers: ALONE,
  }
}

export function viewOf(known: Known, before: View): View {
  const { listed, direct, nowMs, absenceMs, majority } = known
  const statuses = combine(known, before.statuses)
  const members = keepSet(before.members, counted(statuses))
  const health = healthOf(members, known, before)
  const pending = pendingReturns(before, health.reports, nowMs)
  const departures = departuresOf(known)
  const stopped = absences({
    ...departures,
    before: before.absentSpeakers,
    membersBefore: before.members,
    members,
    pending,
    hasFastTiming: node => before.listed.get(node)?.fast === true,
    direct,
    nowMs,
    limitMs: absenceMs,
  })
  // Behind a firewall, only the next speaker shows that the node has run all along. The quiet takeover begins then.
  const restarting = [...before.silences.keys()].filter(node => stopped.has(node) && isRestarting(node, known))
  for (const node of restarting) stopped.set(node, nowMs)
  const minority = majority?.minority(statuses)
  const ignoresHeldUntilMs = ignoresHeldUntil(nowMs, minority, before)
  return {
    computedMs: nowMs,
    listed,
    statuses,
    members,
    ...health,
    overdue: new Set([...members].filter(node => direct.get(node)?.isOverdue && statuses.get(node) !== 'contradicted')),
    held: keepSet(before.held, ignoresHeldUntilMs === undefined ? heldOf(listed, direct) : new Set()),
    absentSpeakers: keepMap(before.absentSpeakers, stopped),
    pendingReturns: pending,
    ...silencesOf(known, { members, statuses, left: departures.left }, before),
    expected: expectedOf(known, members, before.expected),
    minority,
    ignoresHeldUntilMs,
    peers: peerFactsOf(known, {
      statuses,
      members,
      dead: departures.dead,
      lacksDiscovered: (known.discoveredOthers ?? 0) > statuses.size - 1,
      hasLostAny: known.gone.size > 0,
    }),
  }
}

/**
 * Nodes in a minority say that they are held. A node that reaches the majority together with them, also by starting,
 * still has that outdated status for a moment, and would take all their addresses.
 */
function ignoresHeldUntil(nowMs: number, minority: Minority | undefined, before: View): number | undefined {
  if (before.minority !== undefined && minority === undefined) return nowMs + MAJORITY_NEWS_MS
  return nowMs < (before.ignoresHeldUntilMs ?? -Infinity) ? before.ignoresHeldUntilMs : undefined
}

/**
 * A node stays expected until it counts or is forgotten: heartbeats may say that it has started before memberlist lists
 * it.
 */
function expectedOf(known: Known, members: ReadonlySet<string>, before: ReadonlySet<string>): Set<string> {
  const { listed, direct, gone } = known
  const starting = [...listed, ...direct].filter(([, { joining }]) => joining).map(([node]) => node)
  const remembered = [...before].filter(node => listed.has(node) || direct.has(node) || gone.has(node))
  return new Set([...starting, ...departuresOf(known).left, ...remembered].filter(node => !members.has(node)))
}

export function livenessOf(node: string, { members, statuses, expected, overdue }: View): SpeakerLiveness {
  if (overdue.has(node)) return 'suspect'
  if (members.has(node) || statuses.get(node) === 'joining') return 'alive'
  return expected.has(node) ? 'left' : 'dead'
}

/** Milliseconds until the view may change without an event; undefined if it will not. */
export function nextReviewMs(known: Known, view: View): number | undefined {
  const ends = [...view.absentSpeakers.values()].map(since => since + known.absenceMs - known.nowMs)
  for (const since of view.pendingReturns.values()) ends.push(since + FIRST_CHECK_MS - known.nowMs)
  for (const { untilMs } of view.silences.values()) ends.push(untilMs - known.nowMs, SILENCE_REVIEW_MS)
  if (view.ignoresHeldUntilMs !== undefined) ends.push(view.ignoresHeldUntilMs - known.nowMs)
  const review = reviewMs(known)
  if (review !== undefined) ends.push(review)
  return ends.length === 0 ? undefined : Math.min(...ends)
}

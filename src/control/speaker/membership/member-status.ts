import type { DirectEvidence } from '../../../ports/index.ts'
import { isDeaf } from './direct-paths.ts'
import type { ListedMember } from './memberlist.ts'

/** Why a node that memberlist lists takes part in elections, or does not. The log shows it as `standing`. */
export type MemberStatus =
  /** Memberlist lists it as alive or suspect, and nothing contradicts that. */
  | 'listed'
  /** Its speaker cannot announce yet, or has yet to show that it receives. */
  | 'joining'
  /** Its last heartbeat announced that it stops. */
  | 'leaving'
  /**
   * This node and another one miss its heartbeats. With two speakers: memberlist's probe fails too, or the silence
   * lasts.
   */
  | 'silent'
  /** Only this node misses its heartbeats: the path between the two may be broken. */
  | 'unconfirmed'
  /** Its heartbeats have stopped, but memberlist reaches it: a path is broken, or its heartbeat port is filtered. */
  | 'contradicted'

export interface CombineInput {
  readonly self: string
  /** Alive and suspect nodes of memberlist. */
  readonly listed: ReadonlyMap<string, Pick<ListedMember, 'suspect' | 'joining' | 'heartbeats'>>
  readonly direct: ReadonlyMap<string, DirectEvidence>
  readonly nowMs: number
  /** How long missing heartbeats count although memberlist still reaches the node. */
  readonly trustMs: number
  /** Memberlist's latest probes have failed. It then probes less often, so a node that it lists may be dead. */
  readonly areProbesFailing?: boolean
  /** By node, when the last ping of memberlist was sent that it has answered. */
  readonly answeredMs?: ReadonlyMap<string, number>
}

/**
 * With two speakers no third one can confirm a silence. Missing heartbeats count there when memberlist's probe fails
 * too, or after this time, in which twenty requests stay unanswered.
 */
const TWO_SPEAKERS_MS = 1000
/** A node that is heard but in doubt, or silent while probes fail, is checked again after this time. */
const REVIEW_MS = 500

/**
 * The status of each node. Memberlist lists the nodes, and it alone decides about those that send no heartbeats, as
 * upstream's speakers. A node that sends them is dropped early when this node and another one miss them.
 */
export function combine(
  input: CombineInput,
  before?: ReadonlyMap<string, MemberStatus>,
): ReadonlyMap<string, MemberStatus> {
  const { self, listed, direct } = input
  const statuses = new Map<string, MemberStatus>([[self, 'listed']])
  const missesAll = [...listed.keys()].every(node => node === self || isGone(direct.get(node)))
  for (const [node, member] of listed) {
    if (node === self) continue
    const evidence = member.heartbeats ? direct.get(node) : undefined
    // A node that cannot receive is listed again whenever it gossips a change, and must not get its addresses back.
    const isOut = before !== undefined && (before.get(node) ?? 'joining') === 'joining'
    const isStillDeaf = isOut && mustProveReception(node, input)
    const joining = statusFrom(member, evidence).joining || isStillDeaf
    const status = evidence ? statusOf(evidence, member.suspect, node, input, before?.get(node)) : 'listed'
    // A dropped node stays dropped when its silence is no longer confirmed: the speaker that confirmed it may have
    // failed too, and one that has joined since has never heard the node.
    const isStillSilent = isMissed(status) && (member.suspect || missesAll) && before?.get(node) === 'silent'
    // The majority rule counts a joining node as reached, so outdated gossip must not hide a silence.
    if (joining) statuses.set(node, isMissed(status) ? 'silent' : 'joining')
    else statuses.set(node, isStillSilent ? 'silent' : status)
  }
  return statuses
}

/** The node misses the heartbeats of this one. An answer to a ping would show that it has lost only those. */
export function mustProveReception(node: string, { direct, answeredMs }: Omit<CombineInput, 'self'>): boolean {
  return isDeaf(direct.get(node)) && !answeredMs?.has(node)
}

/** The node's heartbeats do not arrive here, and nothing shows that it is alive. */
export function isMissed(status: MemberStatus): boolean {
  return status === 'silent' || status === 'unconfirmed'
}

const isGone = (evidence?: DirectEvidence) => evidence?.state === 'dead' || evidence?.state === 'left'

/**
 * The source of what a member publishes. Heartbeats come first while they arrive: gossip is slower, and may miss this
 * node until the next push/pull.
 */
export function statusFrom<Member extends Pick<ListedMember, 'heartbeats'>>(
  member: Member,
  evidence: DirectEvidence | undefined,
): Member | DirectEvidence {
  return member.heartbeats && (evidence?.state === 'alive' || evidence?.state === 'suspect') ? evidence : member
}

function statusOf(
  { state, heardMs, confirmedBy }: DirectEvidence,
  suspect: boolean,
  node: string,
  { listed, direct, nowMs, trustMs, areProbesFailing, answeredMs }: CombineInput,
  before: MemberStatus | undefined,
): MemberStatus {
  const silentMs = nowMs - heardMs
  if (state === 'alive' || state === 'suspect') return 'listed'
  // Once a node is `contradicted`, it stays so while memberlist only suspects it. Otherwise each suspicion that the
  // node refutes would move its addresses away and back.
  const isReached = before === 'contradicted' || !(suspect || areProbesFailing)
  if (silentMs > trustMs && isReached) return 'contradicted'
  if (state === 'left') return 'leaving'
  if ((answeredMs?.get(node) ?? -Infinity) > heardMs) return 'contradicted'
  // A node that stopped gracefully still confirms: the silent node must not count again because the confirming one
  // stops.
  const isGood = (other: string) => listed.has(other) || direct.get(other)?.state === 'left'
  if (confirmedBy.some(other => other !== node && isGood(other))) return 'silent'
  const isOneOfTwo = listed.size === 2
  return isOneOfTwo && (suspect || silentMs >= TWO_SPEAKERS_MS) ? 'silent' : 'unconfirmed'
}

/** Nodes that count in elections. */
export function counted(statuses: ReadonlyMap<string, MemberStatus>): Set<string> {
  const counts = (status: MemberStatus) => status === 'listed' || status === 'unconfirmed' || status === 'contradicted'
  return new Set([...statuses].filter(([, status]) => counts(status)).map(([node]) => node))
}

/** Milliseconds until a status may change without an event; undefined if it will not. */
export function reviewMs(input: Omit<CombineInput, 'self'>): number | undefined {
  const { listed, direct, nowMs, trustMs, areProbesFailing } = input
  const times = [...direct].flatMap(([node, { state, heardMs }]) => {
    if (state === 'alive') return listed.has(node) && !mustProveReception(node, input) ? [] : [REVIEW_MS]
    const ends = state === 'suspect' || !listed.has(node) ? [] : [heardMs + TWO_SPEAKERS_MS, heardMs + trustMs + 1]
    if (ends.length > 0 && areProbesFailing) ends.push(nowMs + REVIEW_MS)
    return ends.map(end => end - nowMs).filter(ms => ms > 0)
  })
  return times.length === 0 ? undefined : Math.min(...times)
}

/** Nodes that are held. Heartbeats take precedence over gossip. */
export function heldOf(
  listed: ReadonlyMap<string, Pick<ListedMember, 'heartbeats' | 'held'>>,
  direct: ReadonlyMap<string, DirectEvidence>,
): ReadonlySet<string> {
  return new Set([...listed.keys()].filter(node => statusFrom(listed.get(node)!, direct.get(node)).held))
}

import { sameReport } from '../../core/announcement/index.ts'
import type { SpeakerLiveness, SpeakerStatus } from '../../ports/index.ts'
import type { Heartbeat } from './packet.ts'
import {
  DEFAULT_TIMING,
  decayed,
  FAST_FAILOVER_TIMING,
  isFastInterval,
  longestGap,
  predecessorLimits,
  reportedLimits,
  ringRequestMs,
  type SilenceLimits,
  silenceLimits,
  type Timing,
} from './timing.ts'

/** Why this speaker expects a packet from a peer. */
export type Expected =
  /** The peer sends to all speakers. */
  | 'mesh'
  /** The peer is the predecessor in the ring. */
  | 'predecessor'
  /** Only the peer's successor expects packets. */
  | 'nothing'
  /** Nothing was expected until an alert switched all speakers to the mesh. The peer has sent nothing since. */
  | 'alerted'
  /** As `alerted`, and another speaker reports the peer as missing. */
  | 'reported'

/** Another speaker, from its first accepted packet on. */
export interface Peer extends SpeakerStatus {
  readonly node: string
  readonly address: string
  readonly boot: bigint
  /** Earlier boots, newest last: their packets are replays. */
  readonly earlierBoots: readonly bigint[]
  readonly sequence: number
  readonly state: SpeakerLiveness
  /** Silent for so long that this node reports it as missing to others. */
  readonly isMissing: boolean
  /** As in `DirectEvidence`. */
  readonly isOverdue?: true
  /** Absent: `mesh`. */
  readonly expected?: Expected
  /** The interval of its packets. */
  readonly intervalMs: number
  /** The last interval that it announced was one of fast failover. */
  readonly isFast: boolean
  /** The longest recent time between two of its packets in the mesh. */
  readonly gapMs: number
  /** The longest recent delay of one of its packets in the ring. */
  readonly delayMs?: number
  /** The nodes that were missing for it, according to its last packet. */
  readonly missing: readonly string[]
  /**
   * From when its silence counts, monotonic milliseconds: its last packet, or the alert or report after which one is
   * expected. Time in which this node was blocked since is added.
   */
  readonly heardMs: number
  /** Since when it has been present without being dead in between. */
  readonly presentMs: number
}

const MAX_EARLIER_BOOTS = 8

/** Returns the peer after a packet, or undefined if the packet is a replay. */
export function afterPacket(
  peer: Peer | undefined,
  packet: Heartbeat,
  address: string,
  nowMs: number,
): Peer | undefined {
  const known = peer?.boot === packet.boot ? peer : undefined
  if (known === undefined ? peer?.earlierBoots.includes(packet.boot) : isReplay(known, packet)) return undefined
  // This runs for each packet, so it spreads no object: that takes longer than all the rest.
  return {
    node: packet.node,
    address,
    boot: packet.boot,
    earlierBoots: known?.earlierBoots ?? bootsOf(peer),
    sequence: packet.sequence,
    joining: packet.joining,
    held: packet.held === true,
    interfaces: packet.interfaces,
    report: packet.report,
    missing: packet.missing,
    state: packet.leaving ? 'left' : 'alive',
    isMissing: false,
    expected: expectedAfter(packet),
    intervalMs: packet.intervalMs,
    isFast: packet.intervalMs === 0 ? known?.isFast === true : isFastInterval(packet.intervalMs),
    gapMs: known === undefined ? 0 : gapAfter(known, nowMs - known.heardMs),
    delayMs: known === undefined ? 0 : delayAfter(known, nowMs - known.heardMs),
    heardMs: nowMs,
    presentMs: known === undefined || known.state === 'dead' ? nowMs : known.presentMs,
  }
}

/** A boot that left sends nothing more. */
const isReplay = (peer: Peer, { sequence }: Heartbeat): boolean => sequence <= peer.sequence || peer.state === 'left'

function bootsOf(peer: Peer | undefined): bigint[] {
  return peer === undefined ? [] : [...peer.earlierBoots, peer.boot].slice(-MAX_EARLIER_BOOTS)
}

function expectedAfter({ toSuccessor, intervalMs }: Heartbeat): Expected {
  if (toSuccessor) return 'predecessor'
  return intervalMs === 0 ? 'nothing' : 'mesh'
}

/** Silence that made the peer dead was an outage, and does not count as a gap or a delay. */
function gapAfter({ state, expected = 'mesh', gapMs }: Peer, silenceMs: number): number {
  return expected === 'mesh' && state !== 'dead' ? longestGap(gapMs, silenceMs) : decayed(gapMs, silenceMs)
}

function delayAfter({ state, expected, delayMs = 0, intervalMs }: Peer, silenceMs: number): number {
  const before = decayed(delayMs, silenceMs)
  const isLate = expected === 'predecessor' && state !== 'dead' && silenceMs > intervalMs
  return isLate ? longestGap(before, silenceMs - intervalMs) : before
}

export const isGone = ({ state }: Peer): boolean => state === 'dead' || state === 'left'

/** Returns the peer after an alert or a report. It did not have to send before, so its silence counts from now. */
export function expectedFromNow(peer: Peer, expected: Expected, intervalMs: number, nowMs: number): Peer {
  const [gapMs, delayMs] = [decayed(peer.gapMs, nowMs - peer.heardMs), decayed(peer.delayMs ?? 0, nowMs - peer.heardMs)]
  return { ...peer, expected, intervalMs, gapMs, delayMs, heardMs: nowMs }
}

/** Fast failover applies only if both speakers use it: the node of a speaker without it may be busy. */
export function timingFor({ isFast }: Peer, own: Timing): Timing {
  return own === FAST_FAILOVER_TIMING && !isFast ? DEFAULT_TIMING : own
}

/** The time between two requests to a suspect. */
export function requestMs(peer: Peer, own: Timing): number {
  const timing = timingFor(peer, own)
  return peer.expected === 'predecessor' || peer.expected === 'reported' ? ringRequestMs(timing) : timing.intervalMs
}

/** How long the peer may be silent. `blockedMs`: the longest recent time that this node was blocked. */
export function limitsOf(peer: Peer, blockedMs: number, nowMs: number, timing: Timing): SilenceLimits {
  if (peer.expected === 'predecessor') return predecessorLimits(peer.delayMs ?? 0, timing)
  if (peer.expected === 'reported') return reportedLimits(peer.intervalMs, timing)
  const gapMs = decayed(Math.max(peer.gapMs, peer.delayMs ?? 0), nowMs - peer.heardMs)
  return silenceLimits(peer.intervalMs, Math.max(gapMs, blockedMs), timing)
}

/** Returns the peer after the silence since its last packet. */
export function afterSilence(peer: Peer, nowMs: number, { suspectMs, missingMs, deadMs }: SilenceLimits): Peer {
  const silence = nowMs - peer.heardMs
  if (silence >= deadMs) return { ...peer, state: 'dead', isMissing: true }
  return silence >= suspectMs ? { ...peer, state: 'suspect', isMissing: silence >= missingMs } : peer
}

/** When the peer would be dead without `--failure-detection-time`. Infinite without that, and once it is overdue. */
export function overdueAtMs({ isOverdue, heardMs }: Peer, { deadMs }: SilenceLimits, { pauseMs }: Timing): number {
  return pauseMs && !isOverdue ? heardMs + deadMs - pauseMs : Number.POSITIVE_INFINITY
}

/** When the peer's silence would reach the next limit. */
export function nextCheckMs(
  { state, isMissing, heardMs }: Peer,
  { suspectMs, missingMs, deadMs }: SilenceLimits,
): number {
  if (state === 'dead') return Number.POSITIVE_INFINITY
  return heardMs + (state === 'alive' ? suspectMs : isMissing ? deadMs : missingMs)
}

/** Whether the change affects the evidence. */
export function changesEvidence(before: Peer | undefined, after: Peer): boolean {
  if (before === undefined) return true
  const same = before.state === after.state && before.joining === after.joining && before.address === after.address
  if (before.isOverdue !== after.isOverdue) return true
  if (!same || before.held !== after.held || !sameReport(before.report, after.report)) return true
  return !sameNames(before.missing, after.missing) || !sameNames(before.interfaces, after.interfaces)
}

function sameNames(before: readonly string[] | undefined, after: readonly string[] | undefined): boolean {
  if (before === after) return true
  if (before === undefined || after === undefined) return false
  return before.length === after.length && before.every((name, place) => name === after[place])
}

import type { NodeReport } from '../core/announcement/index.ts'
import type { SpeakerLiveness } from './membership.ts'

/** What a speaker publishes about its node. */
export interface NodeHealth {
  /** Its usable interfaces. Undefined if it does not publish them. */
  readonly interfaces: readonly string[] | undefined
  /** It is published only together with the interfaces. */
  readonly report?: NodeReport | undefined
}

/** What a speaker publishes about itself. */
export interface SpeakerStatus extends NodeHealth {
  /** It cannot announce yet. */
  readonly joining: boolean
  /** It is in hold-down, so others keep the addresses. Absent: it is not. */
  readonly held?: boolean
}

/** The status of a speaker that has just started. */
export const STARTING: SpeakerStatus = { joining: true, interfaces: undefined }

/** What is known about another node from its heartbeats. */
export interface DirectEvidence extends SpeakerStatus {
  readonly state: SpeakerLiveness
  /** The live nodes whose heartbeats this peer misses. Empty unless they are so many that the peer is at fault. */
  readonly doesNotHear: readonly string[]
  /** This node is among those, or they are so many that the peer could not name them all. */
  readonly mayNotReceive?: true
  /** Its last packet said that the heartbeats of this node do not arrive there. */
  readonly missesThisNode?: true
  /**
   * Monotonic milliseconds of the last packet, or since when one is expected. May be outdated while the node is alive.
   */
  readonly heardMs: number
  /** Other live nodes that do not receive its packets either. */
  readonly confirmedBy: readonly string[]
  /** The speaker has been silent for so long that it would be dead without `--failure-detection-time`. */
  readonly isOverdue?: true
  /** Whether the node answered ping while its speaker was heard. Undefined if that is not known yet. */
  readonly answersPing?: boolean | undefined
  /** Its speaker is suspect or dead, but its kernel answers ping. `unknown`: ping did not work before either. */
  readonly kernelAnswers?: true | 'unknown'
}

/** Packets that the speakers send to each other directly. They show a failure earlier than memberlist does. */
export interface Heartbeats {
  start(): Promise<void>
  /** Announces that this speaker stops, so that others take over at once. */
  stop(): Promise<void>
  /** Nodes that never sent a packet are absent, because they may not support heartbeats. */
  evidence(): ReadonlyMap<string, DirectEvidence>
  /** Called when the evidence changes. */
  watch(watcher: () => void): void
  /** Sends a packet to every node now. */
  rejoin(): void
  /** Sends the new status of this speaker to the others at once. */
  setStatus(status: SpeakerStatus): void
}

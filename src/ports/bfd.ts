/** Detects by BFD (RFC 5880) whether a neighbor is alive. Runs in a separate thread. */
import type { BfdProfile } from '../core/config/index.ts'
import type { Address } from '../core/ip/index.ts'

export interface LivenessTarget {
  readonly peer: Address
  /** Source address. Absent: the system chooses. */
  readonly local?: Address
  /** Device that all packets must use (SO_BINDTODEVICE): the link, needed for link-local peers, or a VRF. */
  readonly interface?: string
  /** RFC 5883 instead of RFC 5881. */
  readonly multihop: boolean
}

export type LivenessState = 'adminDown' | 'down' | 'init' | 'up'

export type LivenessCause =
  | 'handshake'
  /** Diagnostic 1: no packet within the detection time. */
  | 'detectionTimeExpired'
  /** Diagnostic 2: echo packets did not come back. */
  | 'echoFailed'
  /** Diagnostic 3: the neighbor says that the session is down. */
  | 'neighborDown'
  /** The neighbor was disabled by its administrator, so the path may still work (RFC 5882 sections 3.2 and 4.2). */
  | 'neighborAdminDown'
  /** Diagnostic 7: stopped on this side. */
  | 'adminDown'
  /** The thread of the session was restarted. The neighbor may be alive. */
  | 'restarted'

export interface LivenessChange {
  readonly state: LivenessState
  readonly before: LivenessState
  readonly cause: LivenessCause
  /** RFC 5880 section 4.1. `describeDiagnostic` of protocols/bfd returns the text. */
  readonly diagnostic: number
  readonly remoteDiagnostic: number
}

/** The state of a session, for status and `show bfd`. All times in milliseconds. */
export interface LivenessStatus extends LivenessTarget {
  readonly profile: BfdProfile
  readonly state: LivenessState
  readonly remoteState: LivenessState
  readonly diagnostic: number
  readonly remoteDiagnostic: number
  readonly discriminator: number
  /** 0 if it is not known. */
  readonly remoteDiscriminator: number
  readonly transmitIntervalMs: number
  readonly detectionTimeMs: number
  readonly echoIntervalMs: number | 'off'
  readonly controlInput: number
  readonly controlOutput: number
  readonly echoInput: number
  readonly echoOutput: number
  readonly upEvents: number
  readonly downEvents: number
  /** Set while the neighbor's packets are discarded for their TTL. */
  readonly lowTtl?: { readonly ttl: number; readonly least: number }
}

export interface LivenessWatch {
  readonly state: LivenessState
  /** Applies the profile with a poll sequence (RFC 5880 section 6.5), so the session stays up. */
  change(profile: BfdProfile): void
  /** After the last watch of a session, AdminDown is sent for one detection time. Then the session is removed. */
  close(): void
}

export interface Liveness {
  /**
   * Starts a session, or uses the existing one to the same target with the new profile. The listener is never called
   * before this returns. If the session cannot be opened yet, it is tried again.
   */
  watch(target: LivenessTarget, profile: BfdProfile, listener: (change: LivenessChange) => void): LivenessWatch
  /** At most one second old. */
  sessions(): readonly LivenessStatus[]
}

/** The UDP port of control packets (RFC 5881 section 4, RFC 5883 section 5). */
export function bfdPort(multihop: boolean): number {
  return multihop ? 4784 : 3784
}

import type { ConfigStatus } from '../shared/config/index.ts'
import type { SpeakerVerdict, SpeakerView } from './announce/index.ts'

/** A speaker's answer about one Service. */
export interface ServiceView {
  readonly node: string
  readonly speaker: SpeakerView
  readonly configuration: ConfigStatus
  /** Absent if the speaker does not know the Service. */
  readonly verdict?: SpeakerVerdict
  /** Includes the peers that get the Service's prefixes. */
  readonly sessions: readonly SessionView[]
}

export interface SessionView {
  readonly peer: string
  /** As in RFC 4271 section 8.2.2, or `unknown` if frr-k8s has the session and does not report it. */
  readonly state: string
  /** Why it is not established. */
  readonly why?: string
  /** The Service's prefixes that the peer does not get, and why. */
  readonly notSent: readonly string[]
  /** The state of BFD, if the peer has a BFD profile. */
  readonly bfd?: string
}

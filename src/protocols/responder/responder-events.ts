/** What a `NeighborResponder` reports. */
import type { PacketDetails } from '../ethernet/index.ts'
import type { ForwardingCheckEnd } from '../quiet-takeover/index.ts'

export type ResponderEvent =
  | { readonly kind: 'created' | 'deleted'; readonly interface: string }
  | Failure
  | { readonly kind: 'answered' | 'ignored'; readonly packet: PacketDetails }
  | { readonly kind: 'replyFailed'; readonly packet: PacketDetails; readonly error: Error }
  | Conflict
  | SuppressionEnded

/** Gratuitous packets for addresses taken over from the node are no longer suppressed. */
export interface SuppressionEnded {
  readonly kind: 'suppressionEnded'
  readonly interface: string
  readonly node: string
  readonly reason: ForwardingCheckEnd
  readonly addresses: number
}

export interface Failure {
  readonly kind: 'createFailed' | 'gratuitousFailed' | 'watchFailed' | 'unwatchFailed'
  readonly interface: string
  readonly error: Error
  readonly ip?: string
}

/** Another host claims an announced address. */
export interface Conflict {
  readonly kind: 'conflict'
  readonly packet: PacketDetails
}

/** How many frames were not answered on an interface, by reason. */
export interface Ignored {
  readonly interface: string
  readonly reasons: ReadonlyMap<string, number>
}

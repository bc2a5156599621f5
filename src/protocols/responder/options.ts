import type { Link, NetworkInterface, NewOwner, Random } from '../../ports/index.ts'
import type { NeighborProtocol } from '../ethernet/index.ts'
import type { Speakers, TakeoverMessages } from '../quiet-takeover/index.ts'
import type { ResponderEvent } from './responder-events.ts'

export interface NeighborResponderOptions<K, L extends Link> {
  protocol: NeighborProtocol<K>
  takeoverMessages: TakeoverMessages<K>
  /** @throws if the interface cannot be opened; it is tried again at the next `retry`. */
  open(link: NetworkInterface): L
  /**
   * Makes requests for the address reach the link, e.g. by joining a multicast group. Harmless when repeated. @throws
   */
  watch?(link: L, key: K): void
  unwatch?(link: L, key: K): void
  excluded(name: string): boolean
  report(event: ResponderEvent): void
  /** The first gratuitous packet of another host has arrived for an address that is handed over. */
  newOwnerHeard?(heard: NewOwner<K>): void
  /** COUNTERS numbers for each slot, only ever added to. */
  counts: Uint32Array
  /** Whether answered and ignored requests are reported too. */
  verbose: boolean
  /** Milliseconds between periodic announcements, 0 for none. */
  refreshMs: number
  /** The most frames that are not replies to requests, on one interface in a second; 0, the default, for any number. */
  framesPerSecond?: number
  /**
   * False if `framesPerSecond` applies only to takeovers and queries, and all frames are under the limit of
   * `inspection-limit.ts`. Default true.
   */
  limitsGratuitous?: boolean
  /** What heartbeats tell of other speakers; by default nothing. */
  speakers?: Speakers
  random: Random
}

/** A frame that asks whether an address is in use. It shares the limit of frames. */
export interface Probe {
  /** The index of the interface. */
  readonly link: number
  readonly frame: Uint8Array
  /** It is not sent if the interface is not open. */
  done(isSent: boolean): void
}

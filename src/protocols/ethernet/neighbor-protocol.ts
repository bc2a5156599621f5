import type { Mac } from '../../core/ip/index.ts'
import type { NetworkInterface } from '../../ports/index.ts'
import type { AnnouncedOn, InterfaceIdentity } from './announced-address.ts'
import type { Ineligible } from './eligibility.ts'

/**
 * What ARP and NDP provide to a `NeighborResponder`, over addresses of type K. Called for each packet: it may reuse its
 * buffers.
 */
export interface NeighborProtocol<K> {
  ineligible(link: NetworkInterface, excluded: (name: string) => boolean): Ineligible | undefined
  /** Writes `reply` and sets `requested` if the verdict is 'answer'. Other verdicts are reasons not to answer. */
  answer(frame: Uint8Array, length: number, on: InterfaceIdentity, addresses: ReadonlyMap<K, AnnouncedOn>): string
  /** The reply to the last frame with the verdict 'answer', and the address that it requested. */
  readonly reply: Uint8Array
  readonly requested: K
  /** The announced address that the sender of the frame claims as its own. */
  claimed(frame: Uint8Array, length: number, addresses: ReadonlyMap<K, AnnouncedOn>): K | undefined
  /** For events; `ip` is the address that the frame requests, or claims. */
  describe(frame: Uint8Array, length: number, on: InterfaceIdentity, ip: 'requested' | 'claimed'): PacketDetails
  /** How many packets one gratuitous announcement has. */
  readonly frames: number
  /** The packet with this number, from 0. */
  gratuitous(frame: number, key: K, from: InterfaceIdentity): Uint8Array
  /** An ordinary request, to everybody or to one host. */
  request(target: K, from: InterfaceIdentity, to?: Mac): Uint8Array
  /** Which address the sender of a reply says it has; undefined for other frames. */
  readReply(frame: Uint8Array, length: number): { readonly target: K; readonly mac: Mac } | undefined
  text(key: K): string
}

export interface PacketDetails {
  readonly interface: string
  /** The announced address. */
  readonly ip: string
  readonly senderIP: string
  readonly senderMAC: Mac
  readonly responseMAC: Mac
}

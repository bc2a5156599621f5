/**
 * Follows test packets through a node. Address translation changes addresses and ports, so each packet has a number
 * where it does not reach: in the sequence number of TCP or of a ping, or in the IP header of an empty UDP datagram.
 */
import type { Address, Mac } from '../core/ip/index.ts'
import type { Capture } from './capture.ts'

/** The identifier of a ping, and the upper half of a SYN's sequence number, whose lower half is the packet's number. */
export const TRACE_MARK = 0x4d4c

/** What a reset or an ICMP error says. */
export type Rejection = 'reset' | 'prohibited' | 'portUnreachable' | 'noRoute' | 'noHost' | 'timeExceeded'

export interface TracedPacket {
  readonly id: number
  /** `answer` is a SYN-ACK, and `abort` the reset with which the client ends the connection. */
  readonly kind: 'request' | 'answer' | 'abort' | 'echoReply' | Rejection
  readonly isOutgoing: boolean
  readonly interfaceIndex: number
  readonly source: Address
  readonly destination: Address
  /** That of the server. */
  readonly port: number
}

export interface PacketTrace extends Capture<TracedPacket> {
  /** A frame that the kernel drops on its way out is no error. */
  send(interfaceIndex: number, frame: Uint8Array): void
}

export interface ForwardRoute {
  readonly interfaceIndex: number
  /** The gateway, or else the destination. */
  readonly nextHop: Address
}

export interface NeighborEntry {
  readonly interfaceIndex: number
  readonly address: Address
  readonly mac?: Mac
  /** The kernel is asking for the MAC, and packets wait for it. */
  readonly isIncomplete: boolean
  /** It has given up, and asks again with the next packet. */
  readonly hasFailed?: true
  readonly isPermanent: boolean
}

/** A queueing discipline of tc(8). */
export interface Queue {
  readonly interfaceIndex: number
  readonly kind: string
  /** The packets that it has dropped since it was made, and those that wait in it. */
  readonly held: number
}

/** Packets that were dropped since the start: by IPsec, and because a table had no room for their entry. */
export type KernelDrops = Readonly<Record<'ipsec' | 'conntrack' | 'neighbors', number>>

export interface Tracing {
  /** @throws Error if the kernel refuses it */
  open(): PacketTrace
  /** For a packet that arrives on the interface. Undefined if routing drops it. */
  forwardRoute(source: Address, destination: Address, arrivesOn: number): ForwardRoute | undefined
  neighbors(): NeighborEntry[]
  queues(): Queue[]
  drops(): KernelDrops
}

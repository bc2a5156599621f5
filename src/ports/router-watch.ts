/** What the node's kernel shows of its contact with a BGP router, for `metallbctl diagnose`. It sends nothing. */
import type { Address } from '../core/ip/index.ts'

/** A TCP segment that opens or refuses a connection, or a BFD control packet. */
export interface RouterPacket {
  readonly protocol: 'TCP' | 'UDP'
  readonly isOutgoing: boolean
  /** That of the server: the router's BGP port, or the destination of BFD. */
  readonly port: number
  /** A BFD packet has an authentication section (RFC 5880 section 4.1). */
  readonly isAuthenticated: boolean
}

export interface RouterWatch {
  /**
   * Sees packets after the node's firewall if they leave, and before it if they arrive. The result ends the capture.
   * Undefined if the kernel refuses it.
   */
  capture(router: Address): (() => RouterPacket[]) | undefined
  /** Whether another program of the node has an established connection with the router, from or to this TCP port. */
  isConnected(router: Address, port: number): boolean
  /** Whether such a connection, of any program, repeats a segment that the router does not acknowledge. */
  isUnacknowledged(router: Address, port: number): boolean
  /** Whether another program than this one receives at the UDP port. */
  isTaken(port: number): boolean
}

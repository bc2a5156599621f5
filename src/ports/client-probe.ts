/** Sends what a client on the network would send, past the rules of this node's own kube-proxy. */
import type { Address, Mac } from '../core/ip/index.ts'
import type { NetworkInterface } from './layer2.ts'
import type { Rejection } from './tracing.ts'

export interface ClientSyn {
  readonly on: NetworkInterface
  /** The host that should forward the packet. */
  readonly to: Mac
  readonly source: Address
  readonly address: Address
  readonly port: number
  /** Length of the IP packet, if it is to be longer than a SYN is. */
  readonly length?: number
}

export interface ClientProbe {
  /**
   * Opens no connection: the kernel refuses the answer. Undefined if none comes. `returned`: a router has chosen this
   * node as the next hop.
   */
  syn(packet: ClientSyn): Promise<'accepted' | 'refused' | 'returned' | undefined>
  /**
   * Whether an ICMP echo request of this length, headers included, is answered. "Fragmentation needed" is an answer
   * too, because senders adapt to it. `onError` gets other ICMP errors for it.
   */
  echo(address: Address, length: number, onError?: (from: Address, kind: Rejection) => void): Promise<boolean>
  /**
   * Sends one UDP datagram, and returns the reply. `refused`: the host says that nobody listens on the port. Undefined
   * if nothing comes back.
   */
  datagram(address: Address, port: number, payload: Uint8Array): Promise<Uint8Array | 'refused' | undefined>
}

import type { Mac } from '../../core/ip/index.ts'

/** One row of a responder's table: where an announced address is answered. */
export interface AnnouncedOn {
  /** Names of interfaces. */
  readonly interfaces: ReadonlySet<string> | 'all'
  /** Further interfaces, which wait until the speaker has caught up after the loss of their carrier. */
  readonly pausedOn?: readonly string[]
  /** The caller's own number for the address. */
  readonly slot: number
  /**
   * Nodes that owned the address before and may still forward. Gratuitous packets are suppressed until one of them no
   * longer does. The first was the last owner, and is asked to release the address.
   */
  readonly previousOwners?: readonly string[]
  /** The MACs of the one that clients are to stay with. */
  readonly previousMacs?: readonly Mac[]
}

/** What packets say about the interface that sends them. */
export interface InterfaceIdentity {
  readonly name: string
  /** Six bytes. */
  readonly mac: Uint8Array
  /** Its link-local address as a number, if it has one. */
  readonly linkLocal: bigint | undefined
  /** Its first IPv4 address as a signed number, if it has one. */
  readonly ipv4?: number | undefined
}

export function matches(address: AnnouncedOn, interfaceName: string): boolean {
  return address.interfaces === 'all' || address.interfaces.has(interfaceName)
}

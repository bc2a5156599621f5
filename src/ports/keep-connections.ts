/** The kernel's part of keeping connections. Every method throws if the kernel refuses. */
import type { Address, Family } from '../core/ip/index.ts'

/**
 * On the probe port of `metallb return-path`: the number of open connections by Service address, as JSON. Where they
 * cannot be counted, the answer is `{"unknown": REASON}`.
 */
export const CONNECTIONS_PATH = '/connections'

/**
 * A passed packet keeps the client's source address, and some networks drop such packets as spoofed. To find that out,
 * probes have a foreign source too. These addresses belong to no host (RFC 7600 section 4.8, RFC 6666).
 */
export const PROBE_SOURCES = { ipv4: '192.0.0.8', ipv6: '100::1' } as const

/** A Service address, and the interface on which its packets arrive. */
export interface LinkAddress {
  readonly index: number
  readonly address: Address
}

/** The nodes that get the packets of connections that this node does not know. */
export interface PassingRoute extends LinkAddress {
  /** For a packet from a client. */
  readonly first: Address
  /** For a packet that another node has passed on. Without it, this node is the last hop. */
  readonly next?: Address
}

export interface PassingRules {
  readonly addresses: readonly Address[]
  readonly links: readonly number[]
  readonly routes: readonly PassingRoute[]
  /** Whether the last hop resets a connection that no node knows. Otherwise it drops the packet. */
  readonly resetsUnknown: boolean
}

/** A TCP connection whose destination the node translates. */
export interface TrackedConnection {
  readonly source: Address
  readonly destination: Address
  readonly isEstablished: boolean
}

/** Whether the node's firewall lets passed packets leave by an interface. */
export interface OutputTest {
  readonly index: number
  readonly family: Family
  readonly isOpen: boolean
}

/** `held`: the node has had its first connection to an address. `passed`: it has passed a packet on in this second. */
export type PassingEvent = 'held' | 'passed'

export interface PassingKernel {
  /** Writes the rules and removes them in one transaction, to see whether the kernel has all that they need. */
  test(): void
  /** The routes of an earlier process. Undefined if its lease has ended. */
  leasedRoutes(): PassingRoute[] | undefined
  /** Also repairs. Keeps the lease and what is held. */
  install(rules: PassingRules): void
  /** False if another program has removed or replaced the rules. */
  isIntact(): boolean
  /** The listener is called when any program has changed nftables, so that the rules may no longer be intact. */
  onRulesetChange(listener: () => void): void
  /** Call it before `install`. Returns the function that ends the calls. */
  watch(listener: (event: PassingEvent) => void): () => void
  /** Where the node has had a connection. The kernel adds to them. */
  held(): LinkAddress[]
  changeHeld(change: { readonly add?: readonly LinkAddress[]; readonly remove?: readonly LinkAddress[] }): void
  /** The indexes of the links on which a new or unknown connection has arrived in the last seconds. */
  linksWithClients(): number[]
  /** Reads the whole conntrack table, with pauses for other work. */
  connections(): AsyncIterable<TrackedConnection>
  /** Tests whether the firewall would let a passed packet out to this address. Nothing leaves the node. */
  testOutput(neighbor: string): void
  /** The results of the last 3 s. */
  outputTests(): OutputTest[]
  /** Removes everything that this or an earlier process installed. */
  remove(): void
}

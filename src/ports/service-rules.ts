/** The kernel's part of avoiding dead nodes and of answering ping. Every method throws if the kernel refuses. */
import type { Address, Prefix } from '../core/ip/index.ts'

/** One port of a load balancer address. */
export interface Frontend {
  readonly address: Address
  readonly protocol: 'tcp' | 'udp' | 'sctp'
  readonly port: number
}

/** A Pod and its port. */
export interface Backend {
  readonly address: Address
  readonly port: number
}

/** How new connections to a frontend avoid its dead backends. */
export interface Detour extends Frontend {
  readonly dead: readonly Backend[]
  /** Where they go instead. With none, kube-proxy chooses, and a packet for a dead backend is dropped. */
  readonly targets: readonly Backend[]
}

export interface AvoidanceKernel {
  /** Writes the rules and removes them in one transaction, to see whether the kernel has all that they need. */
  test(): void
  /** Also repairs, and renews the lease. Without detours, no rule stays. */
  install(detours: readonly Detour[]): void
  /** The rules end if this is not called for 10 s. */
  renewLease(): void
  /**
   * Deletes conntrack entries that lead to dead backends: those without a reply for the first detours, and those of
   * all UDP flows for the second.
   */
  releaseFlows(unanswered: readonly Detour[], udp: readonly Detour[]): Promise<void>
  remove(): void
}

export interface PingRules {
  /** The indexes of the interfaces on which packets from outside arrive. */
  readonly uplinks: readonly number[]
  readonly nodeAddresses: readonly Address[]
  /** Each address of a Service, with the clients that may use it. */
  readonly addresses: readonly { readonly address: Address; readonly sources: readonly Prefix[] }[]
  readonly frontends: readonly Frontend[]
  readonly aggregates: readonly Prefix[]
  /** Addresses that a host has or may have. No packet to them is refused or dropped. */
  readonly hosts: readonly Address[]
}

export interface PingKernel {
  /** Also repairs. */
  install(rules: PingRules): void
  /** Whether the node sends packets for the address to a link, and not to a router. False if there is no route. */
  hasDirectRoute(address: Address): boolean
  /** Deletes the conntrack entries of pings that began before their address had rules, and would stay unanswered. */
  releasePings(addresses: readonly Address[]): Promise<void>
  remove(): void
}

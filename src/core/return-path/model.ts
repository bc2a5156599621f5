import type { Address, Family, Mac, Prefix } from '../ip/index.ts'
import type { Reason } from '../reasons/reason.ts'

export type ReturnPathProblem = Reason<
  'clash' | 'invalidGateway' | 'kernelError' | 'reversePathFilter' | 'tooManyRouters' | 'unknownRouter'
>

export interface KernelInterface {
  readonly index: number
  readonly name: string
  readonly up: boolean
  readonly addresses: readonly { readonly address: Address; readonly length: number }[]
}

/** A resolved entry of the ARP or NDP table. */
export interface Neighbor {
  readonly index: number
  readonly address: Address
  readonly mac: Mac
}

/** One next hop of a default route, in any table. */
export interface DefaultRoute {
  readonly family: Family
  readonly index: number
  readonly gateway?: Address
  /** Whether unmarked packets use it: it has the lowest metric in the main table. */
  readonly isPreferred: boolean
}

/** A router that has forwarded a request to this node. It has no MAC if the interface is not Ethernet. */
export interface Sender {
  readonly family: Family
  readonly index: number
  readonly mac?: Mac
}

export interface NetworkState {
  readonly links: readonly KernelInterface[]
  readonly neighbors: readonly Neighbor[]
  readonly defaultRoutes: readonly DefaultRoute[]
  readonly senders: readonly Sender[]
}

export interface NextHop {
  readonly family: Family
  readonly link: KernelInterface
  /** The source MAC of the requests whose replies go here. Absent: all routed requests on the link. */
  readonly mac?: Mac
  /** Absent if only the MAC of the router is known. */
  readonly gateway?: Address
  readonly source: 'annotation' | 'BGP peer' | 'default route' | 'request'
  /** Selects the mark and the routing table. Counted from 1 in each family. */
  readonly slot: number
}

/**
 * A link with a default route. A reverse-path lookup passes every client there, so only the subnets show which are
 * behind a router.
 */
export interface Uplink {
  readonly family: Family
  readonly index: number
  readonly subnets: readonly Prefix[]
}

export interface ReturnPaths {
  readonly nextHops: readonly NextHop[]
  readonly uplinks: readonly Uplink[]
}

/** The configuration in force. Immutable. `api/parse` creates it, and `sameConfig` compares it. */
import type { Prefix, Range } from '../ip/index.ts'
import type { LabelSelector } from '../kubernetes/labels.ts'
import type { BgpConfig } from './bgp.ts'

/** Which Services may use a pool (`spec.serviceAllocation`). */
export interface ServiceAllocation {
  /** 1 is the highest priority. 0 or less is the lowest. */
  readonly priority: number
  /** The selected namespaces. Undefined: no restriction. Empty: no namespace may use the pool. */
  readonly namespaces?: ReadonlySet<string>
  /** One matching selector is enough. Empty: no restriction by labels. */
  readonly serviceSelectors: readonly LabelSelector[]
}

/** Addresses of a pool that only one Service can have, or none if there is no owner. */
export interface Reservation {
  readonly range: Range
  /** `namespace/name` of a Service. */
  readonly owner?: string
  readonly note: string
}

/** A pool takes its IPv6 prefix from a link. Its IPv6 ranges and reservations are host parts. */
export interface LinkPrefix {
  readonly interface: string
  /** Only prefixes within these are used. */
  readonly within: readonly Prefix[]
  /** How long Services keep a prefix that was replaced. */
  readonly keepOldMs: number
  /** The network address of a /64, from the status of the pool. Absent until the controller has chosen one. */
  readonly current?: bigint
  /** Prefixes that Services still have. Times are milliseconds since 1970. */
  readonly old: readonly { readonly network: bigint; readonly untilMs: number }[]
}

/** How the IPv4 addresses of a pool are leased. */
export interface PoolDhcp {
  /** The interface of the nodes on which DHCP requests are sent. */
  readonly interface: string
  /** Messages name the node's MAC as the client's. Otherwise each lease has a MAC of its own. */
  readonly usesNodeMac: boolean
  /** Tells apart the clients of clusters that use the same server. */
  readonly clusterName?: string
}

export interface Pool {
  readonly name: string
  readonly namespace: string
  /** In the order written. A CIDR includes its network and broadcast address. Ranges of all pools never overlap. */
  readonly ranges: readonly Range[]
  /** `spec.addresses` as written, one entry per range. */
  readonly entries: readonly string[]
  readonly autoAssign: boolean
  readonly avoidBuggyIPs: boolean
  /** Absent: every Service may use the pool. */
  readonly allocation?: ServiceAllocation
  /** How long other Services can't get a released address. Absent: no quarantine. */
  readonly quarantineMs?: number
  /** Absent: none. */
  readonly reservations?: readonly Reservation[]
  /** The maximum number of Services per namespace. `*` is for all other namespaces. Absent: no limit. */
  readonly quotas?: ReadonlyMap<string, number>
  /** For a pool with a serviceAllocation: its Services get no addresses from pools without one. Absent: they do. */
  readonly exclusive?: true
  /** Only Services of one namespace may share an address. Absent: any with the same sharing key. */
  readonly shareWithinNamespace?: true
  /** Services may share an address whatever their traffic policies and selectors. */
  readonly shareLocalServices?: true
  /** Absent: IPv6 addresses are used as written. */
  readonly linkPrefix?: LinkPrefix
  /** A DHCP server chooses the IPv4 addresses, within `ranges`. Absent: the controller does. */
  readonly dhcp?: PoolDhcp
}

/** An L2Advertisement with its node selectors resolved to names. */
export interface L2Advertisement {
  readonly name: string
  /** Names of the nodes that may announce. */
  readonly nodes: ReadonlySet<string>
  /** Names of the pools that it applies to. */
  readonly pools: ReadonlySet<string>
  /** Interface names, or every interface. */
  readonly interfaces: ReadonlySet<string> | 'all'
  /** One matching selector is enough. Empty: every Service. */
  readonly serviceSelectors: readonly LabelSelector[]
  /** Scores above 0, by node. */
  readonly preferredNodes: ReadonlyMap<string, number>
}

export interface Config {
  /** Sorted by name. */
  readonly pools: readonly Pool[]
  /** Sorted by name. Empty in the controller, which does not load them. */
  readonly l2Advertisements: readonly L2Advertisement[]
  /** Absent in the controller, which does not load it. */
  readonly bgp?: BgpConfig
}

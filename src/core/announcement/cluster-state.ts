import type { Config } from '../config/index.ts'
import type { Hash } from '../election/index.ts'
import type { Address } from '../ip/index.ts'
import type { Endpoint, Node, Service } from '../kubernetes/service.ts'
import type { Minority } from './majority.ts'
import type { NodeReport } from './node-report.ts'

/**
 * The state of the cluster: everything that decisions depend on. Speakers with the same state decide the same. Its maps
 * and sets never change, so what is derived from them is computed once.
 */
export interface ClusterState {
  readonly config: Config
  /** Present Node objects by name. */
  readonly nodes: ReadonlyMap<string, Node>
  /** The last state of Node objects that were deleted while this speaker ran. */
  readonly deletedNodes?: ReadonlyMap<string, Node>
  /** Nodes whose speaker runs; undefined if membership is off and every Node counts. */
  readonly members: ReadonlySet<string> | undefined
  /** Nodes whose speaker has stopped, or is silent on a live kernel, and since when: monotonic milliseconds. */
  readonly absentSpeakers?: ReadonlyMap<string, number>
  /** Former members that may only be pausing. Empty if a flag sets one time for all addresses. */
  readonly silentNodes?: ReadonlyMap<string, SilentNode> | undefined
  /** Former members whose speaker and kernel have been silent for longer than a pause. */
  readonly lostNodes?: ReadonlySet<string>
  /** This speaker's node, while it lacks the API server. */
  readonly nodeWithoutApi?: string | undefined
  /** Usable interfaces by node. Nodes whose speaker does not publish them are absent. */
  readonly interfaces?: ReadonlyMap<string, ReadonlySet<string>>
  /**
   * What each member says about its node. Upstream's speakers are absent. Undefined if no speaker was queried: all are
   * then taken to send reports, and all nodes to forward.
   */
  readonly reports?: ReadonlyMap<string, NodeReport>
  /** The addresses on interfaces of nodes, from their ConfigurationStates. They count only without `reports`. */
  readonly hostAddresses?: readonly { readonly node: string; readonly address: Address }[]
  /** Nodes that see too few speakers to announce by layer 2; absent without `--require-majority`. */
  readonly minorities?: ReadonlyMap<string, Minority>
  /** Members in hold-down: candidates only if there is no other. */
  readonly held?: ReadonlySet<string>
  /** Endpoints of a Service (`namespace/name`) over all its slices. */
  readonly endpointsOf: (service: string) => readonly Endpoint[]
  /** For a Service with policy Local; undefined if nothing has changed lately. */
  readonly recentChanges?: (service: string) => RecentChange | undefined
  /** Every Service whose status holds the address. */
  readonly holdersOf: (address: Address) => Iterable<Service>
  /** Every Service; only balanced placement asks. */
  readonly services?: () => Iterable<Service>
  /** For pools with DHCP: whether the address has a valid lease. Absent: the Service's status counts. */
  readonly isLeased?: ((address: Address) => boolean) | undefined
  readonly hash: Hash
  readonly options: AnnouncementOptions
}

/** A former member that may only be pausing, with what it has published last. */
export interface SilentNode {
  readonly report: NodeReport | undefined
  readonly interfaces: ReadonlySet<string> | undefined
  readonly wasHeld: boolean
}

/** A speaker outlives its Node object. The deletion must not bring traffic back to an excluded or drained node. */
export function lastKnownNode(name: string, { nodes, deletedNodes }: ClusterState): Node | undefined {
  return nodes.get(name) ?? deletedNodes?.get(name)
}

/** Nodes whose endpoints of one Service changed a moment ago. */
export interface RecentChange {
  /** These nodes have got their first endpoint. */
  readonly gained: ReadonlySet<string>
  /** These nodes have only terminating endpoints, while another node has a ready one. */
  readonly leaving: ReadonlySet<string>
}

/** Flags of the speaker that change decisions. */
export interface AnnouncementOptions {
  /** `--ignore-exclude-lb` */
  readonly ignoreExcludeLb: boolean
  /** `--lb-class`; empty where it is not given. */
  readonly lbClass: string
  /** `--drain-cordoned`: an unschedulable node counts as drained. */
  readonly drainCordoned?: boolean
  /** `--balanced-placement` */
  readonly balanced?: boolean
}

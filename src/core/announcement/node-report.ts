/** What a speaker tells the others about its node, so that all of them decide the same. */
import { shortenName } from '../kubernetes/labels.ts'

/**
 * Whether the node forwards Service traffic, by kube-proxy's health port.
 *
 * - `confirmed`: kube-proxy has written its rules, and is healthy.
 * - `assumed`: it was confirmed a short time ago. The rules keep working while kube-proxy restarts.
 * - `unknown`: it was confirmed, but now kube-proxy answers on no node. Or the node serves without the port, or the
 *   check is turned off.
 * - `failed`: it was never confirmed, or not for too long.
 */
export type Forwarding = (typeof FORWARDING)[number]

export const FORWARDING = ['confirmed', 'assumed', 'unknown', 'failed'] as const

export interface NodeReport {
  readonly forwarding: Forwarding
  /** The `healthCheckNodePort` of each Service whose new endpoint on this node kube-proxy does not use yet. */
  readonly failingPorts: readonly number[]
  /** It serves without kube-proxy's health port, as with Cilium. */
  readonly portless?: true
  /** It passes the check with kube-proxy itself, and not with a CNI on that port. Absent up to 0.4.0. */
  readonly runsKubeProxy?: true
  /** The node has been without the API server for long, so it may forward to Pods that are gone. Absent up to 0.4.0. */
  readonly outdated?: boolean
  /** `UNNAMED_LINKS` and the `linkTag` of each published interface, if it has no link-local address. */
  readonly withoutNdp?: readonly string[]
  /** The `peerTag` of each of its BGPPeers that has no session. Absent if there is none, and in 0.1.0. */
  readonly downPeers?: readonly string[]
  /** Its speaker has `--drain-cordoned`. */
  readonly drainCordoned: boolean
  /** Its speaker is of a release that does not announce addresses with a prefix from a link. */
  readonly ignoresLinkPrefix?: true
  /**
   * Its speaker is of a release that reads the controller's records only from a Service's annotations. These releases
   * also ignore `metallb.io/share-local-services`, and publish no `downPeers` while all nodes pass the check.
   */
  readonly ignoresStatusRecords?: true
  /**
   * The subnets of its working links, such as `192.0.2.0/24`; `unknown` if there are too many to list. Absent if its
   * speaker is of a release that elects without them.
   */
  readonly subnets?: readonly string[] | 'unknown'
  /**
   * The addresses of pools that are on its LAN interfaces; `unknown` if there are too many to list. Absent if its
   * speaker is of a release that does not prefer the node that has an address.
   */
  readonly addresses?: readonly string[] | 'unknown'
}

export function sameReport(a: NodeReport | undefined, b: NodeReport | undefined): boolean {
  if (a === b || a === undefined || b === undefined) return a === b
  const isSame = (field: string) => sameValue(a[field as keyof NodeReport], b[field as keyof NodeReport])
  return Object.keys(a).every(isSame) && Object.keys(b).every(isSame)
}

function sameValue(a: unknown, b: unknown): boolean {
  if (!Array.isArray(a) || !Array.isArray(b)) return a === b
  return a.length === b.length && a.every((element, index) => element === b[index])
}

/** In `downPeers`: the node has no BGP configuration, or too many sessions are down to list them. */
export const ALL_PEERS = '*'

/** A BGPPeer's name, short enough for a heartbeat. */
export function peerTag(name: string): string {
  return shortenName(name, 13)
}

export function isPeerDown(report: NodeReport | undefined, name: string): boolean {
  return report?.downPeers?.some(tag => tag === ALL_PEERS || tag === peerTag(name)) ?? false
}

/** Whether the speaker publishes `downPeers` whenever the route of another node depends on its sessions. */
export function reportsSessions(report: NodeReport | undefined): boolean {
  return report !== undefined && !report.ignoresStatusRecords
}

export function passesCheck(report: Pick<NodeReport, 'forwarding'> | undefined): boolean {
  return report?.forwarding === 'confirmed' || report?.forwarding === 'assumed'
}

/**
 * Nodes that fail the check while another one passes it. Without such a node, the cluster may have no kube-proxy at
 * all.
 */
export function nodesNotForwarding(reports: ReadonlyMap<string, NodeReport>): Set<string> {
  if (![...reports.values()].some(passesCheck)) return new Set()
  return new Set([...reports].flatMap(([node, { forwarding }]) => (forwarding === 'failed' ? node : [])))
}

/** These elect without `outdated` and `withoutNdp`, so all other speakers must do the same. */
export function hasSpeakersUpTo040(reports: ReadonlyMap<string, NodeReport>): boolean {
  return [...reports.values()].some(({ outdated }) => outdated === undefined)
}

/** The nodes that are passed over because they have lost the API server, sorted. */
export function outdatedNodes(reports: ReadonlyMap<string, NodeReport> = new Map()): string[] {
  if (hasSpeakersUpTo040(reports)) return []
  return [...reports].flatMap(([node, { outdated }]) => (outdated ? node : [])).sort()
}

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
  /** The node serves without kube-proxy's health port, as with Cilium. */
  readonly portless?: true
  /** The node passes the check with kube-proxy itself, and not with a CNI on that port. */
  readonly runsKubeProxy?: true
  /** The node agent says that it keeps connections now. */
  readonly keepsConnections?: true
  /** The node agent does not answer its speaker. */
  readonly isAgentSilent?: true
  /** The node has been without the API server for long, so it may forward to Pods that are gone. */
  readonly outdated?: boolean
  /** `UNNAMED_LINKS` and the `linkTag` of each published interface, if it has no link-local address. */
  readonly withoutNdp?: readonly string[]
  /** The `peerTag` of each of its BGPPeers that has no session. Absent if there is none. */
  readonly downPeers?: readonly string[]
  /** The speaker has `--drain-cordoned`. */
  readonly drainCordoned: boolean
  /** The subnets of its working links, such as `192.0.2.0/24`; `unknown` if there are too many. */
  readonly subnets?: readonly string[] | 'unknown'
  /** The addresses of pools that are on its LAN interfaces; `unknown` if there are too many. */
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

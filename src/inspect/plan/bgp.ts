/**
 * Calculates which nodes announce an address by BGP, with which prefix and to which peers, with `core/announcement`.
 */

import { type Admitted, asSeenBy, type ClusterState, decideBgp, reaches } from '../../core/announcement/index.ts'
import { type Address, formatPrefix } from '../../core/ip/index.ts'
import type { Reason } from '../../core/reason.ts'

export interface BgpAnnouncement {
  readonly node: string
  readonly address: Address
  readonly prefix: string
  /** BGPPeers, sorted by name. */
  readonly peers: readonly string[]
  readonly advertisement: string
  readonly prepend?: number
  /** The peers are asked to prefer other nodes (RFC 8326). */
  readonly drained?: true
}

export interface PlannedBgp {
  /** Sorted by node name. */
  readonly announcements: readonly BgpAnnouncement[]
  /** Those of all nodes, with repetitions. */
  readonly warnings: readonly Reason[]
}

/** A node without a speaker or a peer announces nothing. */
export function planBgp(admitted: Admitted, state: ClusterState): PlannedBgp {
  const advertisements = state.config.bgp?.advertisements ?? []
  const named = new Set(advertisements.flatMap(({ nodes }) => [...nodes]))
  const nodes = [...named].filter(node => state.members?.has(node) ?? true).sort()
  const parts = nodes.flatMap(node => {
    const seen = asSeenBy(node, state)
    return admitted.addresses.map(address => planAddress(admitted, address, node, seen))
  })
  return { announcements: parts.flatMap(part => part.announcements), warnings: parts.flatMap(part => part.warnings) }
}

function planAddress(admitted: Admitted, address: Address, node: string, state: ClusterState): PlannedBgp {
  const { routes, reasons, warnings } = decideBgp({ ...admitted, addresses: [address] }, node, state)
  const drained = routes.length > 0 && reasons().some(({ code }) => code === 'nodeDrained')
  const announcements = routes.flatMap(route => {
    const peers = (state.config.bgp?.peers ?? []).filter(peer => reaches(route, peer)).map(({ name }) => name)
    const { prefix, advertisement, prepend } = route
    const announcement = { node, address, prefix: formatPrefix(prefix), peers: peers.sort(), advertisement }
    return peers.length === 0 ? [] : [{ ...announcement, ...(prepend && { prepend }), ...(drained && { drained }) }]
  })
  return { announcements, warnings }
}

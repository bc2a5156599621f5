/**
 * Calculates which nodes announce an address by BGP, with which prefix and to which peers, with `core/announcement`.
 */

import { type Admitted, asSeenBy, type ClusterState, decideBgp } from '../../core/announcement/index.ts'
import { type Address, formatPrefix } from '../../core/ip/index.ts'

export interface BgpAnnouncement {
  readonly node: string
  readonly address: Address
  readonly prefix: string
  /** BGPPeers, sorted by name. */
  readonly peers: readonly string[]
  readonly advertisement: string
  /** The peers are asked to prefer other nodes (RFC 8326). */
  readonly drained?: true
}

/** Sorted by node name. A node without a speaker or a peer announces nothing. */
export function bgpAnnouncements(admitted: Admitted, state: ClusterState): BgpAnnouncement[] {
  const advertisements = state.config.bgp?.advertisements ?? []
  const named = new Set(advertisements.flatMap(({ nodes }) => [...nodes]))
  const nodes = [...named].filter(node => state.members?.has(node) ?? true)
  return nodes.sort().flatMap(node => announcementsOf(node, admitted, asSeenBy(node, state)))
}

function announcementsOf(node: string, admitted: Admitted, state: ClusterState): BgpAnnouncement[] {
  const known = (state.config.bgp?.peers ?? []).map(({ name }) => name).sort()
  return admitted.addresses.flatMap(address => {
    const { routes, reasons } = decideBgp({ ...admitted, addresses: [address] }, node, state)
    const drained = routes.length > 0 && reasons().some(({ code }) => code === 'nodeDrained')
    return routes.flatMap(({ prefix, advertisement, peers }) => {
      const advertisedTo = known.filter(name => peers === 'all' || peers.has(name))
      const route = { node, address, prefix: formatPrefix(prefix), peers: advertisedTo, advertisement }
      return advertisedTo.length === 0 ? [] : [{ ...route, ...(drained && { drained }) }]
    })
  })
}

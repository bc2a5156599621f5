/** Turns a BGPPeer with `metallb.io/peer-from` into one peer for each default gateway of a node. */
import { type Address, type Family, isLinkLocal } from '../ip/index.ts'
import type { ConfiguredPeer, Peer } from './bgp.ts'
import { endpointText, oldestFirst, routerOf } from './duplicate-peers.ts'

/** The next hop of a default route. */
export interface Gateway {
  /** Of the route. */
  readonly family: Family
  readonly address: Address
  readonly interface: string
  readonly vrf?: string
}

/** A peer that gets no session, because an earlier one has the same router. */
export interface Shadowed {
  readonly peer: Peer
  /** The name of the other BGPPeer. */
  readonly by: string
}

/** No name of a Kubernetes object contains it. */
const SEPARATOR = '/'

/** The BGPPeer that a session belongs to. The session with a gateway is called `BGPPEER/GATEWAY`. */
export function bgpPeerOf(session: string): string {
  const end = session.indexOf(SEPARATOR)
  return end < 0 ? session : session.slice(0, end)
}

/** Undefined if the session is not one with a gateway. */
export function gatewayOf(session: string): string | undefined {
  return session.split(SEPARATOR)[1]
}

export function hasOwnEndpoint(peer: ConfiguredPeer): peer is Peer {
  return !('gateways' in peer.endpoint)
}

/** A BGPPeer that names a router goes first, so that it can give one gateway other settings. */
export function resolvePeers(
  configured: readonly ConfiguredPeer[],
  gateways: readonly Gateway[],
): { peers: Peer[]; shadowed: Shadowed[] } {
  const peers = configured.filter(hasOwnEndpoint)
  const shadowed: Shadowed[] = []
  const byAge = oldestFirst(configured, ({ created }) => created)
  for (const peer of byAge.flatMap(written => peersAt(gateways, written))) {
    const other = peers.find(one => routerOf(one) === routerOf(peer))
    if (other === undefined) peers.push(peer)
    else shadowed.push({ peer, by: bgpPeerOf(other.name) })
  }
  return { peers, shadowed }
}

/** Sorted by name, so that the order of the routes changes nothing. */
function peersAt(gateways: readonly Gateway[], peer: ConfiguredPeer): Peer[] {
  if (!('gateways' in peer.endpoint)) return []
  const families = peer.endpoint.gateways
  const own = gateways.filter(({ family, vrf }) => families.includes(family) && vrf === peer.vrf)
  const endpoints = own.map(gateway => endpointAt(gateway, own))
  const byName = new Map(endpoints.map(endpoint => [peer.name + SEPARATOR + endpointText(endpoint), endpoint]))
  return [...byName.keys()].sort().map(name => ({ ...peer, name, endpoint: byName.get(name)! }))
}

/**
 * A link-local gateway becomes an unnumbered peer, because several uplinks may have the same address, and FRR has one
 * neighbor for each address.
 */
function endpointAt(gateway: Gateway, all: readonly Gateway[]): Peer['endpoint'] {
  if (!isLinkLocal(gateway.address)) return { address: gateway.address }
  const onLink = all.filter(one => one.interface === gateway.interface && isLinkLocal(one.address))
  // The default routes of both families may have the same gateway.
  const routers = new Map(onLink.map(({ address }) => [address.value, address]))
  return { interface: gateway.interface, routers: [...routers.values()] }
}

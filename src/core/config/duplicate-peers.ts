/** Decides which of several BGPPeers for one session has it: the oldest, so that a copy never takes it away. */
import { formatAddress, withZone } from '../ip/index.ts'
import type { ConfiguredPeer } from './bgp.ts'

/** By the name of each duplicate: the name of the oldest peer with the same key. */
export type Duplicates = ReadonlyMap<string, string>

export function duplicatesAmong(peers: readonly ConfiguredPeer[], keyOf: (peer: ConfiguredPeer) => string): Duplicates {
  const oldest = new Map<string, string>()
  const duplicates = new Map<string, string>()
  for (const peer of oldestFirst(peers, ({ created }) => created)) {
    const original = oldest.get(keyOf(peer))
    if (original === undefined) oldest.set(keyOf(peer), peer.name)
    else duplicates.set(peer.name, original)
  }
  return duplicates
}

export function duplicateText(name: string, original: string): string {
  return `BGPPeer ${name} duplicates the older BGPPeer ${original}, which takes precedence`
}

/** Sorts after every timestamp. */
const NOT_STORED = '~'

/** Peers of the same second keep their order, which is by name. */
export function oldestFirst<T>(peers: readonly T[], createdOf: (peer: T) => string | undefined): T[] {
  const timeOf = (peer: T) => createdOf(peer) ?? NOT_STORED
  return peers.toSorted((a, b) => (timeOf(a) < timeOf(b) ? -1 : timeOf(a) > timeOf(b) ? 1 : 0))
}

/** FRR has one neighbor for each address and VRF, whatever its port is. */
export function routerOf({ endpoint, vrf = '' }: ConfiguredPeer): string {
  return `${endpointText(endpoint)} ${vrf}`
}

/** The key in native mode. Routers would close one of two sessions with the same ends (RFC 4271 section 6.8). */
export function sessionEndsOf(peer: ConfiguredPeer): string {
  const { port, sourceAddress } = peer
  return `${routerOf(peer)} ${port} ${sourceAddress ? formatAddress(sourceAddress) : ''}`
}

export function endpointText(endpoint: ConfiguredPeer['endpoint']): string {
  if ('gateways' in endpoint) return `gateways of ${endpoint.gateways.join()}`
  return 'interface' in endpoint ? endpoint.interface : withZone(formatAddress(endpoint.address), endpoint.zone)
}

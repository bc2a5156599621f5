/** From a BGPPeer to the settings of its session. */
import { familiesOf, isExternal, keyProblem, type Peer, zoneOf } from '../../../core/config/index.ts'
import { type Address, formatAddress, withZone } from '../../../core/ip/index.ts'
import type { StreamTarget } from '../../../ports/index.ts'
import type { Settings } from '../../../protocols/bgp/index.ts'
import { identifierOf } from './router-id.ts'

export const DEFAULT_HOLD_MS = 90_000
export const RESTART_SECONDS = 120
/** CS6, network control. */
export const TRAFFIC_CLASS = 0xc0

/** A peer that is reached by its address. */
export interface AddressedPeer extends Peer {
  /** `interface`: of an unnumbered peer, whose link-local address was found there. */
  readonly endpoint: { readonly address: Address; readonly zone?: string; readonly interface?: string }
}

/** Why the password cannot be used. Undefined if it can. */
export function passwordProblem({ password }: Peer): string | undefined {
  const problem = password === undefined ? undefined : keyProblem(password)
  return problem && `the password ${problem}`
}

/** `192.0.2.1:179`, `2001:db8::1:179` or `eth1:179`: the label of metrics. */
export function peerLabel({ endpoint, port }: Peer): string {
  return `${peerText(endpoint)}:${port}`
}

export function peerText(endpoint: Peer['endpoint'] | AddressedPeer['endpoint']): string {
  const name = interfaceNameOf(endpoint)
  return name ?? withZone(formatAddress((endpoint as AddressedPeer['endpoint']).address), zoneOf(endpoint))
}

/** The interface of an unnumbered peer, whether its address is known or not. */
export function interfaceNameOf(endpoint: Peer['endpoint'] | AddressedPeer['endpoint']): string | undefined {
  return 'interface' in endpoint ? endpoint.interface : undefined
}

/**
 * `restarting`: after a restart, until all routes are complete again (RFC 4724 section 4.1). `listens`: routers can
 * connect to us.
 */
export function settingsOf(peer: AddressedPeer, node: string, restarting: boolean, listens = false): Settings {
  const families = familiesOf(peer)
  return {
    localAsn: peer.localAsn ?? peer.myAsn,
    identifier: peer.routerId ?? identifierOf(node),
    remoteAs: peer.remoteAs,
    holdMs: peer.holdMs ?? DEFAULT_HOLD_MS,
    keepaliveMs: peer.keepaliveMs,
    connectRetryMs: peer.connectMs,
    families,
    extendedNextHop: peer.endpoint.address.family === 'ipv6' && families.includes('ipv4'),
    extendedMessage: true,
    gracefulRestart: peer.gracefulRestart ? { seconds: RESTART_SECONDS, restarting } : undefined,
    longLivedStaleSeconds: peer.longLivedStaleSeconds,
    role: peer.role,
    addPath: peer.maxPaths !== undefined,
    hostname: node,
    passive: peer.passive ?? false,
    listens,
  }
}

/** Why a route is not sent. */
export const OTHER_FAMILY = 'this address family is not enabled for the peer'

/** The interface on which the peer's link-local address is valid, whether that was written or found. */
export function linkOf({ endpoint }: Peer): string | undefined {
  return zoneOf(endpoint) ?? interfaceNameOf(endpoint)
}

/** Without the source address, which is checked at each attempt. */
export function targetOf(peer: AddressedPeer): StreamTarget {
  const { endpoint, port, vrf, password, aoKeys, ttlSecurityHops, holdMs = DEFAULT_HOLD_MS } = peer
  const scope = linkOf(peer)
  return {
    address: endpoint.address,
    port,
    ...(scope && { scope }),
    trafficClass: TRAFFIC_CLASS,
    ...(vrf && { device: vrf }),
    // As FRR sends it, so that a router that checks the TTL accepts every mode.
    ...((peer.ebgpMultiHop || !isExternal(peer)) && { ttl: 255 }),
    ...(ttlSecurityHops && { ttl: 255, minTtl: 256 - ttlSecurityHops }), // RFC 5082 section 3
    ...(password && { md5Password: password }),
    ...(aoKeys && { aoKeys }),
    ...(holdMs > 0 && { userTimeoutMs: holdMs }),
  }
}

/** The BGP part of the configuration in force. */
import type { Address, Family } from '../ip/index.ts'
import type { LabelSelector } from '../kubernetes/labels.ts'
import type { Community } from './community.ts'
import type { TcpAoKey } from './tcp-key.ts'

/** Our relation to the neighboring AS (RFC 9234 section 3). */
export type BgpRole = 'provider' | 'rs' | 'rs-client' | 'customer' | 'peer'

/** A BGPPeer of this node. Times are in milliseconds and may have fractions. */
export interface Peer {
  readonly name: string
  /** `metadata.creationTimestamp`. Absent if the object is not stored yet. */
  readonly created?: string
  /** AS of the local side (`spec.myASN`). */
  readonly myAsn: number
  /** The AS of the peer, or whether it must be the same as ours or another (`spec.dynamicASN`). */
  readonly remoteAs: number | 'internal' | 'external'
  /** The AS that this peer sees instead of ours (`spec.localASN`). */
  readonly localAsn?: number
  /**
   * The address of the peer, or the interface of an unnumbered session. `routers` are the link-local gateways on that
   * interface, if the peer comes from default routes. `zone` is the interface of a link-local address.
   */
  readonly endpoint:
    | { readonly address: Address; readonly zone?: string }
    | { readonly interface: string; readonly routers?: readonly Address[] }
  readonly port: number
  readonly sourceAddress?: Address
  /** Absent: the default of the implementation. 0: no timers. */
  readonly holdMs?: number
  readonly keepaliveMs?: number
  readonly connectMs?: number
  /** Always IPv4. */
  readonly routerId?: Address
  /** The nodes that open the session. One matching selector is enough. Empty: every node. */
  readonly nodeSelectors: readonly LabelSelector[]
  /** The TCP MD5 password, from the object or from its Secret. Never printed. */
  readonly password?: string
  /** TCP-AO keys, used instead of a password. The first one signs (RFC 5925). Never printed. */
  readonly aoKeys?: readonly TcpAoKey[]
  readonly passwordSecret?: { readonly name: string; readonly namespace?: string }
  /** Only the router opens the connection. Absent: both may. */
  readonly passive?: true
  /** Our role. Absent: no role is sent. */
  readonly role?: BgpRole
  readonly bfdProfile?: string
  readonly gracefulRestart: boolean
  /** How long routers may keep our routes as a last resort if we don't return (RFC 9494). Absent: not at all. */
  readonly longLivedStaleSeconds?: number
  /** The maximum number of copies of a path, which weight nodes by their endpoints (RFC 7911). Absent: no copies. */
  readonly maxPaths?: number
  readonly ebgpMultiHop: boolean
  /**
   * The number of routers between the peer and us, plus one. Packets from farther away are dropped (RFC 5082). Absent:
   * off.
   */
  readonly ttlSecurityHops?: number
  readonly vrf?: string
  readonly disableMP: boolean
  readonly dualStackAddressFamily: boolean
}

/** A BGPPeer as it is written. It may stand for the node's default gateways of some families (`resolvePeers`). */
export interface ConfiguredPeer extends Omit<Peer, 'endpoint'> {
  readonly endpoint: Peer['endpoint'] | { readonly gateways: readonly Family[] }
}

/** Only the family of the address by default: some routers do not handle families that they don't know. */
export function familiesOf({ endpoint, dualStackAddressFamily }: ConfiguredPeer): Family[] {
  if (dualStackAddressFamily || 'interface' in endpoint) return ['ipv4', 'ipv6']
  // An IPv6 gateway may be link-local, and its session unnumbered.
  if ('gateways' in endpoint) return endpoint.gateways.includes('ipv6') ? ['ipv4', 'ipv6'] : ['ipv4']
  return [endpoint.address.family]
}

export function zoneOf(endpoint: Peer['endpoint']): string | undefined {
  return 'address' in endpoint ? endpoint.zone : undefined
}

/** Whether the peer is in another AS than `myAsn`. Only then can FRR replace the AS of the session. */
export function isExternal({ remoteAs, myAsn }: ConfiguredPeer): boolean {
  return remoteAs !== 'internal' && remoteAs !== myAsn
}

/** A peer that finds its own AS in a path drops the route as a loop: RFC 4271 section 9.1.2. */
export function acceptsPrepend(peer: ConfiguredPeer): boolean {
  return isExternal(peer) && peer.remoteAs !== peer.localAsn
}

/** Absent fields use the default of the implementation. */
export interface BfdProfile {
  readonly name: string
  readonly receiveIntervalMs?: number
  readonly transmitIntervalMs?: number
  readonly detectMultiplier?: number
  readonly echoIntervalMs?: number
  readonly echoMode: boolean
  readonly passiveMode: boolean
  readonly minimumTtl?: number
}

/** A BGPAdvertisement with its selectors resolved to names. */
export interface BgpAdvertisement {
  readonly name: string
  /** Names of the nodes that announce. */
  readonly nodes: ReadonlySet<string>
  /** Names of the pools that it applies to. */
  readonly pools: ReadonlySet<string>
  /** Names of BGPPeers, which may not exist yet, or every peer. */
  readonly peers: ReadonlySet<string> | 'all'
  /** The length of the announced prefix, by family. */
  readonly aggregationLength: { readonly ipv4: number; readonly ipv6: number }
  /** Absent: not set, which differs from 0. */
  readonly localPref?: number
  /** How often the AS is repeated in the path, 1 to 10. Absent: not repeated. */
  readonly prepend?: number
  /** `prepend` comes from `spec.asPathPrepend`, not from the annotation. */
  readonly isPrependInSpec?: true
  /** Absent: not sent. */
  readonly med?: number
  /** Bytes per second for each endpoint, sent as link bandwidth. Absent: not sent. */
  readonly bandwidthPerEndpoint?: number
  /** Sorted, without duplicates. */
  readonly communities: readonly Community[]
  /** One matching selector is enough. Empty: every Service. */
  readonly serviceSelectors: readonly LabelSelector[]
}

export interface BgpConfig {
  /** Sorted by name, like the other lists. */
  readonly peers: readonly ConfiguredPeer[]
  /** In a speaker: the peers of other nodes only, without passwords. Absent if there are none. */
  readonly otherPeers?: readonly ConfiguredPeer[]
  /** In a speaker: the names of its BGPPeers that are left out because of errors. Absent if there are none. */
  readonly invalidPeers?: readonly string[]
  readonly advertisements: readonly BgpAdvertisement[]
  /** All profiles, used or not. */
  readonly bfdProfiles: readonly BfdProfile[]
  /** Raw FRR configuration to append (ConfigMap `bgpextras`). Empty if there is none. */
  readonly extras: string
}

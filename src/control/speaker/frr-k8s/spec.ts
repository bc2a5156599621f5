/** The FRRConfiguration of a node: its peers, and which of them gets which routes. */
import type { FRRConfigurationResource, FrrBfdProfile, FrrNeighbor, FrrRouter } from '../../../api/index.ts'
import { groupBy } from '../../../core/collections/group-by.ts'
import {
  acceptsPrepend,
  type BfdProfile,
  type Community,
  familiesOf,
  formatCommunity,
  formatDuration,
  isExternal,
  type Peer,
} from '../../../core/config/index.ts'
import { formatAddress, formatPrefix } from '../../../core/ip/index.ts'
import type { Route } from '../../../protocols/bgp/index.ts'
import type { Peers, Routes } from '../bgp/index.ts'

export type FrrSpec = Required<NonNullable<FRRConfigurationResource['spec']>>

export interface SpecOptions {
  /** The value of the label `kubernetes.io/hostname` of the Node. */
  readonly hostname: string
  /**
   * The Secrets of peers are in the namespace of frr-k8s, which reads them itself. Otherwise the passwords are written.
   */
  readonly secretsByName: boolean
}

/** Fields with defaults are written out: otherwise the object that the API server returns would seem to differ. */
export function specOf(config: Peers, routes: Routes, options: SpecOptions): FrrSpec {
  const keyOf = ({ myAsn, routerId, vrf = '' }: Peer) => `${myAsn}@${routerId ? formatAddress(routerId) : ''}@${vrf}`
  const routers = inOrder(groupBy(config.peers, keyOf)).map(peers => routerOf(peers, routes, options))
  return {
    bgp: {
      ...(routers.length > 0 && { routers }),
      ...(config.bfdProfiles.length > 0 && { bfdProfiles: config.bfdProfiles.map(profileOf) }),
    },
    raw: {},
    nodeSelector: { matchLabels: { 'kubernetes.io/hostname': options.hostname } },
  }
}

/** The peers have the same AS, router ID and VRF. */
function routerOf(peers: readonly [Peer, ...Peer[]], routes: Routes, options: SpecOptions): FrrRouter {
  const [{ myAsn, routerId, vrf }] = peers
  const neighbors = new Map<string, FrrNeighbor>()
  const prefixes = new Set<string>()
  for (const peer of peers) {
    const advertised = [...routes.routesFor(peer.name)].filter(({ prefix }) => familiesOf(peer).includes(prefix.family))
    for (const { prefix } of advertised) prefixes.add(formatPrefix(prefix))
    const { address, interface: name } = endpointOf(peer)
    neighbors.set(`${peer.remoteAs}@${name ?? address}`, neighborOf(peer, advertised, options))
  }
  return {
    asn: myAsn,
    ...(routerId && { id: formatAddress(routerId) }),
    ...(vrf && { vrf }),
    neighbors: inOrder(neighbors),
    ...(prefixes.size > 0 && { prefixes: [...prefixes].sort() }),
  }
}

function neighborOf(peer: Peer, advertised: readonly Route[], { secretsByName }: SpecOptions): FrrNeighbor {
  const { remoteAs, localAsn, sourceAddress, holdMs, keepaliveMs, connectMs, password, passwordSecret } = peer
  const reference = secretsByName ? passwordSecret : undefined
  return {
    ...endpointOf(peer),
    ...(typeof remoteAs === 'number' ? { asn: remoteAs } : { dynamicASN: remoteAs }),
    ...(localAsn !== undefined && isExternal(peer) && { localASN: localAsn }),
    ...(sourceAddress && { sourceaddress: formatAddress(sourceAddress) }),
    port: peer.port,
    ...(holdMs !== undefined && { holdTime: durationText(holdMs) }),
    ...(keepaliveMs !== undefined && { keepaliveTime: durationText(keepaliveMs) }),
    ...(connectMs !== undefined && { connectTime: durationText(connectMs) }),
    ...(peer.ebgpMultiHop && { ebgpMultiHop: true }),
    ...(peer.bfdProfile && { bfdProfile: peer.bfdProfile }),
    ...(peer.gracefulRestart && { enableGracefulRestart: true }),
    dualStackAddressFamily: peer.dualStackAddressFamily,
    disableMP: peer.disableMP,
    ...(reference === undefined && password !== undefined && { password }),
    passwordSecret: reference ?? {},
    toAdvertise: advertiseOf(peer, advertised),
    toReceive: { allowed: { mode: 'filtered' } },
  }
}

function endpointOf({ endpoint }: Peer): Pick<FrrNeighbor, 'address' | 'interface'> {
  return 'interface' in endpoint ? { interface: endpoint.interface } : { address: formatAddress(endpoint.address) }
}

function advertiseOf(peer: Peer, advertised: readonly Route[]): NonNullable<FrrNeighbor['toAdvertise']> {
  const byCommunity = new Map<string, string[]>()
  const byLocalPref = new Map<number, string[]>()
  const byPrepend = new Map<number, string[]>()
  const routes = advertised.map(({ prefix, attributes }) => ({ prefix: formatPrefix(prefix), ...attributes }))
  routes.sort((a, b) => (a.prefix < b.prefix ? -1 : 1))
  for (const { prefix, communities, localPref, prepend } of routes) {
    for (const community of communities) byCommunity.getOrInsert(communityText(community), []).push(prefix)
    if (localPref) byLocalPref.getOrInsert(localPref, []).push(prefix) // upstream's FRR modes treat 0 as not set
    if (prepend && acceptsPrepend(peer)) byPrepend.getOrInsert(prepend, []).push(prefix)
  }
  const withCommunity = [...byCommunity].sort(([a], [b]) => (a < b ? -1 : 1))
  const withLocalPref = [...byLocalPref].sort(([a], [b]) => a - b)
  const withPrepend = [...byPrepend].sort(([a], [b]) => a - b)
  return {
    allowed: { mode: 'filtered', ...(routes.length > 0 && { prefixes: routes.map(({ prefix }) => prefix) }) },
    ...(withCommunity.length > 0 && {
      withCommunity: withCommunity.map(([community, prefixes]) => ({ community, prefixes })),
    }),
    ...(withLocalPref.length > 0 && {
      withLocalPref: withLocalPref.map(([localPref, prefixes]) => ({ localPref, prefixes })),
    }),
    ...(withPrepend.length > 0 && {
      withAsPathPrepend: withPrepend.map(([asPathPrepend, prefixes]) => ({ asPathPrepend, prefixes })),
    }),
  }
}

function communityText(community: Community): string {
  return community.kind === 'large' ? `large:${formatCommunity(community)}` : formatCommunity(community)
}

function durationText(ms: number): string {
  return formatDuration(BigInt(Math.round(ms * 1e6)))
}

function profileOf(profile: BfdProfile): FrrBfdProfile {
  const { name, receiveIntervalMs, transmitIntervalMs, detectMultiplier, echoIntervalMs, minimumTtl } = profile
  return {
    name,
    ...(receiveIntervalMs !== undefined && { receiveInterval: receiveIntervalMs }),
    ...(transmitIntervalMs !== undefined && { transmitInterval: transmitIntervalMs }),
    ...(detectMultiplier !== undefined && { detectMultiplier }),
    ...(echoIntervalMs !== undefined && { echoInterval: echoIntervalMs }),
    echoMode: profile.echoMode,
    passiveMode: profile.passiveMode,
    ...(minimumTtl !== undefined && { minimumTtl }),
  }
}

function inOrder<Value>(map: ReadonlyMap<string, Value>): Value[] {
  return [...map].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, value]) => value)
}

/** Routes that are announced, but do not bring the traffic where it should go. */
import { type ConfiguredPeer, familiesOf, type Pool } from '../config/index.ts'
import { BITS, FAMILY_NAMES, type Family, formatAddress, formatPrefix, type Prefix, prefixRange } from '../ip/index.ts'
import { rangesInUse } from '../link-prefix/index.ts'
import { type Reason, worded } from '../reasons/reason.ts'
import { shortList } from '../text/words.ts'
import type { Admitted } from './admission.ts'

/** What the warnings need to know of a route. */
export interface AdvertisedPrefix {
  readonly prefix: Prefix
  readonly advertisement: string
  /** Names of BGPPeers. */
  readonly peers: ReadonlySet<string> | 'all'
}

/** `peers` are those of the announcing node. */
export function routeWarnings(
  { service, pool }: Pick<Admitted, 'service' | 'pool'>,
  routes: readonly AdvertisedPrefix[],
  peers: readonly ConfiguredPeer[],
): Reason[] {
  return [
    ...routes.flatMap(route => aggregateLeavesPool(route, pool) ?? []),
    ...(service.localTrafficPolicy ? aggregatesAlone(routes, peers) : []),
    ...withoutPeer(routes, peers),
  ]
}

/** Whether the peer gets the route: the advertisement names it, and its session carries the family. */
export function reaches(route: AdvertisedPrefix, peer: ConfiguredPeer): boolean {
  return isFor(route, peer) && familiesOf(peer).includes(route.prefix.family)
}

function isFor({ peers }: AdvertisedPrefix, { name }: ConfiguredPeer): boolean {
  return peers === 'all' || peers.has(name)
}

function aggregateLeavesPool({ prefix, advertisement }: AdvertisedPrefix, pool: Pool): Reason | undefined {
  const { family, first, last } = prefixRange(prefix)
  const holds = (value: bigint) =>
    rangesInUse(pool).some(range => range.family === family && range.first <= value && value <= range.last)
  if (holds(first) && holds(last)) return undefined
  const ends = `${formatAddress({ family, value: first })} to ${formatAddress({ family, value: last })}`
  const message = `the aggregate ${formatPrefix(prefix)} (${ends}) covers addresses outside pool ${pool.name}`
  return { code: 'aggregateLeavesPool', message, object: { kind: 'BGPAdvertisement', name: advertisement } }
}

/**
 * Every node that announces one address of an aggregate attracts the traffic of all of them, and with policy Local it
 * drops what it has no endpoint for. A host route beside the aggregate wins by the longest match (RFC 1812 section
 * 5.2.4.3).
 */
function aggregatesAlone(routes: readonly AdvertisedPrefix[], peers: readonly ConfiguredPeer[]): Reason[] {
  const hostRoutes = routes.filter(({ prefix }) => prefix.length === BITS[prefix.family])
  return routes.flatMap((route): Reason | [] => {
    const { prefix, advertisement } = route
    const hasHostRoute = (peer: ConfiguredPeer) =>
      hostRoutes.some(other => other.prefix.family === prefix.family && isFor(other, peer))
    if (!peers.some(peer => reaches(route, peer) && !hasHostRoute(peer))) return []
    const field = prefix.family === 'ipv4' ? 'aggregationLength' : 'aggregationLengthV6'
    const cause = `externalTrafficPolicy is Local, but routers get only the aggregate ${formatPrefix(prefix)}`
    const effect = 'nodes that announce it for other services drop the traffic of this one if they have no endpoint'
    const remedy = `add a BGPAdvertisement with ${field} ${BITS[prefix.family]}, or use policy Cluster`
    return {
      code: 'aggregateWithLocalPolicy',
      ...worded({ statement: `${cause}, so ${effect}`, fix: remedy }),
      object: { kind: 'BGPAdvertisement', name: advertisement },
      field: `spec.${field}`,
    }
  })
}

function withoutPeer(routes: readonly AdvertisedPrefix[], peers: readonly ConfiguredPeer[]): Reason[] {
  const named = peers.filter(peer => routes.some(route => isFor(route, peer)))
  if (named.length === 0 && routes.every(route => route.peers !== 'all')) {
    const names = [...new Set(routes.flatMap(route => [...route.peers]))].sort().join(', ')
    const message = `none of the peers ${names} is configured on this node: not advertised to any BGP peer`
    return [{ code: 'noMatchingPeer', message }]
  }
  const families = new Set(routes.map(({ prefix }) => prefix.family))
  return [...families].flatMap(family => noPeerForFamily(family, named) ?? [])
}

/** Undefined if one of the peers takes routes of the family, or if there are no peers. */
export function noPeerForFamily(family: Family, peers: readonly ConfiguredPeer[]): Reason | undefined {
  if (peers.length === 0 || peers.some(peer => familiesOf(peer).includes(family))) return undefined
  const name = FAMILY_NAMES[family]
  const names = shortList(peers.map(peer => peer.name))
  const remedy = `set spec.dualStackAddressFamily: true on BGPPeer ${names}, or add a peer with an ${name} address`
  const cause = 'a session carries only the family of its peer address'
  return {
    code: 'noPeerForFamily',
    ...worded({ statement: `no BGP peer gets ${name} routes, because ${cause}`, fix: remedy }),
  }
}

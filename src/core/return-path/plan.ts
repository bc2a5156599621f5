/**
 * Decides to which next hops a node sends replies.
 *
 * The first of these that matches a request decides: a gateway that the Node's annotation names on its interface, a BGP
 * peer or the gateway of a default route with its source MAC, and else that MAC itself. Clients in the interface's own
 * subnet get their replies directly.
 */
import { type Address, type Family, prefixOf, sameAddress } from '../ip/index.ts'
import { GATEWAYS_ANNOTATION, parseGateways } from './gateways.ts'
import type {
  KernelInterface,
  Neighbor,
  NetworkState,
  NextHop,
  ReturnPathProblem,
  ReturnPaths,
  Uplink,
} from './model.ts'

export interface PlanInput extends NetworkState {
  /** The value of GATEWAYS_ANNOTATION. */
  readonly annotation: string
  /** BGP peers. An unnumbered peer has only an interface. */
  readonly peers: readonly { readonly address?: Address; readonly interface?: string }[]
  readonly slots: number
  /** Next hops keep their slots, because open connections carry the marks. */
  readonly previous: readonly NextHop[]
  readonly rpFilter: (name: string) => number
}

type Candidate = Omit<NextHop, 'slot'>

export function planReturnPaths(given: PlanInput): ReturnPaths & { readonly problems: ReturnPathProblem[] } {
  const input = { ...given, links: given.links.filter(({ up }) => up) }
  const { gateways, problems } = parseGateways(input.annotation, input.links)
  const candidates = new Map<string, Candidate>()
  for (const { link, address } of gateways) {
    const named: Candidate = { family: address.family, link, gateway: address, source: 'annotation' }
    candidates.set(keyOf(named), named)
  }
  for (const router of [...configuredRouters(input), ...observedRouters(input)]) {
    const isLinkCovered = candidates.has(keyOf({ ...router, mac: undefined }))
    if (isLinkCovered || candidates.has(keyOf(router))) continue
    if (router.mac === undefined && router.gateway === undefined) problems.push(unknownRouter(router))
    else candidates.set(keyOf(router), router)
  }
  const nextHops: NextHop[] = []
  for (const family of ['ipv4', 'ipv6'] as const) {
    const wanted = [...candidates.values()].filter(candidate => candidate.family === family)
    nextHops.push(...assignSlots(wanted, input))
    if (wanted.length > input.slots) problems.push(tooManyRouters(family, input.slots))
  }
  return { nextHops, uplinks: uplinksOf(input), problems: [...problems, ...filteredLinks(nextHops, input)] }
}

function keyOf({ family, link, mac }: Candidate): string {
  return `${family} ${link.name} ${mac ?? ''}`
}

/** These are known before they forward a request, so the first reply already takes the right path. */
function configuredRouters({ links, neighbors, peers, defaultRoutes }: PlanInput): Candidate[] {
  const sourceOf = ({ address, index }: Neighbor, link: KernelInterface): Candidate['source'] | undefined => {
    const isAt = (other?: Address) => other !== undefined && sameAddress(other, address)
    if (peers.some(peer => isAt(peer.address) || peer.interface === link.name)) return 'BGP peer'
    return defaultRoutes.some(route => route.index === index && isAt(route.gateway)) ? 'default route' : undefined
  }
  return neighbors.flatMap(neighbor => {
    const { index, address, mac } = neighbor
    const link = links.find(one => one.index === index)
    const source = link && sourceOf(neighbor, link)
    return link && source ? { family: address.family, link, mac, gateway: address, source } : []
  })
}

/** Without a MAC, the router is known only if the link has exactly one default route. */
function observedRouters({ links, senders, defaultRoutes }: PlanInput): Candidate[] {
  return senders.flatMap(({ family, index, mac }): Candidate[] => {
    const link = links.find(one => one.index === index)
    if (link === undefined) return []
    if (mac !== undefined) return [{ family, link, mac, source: 'request' }]
    const routes = defaultRoutes.filter(route => route.family === family && route.index === index)
    if (routes.some(({ isPreferred }) => isPreferred)) return []
    return [{ family, link, gateway: routes.length === 1 ? routes[0]!.gateway : undefined, source: 'default route' }]
  })
}

/** If slots are short, configured routers come first, and a new sender displaces no router that is in use. */
function assignSlots(wanted: readonly Candidate[], { previous, slots }: PlanInput): NextHop[] {
  const before = new Map(previous.map(hop => [keyOf(hop), hop.slot]))
  const rank = (one: Candidate) => (one.source === 'request' ? 2 : 0) + (before.has(keyOf(one)) ? 0 : 1)
  const chosen = [...wanted].sort((a, b) => rank(a) - rank(b)).slice(0, slots)
  const taken = new Set(chosen.map(one => before.get(keyOf(one))))
  const hops = chosen.map(one => ({ ...one, slot: before.get(keyOf(one)) ?? takeSlot(keyOf(one), slots, taken) }))
  return hops.sort((a, b) => a.slot - b.slot)
}

/** The search starts at a hash of the key, so that a router usually has the same mark after a restart. */
function takeSlot(key: string, slots: number, taken: Set<number | undefined>): number {
  let slot = ([...key].reduce((hash, letter) => (hash * 37 + letter.charCodeAt(0)) >>> 0, 0) % slots) + 1
  while (taken.has(slot)) slot = (slot % slots) + 1
  taken.add(slot)
  return slot
}

function uplinksOf({ links, defaultRoutes }: PlanInput): Uplink[] {
  return links.flatMap(({ index, addresses }) => {
    const families = new Set(defaultRoutes.filter(route => route.index === index).map(({ family }) => family))
    return [...families].map(family => {
      const own = addresses.filter(({ address }) => address.family === family)
      return { family, index, subnets: own.map(({ address, length }) => prefixOf(address, length)) }
    })
  })
}

/** Linux filters only IPv4. On an interface without an address, its loose mode is as strict as the strict one. */
function filteredLinks(nextHops: readonly NextHop[], { defaultRoutes, rpFilter }: PlanInput): ReturnPathProblem[] {
  const links = new Set(nextHops.filter(({ family }) => family === 'ipv4').map(({ link }) => link))
  return [...links].flatMap(({ index, name, addresses }) => {
    if (defaultRoutes.some(route => route.family === 'ipv4' && route.index === index && route.isPreferred)) return []
    const value = rpFilter(name)
    const hasAddress = addresses.some(({ address }) => address.family === 'ipv4')
    if (value === 0 || (value === 2 && hasAddress)) return []
    const setting = `net/ipv4/conf/${name}/rp_filter`
    const fix = hasAddress ? `${setting}=2` : `${setting}=0 net/ipv4/conf/all/rp_filter=0`
    const message =
      `rp_filter is ${value} on ${name}, ` +
      `so the kernel drops requests of clients that it routes by another interface: sysctl -w ${fix} lets them in`
    return { code: 'reversePathFilter', message }
  })
}

function unknownRouter({ family, link }: Candidate): ReturnPathProblem {
  const message =
    `the router of ${family} requests on ${link.name} is unknown, because the interface is not Ethernet: ` +
    `name it in the annotation ${GATEWAYS_ANNOTATION}`
  return { code: 'unknownRouter', message }
}

function tooManyRouters(family: Family, slots: number): ReturnPathProblem {
  const message =
    `there are more than ${slots} ${family} routers, and the others get no return path: ` +
    `give --mark-mask more bits, or name a gateway in the annotation ${GATEWAYS_ANNOTATION}`
  return { code: 'tooManyRouters', message }
}

/** Which nodes announce a Service in a plan, or why none does. */
import {
  type Admitted,
  admit,
  asSeenBy,
  type BgpDecision,
  type BgpNodeExplanation,
  type ClusterState,
  decideBgp,
  drainOf,
  explainBgp,
  explainLayer2,
  type Layer2Planner,
  layer2Warnings,
  notAdvertised,
  reaches,
  SharedRoutes,
} from '../../core/announcement/index.ts'
import type { Winners } from '../../core/election/index.ts'
import { type Address, formatAddress, formatPrefix, parseAddress } from '../../core/ip/index.ts'
import { handlesClass, type Service } from '../../core/kubernetes/service.ts'
import type { Reason } from '../../core/reasons/reason.ts'
import { endpointNodes, type NodeGroup, nodeGroups, nodeGroupsFor } from './node-groups.ts'

/** One address, and the nodes that announce it alike. */
export type PlannedAnnouncement =
  | {
      protocol: 'layer2'
      nodes: NodeGroup
      address: string
      interfaces: readonly string[] | 'all'
      /** The node is drained, and no other one is better. */
      drained?: true
    }
  | {
      protocol: 'bgp'
      nodes: NodeGroup
      address: string
      prefix: string
      /** BGPPeers, sorted by name. */
      peers: readonly string[]
      advertisement: string
      /** How many more times the local AS is in the path for external peers. */
      prepend?: number
      /** The peers are asked to prefer other nodes (RFC 8326). */
      drained?: true
    }

/** Up to so many nodes are listed one by one. */
export const MAX_LISTED_NODES = 20

/** One announcement for each node: layer 2 first, then by node name. */
export function byNode(announcements: readonly PlannedAnnouncement[]): PlannedAnnouncement[] {
  const keyOf = ({ protocol, nodes }: PlannedAnnouncement) => (protocol === 'bgp' ? nodes[0]! : '')
  return announcements
    .flatMap(one => one.nodes.map(node => ({ ...one, nodes: [node] })))
    .sort((a, b) => Number(keyOf(a) > keyOf(b)) - Number(keyOf(a) < keyOf(b)))
}

/** For one protocol. */
interface Planned {
  readonly announcements: readonly PlannedAnnouncement[]
  /** Those of all nodes, with repetitions. */
  readonly warnings: readonly Reason[]
}

const NOTHING_PLANNED: Planned = { announcements: [], warnings: [] }

export interface ServiceAnnouncements {
  readonly announcements: readonly PlannedAnnouncement[]
  /** What is wrong with the announcements, or why there is none. With repetitions. */
  readonly reasons: readonly Reason[]
  /** What the Service's annotations ask for in vain. */
  readonly mistakes: readonly Reason[]
}

export function planAnnouncements(
  service: Service,
  state: ClusterState,
  planner: Layer2Planner,
  winners: Winners,
): ServiceAnnouncements {
  const admission = admit(service, state.config)
  const isAdmitted = handlesClass(service, state.options.lbClass) && 'pool' in admission
  const layer2 = isAdmitted ? planLayer2(admission, state, planner, winners) : NOTHING_PLANNED
  const bgp = isAdmitted ? planBgp(admission, state) : NOTHING_PLANNED
  const announcements = [...layer2.announcements, ...bgp.announcements]
  const silence = announcements.length > 0 ? [] : whyNotAnnounced(service, state)
  const answered = layer2.announcements.map(({ address }) => parseAddress(address)!)
  return {
    announcements,
    reasons: [...layer2.warnings, ...bgp.warnings, ...silence],
    mistakes: layer2Warnings(service, answered, state),
  }
}

function planLayer2(admitted: Admitted, state: ClusterState, planner: Layer2Planner, winners: Winners): Planned {
  const owner = planner.ownerOf(admitted, winners)
  if (owner === undefined) return NOTHING_PLANNED
  const drained = drainOf(owner.node, state) !== undefined
  const announcements = admitted.addresses
    .filter(address => !owner.withheld.has(address))
    .map(
      (address): PlannedAnnouncement => ({
        protocol: 'layer2',
        nodes: [owner.node],
        address: formatAddress(address),
        interfaces: owner.interfaces === 'all' ? 'all' : [...owner.interfaces].sort(),
        ...(drained && { drained }),
      }),
    )
  return { announcements, warnings: owner.reasons }
}

/** A node without a speaker or a peer announces nothing. */
function planBgp(admitted: Admitted, state: ClusterState): Planned {
  if (!hasAdvertisement(admitted, state.config.bgp?.advertisements)) return NOTHING_PLANNED
  const parts = nodeGroupsFor(admitted, state)
    .filter(([node]) => state.members?.has(node!) ?? true)
    .flatMap(nodes => planNodes(admitted, nodes, asSeenBy(nodes[0]!, state)))
  return { announcements: parts.flatMap(part => part.announcements), warnings: parts.flatMap(part => part.warnings) }
}

function planNodes(admitted: Admitted, nodes: NodeGroup, state: ClusterState): Planned[] {
  const shared = new SharedRoutes(nodes[0]!, state)
  shared.of(admitted) // the sharers of one address limit the nodes of the others too
  return admitted.addresses.map(address => {
    const decision = decideBgp({ ...admitted, addresses: [address] }, nodes[0]!, state, shared)
    return planRoutes(decision, address, nodes, state)
  })
}

function planRoutes(
  { routes, warnings }: BgpDecision,
  address: Address,
  nodes: NodeGroup,
  state: ClusterState,
): Planned {
  const drained = drainOf(nodes[0]!, state) !== undefined
  const announcements = routes.flatMap((route): PlannedAnnouncement | [] => {
    const peers = (state.config.bgp?.peers ?? []).filter(peer => reaches(route, peer)).map(({ name }) => name)
    if (peers.length === 0) return []
    const { prefix, advertisement, prepend } = route
    return {
      protocol: 'bgp',
      nodes,
      address: formatAddress(address),
      prefix: formatPrefix(prefix),
      peers: peers.sort(),
      advertisement,
      ...(prepend && { prepend }),
      ...(drained && { drained }),
    }
  })
  return { announcements, warnings }
}

/** The reasons of the protocols that have an advertisement for the pool, if there is one. */
function whyNotAnnounced(service: Service, state: ClusterState): Reason[] {
  const admission = admit(service, state.config)
  if ('reasons' in admission) return [...explainLayer2(service, state, []).refused]
  const hasLayer2 = hasAdvertisement(admission, state.config.l2Advertisements)
  const hasBgp = hasAdvertisement(admission, state.config.bgp?.advertisements)
  if (!hasLayer2 && !hasBgp && handlesClass(service, state.options.lbClass))
    return [notAdvertised(admission, state.config)!]
  const names = state.nodes.size <= MAX_LISTED_NODES ? undefined : exampleNodes(admission, state)
  const layer2 = explainLayer2(service, state, names)
  const ofLayer2 = [...layer2.refused, ...layer2.nodes.flatMap(node => node.reasons)]
  if (!hasBgp) return ofLayer2
  const ofBgp = explainBgp(service, state, names).nodes.flatMap(whyNoRoute)
  return hasLayer2 ? [...ofLayer2, ...ofBgp] : ofBgp
}

/** The warnings of a node say if it has only peers that do not take the route. */
function whyNoRoute({ announces, reasons, warnings }: BgpNodeExplanation): readonly Reason[] {
  if (!announces) return reasons
  if (warnings.some(({ code }) => code === 'noMatchingPeer' || code === 'noPeerForFamily')) return []
  return [{ code: 'noMatchingPeer', message: 'no BGPPeer selects a node that may announce the service' }]
}

function exampleNodes(admitted: Admitted, state: ClusterState): string[] {
  return [...endpointNodes(admitted, state), ...nodeGroups(state).map(([first]) => first!)].slice(0, MAX_LISTED_NODES)
}

export function hasAdvertisement({ pool }: Admitted, ads: readonly { pools: ReadonlySet<string> }[] = []): boolean {
  return ads.some(({ pools }) => pools.has(pool.name))
}

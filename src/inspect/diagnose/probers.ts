import type { BGPPeerResource, NodeResource } from '../../api/index.ts'
import { groupBy } from '../../core/sets.ts'
import type { ClientAttempt, NeighborAnswer, ProbeAnswer, ServiceView } from '../../speaker-api/index.ts'

/** The results of the speakers' probes. */
export interface Probes {
  readonly answers: readonly ProbeAnswer[]
  readonly silent: readonly { readonly node: string; readonly error: string }[]
  /** By address that nobody answered for: how many requests reached the announcing node when it was asked for again. */
  readonly arrived?: Readonly<Record<string, number>>
  /** What became of packets that another node sent as clients do. */
  readonly attempts?: readonly Attempt[]
  /** The same for packets that were sent to BGP routers. `through` is the name of the peer. */
  readonly viaRouters?: readonly Attempt[]
}

export interface Attempt extends ClientAttempt {
  readonly from: string
  /** The node that should forward them to the endpoints. */
  readonly through: string
}

/** An address for whose MAC the asking node asks, and the node that has it. */
export interface ClientRoute {
  readonly via: string
  readonly through: string
}

/** Probes from more speakers would give no further information. */
const MOST = 12

/** The nodes from which to test the path. Those that announce the Service come first. */
export function probersFor(views: readonly ServiceView[]): string[] {
  const announces = ({ verdict }: ServiceView) => Number(verdict?.layer2.announces || verdict?.bgp.announces || false)
  return [...views]
    .sort((a, b) => announces(b) - announces(a))
    .slice(0, MOST)
    .map(({ node }) => node)
}

/** A request that got no answer, and the node that should have answered it. Undefined if there is none. */
export function unansweredIn(
  answers: readonly ProbeAnswer[],
): { readonly asker: string; readonly owner: string; readonly found: NeighborAnswer } | undefined {
  for (const { node: asker, neighbors } of answers)
    for (const found of neighbors) {
      const owner = answers.find(({ node, requests }) => node !== asker && requests[found.ip] !== undefined)?.node
      if (owner !== undefined && found.answers.length === 0) return { asker, owner, found }
    }
  return undefined
}

/** By testing node: the paths of clients to other nodes, which announce the Service. */
export function clientRoutes(
  views: readonly ServiceView[],
  answers: readonly ProbeAnswer[],
  nodes: readonly NodeResource[] = [],
): ReadonlyMap<string, readonly ClientRoute[]> {
  const found = answers.flatMap(({ neighbors }) => neighbors).filter(one => one.answers.length > 0)
  const byLayer2 = [...groupBy(found, ({ ip }) => ip)].flatMap(([via, [{ answers: hosts }]]) => {
    const owners = answers.filter(({ requests }) => requests[via] !== undefined).map(({ node }) => node)
    // The owner's speaker may be out of reach for the very fault that the test would show.
    const silent = hosts.flatMap(({ node }) => (views.some(view => view.node === node) ? [] : (node ?? [])))
    return [...owners, ...silent].map((through): ClientRoute => ({ via, through }))
  })
  const byBgp = views
    .filter(({ verdict }) => verdict?.bgp.announces)
    .flatMap(({ node }) => internalAddresses(node, nodes).map(via => ({ via, through: node })))
  const routes = new Map<string, ClientRoute[]>()
  for (const route of [...byLayer2, ...byBgp]) {
    const asker = answers.find(({ node }) => node !== route.through)?.node
    if (asker !== undefined) routes.set(asker, [...(routes.get(asker) ?? []), route])
  }
  return routes
}

/** By testing node: the routers on its links that get the Service's routes. One node tests each. */
export function routerRoutes(
  views: readonly ServiceView[],
  answers: readonly ProbeAnswer[],
  peers: readonly BGPPeerResource[] = [],
): ReadonlyMap<string, readonly ClientRoute[]> {
  const all = answers.flatMap(({ node, reach = [] }) => {
    const { verdict, sessions = [] } = views.find(view => view.node === node) ?? {}
    const served = sessions.filter(({ state, notSent }) => state === 'established' && notSent.length === 0)
    return (verdict?.bgp.announces ? served : []).flatMap(({ peer }) => {
      const via = peers.find(({ metadata }) => metadata.name === peer)?.spec?.peerAddress
      const isOnLink = reach.some(({ address, gateway }) => address === via && gateway === undefined)
      return via !== undefined && isOnLink ? { node, via, through: peer } : []
    })
  })
  const firsts = [...groupBy(all, ({ via }) => via).values()].map(([first]) => first)
  return groupBy(firsts, ({ node }) => node)
}

export function internalAddresses(name: string, nodes: readonly NodeResource[] = []): string[] {
  const node = nodes.find(({ metadata }) => metadata.name === name)
  return (node?.status?.addresses ?? []).flatMap(({ type, address }) => (type === 'InternalIP' ? address : []))
}

import type { NodeResource } from '../../api/index.ts'
import type { ClientAttempt, NeighborAnswer, ProbeAnswer, ServiceView } from '../../speaker-api/index.ts'

/** The results of the speakers' probes. */
export interface Probes {
  readonly answers: readonly ProbeAnswer[]
  readonly silent: readonly { readonly node: string; readonly error: string }[]
  /** By address that nobody answered for: how many requests reached the announcing node when it was asked for again. */
  readonly arrived?: Readonly<Record<string, number>>
  /** What became of packets that another node sent as clients do. */
  readonly attempts?: readonly Attempt[]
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
  const byLayer2 = answers.flatMap(({ node, requests }) =>
    Object.keys(requests)
      .filter(ip => answers.some(({ neighbors }) => neighbors.some(one => one.ip === ip && one.answers.length > 0)))
      .map((via): ClientRoute => ({ via, through: node })),
  )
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

export function internalAddresses(name: string, nodes: readonly NodeResource[] = []): string[] {
  const node = nodes.find(({ metadata }) => metadata.name === name)
  return (node?.status?.addresses ?? []).flatMap(({ type, address }) => (type === 'InternalIP' ? address : []))
}

/**
 * Which routers get the routes of a Service from which nodes.
 *
 * Two sessions have the same router if they come from one BGPPeer, or have the same peer address and VRF. A node does
 * not know the sessions of upstream's speakers, and without memberlist it knows only its own.
 */
import { memoizedByName } from '../collections/memoized.ts'
import { type BgpAdvertisement, type ConfiguredPeer, familiesOf, hasOwnEndpoint, routerOf } from '../config/index.ts'
import { selects } from '../kubernetes/labels.ts'
import type { Admitted } from './admission.ts'
import { type ClusterState, lastKnownNode } from './cluster-state.ts'
import { nodeAddressesIn } from './node-addresses.ts'
import { isPeerDown } from './node-report.ts'

export class BgpPaths {
  readonly #admitted: Admitted
  readonly #ads: readonly BgpAdvertisement[]
  readonly #state: ClusterState

  /** `ads`: the advertisements that match the Service. */
  constructor(admitted: Admitted, ads: readonly BgpAdvertisement[], state: ClusterState) {
    this.#admitted = admitted
    this.#ads = ads
    this.#state = state
  }

  /** Whether any router gets a route if the node announces. */
  reachesRouter(node: string): boolean {
    return this.#pathsOf(node).some(({ isUp }) => isUp)
  }

  /** Whether a router gets a route from this node that it is not known to get from any of the others. */
  isLastPath(node: string, others: Iterable<string>): boolean {
    const { reports } = this.#state
    const reporting = [...others].filter(other => !reports || reports.has(other))
    const remaining = reporting.flatMap(other => this.#pathsOf(other)).filter(({ isUp }) => isUp)
    const own = this.#pathsOf(node)
    const last = own.filter(
      ({ peer, family }) => !remaining.some(path => path.family === family && isSameRouter(path.peer, peer)),
    )
    // A router that is down for all nodes must not keep the route on the routers that have a choice.
    return last.length === own.length ? last.length > 0 : last.some(({ isUp }) => isUp)
  }

  #pathsOf(node: string) {
    const ads = this.#ads.filter(({ nodes }) => nodes.has(node))
    const peers = peersOf(node, this.#state).filter(({ name }) =>
      ads.some(ad => ad.peers === 'all' || ad.peers.has(name)),
    )
    const addresses = this.#admitted.addresses.filter(one => nodeAddressesIn(this.#state).mayAnnounce(node, one))
    return peers.flatMap(peer => {
      const isUp = !isPeerDown(this.#state.reports?.get(node), peer.name)
      return addresses.flatMap(({ family }) => (familiesOf(peer).includes(family) ? { peer, family, isUp } : []))
    })
  }
}

/** Once for each state, because a cluster may have a BGPPeer for each of its nodes. */
const peersOf = memoizedByName((node, state: ClusterState): ConfiguredPeer[] => {
  const { peers = [], otherPeers = [] } = state.config.bgp ?? {}
  const labels = lastKnownNode(node, state)?.labels ?? {}
  return [...peers, ...otherPeers].filter(({ nodeSelectors }) => selects(nodeSelectors, labels))
})

/** The routers that one BGPPeer stands for on different nodes, such as their gateways, count as one. */
function isSameRouter(a: ConfiguredPeer, b: ConfiguredPeer): boolean {
  return a === b || (hasOwnEndpoint(a) && hasOwnEndpoint(b) && routerOf(a) === routerOf(b))
}

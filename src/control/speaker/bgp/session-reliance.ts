/** Whether another node may withdraw a route because it relies on this node's sessions. */
import { type Admitted, type ClusterState, mayShareRoutes } from '../../../core/announcement/index.ts'
import { Listeners } from '../../../core/listeners.ts'

export class SessionReliance {
  exists = false
  readonly #node: string
  readonly #listeners = new Listeners()
  /** By key, the Services whose route may move from a terminating endpoint, either to or from this node. */
  readonly #moving = new Map<string, Admitted>()

  constructor(node: string) {
    this.#node = node
  }

  note(admitted: Admitted, state: ClusterState): void {
    if (this.#mayMove(admitted, state)) this.#moving.set(admitted.service.key, admitted)
    else this.#moving.delete(admitted.service.key)
  }

  /** Call it after the changed Services have been noted. It also forgets those that were deleted. */
  update(state: ClusterState): void {
    for (const admitted of this.#moving.values()) this.note(admitted, state)
    const exists = this.#moving.size > 0 || mayShareRoutes(state.config)
    if (exists === this.exists) return
    this.exists = exists
    this.#listeners.notify()
  }

  subscribe(listener: () => void): () => void {
    return this.#listeners.add(listener)
  }

  /** This ignores whether the node announces: that depends on the published sessions, so the route would flap. */
  #mayMove({ service, pool, addresses }: Admitted, { config, endpointsOf, holdersOf }: ClusterState): boolean {
    if (!service.localTrafficPolicy || !config.bgp?.advertisements.some(ad => ad.pools.has(pool.name))) return false
    const endpoints = endpointsOf(service.key)
    if (!endpoints.some(one => one.terminating) || !endpoints.some(one => one.nodeName === this.#node)) return false
    return addresses.some(address => [...holdersOf(address)].some(({ key }) => key === service.key))
  }
}

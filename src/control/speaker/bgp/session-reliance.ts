/** Whether another node may withdraw a route because it relies on this node's sessions. */
import { type Admitted, type ClusterState, mayMoveRoute, mayShareRoutes } from '../../../core/announcement/index.ts'
import { Listeners } from '../../../core/collections/listeners.ts'

export class SessionReliance {
  exists = false
  readonly #node: string
  readonly #listeners = new Listeners()
  /** By key, the Services whose route may move to this node or away from it. */
  readonly #moving = new Map<string, Admitted>()

  constructor(node: string) {
    this.#node = node
  }

  /** This ignores whether the node announces: that depends on the published sessions, so the route would flap. */
  note(admitted: Admitted, state: ClusterState): void {
    const { key } = admitted.service
    if (mayMoveRoute(admitted, this.#node, state) && hasAddress(admitted, state)) this.#moving.set(key, admitted)
    else this.#moving.delete(key)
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
}

function hasAddress({ service, addresses }: Admitted, state: ClusterState): boolean {
  return addresses.some(address => [...state.holdersOf(address)].some(({ key }) => key === service.key))
}

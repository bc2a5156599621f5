/** Finds the previous owners of an address whose kernels may still forward, for a quiet takeover. */
import { memoized, memoizedByName } from '../collections/memoized.ts'
import type { Node } from '../kubernetes/service.ts'
import type { Reason } from '../reasons/reason.ts'
import type { Admitted } from './admission.ts'
import type { ClusterState } from './cluster-state.ts'
import { Layer2Planner } from './layer2.ts'

const stoppedIn = memoized(({ absentSpeakers, nodes }: ClusterState): ReadonlySet<string> => {
  const stopped = [...(absentSpeakers?.keys() ?? [])]
  return new Set(stopped.filter(node => whyNotForwarding(node, nodes.get(node)) === undefined))
})

const withStopped = memoized((state: ClusterState): ClusterState => {
  const stopped = stoppedIn(state)
  if (stopped.size === 0) return state
  return {
    ...state,
    members: new Set([...(state.members ?? []), ...stopped]),
    // A speaker that is back reports a failure until its first check has passed.
    reports: state.reports && new Map([...state.reports].filter(([node]) => !stopped.has(node))),
  }
})

const withoutSpeaker = memoizedByName(
  (node, state: ClusterState): ClusterState => ({
    ...state,
    members: new Set([...state.members!].filter(name => name !== node)),
  }),
)

/** For one state of the cluster. */
export class PreviousOwnerPlanner {
  readonly #state: ClusterState
  /** Nodes whose speaker is absent, and that may still forward. */
  readonly #stopped: ReadonlySet<string>
  /** Decides as if the speakers of these nodes still ran. */
  readonly #planner: Layer2Planner

  constructor(state: ClusterState) {
    this.#state = state
    this.#stopped = stoppedIn(state)
    this.#planner = new Layer2Planner(withStopped(state))
  }

  /** The stopped nodes that come before the present owner in the election. Clients may use any of them. */
  stoppedBefore(node: string, admitted: Admitted): string[] {
    if (this.#stopped.size === 0) return []
    const order = this.#planner.orderOf(admitted)
    const own = order.indexOf(node)
    // This node is missing from the order if it is deprioritized. All stopped nodes then come before it.
    const before = order.slice(0, own < 0 ? undefined : own)
    // Balanced placement also moves addresses between running speakers, so only the first node has had the clients.
    const owners = this.#state.options.balanced ? before.slice(0, 1) : before
    return owners.filter(name => this.#stopped.has(name))
  }
}

/** The node that would own the address without its owner; undefined if it is deprioritized, as a drained node is. */
export function successorOf(owner: string, admitted: Admitted, state: ClusterState): string | undefined {
  if (state.members === undefined) return undefined
  const [successor] = new Layer2Planner(withoutSpeaker(owner, state)).orderOf(admitted)
  return new Layer2Planner(state).orderOf(admitted).find(node => node === successor)
}

/** Why a node without a speaker does not forward, by its Node object; undefined if it may. */
export function whyNotForwarding(name: string, node: Node | undefined): Reason | undefined {
  const object = { kind: 'Node', name }
  if (node === undefined) return { code: 'nodeMissing', message: 'no such node', object }
  if (!node.ready) return { code: 'nodeNotReady', message: 'the node is not ready', object, field: 'status.conditions' }
  if (node.shutDown)
    return { code: 'nodeShutDown', message: 'the node is tainted as shut down', object, field: 'spec.taints' }
  return undefined
}

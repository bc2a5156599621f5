/**
 * The cache of Nodes, in which a deletion takes effect only when no EndpointSlice names the Node. The Pods of a
 * deleted Node stay endpoints for about a minute. Until then, its addresses are needed to find out whether it runs.
 */
import type { EndpointSliceResource, NodeResource } from '../../../api/index.ts'
import { Listeners, Subscriptions } from '../../../core/collections/listeners.ts'
import { type ObjectRef, objectKey } from '../../../core/kubernetes/object.ts'
import type { Change, Clock, Informer, Task, Timer } from '../../../ports/index.ts'

export type NodeSource = Pick<Informer<NodeResource>, 'get' | 'subscribe'>

interface RetainedNodesOptions {
  readonly nodes: Informer<NodeResource>
  readonly slices: Informer<EndpointSliceResource>
  readonly clock: Clock
}

interface DeletedNode {
  /** As it was last seen. */
  readonly object: NodeResource
  /** The keys of the slices that name it. */
  readonly slices: Set<string>
  readonly expiry: Timer
  /** Runs while no slice names it. */
  linger?: Timer | undefined
}

/** A slice that Kubernetes does not manage may name a Node for ever, which would count as a dead node for as long. */
const MAX_RETENTION_MS = 600_000
/** kube-proxy may use an endpoint for this long after it has left its slice. */
export const KUBE_PROXY_LAG_MS = 10_000

export class RetainedNodes implements Task, NodeSource {
  readonly name = 'deleted Nodes'
  readonly #options: RetainedNodesOptions
  readonly #deleted = new Map<string, DeletedNode>()
  readonly #listeners = new Listeners<Change<NodeResource>>()
  readonly #subscriptions = new Subscriptions()

  constructor(options: RetainedNodesOptions) {
    this.#options = options
  }

  start(): void {
    const { nodes, slices } = this.#options
    this.#subscriptions.add(
      nodes.subscribe(change => this.#followNode(change)),
      slices.subscribe(change => this.#followSlice(change)),
    )
  }

  stop(): void {
    this.#subscriptions.end()
    for (const deleted of this.#deleted.values()) cancelTimers(deleted)
  }

  get(ref: ObjectRef): NodeResource | undefined {
    return this.#options.nodes.get(ref) ?? this.#deleted.get(ref.name)?.object
  }

  subscribe(listener: (change: Change<NodeResource>) => void): () => void {
    for (const object of this.#options.nodes.list()) listener({ kind: 'added', object })
    return this.#listeners.add(listener)
  }

  #followNode(change: Change<NodeResource>): void {
    const { slices, clock } = this.#options
    const { kind, object } = change
    const { name } = object.metadata
    this.#release(name) // a new Node of that name may be another machine
    const naming = kind === 'deleted' ? slices.list().filter(slice => namesNode(slice, name)) : []
    if (naming.length === 0) {
      this.#listeners.notify(change)
      return
    }
    this.#deleted.set(name, {
      object,
      slices: new Set(naming.map(({ metadata }) => objectKey(metadata))),
      expiry: clock.after(MAX_RETENTION_MS, () => this.#release(name)),
    })
  }

  #followSlice({ kind, object }: Change<EndpointSliceResource>): void {
    for (const [name, deleted] of this.#deleted) {
      const { slices } = deleted
      if (kind !== 'deleted' && namesNode(object, name)) slices.add(objectKey(object.metadata))
      else slices.delete(objectKey(object.metadata))
      if (slices.size === 0) deleted.linger ??= this.#options.clock.after(KUBE_PROXY_LAG_MS, () => this.#release(name))
      else {
        deleted.linger?.cancel()
        deleted.linger = undefined
      }
    }
  }

  #release(name: string): void {
    const deleted = this.#deleted.get(name)
    if (deleted === undefined) return
    cancelTimers(deleted)
    this.#deleted.delete(name)
    this.#listeners.notify({ kind: 'deleted', object: deleted.object })
  }
}

function cancelTimers({ expiry, linger }: DeletedNode): void {
  expiry.cancel()
  linger?.cancel()
}

function namesNode({ endpoints }: EndpointSliceResource, name: string): boolean {
  return endpoints?.some(({ nodeName }) => nodeName === name) ?? false
}

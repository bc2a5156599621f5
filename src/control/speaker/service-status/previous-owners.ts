import { type ResourceType, refOf } from '../../../core/kubernetes/object.ts'
import type { Clock, KubeApi, Logger, Random } from '../../../ports/index.ts'
import { WorkQueue } from '../../shared/queue.ts'
import { NAME_LABEL, NODE_LABEL, type ServiceStatusResource, serviceOf } from './desired.ts'

export interface PreviousOwnersOptions {
  readonly type: ResourceType<ServiceStatusResource>
  /** This node in the label of its objects. */
  readonly label: string
  readonly namespace: string
  readonly kube: KubeApi
  readonly clock: Clock
  readonly random?: Random
  readonly log: Logger
  readonly remove: (service: string, object: ServiceStatusResource) => Promise<void>
}

const KEY = 'status of previous owners'
/** Names have up to 63 characters, and proxies commonly limit a URL to 8 KB. */
const MAX_NAMES = 100
/** A previous owner that still runs has deleted its objects by then. */
const DELAY_MS = 1000

/**
 * Removes the objects of other nodes for Services that this node has taken over, because a crashed node cannot. It does
 * so only once: two nodes that both announce would otherwise delete each other's objects forever.
 */
export class PreviousOwners {
  readonly queue: WorkQueue
  readonly #options: PreviousOwnersOptions
  readonly #takenOver = new Set<string>()

  constructor(options: PreviousOwnersOptions) {
    this.#options = options
    const { clock, random, log } = options
    this.queue = new WorkQueue({ name: KEY, clock, random, log, handle: () => this.#removeSome() })
  }

  takenOver(service: string): void {
    if (this.#takenOver.size === 0) this.queue.addAfter(KEY, DELAY_MS)
    this.#takenOver.add(service)
  }

  withdrawn(service: string): void {
    this.#takenOver.delete(service)
  }

  async #removeSome(): Promise<'done'> {
    const { kube, type, namespace, label, remove } = this.#options
    const services = [...this.#takenOver].slice(0, MAX_NAMES)
    if (services.length === 0) return 'done'
    const names = services.map(service => refOf(service).name)
    const labelSelector = `${NODE_LABEL},${NODE_LABEL}!=${label},${NAME_LABEL} in (${names.join()})`
    for (const object of await kube.list(type, { namespace, labelSelector, cached: true })) {
      const service = serviceOf(object)
      if (service !== undefined && this.#takenOver.has(service)) await remove(service, object)
    }
    for (const service of services) this.#takenOver.delete(service)
    if (this.#takenOver.size > 0) this.queue.add(KEY)
    return 'done'
  }
}

import { INTERIM_OWNER_LABEL, NOT_SENT_ANNOTATION } from '../../../api/index.ts'
import { Subscriptions } from '../../../core/collections/listeners.ts'
import type { Hash } from '../../../core/election/index.ts'
import { type ObjectRef, type OwnerReference, objectKey, type ResourceType } from '../../../core/kubernetes/object.ts'
import {
  type Change,
  type Clock,
  type Informer,
  ignoreNotFound,
  type KubeApi,
  KubeError,
  type Logger,
  type Random,
  type Task,
} from '../../../ports/index.ts'
import { WorkQueue } from '../../shared/queue.ts'
import {
  canBecome,
  type Desired,
  hasMetadata,
  hasStatus,
  NAME_LABEL,
  NAMESPACE_LABEL,
  NODE_LABEL,
  nodeLabel,
  type ServiceStatusResource,
  serviceOf,
} from './desired.ts'
import { ExistingStatuses } from './existing.ts'
import { PreviousOwners } from './previous-owners.ts'

/** The status of one Service. `state` has the fields of this kind, with null for absent ones. */
export interface StatusKind<State extends object> {
  readonly type: ResourceType<ServiceStatusResource>
  readonly generateName: string
  /** The name in log lines. */
  readonly controller: string
  readonly noun: string
  /** Only one node at a time announces a Service. It removes the objects of the previous owner, which may be dead. */
  readonly exclusive: boolean
  /** Undefined if the Service is not announced. */
  stateOf(service: string): State | undefined
  isInterimOwner?(service: string): boolean
  annotationsOf?(service: string): Desired['annotations']
  /** Calls the listener at once for each Service that is announced now. */
  onChange(listener: (service: string) => void): () => void
}

export interface ServiceStatusOptions {
  readonly node: string
  /** MetalLB's own namespace, where the objects are. */
  readonly namespace: string
  /** The speaker's Pod. The objects are deleted with it. */
  readonly owner: OwnerReference
  /** Resolves when all Services were processed once. Before that, none would seem to be announced. */
  readonly loaded: Promise<void>
  readonly kube: KubeApi
  /** Only the objects of this node are needed: `statusSelector`. */
  readonly statuses: Informer<ServiceStatusResource>
  readonly hash: Hash
  readonly clock: Clock
  /** For jitter in the delays after failures. */
  readonly random?: Random
  readonly log: Logger
}

/** The number of Services that are written at the same time. */
const WRITERS = 8

/** Keeps one status object for each Service that this node announces, and deletes the others. */
export class ServiceStatusController<State extends object> implements Task {
  readonly name: string
  readonly #options: ServiceStatusOptions
  readonly #kind: StatusKind<State>
  readonly #label: string
  readonly #queue: WorkQueue
  readonly #existing: ExistingStatuses
  /** Services whose last creation failed, perhaps only its answer. */
  readonly #uncertain = new Set<string>()
  readonly #announced = new Set<string>()
  readonly #previousOwners: PreviousOwners
  readonly #subscriptions = new Subscriptions()

  constructor(kind: StatusKind<State>, options: ServiceStatusOptions) {
    this.name = kind.noun
    this.#kind = kind
    this.#options = options
    this.#label = nodeLabel(options.node, options.hash)
    const { clock, random, log } = options
    this.#existing = new ExistingStatuses(clock)
    this.#queue = new WorkQueue({
      name: kind.noun,
      clock,
      random,
      log,
      workers: WRITERS,
      handle: key => this.#handle(key),
    })
    this.#previousOwners = new PreviousOwners({
      ...options,
      type: kind.type,
      label: this.#label,
      remove: (service, object) => this.#deleteAll(service, [object]),
    })
  }

  start(): void {
    const { statuses, loaded } = this.#options
    this.#subscriptions.add(
      this.#kind.onChange(service => this.#follow(service)),
      statuses.subscribe(change => this.#observe(change)),
    )
    void Promise.all([loaded, statuses.whenSynced()]).then(() => {
      this.#previousOwners.queue.start()
      this.#queue.start()
    })
  }

  async stop(): Promise<void> {
    this.#subscriptions.end()
    await Promise.all([this.#queue.stop(), this.#previousOwners.queue.stop()])
  }

  async whenIdle(): Promise<void> {
    await Promise.all([this.#queue.whenIdle(), this.#previousOwners.queue.whenIdle()])
  }

  #follow(service: string): void {
    const announced = this.#kind.stateOf(service) !== undefined
    if (this.#kind.exclusive && announced && !this.#announced.has(service)) this.#previousOwners.takenOver(service)
    if (announced) this.#announced.add(service)
    else {
      this.#announced.delete(service)
      this.#previousOwners.withdrawn(service)
    }
    this.#queue.add(service)
  }

  #observe({ kind, object }: Change<ServiceStatusResource>): void {
    const service = serviceOf(object)
    if (service === undefined) {
      this.#options.log.error({
        controller: this.#kind.controller,
        status: objectKey(object.metadata),
        error: 'object lacks a label',
        msg: 'ignored',
      })
      return
    }
    if (object.metadata.labels?.[NODE_LABEL] !== this.#label) return
    // An object that is neither here nor beside its Service belongs to another installation.
    const { namespace, labels } = object.metadata
    if (namespace !== this.#options.namespace && namespace !== labels[NAMESPACE_LABEL]) return
    if (kind === 'deleted') this.#noteDeletion(service, object)
    else if (!this.#existing.seen(service, object)) return
    this.#queue.add(service)
  }

  /** If this node has missed the deletion, another one took the Service over meanwhile, and may have failed since. */
  #noteDeletion(service: string, { metadata }: ServiceStatusResource): void {
    this.#existing.deleted(service, metadata)
    const isTakenBack = this.#kind.exclusive && this.#announced.has(service) && this.#options.statuses.isBehind
    if (isTakenBack) this.#previousOwners.takenOver(service)
  }

  async #handle(service: string): Promise<'done' | 'retry'> {
    if (this.#isUpToDate(service)) return 'done'
    const { log } = this.#options
    log.debug({ controller: this.#kind.controller, 'start reconcile': service })
    try {
      await this.#reconcile(service)
      log.recovered({ controller: this.#kind.controller, service }, `wrote the ${this.#kind.noun}`)
      return 'done'
    } catch (error) {
      if (!(error instanceof KubeError)) throw error
      log.error({ controller: this.#kind.controller, service, error, msg: `failed to write the ${this.#kind.noun}` })
      return 'retry'
    } finally {
      log.debug({ controller: this.#kind.controller, 'end reconcile': service })
    }
  }

  /** The watch often reports an own write before its answer arrives, which queues the Service once more. */
  #isUpToDate(service: string): boolean {
    const [only, ...others] = this.#existing.of(service)
    if (only === undefined || others.length > 0) return false
    const desired = this.#desired(service)
    return desired !== undefined && hasMetadata(only, desired) && hasStatus(only, desired)
  }

  async #reconcile(service: string): Promise<void> {
    const desired = this.#desired(service)
    const own = this.#existing.of(service)
    if (desired === undefined) return this.#deleteAll(service, own)
    const kept = own.find(object => canBecome(object, desired))
    const superfluous = own.filter(object => object !== kept)
    await this.#deleteAll(service, superfluous)
    if (kept !== undefined) await this.#update(service, kept, desired)
    else await this.#create(service, desired)
  }

  #desired(service: string): Desired | undefined {
    const { node, owner } = this.#options
    const state = this.#kind.stateOf(service)
    if (state === undefined) return undefined
    const [serviceNamespace, serviceName] = service.split('/') as [string, string]
    const labels = {
      [NODE_LABEL]: this.#label,
      [NAME_LABEL]: serviceName,
      [NAMESPACE_LABEL]: serviceNamespace,
      ...(this.#kind.isInterimOwner?.(service) && { [INTERIM_OWNER_LABEL]: 'true' }),
    }
    const annotations = this.#kind.annotationsOf?.(service)
    return { labels, annotations, owner, status: { node, serviceName, serviceNamespace, ...state } }
  }

  /** Writes only what differs. */
  async #update(service: string, current: ServiceStatusResource, desired: Desired): Promise<void> {
    const { owner, status } = desired
    const labels = { [INTERIM_OWNER_LABEL]: null, ...desired.labels }
    const annotations = { [NOT_SENT_ANNOTATION]: null, ...desired.annotations }
    const { name, namespace } = current.metadata
    if (!hasMetadata(current, desired))
      await this.#patch(service, { name, namespace }, { metadata: { labels, annotations, ownerReferences: [owner] } })
    if (!hasStatus(current, desired)) await this.#patch(service, { name, namespace }, { status }, 'status')
  }

  async #patch(service: string, ref: ObjectRef, body: object, subresource?: 'status'): Promise<void> {
    const { kube } = this.#options
    try {
      await this.#existing.write(service, () => kube.patch(this.#kind.type, ref, { type: 'merge', body }, subresource))
    } catch (error) {
      if (error instanceof KubeError && error.code === 'NOT_FOUND') this.#existing.deleted(service, ref)
      throw error
    }
  }

  async #create(service: string, desired: Desired): Promise<void> {
    const { kube, namespace } = this.#options
    const { labels, annotations, owner, status } = desired
    const known = this.#uncertain.has(service) ? await this.#find(labels) : undefined
    if (known !== undefined) return this.#update(service, known, desired)
    const { type, generateName } = this.#kind
    const metadata = {
      name: '',
      generateName,
      namespace,
      labels: { ...labels },
      ...(annotations && { annotations }),
      ownerReferences: [owner],
    }
    this.#uncertain.add(service)
    const created = await this.#existing.write(service, () => kube.create(type, { metadata, spec: {} }))
    this.#uncertain.delete(service)
    await this.#patch(service, { name: created.metadata.name, namespace }, { status }, 'status')
  }

  async #find(labels: Desired['labels']): Promise<ServiceStatusResource | undefined> {
    const { kube, namespace } = this.#options
    const labelSelector = Object.entries(labels)
      .map(([key, value]) => `${key}=${value}`)
      .join(',')
    const [found] = await kube.list(this.#kind.type, { namespace, labelSelector })
    return found
  }

  async #deleteAll(service: string, objects: readonly ServiceStatusResource[]): Promise<void> {
    for (const { metadata } of objects) {
      const ref = { name: metadata.name, namespace: metadata.namespace }
      await this.#options.kube.delete(this.#kind.type, ref).catch(ignoreNotFound)
      this.#existing.deleted(service, ref)
    }
  }
}

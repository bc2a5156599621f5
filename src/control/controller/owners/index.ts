/**
 * The controller's part of `--no-fail-back`: records on each Service which node announces it by layer 2. Speakers elect
 * that node as long as no candidate is better. The Service holds the record because all speakers watch it anyway, and
 * because it outlives their Pods and their ServiceL2Statuses.
 */
import {
  INTERIM_OWNER_LABEL,
  type ServiceL2StatusResource,
  type ServiceResource,
  services,
} from '../../../api/index.ts'
import { objectKey, refOf } from '../../../core/object.ts'
import { handlesClass, OWNER_ANNOTATION } from '../../../core/service.ts'
import {
  type Change,
  type Clock,
  type Informer,
  type KubeApi,
  KubeError,
  type Logger,
  type Task,
} from '../../../ports/index.ts'
import { WorkQueue } from '../../shared/queue.ts'

export interface OwnerRecorderOptions {
  /** Whole objects, because they are written back. */
  readonly services: Informer<ServiceResource>
  /** Absent if the option is off: all records are then removed. */
  readonly statuses?: Informer<ServiceL2StatusResource> | undefined
  readonly lbClass: string
  readonly leads: () => boolean
  readonly api: KubeApi
  readonly clock: Clock
  readonly log: Logger
}

/** A status may lag behind a move. Recording it at once could send the address back and forth. */
export const STABLE_MS = 2000

export class OwnerRecorder implements Task {
  readonly name = 'layer 2 owners'
  readonly #options: OwnerRecorderOptions
  readonly #queue: WorkQueue
  readonly #statuses = new Map<string, readonly ServiceL2StatusResource[]>()
  /** For each Service whose record is outdated: the right one, and from when on it may be written. */
  readonly #pending = new Map<string, { readonly owner: string | undefined; readonly dueMs: number }>()
  #subscriptions: ((() => void) | undefined)[] = []

  constructor(options: OwnerRecorderOptions) {
    this.#options = options
    const { clock, log } = options
    this.#queue = new WorkQueue({ name: this.name, clock, log, handle: key => this.#write(key) })
  }

  start(): void {
    const { services, statuses } = this.#options
    this.#subscriptions = [
      services.subscribe(({ object }) => this.#review(objectKey(object.metadata))),
      statuses?.subscribe(change => this.#statusChanged(change)),
    ]
    this.#queue.start()
  }

  async stop(): Promise<void> {
    for (const unsubscribe of this.#subscriptions.splice(0)) unsubscribe?.()
    await this.#queue.stop()
  }

  ready(): true {
    return true
  }

  /** Call it when this replica starts to lead. */
  writePending(): void {
    for (const key of this.#pending.keys()) this.#queue.addAfter(key, STABLE_MS)
  }

  #statusChanged({ kind, object }: Change<ServiceL2StatusResource>): void {
    const { serviceNamespace: namespace, serviceName: name } = object.status ?? {}
    if (name === undefined) return
    const key = objectKey({ namespace, name })
    const current = (this.#statuses.get(key) ?? []).filter(({ metadata }) => metadata.name !== object.metadata.name)
    if (kind !== 'deleted') current.push(object)
    if (current.length === 0) this.#statuses.delete(key)
    else this.#statuses.set(key, current)
    this.#review(key)
  }

  #review(key: string): void {
    const { services, statuses, lbClass, clock } = this.#options
    const service = services.get(refOf(key))
    const isOurs = service !== undefined && handlesClass(service.spec ?? {}, lbClass)
    const recorded = service?.metadata.annotations?.[OWNER_ANNOTATION]
    const owner = statuses && (soleOwner(this.#statuses.get(key) ?? []) ?? recorded)
    const pending = this.#pending.get(key)
    if (!isOurs || owner === recorded) this.#pending.delete(key)
    else if (pending === undefined || pending.owner !== owner) {
      this.#pending.set(key, { owner, dueMs: clock.monotonic() + STABLE_MS })
      this.#queue.addAfter(key, STABLE_MS)
    }
  }

  async #write(key: string): Promise<'done' | 'retry'> {
    const { api, leads, clock, log } = this.#options
    const pending = this.#pending.get(key)
    if (pending === undefined || !leads()) return 'done'
    const { owner, dueMs } = pending
    if (clock.monotonic() < dueMs) return 'retry'
    const service = this.#options.services.get(refOf(key))!
    try {
      await api.replace(services, withOwner(service, owner), 'status')
    } catch (error) {
      if (error instanceof KubeError && (error.code === 'CONFLICT' || error.code === 'NOT_FOUND')) return 'retry'
      throw error
    }
    const msg = owner === undefined ? 'removed the record of the layer 2 owner' : 'recorded the layer 2 owner'
    log.info({ event: 'ownerRecorded', service: key, node: owner, msg })
    return 'done'
  }
}

/** Undefined while several nodes announce the Service, and while clients still use the node of an absent speaker. */
function soleOwner([first, ...others]: readonly ServiceL2StatusResource[]): string | undefined {
  if (others.length > 0 || first?.metadata.labels?.[INTERIM_OWNER_LABEL] !== undefined) return undefined
  return first?.status?.node
}

function withOwner(service: ServiceResource, owner: string | undefined): ServiceResource {
  const { [OWNER_ANNOTATION]: _, ...annotations } = service.metadata.annotations ?? {}
  if (owner !== undefined) annotations[OWNER_ANNOTATION] = owner
  return { ...service, metadata: { ...service.metadata, annotations } }
}

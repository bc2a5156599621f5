/**
 * The controller's part of `--no-fail-back`: records on each Service which node announces it by layer 2. Speakers elect
 * that node as long as no candidate is better. The Service holds the record because all speakers watch it anyway, and
 * because it outlives their Pods and their ServiceL2Statuses.
 *
 * A node takes its addresses back if it returns within about 5 s, or if the API server or all controllers were down
 * with it. After a partition the recorded node is the owner. A node that is cut off labels its statuses as interim, and
 * is not recorded. Exactly half of the nodes cannot tell a partition from the failure of the others, so they are
 * recorded.
 */
import {
  INTERIM_OWNER_LABEL,
  recordsOf,
  type ServiceL2StatusResource,
  type ServiceResource,
  services,
} from '../../../api/index.ts'
import { Subscriptions } from '../../../core/collections/listeners.ts'
import { hasQuirk } from '../../../core/kubernetes/data-plane.ts'
import { objectKey, refOf } from '../../../core/kubernetes/object.ts'
import { handlesClass } from '../../../core/kubernetes/service.ts'
import { recordOf } from '../../../core/kubernetes/service-records.ts'
import { type Change, type Informer, type KubeApi, KubeError, type Task } from '../../../ports/index.ts'
import { WorkQueue } from '../../shared/queue.ts'
import { RecordKeeper, type RecordKeeperOptions } from '../records/index.ts'

export interface OwnerRecorderOptions extends RecordKeeperOptions {
  /** Whole objects, because they are written back. */
  readonly services: Informer<ServiceResource>
  /** Absent if the option is off: all records are then removed. */
  readonly statuses?: Informer<ServiceL2StatusResource> | undefined
  /** The CNI that replaces kube-proxy on the node, as its speaker reports it. */
  readonly proxyReplacementOn?: (node: string) => string | undefined
  /** Whether the node's speaker reports that its Node object is gone. That of a dead node reports nothing. */
  readonly runsWithoutNodeObject?: (node: string) => boolean
  readonly lbClass: string
  readonly leads: () => boolean
  readonly api: KubeApi
}

/** A status may lag behind a move. Recording it at once could send the address back and forth. */
export const STABLE_MS = 2000

/**
 * Calico's eBPF data plane resets no unknown connection. If the node agents cannot pass their packets on, connections
 * stall after a move, and resume only if the address returns. This time outlasts a restart or an update of calico-node.
 */
export const STABLE_WITHOUT_RESETS_MS = 300_000

/**
 * The Pods of a deleted Node stay for up to 80 s. A write to the Service meanwhile makes Kubernetes drop them from its
 * EndpointSlices, and add them again if the Node returns. If kube-proxy 1.33 to 1.35 in nftables mode restarts just
 * then, as it does together with kubelet in k3s, it keeps an empty chain for such a Pod, and connections to it fail.
 */
export const STABLE_AFTER_DELETION_MS = 90_000

/** A replica that does not lead corrects a record that the leader has left wrong for this time. */
const LEADER_FIRST_MS = 1000

export class OwnerRecorder implements Task {
  readonly name = 'layer 2 owners'
  readonly #options: OwnerRecorderOptions
  readonly #queue: WorkQueue
  readonly #records: RecordKeeper
  readonly #statuses = new Map<string, readonly ServiceL2StatusResource[]>()
  /** For each Service whose record is outdated: the right one, and since when it has been right. */
  readonly #pending = new Map<string, { readonly owner: string | undefined; readonly sinceMs: number }>()
  readonly #subscriptions = new Subscriptions()

  constructor(options: OwnerRecorderOptions) {
    this.#options = options
    this.#records = new RecordKeeper(options)
    const { clock, log } = options
    this.#queue = new WorkQueue({ name: this.name, clock, log, handle: key => this.#write(key) })
  }

  start(): void {
    const { services, statuses } = this.#options
    this.#subscriptions.add(
      services.subscribe(({ object }) => this.#review(objectKey(object.metadata))),
      statuses?.subscribe(change => this.#statusChanged(change)),
    )
    this.#queue.start()
  }

  async stop(): Promise<void> {
    this.#subscriptions.end()
    await this.#queue.stop()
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
    const { services, lbClass, clock } = this.#options
    const service = services.get(refOf(key))
    const isOurs = service !== undefined && handlesClass(service.spec ?? {}, lbClass)
    const owner = service && this.#ownerOf(key, service)
    const pending = this.#pending.get(key)
    if (!isOurs || this.#records.withRecord(service, 'layer2Owner', owner) === service) this.#pending.delete(key)
    else if (pending === undefined || pending.owner !== owner) {
      this.#pending.set(key, { owner, sinceMs: clock.monotonic() })
      this.#queue.addAfter(key, STABLE_MS)
    }
  }

  #delayOf(service: ServiceResource, owner: string | undefined): number {
    const { proxyReplacementOn, runsWithoutNodeObject } = this.#options
    if (!hasMovedTo(service, owner)) return STABLE_MS
    if (hasQuirk(proxyReplacementOn?.(owner), 'sendsNoResets')) return STABLE_WITHOUT_RESETS_MS
    return runsWithoutNodeObject?.(recordedOwnerOf(service)!) ? STABLE_AFTER_DELETION_MS : STABLE_MS
  }

  #ownerOf(key: string, service: ServiceResource): string | undefined {
    // The API server keeps the conditions of a Service whose type changes.
    if (this.#options.statuses === undefined || service.spec?.type !== 'LoadBalancer') return undefined
    return soleOwner(this.#statuses.get(key) ?? []) ?? recordedOwnerOf(service)
  }

  async #write(key: string): Promise<'done' | 'retry'> {
    const { api, leads, clock, log } = this.#options
    const pending = this.#pending.get(key)
    if (pending === undefined) return 'done'
    const { owner, sinceMs } = pending
    const service = this.#options.services.get(refOf(key))!
    // The delay is chosen only now, because a speaker's report may arrive after the new owner's status.
    const dueMs = sinceMs + this.#delayOf(service, owner)
    if (clock.monotonic() < dueMs) {
      this.#queue.addAfter(key, dueMs - clock.monotonic())
      return 'done'
    }
    if (!leads()) {
      // The leader may have been on the node that failed, and its Lease can outlast a reboot. Of two replicas that
      // write, the resource version lets only one succeed.
      if (!hasMovedTo(service, owner)) return 'done'
      if (clock.monotonic() < dueMs + LEADER_FIRST_MS) return 'retry'
    }
    const updated = this.#records.withRecord(service, 'layer2Owner', owner)
    try {
      await api.replace(services, updated, 'status')
    } catch (error) {
      if (error instanceof KubeError && (error.code === 'CONFLICT' || error.code === 'NOT_FOUND')) return 'retry'
      throw error
    }
    this.#records.wrote(service, updated)
    const msg = owner === undefined ? 'removed the record of the layer 2 owner' : 'recorded the layer 2 owner'
    log.info({ event: 'ownerRecorded', service: key, node: owner, msg })
    return 'done'
  }
}

function recordedOwnerOf(service: ServiceResource): string | undefined {
  return recordOf(recordsOf(service), 'layer2Owner')
}

function hasMovedTo(service: ServiceResource, owner: string | undefined): owner is string {
  const recorded = recordedOwnerOf(service)
  return owner !== undefined && recorded !== undefined && owner !== recorded
}

/**
 * Undefined while several nodes announce the Service. One that says that clients use another node does not count: if it
 * is cut off and then dies, nobody removes its status.
 */
function soleOwner(statuses: readonly ServiceL2StatusResource[]): string | undefined {
  const [first, ...others] = statuses.filter(({ metadata }) => metadata.labels?.[INTERIM_OWNER_LABEL] === undefined)
  return others.length === 0 ? first?.status?.node : undefined
}

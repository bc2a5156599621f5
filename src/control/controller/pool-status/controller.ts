import { type IPAddressPoolResource, type IPAddressPoolStatus, ipAddressPools } from '../../../api/index.ts'
import type { PoolUsage } from '../../../core/allocator/index.ts'
import { Subscriptions } from '../../../core/collections/listeners.ts'
import { type ObjectRef, objectKey } from '../../../core/kubernetes/object.ts'
import {
  type Change,
  type Clock,
  type Informer,
  type KubeApi,
  KubeError,
  type Logger,
  type Metrics,
  MissingPermission,
  type Task,
} from '../../../ports/index.ts'
import { WorkQueue } from '../../shared/queue.ts'
import type { UsageSource } from '../services/index.ts'
import { PoolGauges } from './gauges.ts'

export interface PoolStatusControllerOptions {
  readonly pools: Informer<IPAddressPoolResource>
  readonly api: KubeApi
  readonly namespace: string
  readonly usage: UsageSource
  readonly metrics: Metrics
  readonly clock: Clock
  readonly log: Logger
  /** The status of a pool is written at most once in this time. Default 1000 ms. */
  readonly debounceMs?: number
}

/** Writes the allocator's counters to gauges and to the status of each IPAddressPool. */
export class PoolStatusController implements Task {
  readonly name = 'pool-status'
  readonly #options: Required<PoolStatusControllerOptions>
  readonly #queue: WorkQueue
  readonly #gauges: PoolGauges
  /** Finds the object of a pool by its name. */
  readonly #refs = new Map<string, ObjectRef>()
  readonly #due = new Set<string>()
  /** Pools to update when the counters are known. */
  readonly #postponed = new Set<string>()
  readonly #subscriptions = new Subscriptions()
  /** Before 0.15, upstream's pools have no status, and its Role does not allow writing one. */
  readonly #permission: MissingPermission
  #isForbidden = false

  constructor(options: PoolStatusControllerOptions) {
    this.#options = { debounceMs: 1000, ...options }
    const { api, namespace, clock, log, metrics } = options
    const permission = { type: ipAddressPools, subresource: 'status', verbs: ['update'], namespace }
    this.#permission = new MissingPermission(api, clock, permission)
    this.#gauges = new PoolGauges(metrics)
    this.#queue = new WorkQueue({ name: this.name, clock, log, handle: key => this.#handle(key) })
  }

  start(): void {
    const { pools, usage } = this.#options
    this.#queue.start()
    this.#subscriptions.add(
      pools.subscribe(change => this.#onPool(change)),
      usage.onUsage(names => this.#onUsage(names)),
    )
  }

  async stop(): Promise<void> {
    this.#subscriptions.end()
    await this.#queue.stop()
  }

  ready(): true | string {
    return this.#options.pools.synced || 'waiting for the IPAddressPools'
  }

  async whenIdle(): Promise<void> {
    await this.#queue.whenIdle()
  }

  #onUsage(names: readonly string[]): void {
    for (const name of names) this.#gauges.show(name, this.#options.usage.usage(name))
    if (!this.#options.usage.isKnown) return
    for (const name of [...names, ...this.#postponed]) this.#schedule(name)
    this.#postponed.clear()
  }

  /** Also called when others change the status, which is then corrected. */
  #onPool({ kind, object: { metadata } }: Change<IPAddressPoolResource>): void {
    if (kind === 'deleted') {
      this.#refs.delete(metadata.name)
      this.#postponed.delete(metadata.name)
    } else this.#refs.set(metadata.name, { namespace: metadata.namespace, name: metadata.name })
    this.#schedule(metadata.name)
  }

  #schedule(name: string): void {
    if (this.#due.has(name) || !this.#refs.has(name)) return
    if (!this.#options.usage.isKnown) {
      this.#postponed.add(name)
      return
    }
    this.#due.add(name)
    this.#queue.addAfter(name, this.#options.debounceMs)
  }

  async #handle(name: string): Promise<'done' | 'retry'> {
    this.#due.delete(name)
    const { pools, api, usage, log } = this.#options
    const ref = this.#refs.get(name)
    const pool = ref && pools.get(ref)
    if (pool === undefined || !usage.isKnown) return 'done'
    const status = statusOf(usage.usage(name))
    if (sameStatus(pool.status, status)) return 'done'
    try {
      await api.replace(ipAddressPools, { ...pool, status: { ...pool.status, ...status } }, 'status')
      this.#permission.granted()
      this.#isForbidden = false
      log.recovered({ controller: 'PoolStatusReconciler', pool: objectKey(pool.metadata) }, 'updated the pool status')
      return 'done'
    } catch (error) {
      if (error instanceof KubeError && error.code === 'NOT_FOUND') return 'done'
      if (await this.#lacksPermission(error)) return 'done' // the next change of the pool's usage tries again
      log.error({ controller: 'PoolStatusReconciler', pool: objectKey(pool.metadata), error, msg: FAILED })
      return 'retry'
    }
  }

  async #lacksPermission(error: unknown): Promise<boolean> {
    if (!(await this.#permission.explains(error))) return false
    const msg = 'no permission to write the status of pools: only the metrics show their usage'
    if (!this.#isForbidden) this.#options.log.warn({ controller: 'PoolStatusReconciler', error, fallback: true, msg })
    this.#isForbidden = true
    return true
  }
}

const FAILED = 'failed to update the status of the pool'

/** A pool that is not in force, as in a refused configuration, has zeros. */
function statusOf(usage: PoolUsage | undefined): IPAddressPoolStatus {
  return {
    assignedIPv4: exact(usage?.assigned.ipv4),
    assignedIPv6: exact(usage?.assigned.ipv6),
    availableIPv4: exact(usage?.available.ipv4),
    availableIPv6: exact(usage?.available.ipv6),
  }
}

/** A number if it can hold the value, otherwise the bigint. */
function exact(count = 0n): number | bigint {
  return count <= BigInt(Number.MAX_SAFE_INTEGER) ? Number(count) : count
}

/** Compares as floats, because a client that read a huge count as a float must not cause writes forever. */
function sameStatus(current: IPAddressPoolStatus | undefined, desired: IPAddressPoolStatus): boolean {
  const fields = Object.keys(desired) as (keyof IPAddressPoolStatus)[]
  return fields.every(field => current?.[field] !== undefined && sameCount(current[field], desired[field]))
}

function sameCount(current: number | bigint, desired: number | bigint): boolean {
  if (typeof current === 'number' && !Number.isSafeInteger(current)) return current === Number(desired)
  return BigInt(current) === BigInt(desired)
}

import { parseService, type ServiceResource, services } from '../../../api/index.ts'
import {
  type Allocator,
  allocationOrder,
  isDisplaced,
  mayShareAgain,
  missingPool,
  type PoolUsage,
  type ReconcileOptions,
  type RestoredAllocations,
  restoreAllocations,
} from '../../../core/allocator/index.ts'
import { Listeners, Subscriptions } from '../../../core/collections/listeners.ts'
import type { Pool } from '../../../core/config/index.ts'
import type { Address } from '../../../core/ip/index.ts'
import { isSameVersion, objectKey, refOf } from '../../../core/kubernetes/object.ts'
import { isOlder } from '../../../core/kubernetes/resource-version.ts'
import { handlesClass, LAST_IPS_ANNOTATION, type Service } from '../../../core/kubernetes/service.ts'
import { recordOf } from '../../../core/kubernetes/service-records.ts'
import { formatReason } from '../../../core/reasons/reason.ts'
import type { Change, Counter, Logger, Task } from '../../../ports/index.ts'
import { Alarm } from '../../shared/alarm.ts'
import { AwaitedVersions } from '../../shared/awaited-versions.ts'
import { externalAddresses } from '../../shared/cluster-use/index.ts'
import { clientMetrics } from '../../shared/config/index.ts'
import { WorkQueue } from '../../shared/queue.ts'
import type { SyncResult } from '../../shared/sync.ts'
import { differInConditionsOnly } from './conditions.ts'
import { GracePeriods } from './grace-periods.ts'
import { oldConfigurationHint } from './old-configuration.ts'
import type { ServiceControllerOptions, UsageSource } from './options.ts'
import { type ReconcilerContext, ServiceReconciler } from './reconciler.ts'
import { restoreServices } from './restore.ts'
import { ServiceWriter } from './writer.ts'

/**
 * Decides which Services to process, and when. `ServiceReconciler` processes one at a time, and several are written at
 * the same time. Nothing is processed before pools are in force and each Service has the valid addresses of its status
 * back. Then all Services are queued, first those that show an address.
 */
export class ServiceController implements Task, UsageSource {
  readonly name = 'services'
  readonly #options: ServiceControllerOptions
  readonly #log: Logger
  readonly #queue: WorkQueue
  /** This queue has one key, which restores the addresses in use. It retries until the API answers. */
  readonly #restoring: WorkQueue
  readonly #context: ReconcilerContext
  readonly #updates: Counter
  readonly #usageListeners = new Listeners<readonly string[]>()
  readonly #decisionListeners = new Listeners<string>()
  /** Keys of Services that changed themselves since they were last processed. */
  readonly #changed = new Set<string>()
  /** Replaced whenever this process starts or stops to lead. */
  #reconciler: ServiceReconciler
  /** Set to the end of the next quarantine. */
  readonly #expiry: Alarm
  readonly #gracePeriods: GracePeriods
  #pools: readonly Pool[] | undefined
  #active: boolean
  #restored = false
  #unsubscribe = () => {}

  constructor(options: ServiceControllerOptions) {
    const { clock, api, log, metrics, writers = 8, active = true } = options
    const { updates, updateErrors } = clientMetrics(metrics)
    const versions = new AwaitedVersions(clock)
    this.#options = options
    this.#log = log
    this.#active = active
    this.#updates = updates
    this.#context = {
      options,
      versions,
      errors: updateErrors,
      writer: new ServiceWriter(api, log, versions),
      decided: key => {
        this.#decided()
        this.#decisionListeners.notify(key)
      },
      optionsFor: service => this.#optionsFor(service),
      requeue: (key, afterMs) => this.#queue.addAfter(key, afterMs),
    }
    this.#reconciler = new ServiceReconciler(this.#context)
    this.#expiry = new Alarm(clock, () => {
      this.allocator.expire()
      this.#decided()
    })
    const { noPoolsGraceMs: noPoolsMs = 0, poolReturnGraceMs: returnMs = 0 } = options
    this.#gracePeriods = new GracePeriods({
      clock,
      log,
      noPoolsMs,
      returnMs,
      ended: () => this.#reconsider([]),
      endedFor: key => this.#queue.add(key),
    })
    this.#queue = new WorkQueue({ name: this.name, clock, log, workers: writers, handle: key => this.#handle(key) })
    this.#restoring = new WorkQueue({ name: 'restoring addresses', clock, log, handle: () => this.#restore() })
  }

  start(): void {
    this.#queue.start()
    this.#restoring.start()
    const { services, clusterUse, configMaps } = this.#options
    const subscriptions = new Subscriptions()
    subscriptions.add(
      services.subscribe(change => this.#onChange(change)),
      clusterUse?.onChange(() => this.#updatePools()),
      configMaps?.subscribe(() => void (this.allocator.hasPools || this.#reconsider([]))),
    )
    this.#unsubscribe = () => {
      subscriptions.end()
    }
  }

  async stop(): Promise<void> {
    this.#unsubscribe()
    this.#gracePeriods.stop()
    this.#active = false
    await Promise.all([this.#restoring.stop(), this.#queue.stop()])
    this.#expiry.set(undefined) // the last Service may have set it
    this.#reconciler.end()
  }

  ready(): true | string {
    if (!this.#options.services.synced) return 'waiting for the Services'
    return !this.#active || this.#pools === undefined || this.#restored ? true : 'restoring the addresses in use'
  }

  /** The assigned addresses. Replaced whenever this process starts or stops to lead. */
  get allocator(): Allocator {
    return this.#reconciler.allocator
  }

  get isKnown(): boolean {
    return this.#restored
  }

  usage(pool: string): PoolUsage | undefined {
    return this.#restored ? this.allocator.usage(pool) : undefined
  }

  onUsage(listener: (pools: readonly string[]) => void): () => void {
    return this.#usageListeners.add(listener)
  }

  /** Calls the listener with the key of each Service that was decided on. */
  onDecision(listener: (key: string) => void): () => void {
    return this.#decisionListeners.add(listener)
  }

  /** Decides on the Service again. */
  requeue(key: string): void {
    this.#queue.add(key)
  }

  /** Resolves when no Service is processed or written. Does not wait for those delayed after a failure. */
  async whenIdle(): Promise<void> {
    await this.#restoring.whenIdle()
    await this.#queue.whenIdle()
  }

  /** Applies the pools of a valid configuration. The first ones start the processing. */
  setPools(pools: readonly Pool[]): SyncResult {
    this.#pools = pools
    this.#gracePeriods.setPools(pools.map(({ name }) => name))
    this.#updatePools()
    if (!this.#restored) this.#restoreSoon()
    return 'success'
  }

  /** Passes the current pools and the addresses that the cluster itself uses to the allocator. */
  #updatePools(): void {
    const { changed, affected } = this.allocator.setPools(this.#pools ?? [], this.#options.clusterUse?.ranges)
    if (!this.#restored || !changed) return
    if (this.#options.services.isBehind) {
      this.#startOver() // only the API knows which Services show the addresses that the pools have gained
      return
    }
    for (const key of affected)
      if (this.allocator.allocationOf(key) === undefined) this.#reconciler.withoutAddress.add(key)
    this.#reconsider(affected)
  }

  #optionsFor(service: Service): ReconcileOptions {
    const { keepUntilReplaced, configMaps } = this.#options
    const noPoolsHint = this.allocator.hasPools ? undefined : oldConfigurationHint(configMaps?.list() ?? [])
    const keepWithoutPool = this.#gracePeriods.termOf(service)
    return { keepUntilReplaced, keepWithoutPool, noPoolsHint, waitToShare: true }
  }

  /** Whether this process leads. While it does not, it follows the Services but writes nothing. */
  setActive(active: boolean): void {
    if (active === this.#active) return
    this.#active = active
    if (active) this.#restoreSoon()
    else this.#forgetEverything()
  }

  /** Another process leads now, or etcd was restored, so the assigned addresses here are no longer valid. */
  #forgetEverything(): void {
    this.#restored = false
    this.#reconciler.end()
    this.#reconciler = new ServiceReconciler(this.#context)
    this.#updatePools()
    this.#context.versions.clear()
    this.#changed.clear()
    this.#notify((this.#pools ?? []).map(({ name }) => name))
  }

  #startOver(): void {
    this.#forgetEverything()
    this.#restoreSoon()
  }

  #restoreSoon(): void {
    const { services } = this.#options
    if (!this.#active || this.#pools === undefined) return
    if (services.synced) this.#restoring.add('restore')
    else void services.whenSynced().then(() => this.#restoreSoon())
  }

  /**
   * Reads the Services from the API, since the cache may lag behind the process that led before, and assigns their
   * addresses again.
   */
  async #restore(): Promise<'done'> {
    const reconciler = this.#reconciler
    const { api, clusterUse } = this.#options
    const listing = api.list(services, {}, object => this.#cached(object))
    const [listed] = await Promise.all([listing, clusterUse?.whenKnown()])
    if (!this.#active || this.#restored || reconciler !== this.#reconciler) return 'done'
    const ours = listed.filter(({ spec = {} }) => handlesClass(spec, this.#options.lbClass))
    this.#awaitInCache(ours)
    const { holders, others, refused } = restoreServices(this.allocator, ours)
    const held = holders.length
    if (this.allocator.hasPools) this.#warnOfRefused(refused)
    this.#setAside(refused)
    this.#log.info({ event: 'addressesLearned', held, refused: refused.length, msg: 'restored the addresses in use' })
    this.#restored = true
    this.#publish()
    // Services that have to leave a shared address do so before others rejoin it.
    for (const { service, reasons } of refused) if (mayShareAgain(reasons)) this.#queue.add(service.key)
    for (const key of holders) this.#queue.add(key)
    this.#enqueue(others)
    const known = new Set(holders.concat(others.map(({ key }) => key)))
    for (const { metadata } of this.#options.services.list())
      if (!known.has(objectKey(metadata))) this.#queue.add(objectKey(metadata))
    return 'done'
  }

  /** Services of which the cache has another version are processed only when it has caught up. */
  #awaitInCache(list: readonly ServiceResource[]): void {
    for (const { metadata } of list)
      if (this.#options.services.get(metadata)?.metadata.resourceVersion !== metadata.resourceVersion)
        this.#context.versions.expect(objectKey(metadata), metadata.resourceVersion ?? '')
  }

  /** The object of the cache if it has this version already, so that no Service is in memory twice. */
  #cached(object: ServiceResource): ServiceResource {
    const known = this.#options.services.get(object.metadata)
    return known !== undefined && isSameVersion(known, object) ? known : object
  }

  #warnOfRefused(refused: RestoredAllocations['refused']): void {
    for (const { service, reasons } of refused)
      this.#log.warn({ event: 'claimRefused', service: service.key, reason: reasons.map(formatReason).join('; ') })
  }

  /** Outdated pools may refuse valid addresses. They stay in the status for now, so no other Service may get them. */
  #setAside(refused: RestoredAllocations['refused']): void {
    if (this.#reconciler.isBehind) for (const { service } of refused) this.allocator.setAside(service)
  }

  /** Services that wait for their pool are processed a little later: if it returns at once, nothing is written. */
  #enqueue(list: readonly Service[]): void {
    for (const service of allocationOrder(this.allocator, list)) {
      const hasGrace = this.#gracePeriods.termOf(service) !== undefined
      if (hasGrace && missingPool(this.allocator, service) !== undefined) {
        this.#reconciler.withoutAddress.add(service.key)
        this.#queue.addAfter(service.key, BRIEFLY_MS)
      } else this.#queue.add(service.key)
    }
  }

  /**
   * After a change of pools, processes the Services of changed pools and all that lack an address. They first get back
   * the addresses in their status that no other Service holds.
   */
  #reconsider(affected: Iterable<string>): void {
    if (!this.#restored) return
    const { withoutAddress } = this.#reconciler
    const again = [...new Set([...affected, ...withoutAddress])].flatMap(key => this.#ownService(key) ?? [])
    this.#log.info({ event: 'force service reload', services: again.length })
    const lacking = again.filter(({ key }) => withoutAddress.has(key))
    this.#setAside(restoreAllocations(this.allocator, lacking).refused)
    this.#publish()
    this.#enqueue(again)
  }

  #ownService(key: string): Service | undefined {
    const resource = this.#options.services.get(refOf(key))
    if (resource === undefined || !handlesClass(resource.spec ?? {}, this.#options.lbClass)) return undefined
    return parseService(resource)
  }

  #onChange(change: Change<ServiceResource>): void {
    const { object } = change
    this.#updates.inc()
    const key = objectKey(object.metadata)
    if (!this.#restored) {
      const msg = 'filtered service, still waiting for the initial load to be performed'
      this.#log.debug({ controller: 'ServiceReconciler', service: key, msg })
      return
    }
    if (this.#showsRestoredEtcd(change)) {
      this.#log.warn({ event: 'servicesRestored', service: key, msg: 'etcd was restored, reading all Services again' })
      this.#startOver()
      return
    }
    if (change.kind !== 'deleted' && this.#claimsPoolAddress(object)) this.#options.clusterUse?.refresh()
    const echo = change.kind === 'updated' && differInConditionsOnly(change.before, object)
    if (!echo) this.#changed.add(key)
    if (change.kind === 'added' && object.metadata.annotations?.[LAST_IPS_ANNOTATION]) this.#enqueueFromBackup(key)
    else this.#queue.add(key)
  }

  /**
   * Whether a Service has gone back to an older version, or a deleted one has returned with its status, which no client
   * can create. Decided one by one, such Services would be refused the addresses that others have had since.
   */
  #showsRestoredEtcd(change: Change<ServiceResource>): boolean {
    const { metadata } = change.object
    if (change.kind === 'updated')
      return isOlder(metadata.resourceVersion ?? '', change.before.metadata.resourceVersion ?? '')
    const key = objectKey(metadata)
    if (change.kind === 'deleted' || !change.object.status?.loadBalancer?.ingress?.length) return false
    const service = this.#ownService(key)
    const wasServed = service !== undefined && recordOf(service, 'pool') !== undefined
    return wasServed && this.allocator.allocationOf(key) === undefined
  }

  /**
   * A backup is restored one object after another, and the pools may come last. A Service whose address is taken lets
   * the others go first. Otherwise it would take the address of the next, that one the address of the third, and so on.
   */
  #enqueueFromBackup(key: string): void {
    const service = this.#ownService(key)
    if (service !== undefined && !this.allocator.allocationOf(key)) this.allocator.remembered.add(service)
    if (service !== undefined && missingPool(this.allocator, service)) this.#gracePeriods.startFor(key)
    if (service !== undefined && isDisplaced(this.allocator, service)) this.#queue.addAfter(key, BRIEFLY_MS)
    else this.#queue.add(key)
  }

  /** Whether the next Service could get one of this one's `spec.externalIPs`, which must then be noted at once. */
  #claimsPoolAddress(service: ServiceResource): boolean {
    const { allocator } = this
    const key = objectKey(service.metadata)
    const isNoted = (address: Address) =>
      allocator.clusterUsersOf(address).some(({ external }) => external?.key === key)
    return externalAddresses(service).some(address => allocator.covers(address) && !isNoted(address))
  }

  async #handle(key: string): Promise<'done' | 'retry'> {
    if (!this.#restored) return 'done'
    const own = this.#changed.delete(key)
    const isLoadBalancer = this.#options.services.get(refOf(key))?.spec?.type === 'LoadBalancer'
    const level = isLoadBalancer || this.allocator.allocationOf(key) !== undefined ? 'info' : 'debug'
    if (own) this.#log[level]({ controller: 'ServiceReconciler', 'start reconcile': key })
    const result = await this.#reconciler.reconcile(key, own)
    if (own) this.#log[level]({ controller: 'ServiceReconciler', 'end reconcile': key })
    if (result === 'retry' && own) this.#context.errors.inc()
    return result
  }

  /**
   * Called after each decision, when its write has started. Publishes the counters, and queues a Service that waited
   * for the address.
   */
  #decided(): void {
    this.#publish()
    const next = this.allocator.waiting.next()
    if (next !== undefined) this.#queue.add(next)
    this.#expiry.set(this.allocator.nextExpiry)
  }

  #publish(): void {
    const touched = this.allocator.takeTouched()
    if (this.#restored && touched.length > 0) this.#notify(touched)
  }

  #notify(pools: readonly string[]): void {
    this.#usageListeners.notify(pools)
  }
}

/** How long a Service is left alone while the rest of a `kubectl apply` or of a restore may follow. */
const BRIEFLY_MS = 5000

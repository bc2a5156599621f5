import type { EndpointSliceResource, NodeResource, ServiceResource } from '../../../api/kubernetes/index.ts'
import {
  type AnnouncementOptions,
  admit,
  type ClusterState,
  keepPools,
  strandedBy,
} from '../../../core/announcement/index.ts'
import { type Config, sameConfig } from '../../../core/config/index.ts'
import type { Hash } from '../../../core/election/index.ts'
import { handlesClass } from '../../../core/service.ts'
import {
  type Change,
  type Clock,
  type Counter,
  type Informer,
  type Logger,
  type Membership,
  sleep,
  type Task,
} from '../../../ports/index.ts'
import type { SpeakerVerdict, SpeakerView } from '../../../speaker-api/index.ts'
import { clientMetrics } from '../../shared/config/index.ts'
import { WorkQueue } from '../../shared/queue.ts'
import type { SyncResult } from '../../shared/sync.ts'
import type { ForwardingCheck } from '../forwarding/index.ts'
import { Announcements, DELETED, OTHER_CLASS } from './announcements.ts'
import { EndpointIndex, serviceOf } from './endpoint-index.ts'
import { NodeIndex } from './node-index.ts'
import type { AnnouncePlanner, AnnounceProtocol } from './protocol.ts'
import { RecentChanges } from './recent-changes.ts'
import { Report, type ReportOptions } from './report.ts'
import { ServiceIndex } from './service-index.ts'
import { speakerView, verdictOf } from './view.ts'

export interface SpeakerOptions extends ReportOptions {
  readonly services: Informer<ServiceResource>
  readonly endpointSlices: Informer<EndpointSliceResource>
  readonly nodes: Informer<NodeResource>
  readonly membership: Membership
  /** Absent if the node is not checked. It must have been started before. */
  readonly forwarding?: Pick<ForwardingCheck, 'whenChecked' | 'checkService' | 'problem'>
  /** Absent: every address in a status counts as leased. */
  readonly leases?: Required<Pick<ClusterState, 'isLeased'>> & { whenKnown(): Promise<void> }
  /** In order: bgp, then layer2. */
  readonly protocols: readonly AnnounceProtocol[]
  readonly plan: AnnouncementOptions
  /** Called after each Service, so that a watchdog can tell a long pass from a blocked process. */
  readonly onProgress?: () => void
  readonly hash: Hash
  readonly clock: Clock
  readonly log: Logger
}

/** The queue's key for "process every Service". Several of them become one run. */
const RELOAD = 'metallbreload/reload'

/**
 * After a takeover of so many Services the speaker pauses for this time. Its log lines, events and further decisions
 * would take the CPU from the gratuitous ARP, for which clients wait.
 */
const MANY_ORPHANS = 50
const GRATUITOUS_MS = 100

type Planners = ReadonlyMap<AnnounceProtocol, AnnouncePlanner>

/**
 * Announces what this node should announce, from the whole state of the cluster. Nothing is announced before the caches
 * are filled, a configuration is in force and the membership has joined. While the API server is away, the last known
 * state counts.
 */
export class SpeakerController implements Task {
  readonly name = 'speaker controller'
  readonly #options: SpeakerOptions
  readonly #services = new ServiceIndex()
  readonly #endpoints = new EndpointIndex()
  readonly #nodes = new NodeIndex()
  readonly #recentChanges: RecentChanges
  readonly #announcements: Announcements
  readonly #report: Report
  /** Why `setConfig` has last returned 'error'. */
  readonly whyNotApplied = (): string | undefined => this.#report.whyStranded
  readonly #queue: WorkQueue
  readonly #updates: Counter
  readonly #errors: Counter
  readonly #loadedOnce: Promise<void>
  #resolveLoaded = () => {}
  #subscriptions: (() => void)[] = []
  #config: Config | undefined
  #synced = false
  #loaded = false
  #active = false

  constructor(options: SpeakerOptions) {
    this.#options = options
    const { protocols, clock, log, metrics } = options
    this.#report = new Report(options)
    this.#announcements = new Announcements(protocols, this.#report)
    this.#recentChanges = new RecentChanges(clock, key => this.#enqueue([key]))
    this.#queue = new WorkQueue({ name: 'services', clock, log, handle: key => this.#handle(key) })
    this.#loadedOnce = new Promise(resolve => {
      this.#resolveLoaded = resolve
    })
    const { updates, updateErrors } = clientMetrics(metrics)
    this.#updates = updates
    this.#errors = updateErrors
  }

  start(): void {
    const { services, endpointSlices, nodes, membership, forwarding, leases, protocols } = this.#options
    this.#subscriptions = [
      services.subscribe(change => this.#enqueue(this.#services.apply(change))),
      endpointSlices.subscribe(change => this.#endpointsChanged(change)),
      nodes.subscribe(change => {
        const moves = this.#nodes.apply(change)
        if (change.object.metadata.name === this.#options.node && change.kind !== 'deleted') membership.rejoin()
        if (moves) this.#nodeChanged()
      }),
      membership.subscribe(() => this.#queue.add(RELOAD)),
      ...protocols.map(protocol => protocol.subscribe(() => this.reprocessAll())),
    ]
    const lists = [services, endpointSlices, nodes].map(informer => informer.whenSynced())
    void Promise.all([...lists, forwarding?.whenChecked(), leases?.whenKnown()]).then(() => {
      this.#synced = true
      this.reprocessAll()
    })
    void membership.whenJoined().then(() => this.reprocessAll())
    this.#queue.start()
  }

  /** Withdraws every announcement. The membership must leave before, so that other nodes can take over first. */
  async stop(): Promise<void> {
    for (const unsubscribe of this.#subscriptions.splice(0)) unsubscribe()
    this.#recentChanges.stop()
    await this.#queue.stop()
    for (const protocol of this.#options.protocols) await protocol.stop()
  }

  ready(): true | string {
    if (!this.#synced) return 'waiting for the first list of services, endpoint slices and nodes'
    return this.#options.membership.joined || 'waiting to join the other speakers'
  }

  /** Resolves after the first complete run over all Services. */
  whenLoaded(): Promise<void> {
    return this.#loadedOnce
  }

  /**
   * Applies a new configuration. An address without a pool in it is announced until its Service has another one, and
   * the result is 'error', so the caller tries again. All speakers do this for all Services, so they elect the same.
   */
  setConfig(next: Config | undefined): SyncResult {
    if (next === undefined) {
      const msg = 'configuration is missing, MetalLB will not function'
      this.#options.log.error({ op: 'setConfig', error: 'no MetalLB configuration in cluster', msg })
      return 'error, no retry'
    }
    const before = this.#config
    const stranded = before === undefined ? [] : strandedBy(next, before, this.#services.values(), this.#options.plan)
    const config = before === undefined ? next : keepPools(next, before, new Set(stranded.map(({ pool }) => pool)))
    this.#config = config
    if (before === undefined || !sameConfig(config, before)) this.reprocessAll()
    this.#report.stranded(stranded[0]?.service)
    return stranded.length === 0 ? 'reprocess all' : 'error'
  }

  reprocessAll(): void {
    this.#announcements.forgetStandby()
    this.#queue.add(RELOAD)
  }

  /** Resolves when the queue is empty. */
  whenIdle(): Promise<void> {
    return this.#queue.whenIdle()
  }

  /** What this speaker knows about the others, and the flags that change its decisions. */
  view(): SpeakerView {
    const { membership, plan, forwarding } = this.#options
    return speakerView(membership, plan, this.#waiting(), forwarding?.problem)
  }

  /** What this speaker decides for a Service, and why; undefined if there is no such Service. */
  verdict(key: string): SpeakerVerdict | undefined {
    const service = this.#services.get(key)
    if (service === undefined) return undefined
    const state = this.#waiting() ?? this.#state(this.#config!)
    return verdictOf(service, this.#options.node, state, this.#announcements)
  }

  #waiting(): string | undefined {
    const ready = this.ready()
    if (ready !== true) return ready
    return this.#config === undefined ? 'waiting for a valid configuration' : undefined
  }

  /** Endpoints in the first list, or in changes that arrive late, are not new: their age is not known. */
  #endpointsChanged(change: Change<EndpointSliceResource>): void {
    const { node, forwarding, endpointSlices } = this.#options
    const isNew = this.#synced && !endpointSlices.isBehind
    const service = isNew ? this.#services.get(serviceOf(change.object) ?? '') : undefined
    const isLocal = service?.localTrafficPolicy === true
    const before = isLocal ? this.#endpoints.endpointsOf(service.key) : []
    const affected = this.#endpoints.apply(change)
    if (isLocal) {
      const gained = this.#recentChanges.note(service.key, before, this.#endpoints.endpointsOf(service.key))
      if (gained.includes(node)) forwarding?.checkService(service)
    }
    this.#enqueue(affected)
  }

  #nodeChanged(): void {
    this.#updates.inc()
    this.reprocessAll()
  }

  /** With balanced placement, one Service may move any other. */
  #enqueue(services: readonly string[]): void {
    this.#announcements.forgetStandby(services)
    if (this.#options.plan.balanced) this.#queue.add(RELOAD)
    else for (const key of services) this.#queue.add(key)
  }

  async #handle(key: string): Promise<'done' | 'retry'> {
    const { log, membership } = this.#options
    if (key !== RELOAD) this.#updates.inc()
    if (this.#config === undefined) log.debug({ event: 'noConfig', msg: 'not processing, still waiting for config' })
    // Each of these reloads everything when it is ready.
    if (this.#config === undefined || !this.#synced || !membership.joined) return 'done'
    // The next pass over all Services includes this one.
    if (key !== RELOAD && (!this.#loaded || this.#queue.isWaiting(RELOAD))) return 'done'
    const controller = key === RELOAD ? 'ServiceReconciler - reprocessAll' : 'ServiceReconciler'
    log.info({ controller, 'start reconcile': key })
    if (key === RELOAD) await this.#takeOverOrphans(this.#config)
    const failed = await this.#apply(key === RELOAD ? this.#everything() : this.#services.sharers(key), this.#config)
    log.info({ controller, 'end reconcile': key })
    if (failed) {
      if (key !== RELOAD) this.#errors.inc()
      return 'retry'
    }
    if (key === RELOAD) this.#loadedAll(this.#config)
    return 'done'
  }

  /**
   * Their clients wait, and deciding on all Services takes a tenth of a second for every thousand. That pass repeats
   * what fails here.
   */
  async #takeOverOrphans(config: Config): Promise<void> {
    const orphans = this.#announcements.orphans(this.#options.membership.members())
    if (orphans.length === 0) return
    const { minorities, gracefullyStopped } = this.#state(config)
    // A minority takes over nothing, and a stopped speaker's node keeps its clients. Neither was known in advance.
    const isCrash = minorities === undefined && !gracefullyStopped?.size
    const undecided = isCrash ? orphans.filter(orphan => !this.#announcements.takeOver(orphan)) : orphans
    if (undecided.length > 0) this.#pass(undecided, config)
    await this.#commit()
    if (orphans.length >= MANY_ORPHANS) await sleep(this.#options.clock, GRATUITOUS_MS)
    this.#announcements.reportAnnounced()
  }

  #everything(): Set<string> {
    return new Set([...this.#services.keys(), ...this.#announcements.keys()])
  }

  /**
   * True if a protocol failed. Announcements are reported last, because that takes as long as the decisions while
   * clients wait.
   */
  async #apply(services: Iterable<string>, config: Config): Promise<boolean> {
    try {
      this.#pass(services, config)
      return await this.#commit()
    } finally {
      this.#announcements.reportAnnounced()
    }
  }

  #pass(services: Iterable<string>, config: Config): void {
    for (const protocol of this.#options.protocols) protocol.prepare?.(config)
    const state = this.#state(config)
    const planners: Planners = new Map(this.#options.protocols.map(protocol => [protocol, protocol.planner(state)]))
    for (const key of services) {
      this.#options.log.debug({ event: 'startUpdate', msg: 'start of service update', service: key })
      this.#sync(key, state, planners)
      this.#options.log.debug({ event: 'endUpdate', msg: 'end of service update', service: key })
      this.#options.onProgress?.()
    }
  }

  #sync(key: string, { config, isLeased }: ClusterState, planners: Planners): void {
    const service = this.#services.get(key)
    // A class never changes, but the Service may have been deleted and created again while the watch was interrupted.
    if (service !== undefined && !handlesClass(service, this.#options.plan.lbClass)) {
      this.#announcements.refuse(key, OTHER_CLASS)
      return
    }
    const admission = service === undefined ? { reasons: [DELETED] as const } : admit(service, config, isLeased)
    if ('pool' in admission) this.#announcements.announce(admission, planners)
    else {
      if (service !== undefined) this.#report.refused(service, admission.reasons[0])
      this.#announcements.refuse(key, admission.reasons[0])
    }
  }

  #state(config: Config): ClusterState {
    const minority = this.#options.membership.minority?.()
    return {
      config,
      nodes: this.#nodes.nodes,
      members: this.#options.membership.members(),
      interfaces: this.#options.membership.interfaces(),
      reports: this.#options.membership.reports(),
      held: this.#options.membership.held?.() ?? new Set(),
      gracefullyStopped: this.#options.membership.gracefullyStopped?.(),
      ...(minority && { minorities: new Map([[this.#options.node, minority]]) }),
      endpointsOf: service => this.#endpoints.endpointsOf(service),
      recentChanges: service => this.#recentChanges.of(service),
      holdersOf: address => this.#services.holdersOf(address),
      services: () => this.#services.values(),
      isLeased: this.#options.leases?.isLeased,
      hash: this.#options.hash,
      options: this.#options.plan,
    }
  }

  /** True if a protocol failed. The others commit all the same. */
  async #commit(): Promise<boolean> {
    let failed = false
    for (const protocol of this.#options.protocols) {
      try {
        await protocol.commit()
      } catch (error) {
        failed = true
        const msg = 'failed to announce service'
        this.#options.log.error({ op: 'setBalancer', protocol: protocol.name, error, msg })
      }
    }
    return failed
  }

  /**
   * From now on other speakers count on this one. Until then they keep answering for the addresses that it will own.
   * Without any pool this speaker can't answer, while others may still answer for addresses that Services have kept. So
   * it waits.
   */
  #loadedAll({ pools }: Config): void {
    this.#loaded = true
    this.#resolveLoaded()
    if (this.#active || pools.length === 0) return
    this.#active = true
    this.#options.membership.activate()
  }
}

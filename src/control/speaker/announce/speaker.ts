import type { EndpointSliceResource, NodeResource, ServiceResource } from '../../../api/kubernetes/index.ts'
import {
  type AnnouncementOptions,
  type ClusterState,
  keepPools,
  servingEndpoints,
  strandedBy,
} from '../../../core/announcement/index.ts'
import { Subscriptions } from '../../../core/collections/listeners.ts'
import { type Config, canonicalText } from '../../../core/config/index.ts'
import type { Hash } from '../../../core/election/index.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import { type Service, withoutRecords } from '../../../core/kubernetes/service.ts'
import { recordOf } from '../../../core/kubernetes/service-records.ts'
import {
  type Change,
  type Counter,
  type ElectionInputs,
  type FailureDetector,
  type Informer,
  isAlone,
  type Joining,
  type Task,
} from '../../../ports/index.ts'
import type { SpeakerVerdict, SpeakerView } from '../../../speaker-api/index.ts'
import { clientMetrics } from '../../shared/config/index.ts'
import { WorkQueue } from '../../shared/queue.ts'
import type { SyncResult } from '../../shared/sync.ts'
import type { ForwardingCheck } from '../forwarding/index.ts'
import type { Lifecycle } from '../lifecycle/index.ts'
import { Announcements } from './announcements.ts'
import { EndpointIndex, serviceOf, servicesOf } from './endpoint-index.ts'
import { LostNodes } from './lost-nodes.ts'
import { NodeIndex } from './node-index.ts'
import { Passes, type PassOptions } from './passes.ts'
import { RecentChanges } from './recent-changes.ts'
import { Report, type ReportOptions } from './report.ts'
import { ServiceIndex } from './service-index.ts'
import { SilentNodes, type SilentNodesOptions } from './silent-nodes.ts'
import { speakerView, verdictOf } from './view.ts'

export interface SpeakerOptions extends ReportOptions, PassOptions, Pick<SilentNodesOptions, 'links'> {
  readonly services: Informer<ServiceResource>
  readonly endpointSlices: Informer<EndpointSliceResource>
  readonly nodes: Informer<NodeResource>
  readonly membership: ElectionInputs & FailureDetector & Joining
  readonly lifecycle: Lifecycle
  /** Absent if the node is not checked. It must have been started before. */
  readonly forwarding?: Pick<ForwardingCheck, 'whenChecked' | 'checkService' | 'problem'>
  /** Absent: every address in a status counts as leased. */
  readonly leases?: Required<Pick<ClusterState, 'isLeased'>> & { whenKnown(): Promise<void> }
  readonly plan: AnnouncementOptions
  readonly hash: Hash
}

/** The only key of the queue, which merges requests and retries a failed pass. */
const PASS = 'pass'

/**
 * Announces what this node should announce, from the whole state of the cluster. Nothing is announced before the caches
 * are filled, a configuration is in force and the membership has joined. While the API server is unreachable, the last
 * known state counts.
 */
export class SpeakerController implements Task {
  readonly name = 'speaker controller'
  readonly #options: SpeakerOptions
  readonly #services = new ServiceIndex()
  readonly #endpoints = new EndpointIndex()
  readonly #nodes = new NodeIndex()
  readonly #recentChanges: RecentChanges
  readonly #lostNodes: LostNodes
  readonly #silentNodes: SilentNodes
  readonly #announcements: Announcements
  readonly #passes: Passes
  readonly #report: Report
  /** Why `setConfig` has last returned 'error'. */
  readonly whyNotApplied = (): string | undefined => this.#report.whyStranded
  readonly #queue: WorkQueue
  readonly #updates: Counter
  readonly #errors: Counter
  readonly #loadedOnce: Promise<void>
  #resolveLoaded = () => {}
  readonly #subscriptions = new Subscriptions()
  #config: Config | undefined
  #synced = false
  /** The Services whose own changes wait for the next pass. */
  #causes = new Set<string>()

  constructor(options: SpeakerOptions) {
    this.#options = options
    const { protocols, clock, log, metrics } = options
    this.#report = new Report(options)
    this.#announcements = new Announcements(protocols, this.#report)
    this.#passes = new Passes(options, {
      services: this.#services,
      announcements: this.#announcements,
      report: this.#report,
      prepare: () => {
        // The membership delays its events by some milliseconds. The lifecycle must not lag behind the election.
        options.lifecycle.send('look')
        this.#prepare()
      },
      readState: () => this.#state(this.#config!),
    })
    this.#recentChanges = new RecentChanges(clock, key => this.#enqueue([key], () => true))
    this.#lostNodes = new LostNodes(options.membership, clock, () => this.#clusterChanged())
    this.#silentNodes = new SilentNodes(options, () => this.#clusterChanged())
    this.#queue = new WorkQueue({ name: 'services', clock, log, handle: () => this.#pass() })
    this.#loadedOnce = new Promise(resolve => {
      this.#resolveLoaded = resolve
    })
    const { updates, updateErrors } = clientMetrics(metrics)
    this.#updates = updates
    this.#errors = updateErrors
  }

  start(): void {
    const { services, endpointSlices, nodes, membership, leases, protocols } = this.#options
    this.#subscriptions.add(
      services.subscribe(change => this.#serviceChanged(change)),
      endpointSlices.subscribe(change => this.#endpointsChanged(change)),
      nodes.subscribe(change => this.#nodeChanged(change)),
      membership.subscribe(() => this.#clusterChanged()),
      this.#options.lifecycle.subscribe(['waitsForOthers', 'standing'], () => this.#clusterChanged()),
      ...protocols.map(protocol => protocol.subscribe(() => this.reprocessAll())),
      ...protocols.map(protocol => protocol.onOutdated?.(services => this.#decideAgain(services))),
    )
    const lists = [services, endpointSlices, nodes].map(informer => informer.whenSynced())
    void Promise.all([...lists, this.#whenForwardingKnown(), leases?.whenKnown()]).then(() => {
      this.#synced = true
      this.reprocessAll()
    })
    void membership.whenJoined().then(() => this.#clusterChanged())
    this.#queue.start()
  }

  /** The check can take seconds. A speaker that is alone announces whatever the result, so it does not wait. */
  async #whenForwardingKnown(): Promise<void> {
    const { forwarding, membership } = this.#options
    const checked = forwarding?.whenChecked()
    await Promise.race([checked, membership.whenJoined()])
    if (!isAlone(membership)) await checked
  }

  /** Withdraws every announcement. The membership must leave before, so that other nodes can take over first. */
  async stop(): Promise<void> {
    this.#subscriptions.end()
    this.#recentChanges.stop()
    await this.#queue.stop()
    this.#lostNodes.stop()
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
    const hasSamePools = before === undefined || canonicalText(before.pools) === canonicalText(next.pools)
    const stranded = hasSamePools ? [] : strandedBy(next, before, this.#services.values(), this.#options.plan)
    const config = before === undefined ? next : keepPools(next, before, new Set(stranded.map(({ pool }) => pool)))
    this.#config = config
    this.#clusterChanged()
    this.#report.stranded(stranded[0]?.service)
    return stranded.length === 0 ? 'success' : 'error'
  }

  reprocessAll(): void {
    this.#passes.outdateAll()
    this.#queue.add(PASS)
  }

  /** Resolves when the queue is empty. */
  whenIdle(): Promise<void> {
    return this.#queue.whenIdle()
  }

  /** What this speaker knows about the others, and the flags that change its decisions. */
  view(): SpeakerView {
    const { membership, lifecycle, plan, forwarding } = this.#options
    return { state: lifecycle.conduct.name, ...speakerView(membership, plan, this.#waiting(), forwarding?.problem) }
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

  #serviceChanged(change: Change<ServiceResource>): void {
    const key = objectKey(change.object.metadata)
    const before = this.#services.get(key)
    const affected = this.#services.apply(change)
    this.#enqueue(affected, () => placementInputOf(before) !== placementInputOf(this.#services.get(key)))
  }

  /** Endpoints in the first list, or in changes that arrive late, are not new: their age is not known. */
  #endpointsChanged(change: Change<EndpointSliceResource>): void {
    const { node, forwarding, endpointSlices, lifecycle } = this.#options
    // When the network returns, TCP may deliver the missed changes before this speaker has noticed the return.
    const mayBeLate = endpointSlices.isBehind || lifecycle.conduct.isolation.fromPeers
    const isNew = this.#synced && !mayBeLate
    const service = isNew ? this.#services.get(serviceOf(change.object) ?? '') : undefined
    const isLocal = service?.localTrafficPolicy === true
    const before = isLocal ? this.#endpoints.endpointsOf(service.key) : []
    const affected = servicesOf(change).filter(key => this.#services.get(key)?.type === 'LoadBalancer')
    const wasAnywhere = this.#options.plan.balanced && affected.every(key => this.#isServedAnywhere(key))
    this.#endpoints.apply(change)
    if (isLocal) {
      const gained = this.#recentChanges.note(service.key, before, this.#endpoints.endpointsOf(service.key))
      if (gained.includes(node)) forwarding?.checkService(service)
    }
    this.#enqueue(affected, () => !(wasAnywhere && affected.every(key => this.#isServedAnywhere(key))))
  }

  /** Whether the endpoints of the Service rule out no node. */
  #isServedAnywhere(key: string): boolean {
    const service = this.#services.get(key)!
    if (service.localTrafficPolicy) return false
    const addresses = service.ingress.flatMap(({ address }) => address ?? [])
    return servingEndpoints({ service, addresses }, { endpointsOf: () => this.#endpoints.endpointsOf(key) }).length > 0
  }

  #nodeChanged(change: Change<NodeResource>): void {
    const { node, membership } = this.#options
    const differs = this.#nodes.apply(change)
    if (change.object.metadata.name === node && change.kind !== 'deleted') membership.rejoin()
    if (!differs) return
    this.#updates.inc()
    this.#clusterChanged()
  }

  #decideAgain(services: readonly string[]): void {
    this.#passes.outdate(services)
    this.#queue.add(PASS)
  }

  #clusterChanged(): void {
    this.#passes.clusterChanged()
    this.#queue.add(PASS)
  }

  /** With balanced placement, new candidates for one Service may move any other. */
  #enqueue(services: readonly string[], mayHaveNewCandidates: () => boolean): void {
    if (services.length === 0) return
    this.#updates.inc()
    if (!this.#synced) return
    if (this.#options.plan.balanced && mayHaveNewCandidates()) this.#passes.outdateAll()
    this.#passes.outdate(services)
    this.#causes.add(services[0]!)
    this.#queue.add(PASS)
  }

  async #pass(): Promise<'done' | 'retry'> {
    const { log, membership, lifecycle } = this.#options
    const config = this.#config
    const causes = this.#causes
    this.#causes = new Set()
    if (config === undefined) log.debug({ event: 'noConfig', msg: 'not processing, still waiting for config' })
    // No retry is needed: configuration, caches and membership each request a pass when they become ready.
    if (config === undefined || !this.#synced || !membership.joined) return 'done'
    // Without any pool this speaker can't answer, while others may still answer for addresses that Services have kept.
    const canAnswer = config.pools.length > 0
    if (canAnswer && this.#waitsForOthers()) return 'done'
    this.#report.reconciles.start(causes)
    const outcome = await this.#passes.run()
    this.#report.reconciles.end()
    if (outcome === 'complete') {
      this.#resolveLoaded()
      if (canAnswer && lifecycle.conduct.name === 'Starting') lifecycle.send('decided')
    }
    if (outcome === 'failed') {
      if (causes.size > 0) this.#errors.inc()
      return 'retry'
    }
    if (this.#announcements.unreported().size > 0) this.#queue.add(PASS)
    return 'done'
  }

  #waitsForOthers(): boolean {
    const { lifecycle } = this.#options
    if (lifecycle.conduct.name === 'Starting') lifecycle.send('look')
    if (!lifecycle.conduct.waitsForOthers) return false
    this.#prepare() // publishes the interfaces, which the others need for their elections
    lifecycle.send('ready')
    return lifecycle.conduct.waitsForOthers
  }

  #prepare(): void {
    for (const protocol of this.#options.protocols) protocol.prepare?.(this.#config!)
  }

  #state(config: Config): ClusterState {
    const { membership, lifecycle } = this.#options
    const minority = lifecycle.conduct.isolation.fromMajority
    return {
      config,
      nodes: new Map(this.#nodes.nodes),
      deletedNodes: this.#nodes.deleted,
      members: membership.members(),
      interfaces: membership.interfaces(),
      reports: membership.reports(),
      nodeWithoutApi: lifecycle.conduct.isolation.fromApi ? this.#options.node : undefined,
      held: membership.held?.(),
      absentSpeakers: membership.absentSpeakers?.(),
      silentNodes: this.#silentNodes.read(this.#nodes.nodes),
      lostNodes: this.#lostNodes.read(),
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
}

/**
 * The parts of a Service that can affect balanced placement, as text for comparison. Of what the controller records on
 * a Service, only the pool matters; the rest changes often.
 */
function placementInputOf(service: Service | undefined): string | undefined {
  if (service === undefined || service.ingress.length === 0) return undefined
  return canonicalText({
    ...service,
    resourceVersion: undefined,
    annotations: withoutRecords(service.annotations),
    records: recordOf(service, 'pool'),
    ingress: service.ingress.map(({ text }) => text).join(),
  })
}

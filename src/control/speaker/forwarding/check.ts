/** Checks whether this node forwards Service traffic, as cloud load balancers do, and tells the other speakers. */
import type { NodeResource, ServiceResource } from '../../../api/kubernetes/index.ts'
import {
  type NodeReport,
  nodesNotForwarding,
  outdatedNodes,
  passesCheck,
  peerTag,
} from '../../../core/announcement/index.ts'
import { Subscriptions } from '../../../core/collections/listeners.ts'
import { type Family, parseAddress } from '../../../core/ip/index.ts'
import type { Service } from '../../../core/kubernetes/service.ts'
import type { Reason } from '../../../core/reasons/reason.ts'
import type {
  ApiIsolation,
  Clock,
  HealthPublisher,
  Informer,
  NodeReports,
  StreamTarget,
  Task,
  Timer,
} from '../../../ports/index.ts'
import { Alarm } from '../../shared/alarm.ts'
import { type DataPlaneDetector, type HttpGet, isRefused } from '../../shared/data-plane/index.ts'
import type { Lifecycle } from '../lifecycle/index.ts'
import { firstSyncProblem, healthProblem, NOT_SYNCED, primaryAddress } from './kube-proxy.ts'
import { ForwardingReport, type ForwardingReportOptions } from './report.ts'
import { ServiceChecks } from './service-checks.ts'
import { AT_START, GRACE_MS, nextVerdict, type Observation, UNCHECKED, type Verdict } from './verdict.ts'

export interface ForwardingCheckOptions extends ForwardingReportOptions {
  /** kube-proxy's health port; undefined turns the check off. */
  readonly target: StreamTarget | undefined
  readonly drainCordoned: boolean
  readonly get: HttpGet
  readonly dataPlane: Pick<DataPlaneDetector, 'current' | 'refresh'>
  /** Why the node would reset the connections of other nodes, where they are to be kept. */
  readonly passingProblem?: () => Promise<string | undefined>
  readonly lifecycle: Pick<Lifecycle, 'conduct' | 'subscribe'>
  readonly membership: ApiIsolation & HealthPublisher & NodeReports
  /** A node leaves its routes only to nodes that have a session. */
  readonly sessions: {
    downPeers(): readonly string[]
    readonly reliance: {
      readonly exists: boolean
      subscribe(listener: () => void): () => void
    }
  }
  readonly services: Informer<ServiceResource>
  readonly nodes: Informer<NodeResource>
  readonly clock: Clock
}

/** A check costs more CPU time than a second of heartbeats, and one that fails changes nothing for `GRACE_MS`. */
export const CHECK_INTERVAL_MS = 15_000
/** While a result may move addresses at any moment. */
const SHORT_INTERVAL_MS = 500
/** Taking over the addresses of a speaker that has left comes first. */
const AFTER_LEAVE_MS = 100

export class ForwardingCheck implements Task {
  readonly name = 'forwarding check'
  readonly #options: ForwardingCheckOptions
  readonly #report: ForwardingReport
  readonly #serviceChecks: ServiceChecks
  readonly #sessionPoll: Alarm
  #verdict: Verdict
  /** Since when the health port passes and the metrics cannot be read. */
  #unreadableSinceMs: number | undefined
  /** Whether kube-proxy itself has answered the last check that passed. */
  #wasKubeProxy = false
  #reportCount = 0
  #wasIsolated = false
  #firstCheck: Promise<void> = Promise.resolve()
  /** Undefined while a check runs. */
  #timer: Timer | undefined
  #isStopped = false
  readonly #subscriptions = new Subscriptions()

  constructor(options: ForwardingCheckOptions) {
    this.#options = options
    this.#verdict = options.target === undefined ? UNCHECKED : AT_START
    this.#sessionPoll = new Alarm(options.clock, () => this.#publish())
    this.#report = new ForwardingReport(options)
    this.#serviceChecks = new ServiceChecks({
      get: options.get,
      clock: options.clock,
      isConfirmed: () => this.#verdict.forwarding === 'confirmed',
      changed: () => this.#publish(),
    })
  }

  start(): void {
    const { target, services, membership, lifecycle, sessions } = this.#options
    this.#publish()
    const changed = () => {
      this.#pollSessions()
      if (target !== undefined) this.#membershipChanged(target)
    }
    this.#subscriptions.add(
      membership.subscribe(changed),
      lifecycle.subscribe(['isolation'], changed),
      lifecycle.subscribe(['isOutdated'], () => this.#publish()),
      sessions.reliance.subscribe(() => this.#publish()),
    )
    if (target !== undefined) this.#firstCheck = services.whenSynced().then(() => this.#check(target))
  }

  stop(): void {
    this.#isStopped = true
    this.#subscriptions.end()
    this.#timer?.cancel()
    this.#sessionPoll.set(undefined)
    this.#serviceChecks.stop()
  }

  /** Resolves when the result of the first check is published. Call it after `start`. */
  whenChecked(): Promise<void> {
    return this.#firstCheck
  }

  /** Why this node may not forward; undefined if nothing is known against it. */
  get problem(): Reason | undefined {
    return this.#report.reason
  }

  /** The Service, which has policy Local, has got its first endpoint on this node. */
  checkService({ healthCheckNodePort, ingress }: Service): void {
    const { node, nodes, membership } = this.#options
    const resource = nodes.get({ name: node })
    const hasKubeProxy = passesCheck(membership.reports().get(node))
    if (healthCheckNodePort === undefined || resource === undefined || !hasKubeProxy) return
    const addresses = ingress.flatMap(({ address }) => primaryAddress(resource, address?.family) ?? [])
    this.#serviceChecks.begin(healthCheckNodePort, addresses)
  }

  /**
   * A node that is cut off or returns must not wait for the next regular check. Nor must one that learns of kube-proxy
   * elsewhere. When a speaker leaves, its successor will compare itself with this report, which must be current then.
   */
  #membershipChanged(target: StreamTarget): void {
    this.#wasIsolated ||= this.#isIsolated()
    const { membership, clock } = this.#options
    const hasOneLeft = membership.reports().size < this.#reportCount
    this.#reportCount = membership.reports().size
    if (this.#timer === undefined) return
    if (this.#isUrgent()) {
      this.#timer.cancel()
      void this.#check(target)
    } else if (hasOneLeft && this.#verdict.forwarding === 'confirmed') {
      this.#timer.cancel()
      this.#timer = clock.after(AFTER_LEAVE_MS, () => void this.#check(target))
    }
  }

  async #check(target: StreamTarget): Promise<void> {
    const { get, dataPlane, clock } = this.#options
    this.#timer = undefined
    const isIsolated = this.#isIsolated()
    const startMs = clock.monotonic()
    const health = await get(target, '/healthz')
    const isKubeProxy = await dataPlane.refresh(health)
    const unhealthy = await healthProblem(async () => health, target)
    if (unhealthy !== undefined) this.#unreadableSinceMs = undefined
    const ofKubeProxy = unhealthy ?? (await this.#syncProblem(target))
    const problem = ofKubeProxy ?? (await this.#options.passingProblem?.())
    if (this.#isStopped) return
    if (problem === undefined) this.#wasKubeProxy = isKubeProxy
    const failure = isRefused(health) ? 'closed' : 'fails'
    this.#judge(problem, ofKubeProxy === undefined ? 'healthy' : failure)
    if (problem === undefined) this.#wasIsolated = isIsolated || this.#isIsolated()
    // Metrics that are slow to collect are not requested without a pause.
    const pauseMs = Math.max(SHORT_INTERVAL_MS, clock.monotonic() - startMs)
    this.#timer = clock.after(
      this.#isUrgent() ? Math.min(pauseMs, CHECK_INTERVAL_MS) : CHECK_INTERVAL_MS,
      () => void this.#check(target),
    )
  }

  #judge(problem: string | undefined, port: Observation['port']): void {
    const others = this.#otherReports()
    this.#verdict = nextVerdict(this.#verdict, {
      passes: problem === undefined,
      port,
      dataPlane: this.#options.dataPlane.current(),
      others,
      isIsolated: this.#isIsolated(),
      wasIsolated: this.#wasIsolated,
      nowMs: this.#options.clock.monotonic(),
    })
    this.#publish()
    this.#report.show({
      forwarding: this.#verdict.forwarding,
      problem,
      isKubeProxyHealthy: port === 'healthy',
      isPortless: this.#verdict.isPortless ?? false,
      hasKubeProxy: others.some(passesCheck),
    })
  }

  /**
   * The metrics are large, and are read only while kube-proxy may be starting. If they cannot be read for long, the
   * health port has to be believed.
   */
  async #syncProblem(target: StreamTarget): Promise<string | undefined> {
    const { get, clock } = this.#options
    if (this.#verdict.forwarding === 'confirmed') return undefined
    const problem = await firstSyncProblem(get, target, this.#familiesInUse())
    const nowMs = clock.monotonic()
    const isRead = problem === undefined || problem === NOT_SYNCED
    this.#unreadableSinceMs = isRead ? undefined : (this.#unreadableSinceMs ?? nowMs)
    return nowMs - (this.#unreadableSinceMs ?? nowMs) >= GRACE_MS ? undefined : problem
  }

  #isIsolated(): boolean {
    return this.#options.lifecycle.conduct.isolation.fromPeers
  }

  #isUrgent(): boolean {
    if (this.#verdict.isPortless) return false
    const { forwarding } = this.#verdict
    if (forwarding === 'confirmed') return this.#wasIsolated
    // The first node that passes takes the addresses of all that report a failure, so that report must be current.
    return forwarding !== 'unknown' || this.#otherReports().some(passesCheck)
  }

  #otherReports(): NodeReport[] {
    const { node, membership } = this.#options
    return [...membership.reports()].flatMap(([name, report]) => (name === node ? [] : report))
  }

  #familiesInUse(): Family[] {
    const ingress = this.#options.services.list().flatMap(({ status }) => status?.loadBalancer?.ingress ?? [])
    return [...new Set(ingress.flatMap(({ ip = '' }) => parseAddress(ip)?.family ?? []))]
  }

  #publish(): void {
    const { membership, lifecycle, sessions, drainCordoned } = this.#options
    const downPeers = this.#sessionsMatter() ? sessions.downPeers().map(peerTag) : []
    membership.report({
      forwarding: this.#verdict.forwarding,
      failingPorts: this.#serviceChecks.failingPorts,
      drainCordoned,
      outdated: lifecycle.conduct.isOutdated,
      ...(this.#verdict.isPortless && { portless: true }),
      ...(this.#wasKubeProxy && passesCheck(this.#verdict) && { runsKubeProxy: true }),
      ...(downPeers.length > 0 && { downPeers }),
    })
    this.#pollSessions()
  }

  /**
   * Each change of a report makes all speakers decide again, so sessions are published only while a node fails the
   * check, is outdated or may soon be either, or while the route of a shared address or of a changing endpoint depends
   * on them.
   */
  #sessionsMatter(): boolean {
    const { sessions, membership } = this.#options
    if (sessions.reliance.exists || membership.isolated?.().size) return true
    const reports = membership.reports()
    if (outdatedNodes(reports).length > 0) return true
    return nodesNotForwarding(reports).size > 0 || [...reports.values()].some(one => one.forwarding === 'assumed')
  }

  /** Routing daemons do not tell when a session changes. */
  #pollSessions(): void {
    if (this.#sessionPoll.armed || !this.#sessionsMatter()) return
    this.#sessionPoll.set(this.#options.clock.monotonic() + SHORT_INTERVAL_MS)
  }
}

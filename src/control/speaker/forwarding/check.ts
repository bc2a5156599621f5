/** Checks whether this node forwards Service traffic, as cloud load balancers do, and tells the other speakers. */
import { type NodeResource, parseNode, type ServiceResource } from '../../../api/kubernetes/index.ts'
import { type NodeReport, passesCheck } from '../../../core/announcement/index.ts'
import { type Family, parseAddress } from '../../../core/ip/index.ts'
import type { Reason } from '../../../core/reason.ts'
import type { Service } from '../../../core/service.ts'
import type { Clock, Informer, Membership, StreamTarget, Task, Timer } from '../../../ports/index.ts'
import type { HttpGet } from './http-get.ts'
import { firstSyncProblem, healthProblem } from './kube-proxy.ts'
import { ForwardingReport, type ForwardingReportOptions } from './report.ts'
import { ServiceChecks } from './service-checks.ts'
import { AT_START, nextVerdict, type Verdict } from './verdict.ts'

export interface ForwardingCheckOptions extends ForwardingReportOptions {
  /** kube-proxy's health port; undefined turns the check off. */
  readonly target: StreamTarget | undefined
  readonly drainCordoned: boolean
  readonly get: HttpGet
  readonly membership: Pick<Membership, 'report' | 'reports' | 'isCutOff' | 'subscribe'>
  readonly services: Informer<ServiceResource>
  readonly nodes: Informer<NodeResource>
  readonly clock: Clock
}

/** A check costs more CPU time than a second of heartbeats, and one that fails changes nothing for `GRACE_MS`. */
export const CHECK_INTERVAL_MS = 15_000
/** While a result may move addresses at any moment. */
const SHORT_INTERVAL_MS = 500

export class ForwardingCheck implements Task {
  readonly name = 'forwarding check'
  readonly #options: ForwardingCheckOptions
  readonly #report: ForwardingReport
  readonly #serviceChecks: ServiceChecks
  #verdict: Verdict
  #wasCutOff = false
  #firstCheck: Promise<void> = Promise.resolve()
  /** Undefined while a check runs. */
  #timer: Timer | undefined
  #isStopped = false
  #unsubscribe = () => {}

  constructor(options: ForwardingCheckOptions) {
    this.#options = options
    this.#verdict = options.target === undefined ? { forwarding: 'unknown' } : AT_START
    this.#report = new ForwardingReport(options)
    this.#serviceChecks = new ServiceChecks({
      get: options.get,
      clock: options.clock,
      isConfirmed: () => this.#verdict.forwarding === 'confirmed',
      changed: () => this.#publish(),
    })
  }

  start(): void {
    const { target, services, membership } = this.#options
    this.#publish()
    if (target === undefined) return
    this.#firstCheck = services.whenSynced().then(() => this.#check(target))
    this.#unsubscribe = membership.subscribe(() => this.#membershipChanged(target))
  }

  stop(): void {
    this.#isStopped = true
    this.#unsubscribe()
    this.#timer?.cancel()
    this.#serviceChecks.stop()
  }

  ready(): true {
    return true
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
    // In nftables mode kube-proxy listens on the node's first address of each family only.
    const own = parseNode(resource).addresses
    const addresses = ingress.flatMap(({ address }) => own.find(({ family }) => family === address?.family) ?? [])
    this.#serviceChecks.begin(healthCheckNodePort, addresses)
  }

  /**
   * A node that is cut off or returns must not wait for the next regular check. Nor must one that learns of kube-proxy
   * elsewhere.
   */
  #membershipChanged(target: StreamTarget): void {
    this.#wasCutOff ||= this.#options.membership.isCutOff()
    if (this.#timer === undefined || !this.#isUrgent()) return
    this.#timer.cancel()
    void this.#check(target)
  }

  async #check(target: StreamTarget): Promise<void> {
    const { membership, clock } = this.#options
    this.#timer = undefined
    const isCutOff = membership.isCutOff()
    const problem = await this.#askKubeProxy(target)
    if (this.#isStopped) return
    const others = this.#otherReports()
    this.#verdict = nextVerdict(this.#verdict, {
      passes: problem === undefined,
      isAnotherConfirmed: others.some(({ forwarding }) => forwarding === 'confirmed'),
      wasCutOff: this.#wasCutOff,
      nowMs: clock.monotonic(),
    })
    if (problem === undefined) this.#wasCutOff = isCutOff || membership.isCutOff()
    this.#publish()
    this.#report.show({ forwarding: this.#verdict.forwarding, problem, hasKubeProxy: others.some(passesCheck) })
    this.#timer = clock.after(this.#isUrgent() ? SHORT_INTERVAL_MS : CHECK_INTERVAL_MS, () => void this.#check(target))
  }

  /** The metrics are large, and are read only while kube-proxy may be starting. */
  async #askKubeProxy(target: StreamTarget): Promise<string | undefined> {
    const { get } = this.#options
    const problem = await healthProblem(get, target)
    if (problem !== undefined || this.#verdict.forwarding === 'confirmed') return problem
    return firstSyncProblem(get, target, this.#familiesInUse())
  }

  #isUrgent(): boolean {
    const { forwarding } = this.#verdict
    if (forwarding === 'confirmed') return this.#wasCutOff
    return forwarding === 'assumed' || this.#otherReports().some(passesCheck)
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
    const { membership, drainCordoned } = this.#options
    const { forwarding } = this.#verdict
    membership.report({ forwarding, failingPorts: this.#serviceChecks.failingPorts, drainCordoned })
  }
}

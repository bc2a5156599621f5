/** Keeps the rules that pass packets on in step with Services, interfaces and the claims of other nodes. */
import { AGENT_KEEPING_HOLD_MS, type HandoverCause, type NodeResource } from '../../../api/index.ts'
import { Listeners, Subscriptions } from '../../../core/collections/listeners.ts'
import { type Address, sameAddress } from '../../../core/ip/index.ts'
import { type DataPlane, hasQuirk } from '../../../core/kubernetes/data-plane.ts'
import {
  type DatagramSocket,
  HANDOVER_MS,
  type Interfaces,
  KEEP_CONNECTIONS_METRICS,
  type LinkAddress,
  type NetworkInterface,
  type NodeNetwork,
  type PassingKernel,
  type PassingRoute,
  type PortProbe,
  type Task,
  type TrackedConnection,
} from '../../../ports/index.ts'
import { headerOf, PERIOD_MS, TICK_MS } from '../../../protocols/holders/index.ts'
import { Alarm } from '../../shared/alarm.ts'
import { ServiceAddresses } from '../addresses.ts'
import type { FeatureOptions } from '../feature.ts'
import { PodNetwork } from '../pod-network.ts'
import { kernelProblem } from '../problems.ts'
import { FirewallCheck } from './firewall-check.ts'
import { HeldAddresses } from './held.ts'
import { isOn, Links } from './links.ts'
import { type Problem, problemsOf, whyOff, whyUnproven } from './problems.ts'
import { SilentHolders } from './silent-holders.ts'
import { type Counts, spacedByCost } from './spaced-count.ts'
import { answerQuery } from './without-rules.ts'

export interface KeepConnectionsOptions extends FeatureOptions {
  readonly kernel: PassingKernel
  readonly network: Pick<NodeNetwork, 'setting' | 'routeTo'>
  /** Gives the same array until an interface changes. */
  readonly interfaces: Interfaces
  readonly socket: DatagramSocket
  readonly port: number
  readonly portProbe: PortProbe
}

const op = 'keepConnections'

/**
 * The agent first listens for this many ticks, to learn which nodes have connections. Only then does it turn the rules
 * on, by renewing their lease. The node's speaker waits for that.
 */
const LISTEN_TICKS = 8
/** So many periods lie between two comparisons of this node's claims with its connections. */
const RELEASE_PERIODS = 6
/** With many Services a step takes long. The pause after it is so many times as long. */
const PAUSE_FACTOR = 4
const RETRY_MS = 2000

export class KeepConnections implements Task {
  readonly name = 'keeping connections'
  readonly #options: KeepConnectionsOptions
  readonly #alarm: Alarm
  readonly #links: Links
  readonly #held: HeldAddresses
  readonly #count: () => Promise<Counts>
  readonly #silentHolders: SilentHolders
  readonly #firewall: FirewallCheck
  readonly #services = new ServiceAddresses()
  #addresses: ReadonlyMap<bigint, Address> = new Map()
  #interfaces: readonly NetworkInterface[] = []
  #dataPlane: DataPlane
  #node: NodeResource | undefined
  #pods = new PodNetwork()
  #routes: readonly PassingRoute[] = []
  #off: Problem | undefined
  #ticks = 0
  #leaseTick = LISTEN_TICKS
  #periods = 0
  /** When the next tick may be, when the period ends, and when the next step may be. */
  #tickMs = 0
  #periodMs = 0
  #earliestMs = 0
  #areClaimsOutdated = true
  #mayBeDamaged = false
  #hasFailed = false
  readonly #afterStep = new Listeners()
  readonly #subscriptions = new Subscriptions()

  constructor(options: KeepConnectionsOptions) {
    const { clock, socket, port, kernel } = options
    this.#options = options
    this.#dataPlane = options.dataPlane.current()
    this.#alarm = new Alarm(clock, () => this.#run())
    this.#links = new Links({ socket, port, kernel, isService: ({ value }) => this.#addresses.has(value) })
    this.#held = new HeldAddresses(kernel, connection => this.#isOfClient(connection))
    this.#count = spacedByCost(() => this.#held.count(), clock)
    this.#silentHolders = new SilentHolders(options)
    this.#firewall = new FirewallCheck(kernel)
  }

  start(): void {
    const { services, nodes, lbClass, socket, kernel, interfaces, verdictChanges } = this.#options
    const wake = () => this.#wake()
    this.#subscriptions.add(
      this.#services.follow(services, lbClass, wake),
      interfaces.subscribe(wake),
      kernel.watch(event => {
        if (event === 'held') this.#areClaimsOutdated = true
        else for (const { holders } of this.#links.all) holders.checkHolders()
        wake()
      }),
      verdictChanges.add(() => {
        for (const { holders } of this.#links.all) holders.exchangeClaims()
        wake()
      }),
    )
    kernel.onRulesetChange(() => {
      this.#mayBeDamaged = true
      wake()
    })
    socket.receive(datagram => {
      if (this.#hasFailed) answerQuery(socket, datagram)
      this.#links.receive(datagram)
      wake()
    })
    void Promise.all([services.whenSynced(), nodes.whenSynced()]).then(wake)
  }

  async stop(): Promise<void> {
    const { socket } = this.#options
    this.#subscriptions.end()
    this.#alarm.set(undefined)
    this.#silentHolders.update([])
    await socket.close()
  }

  ready(): true | string {
    return this.#hasFailed || this.#ticks > this.#leaseTick || 'the claims of other nodes are not known yet'
  }

  /** Undefined if connections are kept. The speakers then let addresses leave a silent node sooner. */
  whyNotKeeping(): string | undefined {
    const [problem] = this.#options.problems.current
    if (problem !== undefined) return problem.message
    if (this.#ticks <= this.#leaseTick) return 'connections are not kept yet, because the node agent is starting'
    return whyUnproven(this.#dataPlane, this.#links.all, [...this.#addresses.values()])
  }

  /** Resolves when the agent begins or ceases to keep connections, or after the time for which a request is held. */
  async whenKeepingDiffers(known: boolean): Promise<void> {
    const differs = () => (this.whyNotKeeping() === undefined) !== known
    if (!differs()) await this.#stepUntil(differs, AGENT_KEEPING_HOLD_MS)
  }

  /** Resolves when the rules pass on the connections of all holders. The speaker then takes an address over. */
  async updateRules(cause: HandoverCause): Promise<void> {
    // An agent without a processor can miss the loss of a carrier, so the speaker says when a link has returned.
    if (cause === 'return') for (const { holders } of this.#links.all) holders.listenAfterReturn()
    this.#wake()
    const hasLearned = () => this.ready() === true && !this.#links.all.some(({ holders }) => holders.isLearning)
    const isDone = () => this.#hasFailed || hasLearned()
    await this.#stepUntil(isDone, HANDOVER_MS.agent)
  }

  /** Resolves after the first step that meets the condition, or after the time limit. */
  async #stepUntil(condition: () => boolean, limitMs: number): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>()
    const timer = this.#options.clock.after(limitMs, resolve)
    const unsubscribe = this.#afterStep.add(() => condition() && resolve())
    await promise
    timer.cancel()
    unsubscribe()
  }

  /** The number of clients' open connections through this node, by Service address. Rejects if it is not known. */
  async connections(): Promise<Counts> {
    if (this.#ticks === 0) throw new Error('the Services are not known yet')
    return await this.#count()
  }

  #wake(): void {
    const { services, nodes } = this.#options
    // The rules of the previous process keep working until the caches are complete.
    if (this.#subscriptions.isActive && services.synced && nodes.synced) this.#alarm.set(this.#earliestMs)
  }

  #run(): void {
    const { clock, problems } = this.#options
    const startMs = clock.monotonic()
    try {
      this.#step(startMs)
      this.#hasFailed = false
      const endMs = clock.monotonic()
      this.#earliestMs = endMs + Math.min(TICK_MS, PAUSE_FACTOR * (endMs - startMs))
      this.#alarm.set(Math.min(this.#periodMs, this.#firewall.nextMs, this.#needsTicks() ? this.#tickMs : Infinity))
    } catch (error) {
      this.#hasFailed = true
      problems.update([kernelProblem(error)])
      this.#earliestMs = clock.monotonic() + RETRY_MS
      this.#wake()
    }
    this.#afterStep.notify()
  }

  #needsTicks(): boolean {
    return this.#ticks <= this.#leaseTick || this.#links.all.some(({ holders }) => holders.needsTicks)
  }

  /** Does what has become due. At the end of each period it also renews the lease of the rules. */
  #step(nowMs: number): void {
    const isFirst = this.#ticks === 0
    const hasPeriodEnded = nowMs >= this.#periodMs
    const isDamaged = this.#mayBeDamaged && !this.#options.kernel.isIntact()
    this.#mayBeDamaged = false
    const isOutdated = isDamaged || this.#hasInputChanged() || (hasPeriodEnded && this.#hasNodeChanged())
    if (isOutdated) this.#readNode()
    if (isFirst) this.#restore()
    if (this.#areClaimsOutdated) this.#updateClaims()

    const links = this.#links.all
    const wasLeased = this.#ticks > this.#leaseTick
    if (nowMs >= this.#tickMs && this.#needsTicks()) this.#tick(nowMs)
    if (hasPeriodEnded) this.#endPeriod(nowMs)
    this.#firewall.act(links, nowMs)
    this.#silentHolders.update(links)

    const changedLinks = links.filter(({ holders }) => holders.takeChange())
    const hasChanged = isOutdated || changedLinks.length > 0
    if (hasChanged) this.#install()
    if (hasChanged || hasPeriodEnded) this.#reportProblems()
    if (hasChanged || hasPeriodEnded || !wasLeased) this.#renewLease()
    if (hasPeriodEnded && this.#periods++ % RELEASE_PERIODS === 0) void this.#compareHeld(isFirst)
  }

  #tick(nowMs: number): void {
    this.#tickMs = nowMs + TICK_MS
    this.#ticks++
    for (const { holders } of this.#links.all) holders.tick()
  }

  #endPeriod(nowMs: number): void {
    this.#periodMs = nowMs + PERIOD_MS
    this.#tickMs = Math.max(this.#tickMs, nowMs + TICK_MS) // this node first has to hear its own claims
    for (const { holders } of this.#links.all) holders.endPeriod()
  }

  #hasInputChanged(): boolean {
    return this.#hasFailed || this.#services.hasChanged || this.#options.interfaces.current() !== this.#interfaces
  }

  /** Looks for the changes that cost too much to look for in every step. */
  #hasNodeChanged(): boolean {
    const { dataPlane, network, nodes, node } = this.#options
    const { message, cni } = dataPlane.current()
    return (
      nodes.get({ name: node }) !== this.#node ||
      message !== this.#dataPlane.message ||
      cni !== this.#dataPlane.cni ||
      whyOff(this.#dataPlane, network)?.code !== this.#off?.code
    )
  }

  #readNode(): void {
    const { interfaces, dataPlane, network, nodes, node } = this.#options
    this.#node = nodes.get({ name: node })
    this.#pods = new PodNetwork(this.#node)
    this.#addresses = new Map(this.#services.take().map(address => [address.value, address]))
    this.#interfaces = interfaces.current()
    this.#dataPlane = dataPlane.current()
    this.#off = whyOff(this.#dataPlane, network)
    this.#links.update(this.#off ? [] : this.#interfaces, address => this.#pods.isInRange(address))
    this.#areClaimsOutdated = true
  }

  #restore(): void {
    const routes = this.#options.kernel.leasedRoutes()
    if (routes === undefined) return
    this.#leaseTick = 0
    for (const route of routes) {
      const link = this.#links.all.find(one => isOn(one, route))
      for (const holder of [route.first, route.next]) if (holder) link?.holders.restore(holder, route.address)
    }
  }

  #updateClaims(): void {
    const claims = this.#claims()
    for (const link of this.#links.all)
      link.holders.hold(claims.filter(claim => isOn(link, claim)).map(claim => claim.address))
    this.#areClaimsOutdated = false
  }

  /** The addresses to which this node has connections. If the CNI hides its connections, that may be any address. */
  #claims(): LinkAddress[] {
    if (!hasQuirk(this.#dataPlane.cni, 'hidesConnections')) return this.#options.kernel.held()
    return this.#indexes().flatMap(index => [...this.#addresses.values()].map(address => ({ index, address })))
  }

  #install(): void {
    const { kernel, metrics } = this.#options
    this.#routes = this.#links.all.flatMap(({ holders }) => holders.routes())
    kernel.install({
      addresses: [...this.#addresses.values()],
      links: this.#indexes(),
      routes: this.#routes,
      // If the CNI sends no resets, connections resume when their node is back. Our reset would end them for good.
      resetsUnknown: !hasQuirk(this.#dataPlane.cni, 'sendsNoResets'),
    })
    metrics.gauge(KEEP_CONNECTIONS_METRICS.addresses).set(new Set(this.#routes.map(one => one.address.value)).size)
    this.#firewall.repeatSoon()
  }

  #reportProblems(): void {
    const { problems, port } = this.#options
    problems.update(this.#off ? [this.#off] : [...problemsOf(this.#dataPlane, this.#links.all, port)])
  }

  #renewLease(): void {
    const { socket, port } = this.#options
    if (this.#ticks <= this.#leaseTick) return
    for (const loopback of ['127.0.0.1', '::1']) socket.send(headerOf('renewal'), loopback, port)
  }

  /**
   * Withdraws the claims for addresses to which this node no longer has connections. That needs a search of conntrack.
   * It is skipped for an address that no other node claims, because no packets are passed for it anyway.
   */
  async #compareHeld(isFirst: boolean): Promise<void> {
    const { kernel, log } = this.#options
    const shared = new Set(this.#routes.map(({ address }) => address.value))
    const mayEnd = ({ value }: Address) => shared.has(value) || !this.#addresses.has(value)
    try {
      if (isFirst) await this.#held.adopt([...this.#addresses.values()], this.#indexes())
      else await this.#held.release(kernel.held().filter(({ address }) => mayEnd(address)))
      this.#areClaimsOutdated = true
      this.#wake()
    } catch (error) {
      log.warn({ op, error, msg: "cannot compare this node's claims with its connections" })
    }
  }

  #indexes(): number[] {
    return [...new Set(this.#links.all.map(({ device }) => device.index))]
  }

  /** Connections of the node itself and of its Pods do not depend on who announces the address. */
  #isOfClient({ source, destination }: TrackedConnection): boolean {
    if (!this.#addresses.has(destination.value) || this.#pods.hasAddress(source, this.#options.network)) return false
    return !this.#links.all.some(({ device }) => device.addresses.some(({ address }) => sameAddress(address, source)))
  }
}

/** Keeps the rules that pass packets on in step with Services, interfaces and the claims of other nodes. */
import type { NodeResource } from '../../../api/index.ts'
import { type Address, sameAddress } from '../../../core/ip/index.ts'
import { type DataPlane, hasQuirk } from '../../../core/kubernetes/data-plane.ts'
import {
  type DatagramSocket,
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
import { headerOf, TICK_MS } from '../../../protocols/holders/index.ts'
import { Alarm } from '../../shared/alarm.ts'
import { ServiceAddresses } from '../addresses.ts'
import type { FeatureOptions } from '../feature.ts'
import { PodNetwork } from '../pod-network.ts'
import { FirewallCheck } from './firewall-check.ts'
import { HeldAddresses } from './held.ts'
import { isOn, Links } from './links.ts'
import { type Problem, problemsOf, whyOff } from './problems.ts'
import { SilentHolders } from './silent-holders.ts'

export interface KeepConnectionsOptions extends FeatureOptions {
  readonly kernel: PassingKernel
  readonly network: Pick<NodeNetwork, 'setting' | 'routeTo'>
  /** Gives the same array until an interface changes. */
  readonly interfaces: () => readonly NetworkInterface[]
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
/** How often the lease is renewed, and the rules are written again if another program has removed them. */
const RESYNC_TICKS = 40
const RELEASE_TICKS = 240
/**
 * The set of addresses with connections is polled, because the kernel does not report additions. A large set is read
 * less often: on average, this many elements in a tick.
 */
const HELD_PER_TICK = 250
const RETRY_MS = 2000

export class KeepConnections implements Task {
  readonly name = 'keeping connections'
  readonly #options: KeepConnectionsOptions
  readonly #alarm: Alarm
  readonly #links: Links
  readonly #held: HeldAddresses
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
  #heldTick = 0
  #claimCount = 0
  #areClaimsOutdated = true
  #failure: string | undefined
  #unsubscribe = () => {}

  constructor(options: KeepConnectionsOptions) {
    const { clock, socket, port, kernel } = options
    this.#options = options
    this.#dataPlane = options.dataPlane.current()
    this.#alarm = new Alarm(clock, () => this.#poll())
    this.#links = new Links({ socket, port, kernel, isService: ({ value }) => this.#addresses.has(value) })
    this.#held = new HeldAddresses(kernel, connection => this.#isOfClient(connection))
    this.#silentHolders = new SilentHolders(options)
    this.#firewall = new FirewallCheck(kernel)
  }

  start(): void {
    const { services, lbClass, socket } = this.#options
    this.#unsubscribe = this.#services.follow(services, lbClass)
    socket.receive(datagram => this.#links.receive(datagram))
    this.#poll()
  }

  async stop(): Promise<void> {
    const { socket } = this.#options
    this.#unsubscribe()
    this.#alarm.set(undefined)
    this.#silentHolders.update([])
    await socket.close()
  }

  ready(): true | string {
    return this.#failure ?? (this.#ticks > this.#leaseTick || 'the claims of other nodes are not known yet')
  }

  /** The number of clients' open connections through this node, by Service address. Rejects if it is not known. */
  async connections(): Promise<Record<string, number>> {
    if (this.#ticks === 0) throw new Error('the Services are not known yet')
    return await this.#held.count()
  }

  #poll(): void {
    const { clock, services, nodes } = this.#options
    this.#alarm.set(clock.monotonic() + TICK_MS)
    // The rules of the previous process keep working until the caches are complete.
    if (!services.synced || !nodes.synced) return
    try {
      this.#tick()
      this.#ticks++
      this.#failure = undefined
    } catch (error) {
      this.#failure = `cannot install the rules: ${(error as Error).message}`
      this.#options.problems.update([{ code: 'kernelError', message: this.#failure }])
      this.#alarm.set(clock.monotonic() + RETRY_MS)
    }
  }

  /** Most ticks find no change, and then compute and write nothing. */
  #tick(): void {
    const ticks = this.#ticks
    const isResync = ticks % RESYNC_TICKS === 0
    const isOutdated = this.#hasInputChanged() || (isResync && this.#hasNodeChanged())
    if (isOutdated) this.#readNode()
    if (ticks === 0) this.#restore()
    if (ticks >= this.#heldTick) this.#updateClaims()

    const links = this.#links.all
    for (const { holders } of links) holders.tick()
    this.#firewall.tick(links)
    this.#silentHolders.update(links)

    const changedLinks = links.filter(({ holders }) => holders.takeChange())
    const hasChanged = isOutdated || changedLinks.length > 0
    if (hasChanged) this.#install()
    if (hasChanged || isResync) this.#reportProblems()
    if (hasChanged || isResync || ticks === this.#leaseTick) this.#renewLease()
    if (ticks % RELEASE_TICKS === 0) void this.#compareHeld()
  }

  #hasInputChanged(): boolean {
    return this.#failure !== undefined || this.#services.hasChanged || this.#options.interfaces() !== this.#interfaces
  }

  /** Looks for the changes that cost too much to look for in every tick. */
  #hasNodeChanged(): boolean {
    const { kernel, dataPlane, network, nodes, node } = this.#options
    const { message, cni } = dataPlane.current()
    return (
      !kernel.isIntact() ||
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
    this.#interfaces = interfaces()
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
    if (this.#options.kernel.hasHeldChanged() || this.#areClaimsOutdated) {
      const claims = this.#claims()
      for (const link of this.#links.all)
        link.holders.hold(claims.filter(claim => isOn(link, claim)).map(claim => claim.address))
      this.#claimCount = claims.length
      this.#areClaimsOutdated = false
    }
    this.#heldTick = this.#ticks + this.#claimCount / HELD_PER_TICK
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
    if (this.#ticks < this.#leaseTick) return
    for (const loopback of ['127.0.0.1', '::1']) socket.send(headerOf('renewal'), loopback, port)
  }

  /**
   * Withdraws the claims for addresses to which this node no longer has connections. That needs a search of conntrack.
   * It is skipped for an address that no other node claims, because no packets are passed for it anyway.
   */
  async #compareHeld(): Promise<void> {
    const { kernel, log } = this.#options
    const shared = new Set(this.#routes.map(({ address }) => address.value))
    const mayEnd = ({ value }: Address) => shared.has(value) || !this.#addresses.has(value)
    try {
      if (this.#ticks === 0) await this.#held.adopt([...this.#addresses.values()], this.#indexes())
      else await this.#held.release(kernel.held().filter(({ address }) => mayEnd(address)))
      this.#areClaimsOutdated = true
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

import { Listeners } from '../../../core/collections/listeners.ts'
import { type BfdProfile, familiesOf } from '../../../core/config/index.ts'
import type { Address, Prefix } from '../../../core/ip/index.ts'
import { type NetworkInterface, type StreamPort, type StreamTarget, sleep, type Timer } from '../../../ports/index.ts'
import {
  type Agreed,
  type Route,
  Session,
  type SessionOptions,
  type SessionStatus,
  type StopReason,
} from '../../../protocols/bgp/index.ts'
import type { BfdTest, RouterTest, SessionCause } from '../../../speaker-api/index.ts'
import type { WatchedPeer } from './bfd-state.ts'
import { isSame, needsOf, restartReasons, type SessionNeeds } from './changes.ts'
import { interfaceOf, isOnLink, localAddresses, scopeOf } from './own-addresses.ts'
import type { PeerContext } from './peer-context.ts'
import { PeerWatch } from './peer-watch.ts'
import { identify } from './router-id.ts'
import { ANSWER_MS, testBfd, testRouter } from './router-test.ts'
import { SessionReport, type Unsent } from './session-report.ts'
import { type AddressedPeer, linkOf, OTHER_FAMILY, passwordProblem, targetOf } from './settings.ts'
import { sourceProblem, withoutSource, withSource } from './source.ts'

/** How often the message counters are read. */
const SHOW_MS = 5000

/** The BGP session of one BGPPeer, with its settings and its BFD session. */
export class PeerSession {
  readonly #context: PeerContext
  /** Takes the connections that the router opens, and has the routes. */
  readonly bgp: Session
  /** Called when the established session begins or ceases to hold routes back. */
  readonly obstacleListeners = new Listeners()
  readonly report: SessionReport
  readonly #restarting: boolean
  #peer: AddressedPeer
  readonly #watch: PeerWatch
  #showing: Timer | undefined
  #unfollowLink = () => {}
  #lost: string | undefined
  #obstacles = ''
  /** Our address in the last session, if the router opened it. */
  #dialledAt: Address | undefined

  constructor(peer: AddressedPeer, profile: BfdProfile | undefined, context: PeerContext, restarting: boolean) {
    this.#peer = peer
    this.#context = context
    this.#restarting = restarting
    this.report = new SessionReport(peer, context)
    this.bgp = this.#make()
    this.#watch = new PeerWatch(context.liveness, profile, {
      found: () => this.bgp.livenessFound(),
      lost: () => this.bgp.livenessLost(),
    })
  }

  get peer(): AddressedPeer {
    return this.#peer
  }

  get status(): SessionStatus {
    return this.bgp.status
  }

  /** Why the session is not established, if that is known. */
  get cause(): SessionCause | undefined {
    if (this.#lost !== undefined) return 'notStarted'
    return this.#missingSource === undefined ? this.report.cause : 'sourceMissing'
  }

  get notification(): string | undefined {
    return this.waitsFor === undefined ? this.report.refusal : undefined
  }

  get notifiedBy(): 'router' | 'node' | undefined {
    return this.notification === undefined ? undefined : this.report.notifiedBy
  }

  /** Undefined if the session cannot begin, and if only the router may open it. */
  async test(): Promise<RouterTest | undefined> {
    const { name, passive } = this.#peer
    if (passive || this.#lost !== undefined) return undefined
    // After many failures the next attempt may be minutes away, and the router's answer to it says more than any test.
    if (this.status.state === 'idle') await this.#tryNow()
    const ports = { ...this.#context, streams: this.#streams() }
    const test = await testRouter(name, this.#withSource(this.target), () => this.status.state, ports)
    return { ...test, endedBy: this.report.history.endedBy }
  }

  /** Undefined unless BGP is up, and BFD neither is nor comes up meanwhile. */
  async testBfd(): Promise<BfdTest | undefined> {
    const { state, target } = this.bfd ?? {}
    if (target === undefined || state === 'up' || this.status.state !== 'established') return undefined
    const test = await testBfd(this.#peer.name, target, this.#context)
    return this.bfd?.state === 'up' ? undefined : test
  }

  start(routes: readonly Route[]): void {
    this.bgp.announce(routes)
    this.bgp.start()
    this.#show()
    this.#unfollowLink = this.#dialWhenReady()
  }

  stop(stopReason: StopReason): void {
    this.#watch.close()
    this.bgp.stop(stopReason)
    this.#showing?.cancel()
    this.#unfollowLink()
    this.report.metrics.remove()
  }

  /** Applies the changes to the running session. Returns why it needs a new session instead; empty if it does not. */
  change(peer: AddressedPeer, profile: BfdProfile | undefined): string[] {
    const [before, after] = [this.#needs(this.#peer), this.#needs(peer)]
    const problem = passwordProblem(peer)
    if (problem !== undefined) return [problem]
    const reasons = restartReasons(before, after, this.bgp.status)
    if (reasons.length > 0) return reasons
    this.#peer = peer
    this.report.changed(peer)
    const refusal = isSame(before, after) ? undefined : this.bgp.reconfigure()
    if (refusal !== undefined) return [refusal]
    this.#watch.change(profile)
    this.#watchPeer()
    return []
  }

  /** The link of an unnumbered peer, or the router on it, is gone. `why` is shown as the reason. */
  lost(why: string): void {
    const known = this.#lost !== undefined
    this.#lost = why
    if (!known) this.bgp.livenessLost(why)
  }

  /** The link and the router are back. */
  found(): void {
    if (this.#lost !== undefined) this.bgp.livenessFound()
    this.#lost = undefined
  }

  /** Why there can be no session now: the link, the router on it, or the source address is gone. */
  get waitsFor(): string | undefined {
    return this.#lost ?? this.#missingSource
  }

  /** An established session goes on without its address, because TCP survives if that returns soon. */
  get #missingSource(): string | undefined {
    return this.status.state === 'established' ? undefined : this.#sourceProblem()
  }

  #sourceProblem(): string | undefined {
    return sourceProblem(this.#peer, this.#context.interfaces.current())
  }

  #withSource(target: StreamTarget): StreamTarget {
    return withSource(target, this.#peer.sourceAddress, this.#interfaces())
  }

  /** Connects only from the configured source address: the router may take any other for another neighbor. */
  #streams(): StreamPort {
    const { streams, clock } = this.#context
    return {
      ...streams,
      connect: (target, events) => {
        const problem = this.#sourceProblem()
        if (problem !== undefined) return withoutSource(problem, target, events, clock)
        return streams.connect(this.#withSource(target), events)
      },
    }
  }

  /** The router that we dial, or that may dial us. */
  get target(): StreamTarget {
    return targetOf(this.#peer)
  }

  announce(routes: readonly Route[]): void {
    this.bgp.announce(routes)
    this.#logUnsent(routes)
    this.report.metrics.show(this.bgp.status)
  }

  withdraw(prefixes: readonly Prefix[]): void {
    this.bgp.withdraw(prefixes)
    this.report.metrics.show(this.bgp.status)
  }

  /** Undefined if the peer has no BFD profile. */
  get bfd(): WatchedPeer | undefined {
    return this.#watch.watched
  }

  /** Whether the address family of the prefix is enabled for the peer. */
  takes({ family }: Prefix): boolean {
    return familiesOf(this.#peer).includes(family)
  }

  /** Why the peer does not get the prefix. Undefined if it does, or will. */
  reasonNotSent(prefix: Prefix): string | undefined {
    return this.takes(prefix) ? this.bgp.reasonNotSent(prefix) : OTHER_FAMILY
  }

  #checkObstacles(): void {
    const before = this.#obstacles
    this.#obstacles = this.bgp.obstacles.join()
    if (this.#obstacles !== before) this.obstacleListeners.notify()
  }

  async #tryNow(): Promise<void> {
    this.bgp.reconfigure() // ends the wait, and unlike start() leaves a stopped session alone
    await sleep(this.#context.clock, ANSWER_MS)
  }

  /** The attempts that failed without the link or the source address say nothing about the router. */
  #dialWhenReady(): () => void {
    const hasLink = () => this.#interfaces().some(link => link.carrier && isOnLink(this.#peer.endpoint.address, [link]))
    let hadLink = hasLink()
    let hadSource = this.#sourceProblem() === undefined
    return this.#context.interfaces.subscribe(() => {
      const hasSource = this.#sourceProblem() === undefined
      const gotSource = !hadSource && hasSource
      if (gotSource) this.#watchPeer()
      if (gotSource || (!hadLink && hasLink())) this.bgp.livenessFound()
      hadLink = hasLink()
      hadSource = hasSource
    })
  }

  /** Message counters, our own addresses and routes change without an event, so they are read from time to time. */
  #show(): void {
    const { local } = this.bgp.status
    if (local !== undefined && interfaceOf(local.address, this.#interfaces()) !== undefined) this.bgp.relocate()
    // A path that works stays as it is: replacing its BFD session could hide a failure.
    if (this.bgp.status.state !== 'established' && this.bfd?.state !== 'up') this.#watchPeer()
    this.report.lookAt(this.bgp.status)
    this.#checkObstacles()
    this.#showing = this.#context.clock.after(SHOW_MS, () => this.#show())
  }

  #needs(peer: AddressedPeer): SessionNeeds {
    const { node, listenAt } = this.#context
    return needsOf(peer, node, this.#restarting, listenAt !== undefined)
  }

  #make(): Session {
    const { node, clock, random } = this.#context
    const { address } = this.#peer.endpoint
    const needs = () => this.#needs(this.#peer)
    const options: SessionOptions = {
      get settings() {
        return needs().settings
      },
      get target() {
        return needs().target
      },
      localAddresses: connection => localAddresses(connection, address, this.#interfaces()),
      identify: connection => this.#peer.routerId ?? identify(connection, node, this.#interfaces()),
    }
    return new Session(
      options,
      { clock, random, streams: this.#streams() },
      {
        established: agreed => this.#established(agreed),
        closed: (reason, established) => {
          this.report.closed(reason, established, this.bgp.status)
          this.#checkObstacles()
        },
        notified: (direction, notification) => this.report.metrics.notifications.count(direction, notification),
        advertised: () => this.report.metrics.show(this.bgp.status),
        faults: faults => this.report.malformed(faults),
      },
    )
  }

  #established(agreed: Agreed): void {
    this.report.established(agreed, this.bgp.status)
    const { local } = this.bgp.status
    this.#dialledAt = local?.port === this.#context.listenAt?.port ? local?.address : undefined
    this.#watchPeer()
    this.#context.clock.after(0, () => {
      this.#logUnsent()
      this.#checkObstacles()
    })
  }

  /** Logs the prefixes that cannot be sent, among these routes or among all. */
  #logUnsent(routes?: readonly Route[]): void {
    if (this.bgp.status.state !== 'established') return
    const unsent: Unsent[] = []
    for (const { prefix } of routes ?? this.bgp.desiredRoutes()) {
      const why = this.takes(prefix) ? this.bgp.reasonNotSent(prefix) : undefined
      if (why !== undefined) unsent.push({ prefix, why })
    }
    this.report.unsent(unsent)
  }

  /** A link-local address is valid on one link only. */
  #interfaces(): readonly NetworkInterface[] {
    const all = this.#context.interfaces.current()
    const name = linkOf(this.#peer)
    return name === undefined ? all : all.filter(one => one.name === name)
  }

  /** BFD does not wait for BGP, because a router may wait for BFD (RFC 5882 section 4.1). */
  #watchPeer(): void {
    if (this.bfd === undefined || this.#missingSource !== undefined) return
    const local = this.#localAddress()
    if (local === undefined && this.bfd.target !== undefined) return // the route is gone for now
    const { address } = this.#peer.endpoint
    const device = linkOf(this.#peer) ?? (local && scopeOf(local, this.#interfaces())) ?? this.#peer.vrf
    const target = { peer: address, local, multihop: this.#isMultihop() }
    this.#watch.follow({ ...target, ...(device && { interface: device }) })
  }

  /**
   * Routers expect BFD from the address of the BGP session. Without a session, this is the address that the next will
   * have.
   */
  #localAddress(): Address | undefined {
    const { state, local } = this.bgp.status
    if (state === 'established') return local?.address
    const listensAt = this.#peer.passive ? this.#context.listenAt?.address : undefined
    const candidates = [this.#dialledAt, listensAt, this.#peer.sourceAddress]
    const isUsable = (address: Address | undefined) =>
      address?.family === this.#peer.endpoint.address.family && interfaceOf(address, this.#interfaces()) !== undefined
    return candidates.find(isUsable) ?? this.#context.streams.sourceFor?.(this.target)
  }

  /** Both ends must choose the same kind of BFD session, so this decides as routers do. */
  #isMultihop(): boolean {
    const { endpoint, ebgpMultiHop, localAsn, myAsn, remoteAs } = this.#peer
    if (linkOf(this.#peer) !== undefined) return false
    const external = remoteAs !== 'internal' && remoteAs !== (localAsn ?? myAsn)
    return (ebgpMultiHop && external) || !isOnLink(endpoint.address, this.#interfaces())
  }
}

/** The sessions of this process with BGPPeers. */

import { Listeners } from '../../../core/collections/listeners.ts'
import {
  type BfdProfile,
  bgpPeerOf,
  type Duplicates,
  duplicatesAmong,
  type Peer,
  sessionEndsOf,
} from '../../../core/config/index.ts'
import { formatAddress, type Prefix, parsePrefix } from '../../../core/ip/index.ts'
import { sleep } from '../../../ports/index.ts'
import type { Route, StopReason } from '../../../protocols/bgp/index.ts'
import { type NeighborState, type RouterTests, type SessionView, unsentFields } from '../../../speaker-api/index.ts'
import type { BgpBackend, Peers, Routes, StateOptions } from './backend.ts'
import { bfdState } from './bfd-state.ts'
import { withGracefulShutdown } from './graceful-shutdown.ts'
import { Listener } from './listener.ts'
import { SessionMetrics } from './metrics.ts'
import { Neighbors } from './neighbors.ts'
import type { PeerContext } from './peer-context.ts'
import { PeerSession } from './peer-session.ts'
import { BgpReporter } from './reporter.ts'
import type { SeenSession } from './session-states.ts'
import { interfaceNameOf, passwordProblem, peerText } from './settings.ts'
import { missingState, neighborState } from './state.ts'

/** Time for the last messages to be sent before the process ends. */
const LAST_NOTIFICATION_MS = 200

const NOT_LISTENING = 'the peer is passive, and this speaker does not listen: see --bgp-listen-port'

export class NativeSessions implements BgpBackend {
  readonly #context: PeerContext
  readonly #reporter: BgpReporter
  readonly #routes: Routes
  readonly #sessions = new Map<string, PeerSession>()
  readonly #listeners = new Listeners<void>()
  readonly #listener: Listener | undefined
  readonly #neighbors: Neighbors
  /** Peers without a session, with the reason. */
  readonly #missing = new Map<string, { readonly peer: Peer; readonly why: string }>()
  /** Their metrics, so that an alert sees them as down. */
  #missingMetrics: SessionMetrics[] = []
  #peers: Peers = { peers: [], bfdProfiles: [] }
  #duplicates: Duplicates = new Map()
  #complete = false

  constructor(context: PeerContext, routes: Routes) {
    this.#routes = routes
    this.#context = { sharers: new Map(), ...context }
    this.#reporter = new BgpReporter(context)
    const { listenAt, routers } = context
    this.#neighbors = new Neighbors(routers, () => this.#sync())
    this.#listener = listenAt && new Listener(listenAt, () => this.#sessions.values(), context)
  }

  routesChanged(changed: readonly Prefix[]): void {
    for (const [name, session] of this.#sessions) {
      const routes: Route[] = []
      const gone = changed.filter(prefix => {
        const route = this.#routes.routeFor(name, prefix, session.peer.maxPaths)
        if (route !== undefined) routes.push(route)
        return route === undefined
      })
      if (gone.length > 0) session.withdraw(gone)
      if (routes.length > 0) session.announce(routes)
    }
  }

  takes(peer: string, prefix: Prefix): boolean {
    return this.#sessions.get(peer)?.takes(prefix) ?? false
  }

  whyNotSent(peer: string, prefix: Prefix): string | undefined {
    const session = this.#sessions.get(peer)
    return session?.status.state === 'established' ? session.reasonNotSent(prefix) : undefined
  }

  subscribe(listener: () => void): () => void {
    return this.#listeners.add(listener)
  }

  /** Ends the sessions with a NOTIFICATION, or without one where the peer keeps our routes over a restart. */
  async stop(): Promise<void> {
    const sessions = [...this.#sessions.values()]
    this.#sessions.clear()
    this.#listener?.shut()
    this.#neighbors.stop()
    const { clock, shutdownGraceMs = 0 } = this.#context
    if (shutdownGraceMs > 0) await withGracefulShutdown(sessions, clock, shutdownGraceMs)
    for (const session of sessions) session.stop({ kind: 'shutdown', text: 'the speaker stops' })
    if (sessions.length > 0) await sleep(clock, LAST_NOTIFICATION_MS)
    await this.#listener?.close()
  }

  /** All Services have been processed once: peers may remove the routes that they kept from before the start. */
  complete(): void {
    this.#complete = true
    for (const { bgp } of this.#sessions.values()) bgp.complete()
  }

  /**
   * Starts, changes and ends sessions until they match the peers. Sessions without a relevant change are not touched.
   */
  setPeers(config: Peers): void {
    this.#peers = config
    const usable = config.peers.filter(peer => passwordProblem(peer) === undefined)
    this.#duplicates = duplicatesAmong(usable, sessionEndsOf)
    this.#reporter.duplicates(this.#duplicates)
    this.#neighbors.follow(config.peers)
    this.#sync()
  }

  #sync(): void {
    const { peers } = this.#peers
    const desired = new Map(peers.map(peer => [peer.name, peer]))
    const before = new Set(this.#sessions.values())
    for (const [name, session] of [...this.#sessions]) {
      const peer = desired.get(name)
      if (peer === undefined) this.#close(name, session, { kind: 'deconfigured' }, { reason: 'removedFromConfig' })
      else if (this.#duplicates.has(name)) this.#close(name, session, { kind: 'reconfigured' }, { reason: 'duplicate' })
      else this.#change(peer, session)
    }
    for (const name of this.#missing.keys()) if (!desired.has(name)) this.#missing.delete(name)
    for (const peer of peers) if (!this.#sessions.has(peer.name)) this.#open(peer)
    this.#showMissing()
    this.#listener?.sync()
    const same = this.#sessions.size === before.size && [...this.#sessions.values()].every(one => before.has(one))
    if (!same) this.#listeners.notify()
  }

  #showMissing(): void {
    const { metrics, sharers } = this.#context
    for (const shown of this.#missingMetrics) shown.remove()
    this.#missingMetrics = this.#idlePeers().map(peer => new SessionMetrics(metrics, peer, sharers))
  }

  /** Peers that cannot have a session, except those whose session another BGPPeer already has. */
  #idlePeers(): Peer[] {
    const missing = [...this.#missing.values()].map(({ peer }) => peer)
    const taken = new Set(Array.from(this.#sessions.values(), ({ peer }) => sessionEndsOf(peer)))
    return missing.filter(peer => !taken.has(sessionEndsOf(peer)))
  }

  /** Changes the running session, or replaces it where the change needs a new one. */
  #change(peer: Peer, session: PeerSession): void {
    const found = this.#neighbors.resolve(peer)
    if (typeof found === 'string' && interfaceNameOf(peer.endpoint) === interfaceNameOf(session.peer.endpoint)) {
      this.#miss(peer, session, found)
      return
    }
    const { maxPaths } = session.peer
    const changed = typeof found === 'string' ? ['interface'] : session.change(found, this.#profileOf(peer))
    if (changed.length === 0) {
      if (peer.maxPaths !== maxPaths) session.announce(this.#routesFor(peer))
      session.found()
    } else this.#close(peer.name, session, { kind: 'reconfigured' }, { reason: 'changedInConfig', changed })
  }

  /** All sessions with their routes as a JSON value, sorted by name. */
  state(options?: StateOptions): NeighborState[] {
    const now = this.#context.clock.monotonic()
    const liveness = this.#context.liveness?.sessions()
    const states = [
      ...Array.from(this.#sessions.values(), session => neighborState(session, now, liveness, options)),
      ...Array.from(this.#missing.values(), ({ peer, why }) => missingState(peer, why)),
    ]
    return states.sort((a, b) => (a.name < b.name ? -1 : 1))
  }

  /** Why the peer does not get some of the prefixes. Looks only at these, because there may be thousands of routes. */
  view(peer: string, prefixes: readonly string[]): SessionView {
    const session = this.#sessions.get(peer)
    if (session === undefined)
      return { peer, state: 'idle', why: this.#missing.get(peer)?.why, cause: 'notStarted', notSent: [] }
    const { state } = session.status
    const { cause, notification, notifiedBy, report } = session
    const { flaps } = report.history
    const lowTtl = bfdState(session.bfd, this.#context.liveness?.sessions() ?? [])?.session?.lowTtl
    const both = {
      ...(flaps && { flaps }),
      ...(session.bfd && { bfd: session.bfd.state }),
      ...(lowTtl && { bfdLowTtl: lowTtl }),
    }
    const trouble = {
      why: session.waitsFor ?? report.closedFor,
      cause,
      notification,
      ...(notifiedBy && { notifiedBy }),
    }
    if (state !== 'established') return { peer, state, ...trouble, notSent: [], ...both }
    const unsent = unsentFields(prefixes, text => session.reasonNotSent(parsePrefix(text)!))
    return { peer, state, ...unsent, ...both }
  }

  async testRouters(): Promise<Omit<RouterTests, 'node'>> {
    const sessions = [...this.#sessions.values()]
    const [routers, bfd] = await Promise.all([
      Promise.all(sessions.map(session => session.test())),
      Promise.all(sessions.map(session => session.testBfd())),
    ])
    return { routers: routers.filter(test => test !== undefined), bfd: bfd.filter(test => test !== undefined) }
  }

  localAddress(peer: string): string | undefined {
    const { local } = this.#sessions.get(peer)?.status ?? {}
    return local && formatAddress(local.address)
  }

  /** By name of the peer. */
  get sessions(): ReadonlyMap<string, PeerSession> {
    return this.#sessions
  }

  /** All peers, with or without a session. */
  seen(): SeenSession[] {
    const unseen = this.#idlePeers().map((peer): SeenSession => {
      return { peer, status: { state: 'idle' }, bfd: peer.bfdProfile ? { state: 'down' } : undefined }
    })
    return [...this.#sessions.values(), ...unseen]
  }

  /**
   * The router of an unnumbered peer is not found now. Missing router advertisements, or a second router, do not end a
   * session that is up. A link that is down does.
   */
  #miss(peer: Peer, session: PeerSession, why: string): void {
    const { routers, problem } = this.#neighbors.knownFor(peer)
    if (problem === undefined && session.status.state === 'established') return
    if (routers.length < 2) session.lost(why)
    else this.#close(peer.name, session, { kind: 'reconfigured' }, { reason: 'severalRouters' })
  }

  #open(peer: Peer): void {
    const { log } = this.#context
    const found = this.#neighbors.resolve(peer)
    const problem = typeof found === 'string' ? found : (passwordProblem(peer) ?? this.#duplicateProblem(peer))
    if (typeof found === 'string' || problem !== undefined) {
      if (this.#missing.get(peer.name)?.why !== problem) this.#reporter.refused(peer, problem!)
      this.#missing.set(peer.name, { peer, why: problem! })
      return
    }
    this.#missing.delete(peer.name)
    const msg = 'peer configured, starting BGP session'
    log.info({ event: 'peerAdded', peer: peerText(peer.endpoint), bgpPeer: bgpPeerOf(peer.name), msg })
    if (peer.passive && this.#context.listenAt === undefined) this.#reporter.refused(peer, NOT_LISTENING)
    const session = new PeerSession(found, this.#profileOf(peer), this.#context, !this.#complete)
    session.obstacleListeners.add(() => this.#listeners.notify())
    this.#sessions.set(peer.name, session)
    session.start(this.#routesFor(peer))
    if (this.#complete) session.bgp.complete()
  }

  #routesFor({ name, maxPaths }: Peer): Route[] {
    return [...this.#routes.routesFor(name, maxPaths)]
  }

  #profileOf({ bfdProfile }: Peer): BfdProfile | undefined {
    return this.#peers.bfdProfiles.find(({ name }) => name === bfdProfile)
  }

  #duplicateProblem({ name }: Peer): string | undefined {
    const original = this.#duplicates.get(name)
    return original && `BGPPeer ${original} already has the session with this address, port, VRF and source`
  }

  /** `why` is logged. */
  #close(
    name: string,
    session: PeerSession,
    stopReason: StopReason,
    why: { reason: string; changed?: string[] },
  ): void {
    const peer = peerText(session.peer.endpoint)
    const msg = 'peer deconfigured, closing BGP session'
    this.#context.log.info({ event: 'peerRemoved', peer, bgpPeer: bgpPeerOf(name), ...why, msg })
    this.#sessions.delete(name)
    session.stop(stopReason)
  }
}

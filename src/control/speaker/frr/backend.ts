/** METALLB_BGP_TYPE=frr: an FRR beside the speaker runs BGP. */
import { Listeners } from '../../../core/collections/listeners.ts'
import { familiesOf, type Peer } from '../../../core/config/index.ts'
import { type Prefix, parsePrefix } from '../../../core/ip/index.ts'
import type { Clock, FrrReloader, Timer } from '../../../ports/index.ts'
import { type NeighborState, type SessionView, unsentFields } from '../../../speaker-api/index.ts'
import {
  type BgpBackend,
  BgpReporter,
  type Peers,
  type ReporterOptions,
  type Routes,
  type SeenSession,
} from '../bgp/index.ts'
import { type FrrSettings, frrConfig } from './config.ts'
import { neighborProblem } from './neighbor.ts'
import {
  bfdPeerOf,
  neighborOf,
  neighborState,
  seenSession,
  sessionState,
  troubleOf,
  whyNotSent,
} from './neighbor-state.ts'
import type { FrrRefusal } from './refusal.ts'
import { SequenceNumbers } from './sequence.ts'
import { type FrrSessions, NO_SESSIONS, readSessions } from './vtysh.ts'
import { FrrWriter } from './writer.ts'

/** The reloader queries FRR for its sessions at most this often. */
const LOOK_MS = 3000

export interface FrrOptions extends ReporterOptions {
  readonly hostname: string
  /** As FRR names it. */
  readonly logLevel: string
  readonly debounceMs: number
  readonly reloader: FrrReloader
  readonly clock: Clock
}

export class FrrBackend implements BgpBackend {
  readonly #options: FrrOptions
  readonly #routes: Routes
  readonly #reporter: BgpReporter
  readonly #writer: FrrWriter
  readonly #listeners = new Listeners()
  /** The peers that FRR supports, by name. */
  #peers: ReadonlyMap<string, Peer> = new Map()
  #others: readonly Peer[] = []
  /** Why it does not support the others, by name. */
  #missing: ReadonlyMap<string, string> = new Map()
  #settings: FrrSettings | undefined
  #sessions: FrrSessions = NO_SESSIONS
  #look: Timer | undefined
  #complete = false
  #stopped = false

  constructor(options: FrrOptions, routes: Routes) {
    this.#options = options
    this.#routes = routes
    this.#reporter = new BgpReporter(options)
    const numbers = new SequenceNumbers()
    const { reloader, clock, log, debounceMs } = options
    const render = (settings: FrrSettings) => frrConfig(settings, ({ name }) => routes.routesFor(name), numbers)
    this.#writer = new FrrWriter({ reloader, clock, log, debounceMs, render })
    this.#writer.onRefusal(refusal => refusal && this.#reportRefusal(refusal))
    this.#look = clock.after(LOOK_MS, () => void this.#readSessions())
  }

  /**
   * Calls the listener with the reason when FRR refuses the configuration, and with undefined when FRR accepts it
   * again.
   */
  onRefusal(listener: (why: string | undefined) => void): () => void {
    return this.#writer.onRefusal(refusal => listener(refusal?.why))
  }

  setPeers({ peers, bfdProfiles, extras = '' }: Peers): void {
    const { hostname, logLevel } = this.#options
    this.#missing = this.#reporter.refusalsAmong(peers, neighborProblem)
    const taken = peers.filter(({ name }) => !this.#missing.has(name))
    this.#others = peers.filter(({ name }) => this.#missing.has(name))
    this.#peers = new Map(taken.map(peer => [peer.name, peer]))
    this.#settings = { peers: taken, bfdProfiles, extras, hostname, logLevel }
    this.#reporter.keepOnly(this.#settings.peers)
    if (this.#complete) this.#writer.follow(this.#settings)
    this.#listeners.notify()
  }

  routesChanged(): void {
    if (this.#complete) this.#writer.routesChanged()
  }

  /** Until now FRR keeps the routes that it had before the speaker restarted. */
  complete(): void {
    this.#complete = true
    if (this.#settings) this.#writer.follow(this.#settings)
  }

  takes(name: string, { family }: Prefix): boolean {
    const peer = this.#peers.get(name)
    return peer !== undefined && familiesOf(peer).includes(family)
  }

  whyNotSent(name: string, { family }: Pick<Prefix, 'family'>): string | undefined {
    const peer = this.#peers.get(name)
    return peer && whyNotSent(family, peer, neighborOf(this.#sessions, peer))
  }

  subscribe(listener: () => void): () => void {
    return this.#listeners.add(listener)
  }

  state(): NeighborState[] {
    const states = [...this.#everyPeer()].map(([peer, why]) => {
      const routes = [...this.#routes.routesFor(peer.name)]
      const sessions = why === undefined ? this.#sessions : NO_SESSIONS
      const profile = this.#settings?.bfdProfiles.find(({ name }) => name === peer.bfdProfile)
      const { bfd } = seenSession(peer, sessions)
      return {
        ...neighborState(peer, sessions, routes, why, this.#writer.refusal),
        ...(bfd && profile && { bfd: { profile, state: bfd.state } }),
      }
    })
    return states.sort((a, b) => (a.name < b.name ? -1 : 1))
  }

  view(name: string, prefixes: readonly string[]): SessionView {
    const peer = this.#peers.get(name)
    if (peer === undefined)
      return { peer: name, state: 'idle', why: this.#missing.get(name), cause: 'notStarted', notSent: [] }
    const neighbor = neighborOf(this.#sessions, peer)
    const state = sessionState(neighbor)
    const why = this.#writer.refusal ?? neighbor?.lastResetDueTo
    const trouble = troubleOf(neighbor, this.#writer.refusal)
    if (state !== 'established') {
      // FRR keeps the BFD session that has ended a BGP session, and does not connect until it is up again.
      const bfd = bfdPeerOf(this.#sessions, peer)?.status
      return { peer: name, state, ...(why && { why }), ...trouble, notSent: [], ...(bfd && { bfd }) }
    }
    const unsent = unsentFields(prefixes, text => this.whyNotSent(name, parsePrefix(text)!))
    const { bfd } = seenSession(peer, this.#sessions)
    return { peer: name, state, ...unsent, ...(bfd && { bfd: bfd.state }) }
  }

  localAddress(name: string): string | undefined {
    const peer = this.#peers.get(name)
    return peer && neighborOf(this.#sessions, peer)?.hostLocal
  }

  /** For BGPSessionStates. */
  seen(): SeenSession[] {
    return [...this.#everyPeer()].map(([peer, why]) =>
      seenSession(peer, why === undefined ? this.#sessions : NO_SESSIONS),
    )
  }

  /** FRR keeps running until the pod ends, so a restart of the speaker alone interrupts no session. */
  async stop(): Promise<void> {
    this.#stopped = true
    this.#look?.cancel()
    this.#writer.stop()
  }

  *#everyPeer(): Iterable<[Peer, string | undefined]> {
    for (const peer of this.#peers.values()) yield [peer, undefined]
    for (const peer of this.#others) yield [peer, this.#missing.get(peer.name)]
  }

  /** All answers of `whyNotSent` as one text. */
  #obstacles(): string {
    const reasonsOf = (peer: Peer) => familiesOf(peer).map(family => this.whyNotSent(peer.name, { family }))
    return [...this.#peers.values()].flatMap(reasonsOf).join()
  }

  async #readSessions(): Promise<void> {
    const { reloader, clock, log } = this.#options
    try {
      const text = await reloader.sessions()
      const before = this.#obstacles()
      this.#sessions = text === undefined ? NO_SESSIONS : readSessions(text)
      if (this.#obstacles() !== before) this.#listeners.notify()
      for (const peer of this.#peers.values()) {
        const neighbor = neighborOf(this.#sessions, peer)
        const why = neighbor?.lastResetDueTo ?? 'FRR does not have the neighbor'
        this.#reporter.observed(peer, sessionState(neighbor), why)
      }
    } catch (error) {
      log.debug({ op: 'frrSessions', error, msg: 'cannot read the sessions of FRR' })
    }
    if (!this.#stopped) this.#look = clock.after(LOOK_MS, () => void this.#readSessions())
  }

  /** Writes an event on the object at fault, if that is known. */
  #reportRefusal({ why, peers: [peer], quotesExtras }: FrrRefusal): void {
    const { namespace, recorder, node } = this.#options
    const extras = { apiVersion: 'v1', kind: 'ConfigMap', namespace, name: 'bgpextras' }
    const target = quotesExtras ? extras : peer && this.#reporter.targetOf(peer)
    if (target) recorder.event(target, 'Warning', 'frrConfigurationRefused', `node "${node}": ${why}`)
  }
}

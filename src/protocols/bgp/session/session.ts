import type { Prefix } from '../../../core/ip/index.ts'
import type { Stream, StreamEndpoint, StreamEvents } from '../../../ports/index.ts'
import type { UpdateFault } from '../attribute/index.ts'
import type { CloseReason, State } from '../fsm/index.ts'
import { type Notification, prefixCount, type Update } from '../message/index.ts'
import type { Agreed } from '../negotiation.ts'
import type { CeaseReason } from '../notification.ts'
import { type LocalAddresses, Outbound, type Route } from '../outbound/index.ts'
import { type ConnectionOptions, Connections, type SessionPorts } from './connections.ts'
import type { Direction, MessageCounts } from './machine.ts'
import type { StopReason } from './stop-reason.ts'

export interface SessionOptions extends ConnectionOptions {
  /** The default LOCAL_PREF for internal peers. */
  readonly defaultLocalPref: number
  /** The addresses that can be next hops on this connection. */
  localAddresses(connection: StreamEndpoint): LocalAddresses
}

/** Called after the session has changed. */
export interface SessionListener {
  established?(agreed: Agreed): void
  /** An attempt, or an established session, has ended. */
  closed?(reason: CloseReason, established: boolean): void
  /** A NOTIFICATION was received or sent. */
  notified?(direction: Direction, notification: Notification): void
  /** An UPDATE had errors that RFC 7606 tolerates. */
  faults?(faults: readonly UpdateFault[]): void
  /** Counters have changed: routes were sent, or a session has ended. */
  advertised?(): void
}

export interface SessionStatus {
  readonly state: State['at']
  readonly agreed?: Agreed
  readonly local?: StreamEndpoint
  readonly remote?: StreamEndpoint
  /** On the monotonic clock. */
  readonly establishedAtMs?: number
  /** How often the session has been established. */
  readonly establishedCount: number
  readonly lastClose?: { readonly reason: CloseReason; readonly atMs: number }
  readonly sent: MessageCounts
  readonly received: MessageCounts
  /** The number of prefixes to advertise, and of those already advertised. */
  readonly desired: number
  readonly advertised: number
  /** The number of prefixes that the peer has announced in this session. The routes are not stored. */
  readonly prefixesReceived: number
  /** UPDATEs with errors that RFC 7606 tolerates. */
  readonly malformedUpdates: number
}

/**
 * A session with one peer, established again until it is stopped: its connections, and the routes to advertise. Nothing
 * blocks. What cannot be sent yet is kept as a difference between routes, not as messages.
 */
export class Session {
  readonly #options: SessionOptions
  readonly #ports: SessionPorts
  readonly #listener: SessionListener
  readonly #outbound: Outbound
  readonly #connections: Connections
  #flushing = false
  #establishedAtMs: number | undefined
  #establishedCount = 0
  #lastClose: SessionStatus['lastClose']
  #prefixesReceived = 0
  #malformedUpdates = 0

  constructor(options: SessionOptions, ports: SessionPorts, listener: SessionListener = {}) {
    this.#options = options
    this.#ports = ports
    this.#listener = listener
    const { settings, defaultLocalPref } = options
    this.#outbound = new Outbound({ localAsn: settings.localAsn, defaultLocalPref })
    this.#connections = new Connections(options, ports, {
      established: (agreed, stream) => this.#established(agreed, stream),
      closed: (reason, established) => this.#closed(reason, established),
      update: update => this.#count(update),
      refresh: refresh => {
        this.#outbound.refresh(refresh)
        this.#flushSoon()
      },
      notified: (direction, notification) => this.#listener.notified?.(direction, notification),
      drained: () => this.flush(),
    })
  }

  start(): void {
    this.#connections.start()
  }

  /** Stops until the next start. */
  stop(stopReason: StopReason): void {
    this.#connections.stop(stopReason)
  }

  /**
   * Applies changed keys, TTLs, and keepalive and connect times without a new session. If the session is down, the next
   * attempt starts at once. Returns why the connection cannot take the change, if so.
   */
  reconfigure(): string | undefined {
    return this.#connections.reconfigure()
  }

  /** BFD has lost the peer. With `why` the cause is a lost link, so no NOTIFICATION can be sent. */
  livenessLost(why?: string): void {
    this.#connections.livenessLost(why)
  }

  /** BFD reaches the peer again, or its link is back. The next attempt starts at once, despite earlier failures. */
  livenessFound(): void {
    this.#connections.livenessFound()
  }

  /** The Cease reason to refuse a connection of the peer now. Undefined if one is accepted. */
  get refusal(): CeaseReason | undefined {
    return this.#connections.refusal
  }

  /** Takes a connection that the peer opened. Undefined if it is refused; the caller then notifies the peer. */
  accept(stream: Stream): StreamEvents | undefined {
    return this.#connections.accept(stream)
  }

  /** Counts the NOTIFICATION that a refused connection was answered with. */
  turnedAway(notification: Notification): void {
    this.#connections.turnedAway(notification)
  }

  announce(routes: Iterable<Route>): void {
    this.#outbound.announce(routes)
    this.#flushSoon()
  }

  withdraw(prefixes: Iterable<Prefix>): void {
    this.#outbound.withdraw(prefixes)
    this.#flushSoon()
  }

  /** To be called when this node's addresses may have changed. Sends routes again if their next hop did. */
  relocate(): void {
    const { state, stream } = this.#connections.main
    if (state.at !== 'established' || stream?.local === undefined) return
    if (this.#outbound.relocate(this.#options.localAddresses(stream.local))) this.#flushSoon()
  }

  /** Replaces all routes to advertise. */
  replace(routes: readonly Route[]): void {
    this.#outbound.replace(routes)
    this.#flushSoon()
  }

  /** To be called when all routes from before a restart are announced again. Then End-of-RIB is sent. */
  complete(): void {
    this.#outbound.complete()
    this.#flushSoon()
  }

  /** Sends pending changes now and not at the end of this event loop turn. Needed before a stop. */
  flush(): void {
    const { main } = this.#connections
    let sent = false
    while (main.state.at === 'established' && !main.blocked) {
      const message = this.#outbound.next()
      if (message === undefined) break
      main.sendRoutes(message)
      sent = true
    }
    if (sent) this.#listener.advertised?.()
  }

  /** Why the prefix is not advertised to the peer. Undefined if it is, or will be. */
  reasonNotSent(prefix: Prefix): string | undefined {
    return this.#outbound.reasonNotSent(prefix)
  }

  /** See `Outbound.obstacles`. */
  get obstacles(): string[] {
    return this.#outbound.obstacles(this.#options.settings.families)
  }

  /** The routes to advertise, including those that cannot be sent. */
  desiredRoutes(): Iterable<Route> {
    return this.#outbound.routes()
  }

  advertisedRoutes(): Iterable<Route> {
    return this.#outbound.advertised()
  }

  get status(): SessionStatus {
    const { main, sent, received } = this.#connections
    const { state, stream } = main
    return {
      state: state.at,
      agreed: 'agreed' in state ? state.agreed : undefined,
      local: stream?.local,
      remote: stream?.remote,
      establishedAtMs: this.#establishedAtMs,
      establishedCount: this.#establishedCount,
      lastClose: this.#lastClose,
      sent,
      received,
      desired: this.#outbound.desiredCount,
      advertised: this.#outbound.advertisedCount,
      prefixesReceived: this.#prefixesReceived,
      malformedUpdates: this.#malformedUpdates,
    }
  }

  #established(agreed: Agreed, stream: Stream): void {
    this.#establishedAtMs = this.#ports.clock.monotonic()
    this.#establishedCount++
    this.#outbound.open(agreed, this.#options.localAddresses(stream.local!))
    this.#listener.established?.(agreed)
    this.#flushSoon()
  }

  #closed(reason: CloseReason, established: boolean): void {
    if (established) {
      this.#outbound.close()
      this.#establishedAtMs = undefined
      this.#prefixesReceived = 0
    }
    this.#lastClose = { reason, atMs: this.#ports.clock.monotonic() }
    this.#listener.closed?.(reason, established)
    if (established) this.#listener.advertised?.()
  }

  /** No route of the peer is used or stored (RFC 8212: there is no import policy). */
  #count(update: Update): void {
    this.#prefixesReceived += prefixCount(update).announced
    if (update.faults === undefined) return
    this.#malformedUpdates++
    this.#listener.faults?.(update.faults)
  }

  /** Changes of one event loop turn are sent together. */
  #flushSoon(): void {
    if (this.#flushing || this.#connections.main.state.at !== 'established') return
    this.#flushing = true
    this.#ports.clock.after(0, () => {
      this.#flushing = false
      this.flush()
    })
  }
}

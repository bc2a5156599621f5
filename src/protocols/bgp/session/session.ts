import type { Prefix } from '../../../core/ip/index.ts'
import type { Stream, StreamEndpoint } from '../../../ports/index.ts'
import type { UpdateFault } from '../attribute/index.ts'
import type { CloseReason, State } from '../fsm/index.ts'
import { type Notification, prefixCount, type Update } from '../message/index.ts'
import type { Agreed } from '../negotiation.ts'
import { type LocalAddresses, Outbound, type Route } from '../outbound/index.ts'
import { type ConnectionOptions, Connections, type SessionPorts } from './connections.ts'
import type { Direction, MessageCounts } from './machine.ts'

export interface SessionOptions extends ConnectionOptions {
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
 * A session with one peer, established again until it is stopped: it adds the routes to advertise to its connections.
 * Nothing blocks. What cannot be sent yet is kept as a difference between routes, not as messages.
 */
export class Session extends Connections {
  readonly #options: SessionOptions
  readonly #ports: SessionPorts
  readonly #listener: SessionListener
  readonly #outbound: Outbound
  #flushing = false
  #establishedAtMs: number | undefined
  #establishedCount = 0
  #lastClose: SessionStatus['lastClose']
  #prefixesReceived = 0
  #malformedUpdates = 0

  constructor(options: SessionOptions, ports: SessionPorts, listener: SessionListener = {}) {
    super(options, ports, {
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
    this.#options = options
    this.#ports = ports
    this.#listener = listener
    this.#outbound = new Outbound(options.settings.localAsn)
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
    const { state, stream } = this.main
    if (state.at !== 'established' || stream?.local === undefined) return
    if (this.#outbound.relocate(this.#options.localAddresses(stream.local))) this.#flushSoon()
  }

  /** To be called when all routes from before a restart are announced again. Then End-of-RIB is sent. */
  complete(): void {
    this.#outbound.complete()
    this.#flushSoon()
  }

  /** Sends pending changes now and not at the end of this event loop turn. Needed before a stop. */
  flush(): void {
    const { main } = this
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
    const { main, sent, received } = this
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
    if (this.#flushing || this.main.state.at !== 'established') return
    this.#flushing = true
    this.#ports.clock.after(0, () => {
      this.#flushing = false
      this.flush()
    })
  }
}

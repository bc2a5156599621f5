import type { Address } from '../../../core/ip/index.ts'
import type {
  Clock,
  Random,
  Stream,
  StreamEndpoint,
  StreamEvents,
  StreamPort,
  StreamTarget,
  Timer,
} from '../../../ports/index.ts'
import { collisionWinner } from '../collision.ts'
import type { CloseReason, State } from '../fsm/index.ts'
import type { Notification } from '../message/index.ts'
import type { Agreed, Settings } from '../negotiation.ts'
import type { CeaseReason } from '../notification.ts'
import {
  Machine,
  type MachineContext,
  type MachineListener,
  type MessageCounts,
  noMessages,
  totalMessages,
} from './machine.ts'
import { type StopReason, stopNotification } from './stop-reason.ts'

export interface ConnectionOptions {
  /** Both are read again for each attempt. `reconfigure` applies changes to the running session. */
  readonly settings: Settings
  readonly target: StreamTarget
  /** Chooses the identifier by the connection. Absent: the identifier in the settings is used. */
  identify?(connection: StreamEndpoint): Address
}

export interface SessionPorts {
  readonly clock: Clock
  readonly random: Random
  readonly streams: StreamPort
}

/** Called after the connections have changed. */
export interface ConnectionsListener extends Omit<MachineListener, 'agreed' | 'established'> {
  established(agreed: Agreed, stream: Stream): void
}

/** How often a second connection is tried after the password has changed. */
const REDIAL_MS = 2000

/**
 * The connection with a peer, opened again until it is stopped. If both sides connect at once, there is a second one
 * for a while, until one of them becomes the session (RFC 4271 section 6.8).
 */
export abstract class Connections {
  readonly #options: ConnectionOptions
  readonly #ports: SessionPorts
  readonly #listener: ConnectionsListener
  readonly #past = { sent: noMessages(), received: noMessages() }
  #main: Machine
  /** The peer's connection while ours is being opened, or one that may replace a session with a new password. */
  #second: Machine | undefined
  #restarting: boolean
  /** The password that the established session uses. */
  #password: string | undefined
  /** Runs from a change of the password until the peer sends a message with the new one. */
  #redial: Timer | undefined

  constructor(options: ConnectionOptions, ports: SessionPorts, listener: ConnectionsListener) {
    this.#options = options
    this.#ports = ports
    this.#listener = listener
    this.#restarting = options.settings.gracefulRestart?.restarting ?? false
    this.#main = this.#machine()
  }

  /** The connection that is the session. */
  protected get main(): Machine {
    return this.#main
  }

  /** Messages on all connections, including ended ones. */
  protected get sent(): MessageCounts {
    return sum(this.#past.sent, this.#main.sent)
  }

  protected get received(): MessageCounts {
    return sum(this.#past.received, this.#main.received)
  }

  start(): void {
    this.#main.dispatch({ kind: 'start' })
  }

  /** Stops until the next start. */
  stop(stopReason: StopReason): void {
    this.#discard(this.#second)
    const { state } = this.#main
    const agreed = 'agreed' in state ? state.agreed : undefined
    this.#main.dispatch({ kind: 'stop', notification: stopNotification(stopReason, agreed) })
  }

  /**
   * Applies changed keys, TTLs, and keepalive and connect times without a new session. If the session is down, the next
   * attempt starts at once. Returns why the connection cannot take the change, if so.
   */
  reconfigure(): string | undefined {
    const { target } = this.#options
    const problem = this.#second?.reconfigure(target) ?? this.#main.reconfigure(target)
    if (problem === undefined && this.#main.state.at === 'established' && target.md5Password !== this.#password) {
      this.#password = target.md5Password
      this.#redialUntilHeard(totalMessages(this.#main.received))
    }
    return problem
  }

  /**
   * Some routers keep their session when they get the new password, and others, such as BIRD, close it with the old
   * one. The kernel drops those segments, so only the hold timer would end the session here. So a second connection is
   * tried: a router accepts it only if it has closed the session (RFC 4271 section 6.8).
   */
  #redialUntilHeard(messagesBefore: number): void {
    this.#endRedial()
    this.#redial = this.#ports.clock.after(REDIAL_MS, () => {
      const isHeard = totalMessages(this.#main.received) > messagesBefore
      if (this.#second?.state.at === 'connect') this.#discard(this.#second)
      if (isHeard) return this.#endRedial()
      this.#redialUntilHeard(messagesBefore)
      if (this.#second !== undefined || this.#options.settings.passive) return
      this.#second = this.#machine()
      this.#second.dispatch({ kind: 'start' })
    })
  }

  #endRedial(): void {
    this.#redial?.cancel()
    this.#redial = undefined
  }

  /** BFD has lost the peer. With `why` the cause is a lost link, so no NOTIFICATION can be sent. */
  livenessLost(why?: string): void {
    this.#discard(this.#second)
    this.#main.dispatch({ kind: 'liveness lost', ...(why !== undefined && { why }) })
  }

  /** BFD reaches the peer again, or its link is back. The next attempt starts at once, despite earlier failures. */
  livenessFound(): void {
    this.#main.dispatch({ kind: 'liveness found' })
  }

  /** The Cease reason to refuse a connection of the peer now. Undefined if one is accepted. */
  get refusal(): CeaseReason | undefined {
    const { state } = this.#main
    if (!this.#options.settings.listens || state.at === 'idle') return 'connection rejected' // RFC 4486 section 4
    // RFC 4271 section 6.8: an established connection is kept, and there are at most two unfinished ones
    // After a change of the password, the peer may have closed the established one unnoticed.
    const established = state.at === 'established' && !state.agreed.gracefulRestart && this.#redial === undefined
    const taken = established || (state.at !== 'active' && this.#second !== undefined)
    return taken ? 'collision resolution' : undefined
  }

  /** Takes a connection that the peer opened. Undefined if it is refused; the caller then notifies the peer. */
  accept(stream: Stream): StreamEvents | undefined {
    if (this.refusal !== undefined || stream.adjust?.(this.#options.target) !== undefined) return undefined
    const { state } = this.#main
    if (state.at === 'active') return this.#main.attach(stream)
    this.#second = this.#machine({ at: 'active', failures: state.failures })
    return this.#second.attach(stream)
  }

  /** Counts the NOTIFICATION that a refused connection was answered with. */
  turnedAway(notification: Notification): void {
    this.#past.sent.notification++
    this.#listener.notified('sent', notification)
  }

  #machine(state?: State): Machine {
    const { clock, random, streams } = this.#ports
    const context: MachineContext = {
      clock,
      random,
      settings: () => this.#settings(machine),
      dial: events => streams.connect(this.#options.target, events),
    }
    const listener: MachineListener = {
      ...this.#listener,
      agreed: agreed => this.#resolveCollision(machine, agreed),
      established: agreed => this.#established(machine, agreed),
      closed: (reason, established) => this.#closed(machine, reason, established),
    }
    const machine: Machine = new Machine(context, listener, state)
    return machine
  }

  /** The R bit is set after a restart, until the first session is established (RFC 4724 section 3). */
  #settings(machine: Machine): Settings {
    const { settings: given, identify } = this.#options
    const local = machine.stream?.local
    const settings = local === undefined || identify === undefined ? given : { ...given, identifier: identify(local) }
    const { gracefulRestart } = settings
    if (gracefulRestart === undefined || gracefulRestart.restarting === this.#restarting) return settings
    return { ...settings, gracefulRestart: { ...gracefulRestart, restarting: this.#restarting } }
  }

  /** The peer's identifier is known, so one of two connections can be closed (RFC 4271 section 6.8). */
  #resolveCollision(machine: Machine, { peerIdentifier, peerAsn }: Agreed): void {
    const other = machine === this.#main ? this.#second : this.#main
    if (other === undefined) return
    // A peer that connects again has restarted: its old connection ends without a NOTIFICATION (RFC 4724 section 4.2).
    if (other.state.at === 'established' && machine.initiator === 'remote')
      this.#lose(other, 'the peer has connected anew')
    if (other.state.at !== 'open sent' && other.state.at !== 'open confirm') return
    const { identifier, localAsn } = this.#settings(machine)
    const winner = collisionWinner({ identifier, asn: localAsn }, { identifier: peerIdentifier, asn: peerAsn })
    const loser = machine.initiator === winner ? other : machine
    loser.dispatch({ kind: 'collision lost' })
  }

  /** Replaces an established session that the peer no longer has. */
  #lose(machine: Machine, message: string): void {
    machine.discard()
    this.#closed(machine, { kind: 'transport', message }, true)
  }

  #established(machine: Machine, agreed: Agreed): void {
    if (machine === this.#second && this.#main.state.at === 'established')
      this.#lose(this.#main, 'the peer has begun a new session for the new password')
    if (machine === this.#second) this.#promote()
    else this.#discard(this.#second)
    this.#password = this.#options.target.md5Password
    this.#restarting = false
    this.#listener.established(agreed, machine.stream!)
  }

  /** If the other connection remains, it becomes the session. */
  #closed(machine: Machine, reason: CloseReason, established: boolean): void {
    const goesOn = this.#second !== undefined
    if (established) this.#endRedial()
    if (machine === this.#second) this.#discard(machine)
    else if (goesOn) this.#promote()
    if (!goesOn || established) this.#listener.closed(reason, established)
  }

  /** The second connection becomes the session. */
  #promote(): void {
    const [gone, kept] = [this.#main, this.#second!]
    this.#second = undefined
    this.#main = kept
    this.#discard(gone)
  }

  #discard(machine: Machine | undefined): void {
    if (machine === undefined) return
    if (machine === this.#second) this.#second = undefined
    machine.discard()
    this.#past.sent = sum(this.#past.sent, machine.sent)
    this.#past.received = sum(this.#past.received, machine.received)
  }
}

function sum(a: MessageCounts, b: MessageCounts): MessageCounts {
  const both = noMessages()
  for (const kind of Object.keys(both) as (keyof MessageCounts)[]) both[kind] = a[kind] + b[kind]
  return both
}

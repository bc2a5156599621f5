/** Accepts connections that routers open, from configured peers only. */
import { SourceLimit } from '../../../core/collections/source-limit.ts'
import { type Address, formatAddress, isLinkLocal } from '../../../core/ip/index.ts'
import {
  type Clock,
  type Counter,
  type Logger,
  type Metrics,
  NATIVE_BGP_METRICS,
  type PeerSecrets,
  type Stream,
  type StreamEvents,
  type StreamListener,
  type StreamPort,
  type StreamTarget,
  type Timer,
} from '../../../ports/index.ts'
import { cease, encodeMessage, type Session } from '../../../protocols/bgp/index.ts'
import { TRAFFIC_CLASS } from './settings.ts'

/** Where to listen. */
export interface ListenAt {
  readonly port: number
  /** Default: all local addresses. */
  readonly address?: Address
}

/** The session of a peer that may connect. */
export interface ListeningPeer {
  /**
   * The target that we dial. The peer's own connections must match its address, device, interface, signature and TTL.
   */
  readonly target: StreamTarget
  readonly bgp: Pick<Session, 'accept' | 'refusal' | 'turnedAway'>
}

export interface ListenerContext {
  readonly streams: StreamPort
  readonly clock: Clock
  readonly metrics: Metrics
  readonly log: Logger
}

const ANY: readonly Address[] = [
  { family: 'ipv4', value: 0n },
  { family: 'ipv6', value: 0n },
]

/** The address or device may appear later, and another program may free the port. */
const RETRY_MS = 5000

/** Connections of unknown hosts write at most one log line in this time. */
const LOG_INTERVAL_MS = 10_000

/**
 * So many refused connections of one peer, or of all unknown hosts together, get a NOTIFICATION. Each may stay open for
 * some seconds to read it.
 */
const ANSWERED = { perSecond: 1, burst: 8, most: 256 }
const UNKNOWN_HOSTS = ''
const IGNORE_EVENTS: StreamEvents = { connected() {}, data() {}, drained() {}, closed() {} }

/** One socket per family and VRF. Connections that arrive in a VRF do not reach a socket outside it. */
interface Place {
  readonly address: Address
  readonly device: string | undefined
}

const REFUSALS = {
  unknownPeer: 'no BGPPeer of this node has the address',
  notExpected: 'the session accepts no connection now',
}
type RefusalReason = keyof typeof REFUSALS

export class Listener {
  readonly #at: ListenAt
  readonly #context: ListenerContext
  readonly #peers: () => Iterable<ListeningPeer>
  readonly #open = new Map<string, StreamListener | 'opening'>()
  readonly #refused: Counter
  readonly #answered = new SourceLimit(ANSWERED)
  #unlogged = 0
  #logTimer: Timer | undefined
  #retry: Timer | undefined
  #closed = false

  /** `peers` returns the current peers. */
  constructor(at: ListenAt, peers: () => Iterable<ListeningPeer>, context: ListenerContext) {
    this.#at = at
    this.#peers = peers
    this.#context = context
    this.#refused = context.metrics.counter(NATIVE_BGP_METRICS.connectionsRefused)
  }

  /** To be called when peers, their keys or their socket options have changed. */
  sync(): void {
    if (this.#closed) return
    this.#retry?.cancel()
    this.#retry = undefined
    const places = this.#places()
    for (const [key, listener] of this.#open)
      if (!places.has(key) && listener !== 'opening') {
        this.#open.delete(key)
        void listener.close()
      }
    for (const [key, place] of places) {
      const listener = this.#open.get(key)
      if (listener === undefined) void this.#listen(key, place)
      else if (listener !== 'opening') this.#logProblem(key, listener.adjust?.(this.#options(place)))
    }
  }

  /** Closes without a NOTIFICATION: a router that keeps our routes over a restart must not see the session end. */
  shut(): void {
    this.#closed = true
    this.#retry?.cancel()
    this.#logTimer?.cancel()
  }

  async close(): Promise<void> {
    this.shut()
    const listeners = [...this.#open.values()].filter(one => one !== 'opening')
    this.#open.clear()
    await Promise.all(listeners.map(one => one.close()))
  }

  /** The sockets that the peers need. */
  #places(): Map<string, Place> {
    const places = new Map<string, Place>()
    for (const { target } of this.#peers())
      for (const address of this.#at.address ? [this.#at.address] : ANY)
        if (address.family === target.address.family) {
          const device = deviceFor(address, target)
          places.set(`${address.family} ${device ?? ''}`, { address, device })
        }
    return places
  }

  async #listen(key: string, place: Place): Promise<void> {
    this.#open.set(key, 'opening')
    try {
      const listener = await this.#context.streams.listen(
        { ...place, port: this.#at.port, shared: true, trafficClass: TRAFFIC_CLASS, ...this.#options(place) },
        stream => this.#accept(place, stream),
      )
      if (this.#closed) return void listener.close()
      this.#open.set(key, listener)
      this.#logProblem(key, undefined)
      this.sync() // peers may have changed in the meantime
    } catch (error) {
      this.#open.delete(key)
      if (this.#closed) return
      this.#logProblem(key, (error as Error).message)
      this.#retry ??= this.#context.clock.after(RETRY_MS, () => this.sync())
    }
  }

  /** One socket serves all peers of a family and VRF, so it uses the least strict TTL check among them. */
  #options(place: Place): { keys: PeerSecrets[]; ttl?: number; minTtl?: number } {
    const targets = Array.from(this.#peers(), ({ target }) => target).filter(target => isFrom(place, target))
    const keys = targets
      .filter(({ md5Password, aoKeys }) => md5Password !== undefined || aoKeys !== undefined)
      .map(({ address, md5Password, aoKeys }) => ({ address, md5Password, aoKeys }))
    const minTtl = Math.min(...targets.map(target => target.minTtl ?? 0))
    const near = targets.some(target => target.ttl === 255) // RFC 5082: our SYN/ACK has to pass their check
    return { keys, ...(near && { ttl: 255 }), ...(targets.length > 0 && minTtl > 0 && { minTtl }) }
  }

  #accept(place: Place, stream: Stream): StreamEvents | undefined {
    if (this.#closed) return undefined
    const { address, scope } = stream.remote
    const comesFrom = ({ target }: ListeningPeer) =>
      isFrom(place, target) &&
      target.address.value === address.value &&
      (target.scope === undefined || scope === undefined || target.scope === scope)
    const peer = [...this.#peers()].find(comesFrom)
    const events = peer?.bgp.accept(stream)
    if (events !== undefined) return events
    this.#refuse(address, peer === undefined ? 'unknownPeer' : 'notExpected')
    return this.#answer(stream, peer)
  }

  /** RFC 4486 section 4. Beyond the limit connections are closed without a NOTIFICATION. */
  #answer(stream: Stream, peer: ListeningPeer | undefined): StreamEvents | undefined {
    const from = peer === undefined ? UNKNOWN_HOSTS : formatAddress(stream.remote.address)
    if (!this.#answered.pass(from, this.#context.clock.monotonic())) return undefined
    const notification = cease(peer?.bgp.refusal ?? 'connection rejected')
    stream.write(encodeMessage(notification))
    stream.end()
    // Unknown hosts have no metrics of their own: anybody could create any number of them.
    peer?.bgp.turnedAway(notification)
    return IGNORE_EVENTS
  }

  /** Logs the first of many refused connections at once, and the number of the others later. */
  #refuse(address: Address, reason: RefusalReason): void {
    this.#refused.inc({ reason })
    this.#unlogged++
    if (this.#logTimer !== undefined) return
    const level = reason === 'unknownPeer' ? 'warn' : 'info'
    const msg = 'refused BGP connection'
    this.#context.log[level]({
      event: 'connectionRefused',
      peer: formatAddress(address),
      reason,
      error: REFUSALS[reason],
      count: this.#unlogged,
      msg,
    })
    this.#unlogged = 0
    this.#logTimer = this.#context.clock.after(LOG_INTERVAL_MS, () => {
      this.#logTimer = undefined
    })
  }

  #logProblem(key: string, error: string | undefined): void {
    const { log } = this.#context
    const [family, vrf] = key.split(' ')
    const where = { op: 'listen', family, ...(vrf && { vrf }), port: this.#at.port }
    if (error === undefined) log.recovered(where, 'listening for BGP peers')
    else log.error({ ...where, error, msg: 'failed to listen for BGP peers' })
  }
}

function isFrom({ address, device }: Place, target: StreamTarget): boolean {
  return address.family === target.address.family && device === deviceFor(address, target)
}

/** A link-local address can be bound only together with its interface, which is that of the peer. */
function deviceFor(local: Address, { scope, device }: StreamTarget): string | undefined {
  return (isLinkLocal(local) ? scope : undefined) ?? device
}

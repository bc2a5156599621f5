/** Sends and receives for all DHCP clients of one interface. Its sockets are open only while answers are expected. */
import { type Address, BROADCAST, type Mac } from '../../../core/ip/index.ts'
import {
  type Clock,
  type Counter,
  DHCP_CLIENT_METRICS,
  type Link,
  type Logger,
  type Metrics,
  type OpenDhcpLinks,
} from '../../../ports/index.ts'
import { decodeArp, encodeArp, REQUEST } from '../../../protocols/arp/index.ts'
import { DecodeError } from '../../../protocols/bytes/index.ts'
import { decodeDhcpFrame, type Effect, type Event, encodeDhcpFrame } from '../../../protocols/dhcp/index.ts'
import { decodeFrame, ETHERTYPE_ARP, encodeFrame } from '../../../protocols/ethernet/index.ts'
import { Alarm } from '../../shared/alarm.ts'

export interface Port {
  readonly name: string
  readonly index: number
  readonly mac: Mac
}

export interface SegmentOptions {
  readonly openLinks: OpenDhcpLinks
  readonly clock: Clock
  readonly log: Logger
  readonly metrics: Metrics
}

export type Heard = Extract<Event, { kind: 'message' | 'claimed' }>
type Send = Extract<Effect, { kind: 'send' }>

/** The sockets are read this often right after a message was sent, and then less often. */
const TICK_MS = 10
const BUSY_MS = 1000
const SLOW_TICK_MS = 100
/** A server that pings each address before it offers it answers seconds later. */
const LISTEN_MS = 20_000
/** Small routers drop bursts. With one DHCPDISCOVER a tick, a server also rarely offers one address to two clients. */
const RENEWALS_PER_TICK = 3
/**
 * dnsmasq reads nothing while it pings an address, for up to 18 s in a row, and its socket overflows. So after this
 * many discovers without an answer only a few a second are sent.
 */
const MOST_UNANSWERED = 16
const SLOW_DISCOVER_MS = 250
/** A flood must not keep the speaker from its other work. */
const FRAMES_PER_TICK = 256

export class Segment {
  readonly port: Port
  readonly #options: SegmentOptions
  /** Returns whether a client was waiting for it. */
  readonly #hear: (heard: Heard) => boolean
  readonly #alarm: Alarm
  readonly #sent: Counter
  readonly #received: Counter
  readonly #buffer = new Uint8Array(1514)
  /** By client identifier: a retransmission replaces a message that still waits. */
  readonly #discovers = new Map<string | undefined, Send>()
  readonly #renewals = new Map<string | undefined, Send>()
  #links: ReturnType<OpenDhcpLinks> | undefined
  #sentAt = 0
  #discoveredAt = 0
  #unanswered = 0
  #lastError: string | undefined

  constructor(port: Port, options: SegmentOptions, hear: (heard: Heard) => boolean) {
    this.port = port
    this.#options = options
    this.#hear = hear
    this.#alarm = new Alarm(options.clock, () => this.#tick())
    this.#sent = options.metrics.counter(DHCP_CLIENT_METRICS.sent)
    this.#received = options.metrics.counter(DHCP_CLIENT_METRICS.received)
  }

  /** Messages that begin an exchange wait for their turn. Those that name a server follow its answer at once. */
  send(effect: Send): void {
    const { type, server, clientId } = effect.message
    if (server === undefined) (type === 'discover' ? this.#discovers : this.#renewals).set(clientId, effect)
    else {
      this.cancel(clientId)
      this.#sendNow(effect)
    }
    this.#wake()
  }

  /** Drops what the client has yet to send. */
  cancel(clientId: string | undefined): void {
    this.#discovers.delete(clientId)
    this.#renewals.delete(clientId)
  }

  /** An ARP probe has no sender address, so it changes no host's cache: RFC 5227 section 2.1.1. */
  probe(targetIp: Address): void {
    const { mac } = this.port
    const sender = { senderMac: mac, senderIp: { family: 'ipv4', value: 0n } } as const
    const payload = encodeArp({ operation: REQUEST, ...sender, targetMac: '00:00:00:00:00:00' as Mac, targetIp })
    this.#transmit('arp', encodeFrame({ destination: BROADCAST, source: mac, etherType: ETHERTYPE_ARP, payload }))
    this.#wake()
  }

  /** Passes on what has arrived. */
  read(): void {
    if (this.#links === undefined) return
    const { dhcp, arp } = this.#links
    this.#drain(dhcp, frame => {
      const { message, source } = decodeDhcpFrame(frame)
      if (!this.#hear({ kind: 'message', message, source })) return
      this.#received.inc({ type: message.type })
      this.#unanswered = Math.max(0, this.#unanswered - 1)
    })
    this.#drain(arp, frame => {
      const { senderIp, senderMac } = decodeArp(decodeFrame(frame).payload)
      this.#hear({ kind: 'claimed', address: senderIp, by: senderMac })
    })
  }

  close(): void {
    this.#alarm.set(undefined)
    this.#links?.dhcp.close()
    this.#links?.arp.close()
    this.#links = undefined
  }

  #wake(): void {
    const now = this.#options.clock.monotonic()
    if (!this.#alarm.armed || now - this.#sentAt > BUSY_MS) this.#alarm.set(now + TICK_MS)
    this.#sentAt = now
  }

  #tick(): void {
    this.read()
    const now = this.#options.clock.monotonic()
    const mayDiscover = this.#unanswered < MOST_UNANSWERED || now - this.#discoveredAt >= SLOW_DISCOVER_MS
    if (mayDiscover && this.#discovers.size > 0) {
      this.#sendSome(this.#discovers, 1)
      this.#discoveredAt = now
      this.#unanswered = Math.min(MOST_UNANSWERED, this.#unanswered + 1)
    }
    this.#sendSome(this.#renewals, RENEWALS_PER_TICK)
    const quietMs = now - this.#sentAt
    if (quietMs > LISTEN_MS) this.close()
    else this.#alarm.set(now + (quietMs > BUSY_MS ? SLOW_TICK_MS : TICK_MS))
  }

  #sendSome(waiting: Map<string | undefined, Send>, most: number): void {
    let left = most
    for (const [clientId, effect] of waiting) {
      if (left-- === 0) return
      waiting.delete(clientId)
      this.#sendNow(effect)
      this.#wake()
    }
  }

  /** The frame always comes from the node's MAC: switches, hypervisors and access points may drop any other. */
  #sendNow({ message, to }: Send): void {
    if (this.#transmit('dhcp', encodeDhcpFrame(message, this.port.mac, to))) this.#sent.inc({ type: message.type })
  }

  /** A frame that cannot be sent counts as lost on the way. */
  #transmit(by: 'dhcp' | 'arp', frame: Uint8Array): boolean {
    const { openLinks, log } = this.#options
    try {
      this.#links ??= openLinks(this.port.index)
      this.#links[by].send(frame)
      this.#lastError = undefined
      return true
    } catch (error) {
      const { message } = error as Error
      if (message !== this.#lastError) log.warn({ op: 'dhcp', interface: this.port.name, error, msg: 'failed to send' })
      this.#lastError = message
      return false
    }
  }

  #drain(link: Link, handle: (frame: Uint8Array) => void): void {
    for (let count = 0; count < FRAMES_PER_TICK; count++) {
      const length = link.receive(this.#buffer)
      if (length < 0) return
      try {
        handle(this.#buffer.subarray(0, length))
      } catch (error) {
        if (!(error instanceof DecodeError)) throw error
        this.#options.log.debug({ op: 'dhcp', interface: this.port.name, error, msg: 'invalid packet' })
      }
    }
  }
}

/** Sends and receives for all DHCP clients of one interface. Its sockets are open only while answers are expected. */
import type { Address, Mac } from '../../../core/ip/index.ts'
import {
  type ArpProbes,
  type Clock,
  type Counter,
  DHCP_CLIENT_METRICS,
  type Link,
  type Logger,
  type Metrics,
  type OpenDhcpLinks,
} from '../../../ports/index.ts'
import { arpProbe, decodeArp } from '../../../protocols/arp/index.ts'
import { DecodeError } from '../../../protocols/bytes/index.ts'
import { decodeDhcpFrame, type Effect, type Event, encodeDhcpFrame } from '../../../protocols/dhcp/index.ts'
import { decodeFrame } from '../../../protocols/ethernet/index.ts'
import { Alarm } from '../../shared/alarm.ts'

export interface Port {
  readonly name: string
  readonly index: number
  readonly mac: Mac
}

export interface SegmentOptions {
  readonly openLinks: OpenDhcpLinks
  readonly probes: ArpProbes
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
  #links: ReturnType<OpenDhcpLinks> | undefined
  #sentAt = 0
  #isProbing = false
  #isClosed = false

  constructor(port: Port, options: SegmentOptions, hear: (heard: Heard) => boolean) {
    this.port = port
    this.#options = options
    this.#hear = hear
    this.#alarm = new Alarm(options.clock, () => this.#tick())
    this.#sent = options.metrics.counter(DHCP_CLIENT_METRICS.sent)
    this.#received = options.metrics.counter(DHCP_CLIENT_METRICS.received)
  }

  /** The frame always comes from the node's MAC: switches, hypervisors and access points may drop any other. */
  send({ message, to }: Send): void {
    this.#withLinks(({ dhcp }) => {
      dhcp.send(encodeDhcpFrame(message, this.port.mac, to))
      this.#sent.inc({ type: message.type })
    })
  }

  async probe(targetIp: Address): Promise<void> {
    const { index, mac } = this.port
    const frame = arpProbe(targetIp, mac)
    // The sockets must be open for the answer, however long the probe waits.
    this.#withLinks(() => {
      this.#isProbing = true
    })
    const isSent = await this.#options.probes.sendProbe(index, frame)
    this.#isProbing = false
    this.#withLinks(({ arp }) => {
      if (!isSent) arp.send(frame)
    })
  }

  /** Passes on what has arrived. */
  read(): void {
    if (this.#links === undefined) return
    const { dhcp, arp } = this.#links
    this.#drain(dhcp, frame => {
      const { message, source } = decodeDhcpFrame(frame)
      if (this.#hear({ kind: 'message', message, source })) this.#received.inc({ type: message.type })
    })
    this.#drain(arp, frame => {
      const { senderIp, senderMac } = decodeArp(decodeFrame(frame).payload)
      this.#hear({ kind: 'claimed', address: senderIp, by: senderMac })
    })
  }

  close(): void {
    this.#isClosed = true
    this.#closeLinks()
  }

  #closeLinks(): void {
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
    const quietMs = now - this.#sentAt
    if (quietMs > LISTEN_MS && !this.#isProbing) this.#closeLinks()
    else this.#alarm.set(now + (quietMs > BUSY_MS ? SLOW_TICK_MS : TICK_MS))
  }

  /** Opens the sockets, and listens on them afterwards. A frame that cannot be sent counts as lost in transit. */
  #withLinks(use: (links: ReturnType<OpenDhcpLinks>) => void): void {
    if (this.#isClosed) return
    this.#wake()
    const { openLinks, log } = this.#options
    try {
      this.#links ??= openLinks(this.port.index)
      use(this.#links)
      log.recovered({ op: 'dhcp', interface: this.port.name }, 'sending works again')
    } catch (error) {
      log.warn({ op: 'dhcp', interface: this.port.name, error, msg: 'failed to send' })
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

/** Spreads the frames of all DHCP clients of a node over time. Its interfaces may be VLANs of one switch port. */
import type { Clock } from '../../../ports/index.ts'
import { Alarm } from '../../shared/alarm.ts'

/** A turn has one message and one probe. Switches with DHCP snooping or ARP inspection shut a port at 15 a second. */
const TURN_MS = 125
/** A lease runs while its probes wait, so no further one is begun. */
const MAX_WAITING_PROBES = 4

/** The most urgent first. A reply answers a server, which holds its offer only for a while. */
const MESSAGES = ['reply', 'renewal', 'release', 'discover'] as const

export interface Transmission {
  readonly kind: (typeof MESSAGES)[number] | 'probe'
  /** Resolves when the frame has left. */
  send(): Promise<void> | void
  /** Not called after it was cancelled or replaced. */
  sent(): void
}

type Entry = [clientId: string, transmission: Transmission]

export class Pacer {
  readonly #clock: Clock
  readonly #alarm: Alarm
  /** By client identifier, the oldest first. */
  readonly #waiting = new Map<string, Transmission>()
  #nextTurnAt = 0
  #nextDiscoverAt = 0
  #isProbing = false

  constructor(clock: Clock) {
    this.#clock = clock
    this.#alarm = new Alarm(clock, () => this.#turn())
  }

  /** Replaces what the client has yet to send. */
  add(clientId: string, transmission: Transmission): void {
    this.cancel(clientId)
    this.#waiting.set(clientId, transmission)
    this.#alarm.set(this.#nextTurnAt)
  }

  has(clientId: string): boolean {
    return this.#waiting.has(clientId)
  }

  cancel(clientId: string): void {
    this.#waiting.delete(clientId)
  }

  stop(): void {
    this.#waiting.clear()
    this.#alarm.set(undefined)
  }

  #turn(): void {
    const now = this.#clock.monotonic()
    const probes = this.#all('probe')
    const mayDiscover = now >= this.#nextDiscoverAt && probes.length < MAX_WAITING_PROBES
    const [message] = MESSAGES.flatMap(kind => (kind !== 'discover' || mayDiscover ? this.#all(kind) : []))
    // The next turn is kept for the request. dnsmasq also reads nothing while it pings, and its socket would overflow.
    if (message?.[1].kind === 'discover') this.#nextDiscoverAt = now + 1.5 * TURN_MS
    if (message !== undefined) void this.#send(message)
    if (probes[0] !== undefined && !this.#isProbing) void this.#probe(probes[0])
    this.#nextTurnAt = this.#clock.monotonic() + TURN_MS
    if (this.#waiting.size > 0) this.#alarm.set(this.#nextTurnAt)
  }

  #all(kind: Transmission['kind']): Entry[] {
    return [...this.#waiting].filter(([, one]) => one.kind === kind)
  }

  /** A probe may wait further, for the limit of ARP frames. */
  async #probe(entry: Entry): Promise<void> {
    this.#isProbing = true
    await this.#send(entry)
    this.#isProbing = false
  }

  async #send([clientId, transmission]: Entry): Promise<void> {
    await transmission.send()
    if (this.#waiting.get(clientId) !== transmission) return
    this.#waiting.delete(clientId)
    transmission.sent()
  }
}

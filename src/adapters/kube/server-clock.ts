/**
 * The API server's clock, from the Date header of its answers (RFC 9110 section 6.6.1). The clocks of nodes may differ,
 * so a time that one machine stores and another one acts on is written and read with this clock.
 */
import type { Clock, Timer } from '../../ports/index.ts'

/** The header has whole seconds, rounded down. */
const ROUNDING_MS = 500
/** This machine's clock is finer than the header, so it is used while it agrees this well. */
const TOLERANCE_MS = 1500

export class ServerClock implements Clock {
  readonly nextTurn: Clock['nextTurn']
  readonly #own: Clock
  /** The server's time minus the monotonic one, and how wrong that may be. Unknown before the first answer. */
  #offset: { readonly ms: number; readonly errorMs: number } | undefined

  constructor(own: Clock) {
    this.#own = own
    this.nextTurn = own.nextTurn?.bind(own)
  }

  /** Takes the header of an answer that has just arrived. `sentMs` is the monotonic time of its request. */
  observe(date: string | undefined, sentMs: number): void {
    const serverMs = Date.parse(date ?? '')
    if (Number.isNaN(serverMs)) return
    const receivedMs = this.monotonic()
    this.#offset = { ms: serverMs + ROUNDING_MS - receivedMs, errorMs: TOLERANCE_MS + receivedMs - sentMs }
  }

  /** Between answers it follows the monotonic clock, so a step of this machine's clock does not move it. */
  now(): number {
    const ownMs = this.#own.now()
    if (this.#offset === undefined) return ownMs
    const serverMs = Math.floor(this.monotonic() + this.#offset.ms)
    return Math.abs(serverMs - ownMs) <= this.#offset.errorMs ? ownMs : serverMs
  }

  monotonic(): number {
    return this.#own.monotonic()
  }

  after(ms: number, callback: () => void): Timer {
    return this.#own.after(ms, callback)
  }
}

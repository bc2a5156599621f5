import { fnv1a } from '../../core/collections/fnv.ts'

/**
 * How many replies one host gets in a second. This is enough for a router that restarts and asks for 10,000 addresses
 * several times, and a quarter of what one core can answer. The key is a hash of the source MAC, so that the table
 * never grows: two hosts may share one quota.
 */
export const REPLIES_PER_SECOND = 50_000

/** A power of two. */
const PLACES = 4096
const WINDOW_MS = 1000
const SOURCE = 6

export class ReplyQuota {
  readonly #given = new Uint32Array(PLACES)
  #endsAt = -Infinity

  /** Monotonic milliseconds. A new second starts with full quotas. */
  setTime(nowMs: number): void {
    if (nowMs < this.#endsAt) return
    this.#endsAt = nowMs + WINDOW_MS
    this.#given.fill(0)
  }

  /** Whether the host that sent the frame gets another reply. */
  take(frame: Uint8Array): boolean {
    const hash = fnv1a(frame, SOURCE, SOURCE + 6)
    const place = (hash ^ (hash >>> 16)) & (PLACES - 1)
    if (this.#given[place]! >= REPLIES_PER_SECOND) return false
    this.#given[place]!++
    return true
  }
}

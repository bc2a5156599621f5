/**
 * The gratuitous packets that one interface repeats long after its first ones. Only the main thread knows whether this
 * node is still the owner, so they are sent only while it keeps asking for them.
 */
import type { Due } from './gratuitous-schedule.ts'

/** The main thread asks at this interval. */
export const REPETITION_INTERVAL_MS = 1000
/** If the main thread stops asking, it has doubts or stands still, and all that waits is dropped. */
const REQUEST_VALID_INTERVALS = 1.5

export class LateRepetitions<K> {
  readonly #link: number
  readonly #frames: number
  /** Each address of a round gets its first frame before any gets its second. */
  #round: readonly K[] = []
  #taken = 0
  #rounds = 0
  /** These wait for the end of the round, so that all addresses get their turn under a limit of frames. */
  readonly #nextRound = new Set<K>()
  #validUntilMs = -Infinity

  /** `frames`: packets of one announcement. */
  constructor(link: number, frames: number) {
    this.#link = link
    this.#frames = frames
  }

  get isEmpty(): boolean {
    return this.#isRoundOver && this.#nextRound.size === 0
  }

  /** Also without addresses, it keeps those that wait. */
  request(keys: readonly K[], nowMs: number): void {
    this.#dropIfExpired(nowMs)
    this.#validUntilMs = nowMs + REQUEST_VALID_INTERVALS * REPETITION_INTERVAL_MS
    for (const key of keys) this.#nextRound.add(key)
  }

  /**
   * The next packet. It leaves out the addresses that are no longer `isAnnounced`. With `isSparing`, the packets of an
   * announcement take turns from round to round.
   */
  take(nowMs: number, isAnnounced: (key: K) => boolean, isSparing = false): Due<K> | undefined {
    this.#dropIfExpired(nowMs)
    while (!this.isEmpty) {
      if (this.#isRoundOver) this.#startRound([...this.#nextRound])
      const place = this.#taken++
      const key = this.#round[place % this.#round.length]!
      const frame = Math.floor(place / this.#round.length)
      const hasTurn = !isSparing || frame === this.#rounds % this.#frames
      if (hasTurn && isAnnounced(key)) return { link: this.#link, key, frame }
    }
    return undefined
  }

  get #isRoundOver(): boolean {
    return this.#taken >= this.#round.length * this.#frames
  }

  #startRound(keys: readonly K[]): void {
    this.#round = keys
    this.#taken = 0
    if (keys.length > 0) this.#rounds++
    this.#nextRound.clear()
  }

  #dropIfExpired(nowMs: number): void {
    if (nowMs >= this.#validUntilMs) this.#startRound([])
  }
}

import { Listeners } from '../../../core/collections/listeners.ts'
import type { Clock } from '../../../ports/index.ts'
import { Alarm } from '../../shared/alarm.ts'
import { DURATIONS } from './durations.ts'

/**
 * Tells when the main thread has stood still, because its node was paused or it had no processor. It learns that from
 * an overdue alarm. It has no timer of its own, so that an idle speaker does not wake up for it.
 */
export class PauseDetector {
  readonly #clock: Clock
  readonly #listeners = new Listeners<number>()
  /** When each alarm is due; Infinity if it is not set. */
  readonly #dueMs = new Map<Alarm, number>()
  /** When the last pause ended. */
  #resumedMs = -Infinity

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** The listener is called once after each pause, with the milliseconds that it has lasted at least. */
  subscribe(listener: (pauseMs: number) => void): () => void {
    return this.#listeners.add(listener)
  }

  /** An alarm that shows a pause when it is overdue. The listeners are called before it rings. */
  alarm(ring: () => void): Pick<Alarm, 'set'> {
    const set = (atMs: number | undefined): void => {
      this.detect()
      this.#dueMs.set(alarm, Math.max(atMs ?? Infinity, this.#clock.monotonic()))
      alarm.set(atMs)
    }
    const alarm = new Alarm(this.#clock, () => {
      set(undefined)
      ring()
    })
    return { set }
  }

  /** After a pause, the event loop may deliver packets before the overdue alarm. Call this before judging one. */
  detect(): void {
    const nowMs = this.#clock.monotonic()
    const pauseMs = nowMs - Math.max(Math.min(...this.#dueMs.values()), this.#resumedMs)
    if (pauseMs < DURATIONS.stall) return
    this.#resumedMs = nowMs
    this.#listeners.notify(pauseMs)
  }
}

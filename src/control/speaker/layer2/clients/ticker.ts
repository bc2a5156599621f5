import type { Clock } from '../../../../ports/index.ts'
import { Alarm } from '../../../shared/alarm.ts'
import { DURATIONS } from './durations.ts'

/** A tick that is this late shows a pause in which other speakers may have taken this node's addresses. */
const PAUSE_MS = 400

/** Ticks each second. A late tick is how the main thread learns that it has stood still. */
export class Ticker {
  /** When the last pause ended. */
  resumedMs = -Infinity
  /** When the last pause ended that was long enough to be a hang. */
  wokeMs = -Infinity
  readonly #clock: Clock
  readonly #alarm: Alarm
  #dueMs = Infinity

  /** `tick` returns whether it needs another one. */
  constructor(clock: Clock, tick: () => boolean) {
    this.#clock = clock
    this.#alarm = new Alarm(clock, () => {
      this.restart()
      if (!tick()) this.stop()
    })
  }

  restart(): void {
    this.detectPause()
    this.#dueMs = this.#clock.monotonic() + DURATIONS.tick
    this.#alarm.set(this.#dueMs)
  }

  stop(): void {
    this.#dueMs = Infinity
    this.#alarm.set(undefined)
  }

  /** After a pause, the event loop may deliver packets before the overdue tick. Call this before judging one. */
  detectPause(): void {
    const nowMs = this.#clock.monotonic()
    const lateMs = nowMs - this.#dueMs
    if (lateMs < PAUSE_MS) return
    this.#dueMs = nowMs
    this.resumedMs = nowMs
    if (lateMs >= DURATIONS.hang) this.wokeMs = nowMs
  }
}

import type { Clock } from '../../ports/index.ts'
import { Alarm } from '../shared/alarm.ts'

/** Repairs what others have removed. */
const RESYNC_MS = 10_000
const MIN_PAUSE_MS = 50
/** With many Services a write takes long. The pause after it is so many times as long. */
const PAUSE_FACTOR = { change: 4, resync: 100 } as const

/** Decides when rules are computed and written: soon after a change, and now and then without one. */
export class RuleWriter {
  readonly #clock: Clock
  readonly #write: () => void
  readonly #alarm: Alarm
  #earliestMs = 0
  #isStopped = false

  constructor(clock: Clock, write: () => void) {
    this.#clock = clock
    this.#write = write
    this.#alarm = new Alarm(clock, () => this.writeNow())
  }

  writeSoon(): void {
    if (!this.#isStopped) this.#alarm.set(this.#earliestMs)
  }

  writeNow(): void {
    if (this.#isStopped) return
    const startMs = this.#clock.monotonic()
    this.#write()
    const endMs = this.#clock.monotonic()
    this.#earliestMs = endMs + Math.max(MIN_PAUSE_MS, PAUSE_FACTOR.change * (endMs - startMs))
    this.#alarm.set(endMs + Math.max(RESYNC_MS, PAUSE_FACTOR.resync * (endMs - startMs)))
  }

  stop(): void {
    this.#isStopped = true
    this.#alarm.set(undefined)
  }
}

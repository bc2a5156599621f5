import type { Clock } from '../../../ports/index.ts'
import { Alarm } from '../../shared/alarm.ts'

const INTERVAL_MS = 100

/**
 * Paces writes that only record the addresses that a Service has already. After an upgrade every Service needs one.
 * All at once, they would delay new Services and load every speaker and kube-proxy during the rollout.
 */
export class Backfill {
  readonly #clock: Clock
  readonly #alarm: Alarm
  readonly #waiting = new Set<string>()
  readonly #due = new Set<string>()

  /** `requeue` is called when it is the turn of a Service. */
  constructor(clock: Clock, requeue: (key: string) => void) {
    this.#clock = clock
    this.#alarm = new Alarm(clock, () => {
      const [key] = this.#waiting
      if (key === undefined) return
      this.#waiting.delete(key)
      this.#due.add(key)
      this.#schedule()
      requeue(key)
    })
  }

  /** Whether the Service may be written now. If not, it gets a later turn. */
  takeTurn(key: string): boolean {
    if (this.#due.delete(key)) return true
    this.#waiting.add(key)
    this.#schedule()
    return false
  }

  forget(key: string): void {
    this.#waiting.delete(key)
    this.#due.delete(key)
  }

  stop(): void {
    this.#alarm.set(undefined)
  }

  #schedule(): void {
    if (!this.#alarm.armed) this.#alarm.set(this.#clock.monotonic() + INTERVAL_MS)
  }
}

import type { Clock } from '../../../ports/index.ts'

/** People and deployment jobs do not undo a write this often, each time within `MAX_GAP_MS`. Operators do. */
const MAX_WRITES = 5
const MAX_GAP_MS = 60_000

interface Series {
  readonly value: string | undefined
  readonly writes: number
  readonly endMs: number
}

/** Notices that the same value is written again and again, because another program undoes each write. */
export class RepeatedWrites {
  readonly #clock: Clock
  /** In the order of their ends. */
  readonly #series = new Map<string, Series>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  add(key: string, value: string | undefined): void {
    const writes = this.count(key, value) + 1
    this.#series.delete(key)
    this.#series.set(key, { value, writes, endMs: this.#clock.monotonic() + MAX_GAP_MS })
  }

  isFutile(key: string, value: string | undefined): boolean {
    return this.count(key, value) >= MAX_WRITES
  }

  count(key: string, value: string | undefined): number {
    this.#expire()
    const series = this.#series.get(key)
    return series !== undefined && series.value === value ? series.writes : 0
  }

  #expire(): void {
    for (const [key, { endMs }] of this.#series) {
      if (endMs > this.#clock.monotonic()) return
      this.#series.delete(key)
    }
  }
}

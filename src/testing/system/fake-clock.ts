import type { Clock, Timer } from '../../ports/index.ts'

/** A clock that advances only when the test calls `advance`. */
export class FakeClock implements Clock {
  #now: number
  #wall: number
  #timers: { due: number; seq: number; callback: () => void }[] = []
  #seq = 0

  constructor(start = Date.UTC(2026, 0, 1)) {
    this.#wall = start
    this.#now = 0
  }

  now(): number {
    return this.#wall
  }

  monotonic(): number {
    return this.#now
  }

  after(ms: number, callback: () => void): Timer {
    const timer = { due: this.#now + Math.max(0, ms), seq: this.#seq++, callback }
    this.#timers.push(timer)
    const cancel = () => {
      this.#timers = this.#timers.filter(other => other !== timer)
    }
    return { cancel }
  }

  /** Milliseconds until the next timer fires; undefined if there is none. */
  get next(): number | undefined {
    return this.#timers.length === 0 ? undefined : Math.min(...this.#timers.map(timer => timer.due)) - this.#now
  }

  get armed(): number {
    return this.#timers.length
  }

  /** Advances the time and runs the timers that fire, ordered by due time, then by creation. */
  advance(ms: number): void {
    const end = this.#now + ms
    for (;;) {
      const due = this.#first()
      if (due === undefined || due.due > end) break
      this.#timers = this.#timers.filter(timer => timer !== due)
      this.#move(Math.max(this.#now, due.due))
      due.callback()
    }
    this.#move(end)
  }

  /** Advances the time until the condition holds, and throws if that takes longer than the limit. */
  advanceUntil(condition: () => boolean, limitMs: number): void {
    for (let ms = 0; ms < limitMs && !condition(); ms++) this.advance(1)
    if (!condition()) throw new Error(`the condition did not hold within ${limitMs} simulated ms`)
  }

  /** Advances the time as for a process without a processor: overdue timers run only at the end. */
  stall(ms: number): void {
    this.#move(this.#now + ms)
    this.advance(0)
  }

  /** Changes the wall clock only, as NTP does. */
  jump(ms: number): void {
    this.#wall += ms
  }

  /** Advances the time in steps, and lets pending promises settle between them. */
  async advanceAsync(ms: number, step = ms): Promise<void> {
    for (let moved = 0; moved < ms; moved += step) {
      await new Promise(resolve => setImmediate(resolve))
      this.advance(Math.min(step, ms - moved))
    }
    await new Promise(resolve => setImmediate(resolve))
  }

  /** Scans instead of sorting, because simulations have thousands of timers. */
  #first() {
    let first = this.#timers[0]
    for (const timer of this.#timers)
      if (timer.due < first!.due || (timer.due === first!.due && timer.seq < first!.seq)) first = timer
    return first
  }

  #move(to: number): void {
    this.#wall += to - this.#now
    this.#now = to
  }
}

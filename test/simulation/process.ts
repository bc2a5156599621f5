import type { Clock, Random, Timer } from '../../src/ports/index.ts'
import type { Scheduler } from '../../src/testing/scheduler.ts'

const WALL_START = Date.UTC(2026, 0, 1)
/** Timers fire up to this much late, as in an event loop. */
const LATENESS_MS = 1

/**
 * The clock and event loop of one simulated process. While it is frozen, it runs nothing. Afterwards it runs overdue
 * timers first and then received packets, as libuv does.
 */
export class Process implements Clock {
  readonly #scheduler: Scheduler
  readonly #random: Random
  readonly #startMs: number
  #wallOffsetMs = 0
  #alive = true
  #frozen: { timers: (() => void)[]; arrivals: (() => void)[] } | undefined

  constructor(scheduler: Scheduler, random: Random) {
    this.#scheduler = scheduler
    this.#random = random
    this.#startMs = scheduler.now - random.next() * 1e6
  }

  get alive(): boolean {
    return this.#alive
  }

  get frozen(): boolean {
    return this.#frozen !== undefined
  }

  now(): number {
    return WALL_START + this.#scheduler.now + this.#wallOffsetMs
  }

  monotonic(): number {
    return this.#scheduler.now - this.#startMs
  }

  after(ms: number, callback: () => void): Timer {
    let armed = true
    const fire = () => {
      if (!armed || !this.#alive) return
      if (this.#frozen !== undefined) return void this.#frozen.timers.push(fire)
      armed = false
      callback()
    }
    const disarm = this.#scheduler.after(ms + this.#random.next() * LATENESS_MS, fire)
    const cancel = () => {
      armed = false
      disarm()
    }
    return { cancel }
  }

  /** Runs the callback for an external event, such as a datagram or a connection, as soon as the process runs. */
  arrive(callback: () => void): void {
    if (!this.#alive) return
    if (this.#frozen !== undefined) this.#frozen.arrivals.push(() => this.arrive(callback))
    else callback()
  }

  /** Changes the wall clock only. */
  jump(ms: number): void {
    this.#wallOffsetMs += ms
  }

  /** As SIGSTOP does. */
  freeze(): void {
    this.#frozen ??= { timers: [], arrivals: [] }
  }

  thaw(): void {
    const { timers = [], arrivals = [] } = this.#frozen ?? {}
    this.#frozen = undefined
    for (const run of [...timers, ...arrivals]) run()
  }

  kill(): void {
    this.#alive = false
    this.#frozen = undefined
  }
}

import type { Clock, Random, Timer } from '../../src/ports/index.ts'
import type { Scheduler } from '../../src/testing/system/scheduler.ts'

const WALL_START = Date.UTC(2026, 0, 1)
/** Timers fire up to this much late, as in an event loop. */
const LATENESS_MS = 1
/** Readings of the clock stand for work. Beyond its quota, a slow process may stall at each of them. */
const QUOTA = { periodMs: 100, readings: 12, stallChance: 0.1 }
/** A CPU limit stops a process for the rest of a period. A garbage collection takes several periods. */
const STALLS_MS = [50, 95, 95, 95, 95, 195, 395, 995]
const MAX_STALL_MS = 2500

type Callback = () => void

interface ProcessOptions {
  /** Is called at the end of each stall. */
  readonly onStall?: (ms: number) => void
  /** When its monotonic clock showed 0. Default: a random time. */
  readonly startMs?: number
  /** How far the wall clock of its machine is ahead. */
  readonly wallOffsetMs?: () => number
}

/**
 * The clock and event loop of one simulated process. While it is frozen or stalled, it runs nothing. Afterwards it runs
 * overdue timers first and then received packets, as libuv does.
 */
export class Process implements Clock {
  /** A slow process stalls when it has much to do, also within a callback. */
  isSlow = false
  readonly #scheduler: Scheduler
  readonly #random: Random
  readonly #onStall: ProcessOptions['onStall']
  readonly #startMs: number
  readonly #wallOffsetMs: () => number
  readonly #overdueTimers: Callback[] = []
  readonly #arrivals: Callback[] = []
  /** The rest of the present turn of the event loop. Undefined if the process has no backlog. */
  #turn: Callback[] | undefined
  #stall: { readonly endMs: number; readonly cancelEnd: Callback } | undefined
  #lastRunMs: number | undefined
  #period = { endMs: 0, readings: 0 }
  #worker: Process | undefined
  #alive = true
  #frozen = false

  constructor(scheduler: Scheduler, random: Random, { onStall, startMs, wallOffsetMs }: ProcessOptions = {}) {
    this.#scheduler = scheduler
    this.#random = random
    this.#onStall = onStall
    this.#wallOffsetMs = wallOffsetMs ?? (() => 0)
    this.#startMs = startMs ?? scheduler.now - random.next() * 1e6
  }

  get alive(): boolean {
    return this.#alive
  }

  get frozen(): boolean {
    return this.#frozen
  }

  /** A second thread. It freezes and ends with the process, but it has little to do, and so is never slow. */
  get worker(): Process {
    this.#worker ??= new Process(this.#scheduler, this.#random, {
      startMs: this.#startMs,
      wallOffsetMs: this.#wallOffsetMs,
    })
    return this.#worker
  }

  /** A callback cannot be interrupted. So after a stall begins, the rest of it runs ahead of the simulated time. */
  get #aheadMs(): number {
    return this.#stall === undefined ? 0 : this.#stall.endMs - this.#scheduler.now
  }

  now(): number {
    return WALL_START + this.#scheduler.now + this.#aheadMs + this.#wallOffsetMs()
  }

  monotonic(): number {
    const isRunning = this.#lastRunMs === this.#scheduler.now
    if (this.isSlow && isRunning) this.#work()
    return (this.#stall?.endMs ?? this.#scheduler.now) - this.#startMs
  }

  after(ms: number, callback: Callback): Timer {
    let armed = true
    const fire = () => armed && callback()
    const inMs = this.#aheadMs + ms + this.#random.next() * LATENESS_MS
    const disarm = this.#scheduler.after(inMs, () => this.#runOrQueue(fire, this.#overdueTimers))
    const cancel = () => {
      armed = false
      disarm()
    }
    return { cancel }
  }

  nextTurn(callback: Callback): void {
    this.#scheduler.after(this.#aheadMs, () => this.arrive(callback))
  }

  /** Runs the callback for an external event, such as a datagram or a connection, as soon as the process runs. */
  arrive(callback: Callback): void {
    this.#runOrQueue(callback, this.#arrivals)
  }

  /** As SIGSTOP does. */
  freeze(): void {
    this.#worker?.freeze()
    this.#frozen = true
    this.#turn ??= []
  }

  thaw(): void {
    if (!this.#frozen) return
    this.#worker?.thaw()
    this.#frozen = false
    this.#catchUp()
  }

  kill(): void {
    this.#worker?.kill()
    this.#alive = false
  }

  #runOrQueue(callback: Callback, queue: Callback[]): void {
    if (!this.#alive) return
    if (this.#turn === undefined) this.#run(callback)
    else queue.push(callback)
  }

  #run(callback: Callback): void {
    this.#lastRunMs = this.#scheduler.now
    callback()
  }

  /** Each callback is an event of its own, so that promises settle between them. */
  #catchUp(): void {
    if (!this.#alive || this.#frozen || this.#stall !== undefined) return
    if (!this.#turn?.length) this.#turn = [...this.#overdueTimers.splice(0), ...this.#arrivals.splice(0)]
    const next = this.#turn.shift()
    if (next === undefined) {
      this.#turn = undefined
      return
    }
    this.#scheduler.after(0, () => this.#catchUp())
    this.#run(next)
  }

  #work(): void {
    const nowMs = this.#scheduler.now + this.#aheadMs
    if (nowMs >= this.#period.endMs) this.#period = { endMs: nowMs + QUOTA.periodMs, readings: 0 }
    if (++this.#period.readings > QUOTA.readings && this.#random.next() < QUOTA.stallChance) this.#loseProcessor()
  }

  #loseProcessor(): void {
    const addedMs = STALLS_MS[Math.floor(this.#random.next() * STALLS_MS.length)]!
    this.stall(Math.min(MAX_STALL_MS, Math.round(this.#aheadMs) + addedMs))
  }

  /** This thread runs nothing for so long, and the worker goes on. */
  stall(ms: number): void {
    const { now } = this.#scheduler
    this.#stall?.cancelEnd()
    const cancelEnd = this.#scheduler.after(ms, () => {
      this.#stall = undefined
      this.#onStall?.(ms)
      this.#catchUp()
    })
    this.#stall = { endMs: now + ms, cancelEnd }
    this.#turn ??= []
  }
}

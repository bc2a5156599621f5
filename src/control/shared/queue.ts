import type { Clock, Logger, Random, Timer } from '../../ports/index.ts'

export interface WorkQueueOptions {
  readonly name: string
  readonly clock: Clock
  readonly log: Logger
  /** Processes one key. A rejection counts as `retry`. Two calls for the same key never overlap. */
  readonly handle: (key: string) => Promise<'done' | 'retry'>
  /** The number of keys processed at the same time. Default 1. */
  readonly workers?: number
  /** The delay after the n-th failure of a key in a row (n from 1), in milliseconds. */
  readonly backoffMs?: (failures: number) => number
  /** Shortens each delay by up to a half, so that the speakers of all nodes do not retry in step. */
  readonly random?: Random
}

/** No further key is started after this time in one turn of the event loop. */
const MAX_TURN_MS = 10

/** Starts at 5 ms and doubles, as upstream. The limit is 30 s, so that a repaired fault is noticed soon. */
function defaultBackoffMs(failures: number): number {
  return Math.min(30_000, 5 * 2 ** (failures - 1))
}

/**
 * A queue of keys to process. A key is in the queue at most once. A key added while it is processed is processed again
 * afterwards. A failed key returns after a delay, or at once if it is added again.
 *
 * Promises alone never return to the event loop. So a busy queue waits for its next turn: meanwhile the process
 * answers probes and reads further events, whose keys are merged.
 */
export class WorkQueue {
  readonly #options: WorkQueueOptions & Required<Pick<WorkQueueOptions, 'workers' | 'backoffMs'>>
  readonly #waiting = new Set<string>()
  readonly #running = new Set<string>()
  readonly #failures = new Map<string, number>()
  readonly #delayed = new Map<string, Timer>()
  #state: 'new' | 'running' | 'stopped' = 'new'
  /** When the first key was started in this turn of the event loop. */
  #turnStartMs: number | undefined
  #idle: (() => void)[] = []

  constructor(options: WorkQueueOptions) {
    this.#options = { workers: 1, backoffMs: defaultBackoffMs, ...options }
  }

  /** Keys added before the start wait for it. */
  start(): void {
    if (this.#state === 'new') this.#state = 'running'
    this.#dispatch()
  }

  add(key: string): void {
    if (this.#state === 'stopped') return
    this.#delayed.get(key)?.cancel()
    this.#delayed.delete(key)
    this.#waiting.add(key)
    this.#dispatch()
  }

  /** Adds the key after `ms` milliseconds, unless it is added earlier. */
  addAfter(key: string, ms: number): void {
    if (this.#state === 'stopped' || this.#waiting.has(key)) return
    this.#delayed.get(key)?.cancel()
    this.#delayed.set(
      key,
      this.#options.clock.after(ms, () => this.add(key)),
    )
  }

  isWaiting(key: string): boolean {
    return this.#waiting.has(key)
  }

  /** The number of waiting keys, without those delayed after a failure. */
  get depth(): number {
    return this.#waiting.size
  }

  /** Resolves when no key is waiting or processed. Does not wait for keys delayed after a failure. */
  async whenIdle(): Promise<void> {
    if (this.#waiting.size + this.#running.size === 0) return
    await new Promise<void>(resolve => this.#idle.push(resolve))
  }

  /** Drops the waiting keys. Resolves when the running ones are done. */
  async stop(): Promise<void> {
    this.#state = 'stopped'
    for (const timer of this.#delayed.values()) timer.cancel()
    this.#delayed.clear()
    this.#waiting.clear()
    this.#notifyIfIdle()
    await this.whenIdle()
  }

  #dispatch(): void {
    if (this.#state !== 'running') return
    for (const key of this.#waiting) {
      if (this.#running.size >= this.#options.workers) return
      if (this.#running.has(key)) continue
      if (this.#msInTurn() >= MAX_TURN_MS) return
      this.#waiting.delete(key)
      this.#running.add(key)
      void this.#handle(key)
    }
  }

  #msInTurn(): number {
    const { clock } = this.#options
    if (clock.nextTurn === undefined) return 0
    if (this.#turnStartMs !== undefined) return clock.monotonic() - this.#turnStartMs
    this.#turnStartMs = clock.monotonic()
    clock.nextTurn(() => this.#endTurn())
    return 0
  }

  #endTurn(): void {
    this.#turnStartMs = undefined
    this.#dispatch()
  }

  async #handle(key: string): Promise<void> {
    const outcome = await this.#attempt(key)
    this.#running.delete(key)
    const { log, name } = this.#options
    if (outcome === 'retry') this.#retry(key)
    else if (this.#failures.delete(key)) log.recovered({ op: 'queue', queue: name, key }, 'reconcile succeeded')
    this.#dispatch()
    this.#notifyIfIdle()
  }

  #notifyIfIdle(): void {
    if (this.#waiting.size + this.#running.size > 0) return
    for (const resolve of this.#idle.splice(0)) resolve()
  }

  async #attempt(key: string): Promise<'done' | 'retry'> {
    try {
      return await this.#options.handle(key)
    } catch (error) {
      this.#options.log.error({ op: 'queue', queue: this.#options.name, key, error, msg: 'reconcile failed' })
      return 'retry'
    }
  }

  #retry(key: string): void {
    const failures = (this.#failures.get(key) ?? 0) + 1
    this.#failures.set(key, failures)
    const { backoffMs, random } = this.#options
    this.addAfter(key, backoffMs(failures) * (1 - (random?.next() ?? 0) / 2))
  }
}

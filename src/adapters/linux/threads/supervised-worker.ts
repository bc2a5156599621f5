/** Runs a worker thread and restarts it when it dies. An eventfd wakes the thread, and a shared number ends it. */
import { type Transferable, Worker } from 'node:worker_threads'
import type { Clock, Logger, Timer } from '../../../ports/index.ts'
import { close, eventfd, write } from '../ffi.ts'
import { END, RUN, type Supervision } from './supervision.ts'

const FIRST_RESTART_MS = 100
const MAX_RESTART_MS = 10_000
/** After a thread has run this long, the next restart has the shortest delay again. */
const STABLE_MS = 30_000

export interface SupervisedWorkerOptions<From> {
  /** The file that the thread runs. */
  readonly url: URL
  readonly name: string
  /** `op` and name of the thread in log lines. */
  readonly op: string
  readonly title: string
  readonly log: Logger
  readonly clock: Clock
  /** Returns the `workerData` for the next start, and the objects to transfer. */
  readonly prepare: (supervision: Supervision) => { readonly data: object; readonly transfer?: Transferable[] }
  /** Called after each start. The new thread only knows its `workerData`. */
  readonly started: () => void
  readonly received: (message: From) => void
  /** Called after an unexpected end of the thread, when all its messages have arrived. */
  readonly died: () => void
}

export class SupervisedWorker<From, To> {
  readonly #options: SupervisedWorkerOptions<From>
  readonly #stop = new Int32Array(new SharedArrayBuffer(4))
  readonly #onExit = () => this.#end(END)
  #wakeFd = -1
  #worker: Worker | undefined
  #restarting: Timer | undefined
  #restartMs = FIRST_RESTART_MS
  #startedAt = 0

  constructor(options: SupervisedWorkerOptions<From>) {
    this.#options = options
  }

  get isRunning(): boolean {
    return this.#worker !== undefined
  }

  get isRestarting(): boolean {
    return this.#restarting !== undefined
  }

  /** Prepares everything. `run` starts the thread. @throws SystemError */
  open(): void {
    Atomics.store(this.#stop, 0, RUN)
    this.#wakeFd = eventfd()
    process.on('exit', this.#onExit)
  }

  /** Starts the thread, unless it is running, waiting for a restart, or not open. */
  run(): void {
    if (this.#wakeFd >= 0 && !this.isRunning && !this.isRestarting) this.#start()
  }

  /**
   * Wakes the thread only when all messages are queued: on the same processor, a real-time thread keeps this one from
   * posting the rest. Messages are dropped while the thread is not running. `started` sends it all that it needs.
   */
  post(...messages: To[]): void {
    if (this.#worker === undefined) return
    for (const message of messages) this.#worker.postMessage(message)
    this.#wake(messages.length)
  }

  /** Writes `how` into the shared number. Resolves when the thread has ended. */
  async stop(how = END): Promise<void> {
    const worker = this.#worker
    this.#worker = undefined
    this.#restarting?.cancel()
    this.#restarting = undefined
    if (worker !== undefined) {
      const exited = new Promise(resolve => worker.once('exit', resolve))
      this.#end(how)
      await exited
    }
    process.off('exit', this.#onExit)
    close(this.#wakeFd)
    this.#wakeFd = -1
  }

  #start(): void {
    const { url, name, clock, prepare, received, started } = this.#options
    const { data, transfer = [] } = prepare({ wakeFd: this.#wakeFd, stop: this.#stop })
    const worker = new Worker(url, { name, workerData: data, transferList: transfer })
    this.#worker = worker
    this.#restarting = undefined
    this.#startedAt = clock.monotonic()
    worker.on('message', (message: From) => received(message))
    worker.on('error', error => this.#logDeath(error))
    worker.on('exit', () => this.#restartLater(worker))
    started()
  }

  get #wasStable(): boolean {
    return this.#options.clock.monotonic() - this.#startedAt > STABLE_MS
  }

  #logDeath(error: unknown): void {
    const { log, op, title } = this.#options
    const text = error instanceof Error ? error.message : String(error)
    if (this.#wasStable) log.recovered({ op })
    log.error({ op, error: text, msg: `the ${title} died, restarting it` })
  }

  /** The delay doubles while the thread keeps dying. */
  #restartLater(worker: Worker): void {
    if (this.#worker !== worker) return
    this.#worker = undefined
    const { clock, died } = this.#options
    if (this.#wasStable) this.#restartMs = FIRST_RESTART_MS
    this.#restarting = clock.after(this.#restartMs, () => this.#start())
    this.#restartMs = Math.min(2 * this.#restartMs, MAX_RESTART_MS)
    died()
  }

  #end(how: number): void {
    Atomics.store(this.#stop, 0, how)
    this.#wake(1)
  }

  #wake(times: number): void {
    const count = new Uint8Array(BigUint64Array.of(BigInt(times)).buffer)
    write(this.#wakeFd, count, count.length)
  }
}

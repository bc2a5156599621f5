import type { HttpGet } from '../../control/speaker/forwarding/index.ts'
import type { Scheduler } from './scheduler.ts'

export type HealthAnswer = Awaited<ReturnType<HttpGet>>

const GO_ZERO_TIME = '0001-01-01T00:00:00Z'

/** kube-proxy on one node, and its rules in the kernel, which outlast it. */
export class KubeProxy {
  hasRules = false
  /** The latest time in which it was down or had not synced. */
  outage = { fromMs: 0, toMs: Number.POSITIVE_INFINITY }
  readonly #scheduler: Scheduler
  #listens = false
  /** Cancels the next step of a start. */
  #cancel: (() => void) | undefined

  constructor(scheduler: Scheduler) {
    this.#scheduler = scheduler
  }

  get isHealthy(): boolean {
    return this.outage.toMs <= this.#scheduler.now
  }

  get isStarting(): boolean {
    return this.#cancel !== undefined
  }

  /** The health port opens after half of the time, and the rules are written at its end. */
  start(ms: number): void {
    this.stop()
    if (ms === 0) this.#sync()
    else this.#cancel = this.#scheduler.after(ms / 2, () => this.#listen(ms / 2))
  }

  stop(): void {
    this.#cancel?.()
    this.#cancel = undefined
    this.#listens = false
    if (this.isHealthy) this.outage = { fromMs: this.#scheduler.now, toMs: Number.POSITIVE_INFINITY }
  }

  /** The answer of /healthz, which has status 200 before the first sync too. */
  answer(): HealthAnswer {
    if (!this.#listens) return { error: 'connection refused', code: 'ECONNREFUSED' }
    const lastUpdated = this.isHealthy ? '2026-01-01T00:00:00Z' : GO_ZERO_TIME
    return { status: 200, body: JSON.stringify({ lastUpdated, nodeEligible: true }) }
  }

  #listen(syncMs: number): void {
    this.#listens = true
    this.#cancel = this.#scheduler.after(syncMs, () => this.#sync())
  }

  #sync(): void {
    this.#cancel = undefined
    this.#listens = true
    this.hasRules = true
    this.outage = { ...this.outage, toMs: this.#scheduler.now }
  }
}

import { formatDuration } from '../../../core/config/index.ts'
import type { Service } from '../../../core/kubernetes/service.ts'
import { recordOf } from '../../../core/kubernetes/service-records.ts'
import { excerpt } from '../../../core/text/excerpt.ts'
import type { Clock, Logger, Timer } from '../../../ports/index.ts'
import { Alarm } from '../../shared/alarm.ts'

export interface GracePeriodOptions {
  readonly clock: Clock
  readonly log: Logger
  /** How long Services keep their addresses while there are no pools. Infinity: until there are pools again. */
  readonly noPoolsMs: number
  /** How long Services keep their addresses while their own pool is missing and others exist. */
  readonly returnMs: number
  /** Called when the grace period of a pool has ended. */
  readonly ended: () => void
  /** Called when the grace period of a Service from a backup has ended. */
  readonly endedFor: (key: string) => void
}

/**
 * Decides how long Services keep the addresses of a pool that is missing. It may return: GitOps tools, Helm hooks and
 * renames delete a pool and create it again, and an installation deletes or creates its pools one after another.
 *
 * Only changes of the pools start a period in which addresses are kept. Tenants can write the name of a pool on a
 * Service, and gain no time by it. A Service from a backup holds nothing while it waits, so it gets its own period.
 */
export class GracePeriods {
  readonly #options: GracePeriodOptions
  readonly #alarm: Alarm
  #pools: ReadonlySet<string> | undefined
  /** When each running period ends, by the name of the missing pool. */
  readonly #ends = new Map<string | typeof ANY_POOL, number>()
  /** The running periods of Services from a backup, by Service. */
  readonly #timers = new Map<string, Timer>()

  constructor(options: GracePeriodOptions) {
    this.#options = options
    this.#alarm = new Alarm(options.clock, () => {
      this.#expire()
      options.ended()
    })
  }

  /** To be called with the names of the pools in force. */
  setPools(names: readonly string[]): void {
    const { clock, log, noPoolsMs } = this.#options
    const before = this.#pools
    const pools = new Set(names)
    this.#pools = pools
    const end = clock.monotonic() + this.#periodMs
    if (before === undefined || (before.size === 0) !== (pools.size === 0)) {
      this.#ends.clear()
      this.#ends.set(ANY_POOL, end)
      if (pools.size === 0 && noPoolsMs > 0)
        log.warn({ event: 'noPools', msg: 'there are no address pools, Services keep their addresses' })
    }
    for (const name of before ?? []) if (!pools.has(name)) this.#ends.set(name, end)
    if (this.#periodMs === 0) this.#ends.clear()
    this.#setAlarm()
  }

  /** To be called when a Service from a backup has arrived before its pool. */
  startFor(key: string): void {
    const { clock, returnMs, endedFor } = this.#options
    if (returnMs === 0) return
    this.#timers.get(key)?.cancel()
    const timer = clock.after(returnMs, () => {
      this.#timers.delete(key)
      endedFor(key)
    })
    this.#timers.set(key, timer)
  }

  /** How long the Service waits for its pool, as the end of a sentence. Undefined if no period is running. */
  termOf(service: Service): string | undefined {
    const pool = recordOf(service, 'pool')
    const hasOwnPeriod = this.#timers.has(service.key) && service.ingress.length === 0 && this.#periodMs > 0
    if (!hasOwnPeriod && !this.#ends.has(ANY_POOL) && !this.#ends.has(pool ?? ANY_POOL)) return undefined
    const ms = this.#periodMs
    if (!this.#pools?.size) return Number.isFinite(ms) ? `for ${text(ms)} without pools` : 'until there are pools again'
    if (pool === undefined || this.#pools.has(pool)) return undefined
    return `for up to ${text(ms)}, in case pool ${excerpt(pool)} returns`
  }

  stop(): void {
    this.#alarm.set(undefined)
    for (const timer of this.#timers.values()) timer.cancel()
  }

  get #periodMs(): number {
    return this.#pools?.size ? this.#options.returnMs : this.#options.noPoolsMs
  }

  #expire(): void {
    const now = this.#options.clock.monotonic()
    for (const [pool, end] of this.#ends) if (end <= now) this.#ends.delete(pool)
    this.#setAlarm()
  }

  #setAlarm(): void {
    const next = Math.min(...this.#ends.values())
    this.#alarm.set(Number.isFinite(next) ? next : undefined)
  }
}

/** After a start, without pools and with the first ones, it is not known which pools are missing. */
const ANY_POOL = Symbol('any pool')

function text(ms: number): string {
  return formatDuration(BigInt(Math.round(ms)) * 1_000_000n)
}

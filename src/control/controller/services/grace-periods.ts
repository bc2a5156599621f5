import { formatDuration } from '../../../core/config/index.ts'
import type { Clock, Logger } from '../../../ports/index.ts'
import { Alarm } from '../../shared/alarm.ts'

export interface GracePeriodOptions {
  readonly clock: Clock
  readonly log: Logger
  /** How long Services keep their addresses while there are no pools. Infinity: until there are pools again. */
  readonly noPoolsMs: number
  /** How long Services keep their addresses after the first pools appeared, because others may follow. */
  readonly returnMs: number
  /** Called when a grace period has ended. */
  readonly ended: () => void
}

/**
 * Decides which Services keep an address that is in no pool. After a new installation of MetalLB or its CRDs there are
 * no pools at first, and then they appear one after the other. If only some pools are removed, there is no grace
 * period.
 */
export class GracePeriods {
  readonly #options: GracePeriodOptions
  readonly #alarm: Alarm
  #phase: 'no pools' | 'pools came' | 'over' = 'over'
  #pools: number | undefined
  /** Services whose pool was not among the first ones. */
  readonly #waiting = new Set<string>()

  constructor(options: GracePeriodOptions) {
    this.#options = options
    this.#alarm = new Alarm(options.clock, () => {
      this.#phase = 'over'
      options.ended()
    })
  }

  get withoutPools(): boolean {
    return this.#phase === 'no pools'
  }

  /** To be called with the number of pools in force. Returns whether they are the first ones. */
  setPoolCount(pools: number): boolean {
    const first = pools > 0 && (this.#pools === undefined || this.#phase === 'no pools')
    if (first) this.#begin('pools came', this.#options.returnMs)
    else if (pools === 0 && this.#pools !== 0) this.#begin('no pools', this.#options.noPoolsMs)
    this.#pools = pools
    return first
  }

  /** The Service shows an address that is not in the first pools. */
  wait(key: string): void {
    if (this.#phase === 'pools came') this.#waiting.add(key)
  }

  /** The Service has an address from a pool, or was deleted. */
  forget(key: string): void {
    this.#waiting.delete(key)
  }

  /** Why the Service keeps an address without a pool, as the end of a sentence. Undefined if it does not. */
  keepsAddress(key: string): string | undefined {
    const { noPoolsMs, returnMs } = this.#options
    if (this.#phase === 'no pools')
      return noPoolsMs === Number.POSITIVE_INFINITY
        ? 'until there are pools again'
        : `for ${text(noPoolsMs)} without pools`
    if (this.#phase === 'over' || !this.#waiting.has(key)) return undefined
    return `for ${text(returnMs)} after the first pools appeared, in case its own pool follows`
  }

  stop(): void {
    this.#alarm.set(undefined)
  }

  #begin(phase: 'no pools' | 'pools came', ms: number): void {
    const { clock, log } = this.#options
    this.#waiting.clear()
    this.#phase = ms === 0 ? 'over' : phase
    this.#alarm.set(ms === 0 || ms === Number.POSITIVE_INFINITY ? undefined : clock.monotonic() + ms)
    if (this.withoutPools)
      log.warn({ event: 'noPools', msg: 'there are no address pools, Services keep their addresses' })
  }
}

function text(ms: number): string {
  return formatDuration(BigInt(Math.round(ms)) * 1_000_000n)
}

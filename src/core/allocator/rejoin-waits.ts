import type { Address } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import type { Turns } from './space.ts'

/** How long a Service that lost a shared address takes no other: the edit may be undone, or reach the others. */
export const REJOIN_WAIT_MS = 15_000

/** What a Service had before it lost a shared address. */
export interface FormerAllocation {
  readonly addresses: readonly Address[]
  readonly pool: string
  /** The Service's status showed the addresses. Otherwise only its record names them, which a tenant can write. */
  readonly isProven: boolean
  /** The Service's turns on the addresses. Undefined if it lost them before this controller started. */
  readonly turns: Turns | undefined
}

export interface RejoinWait extends FormerAllocation {
  /** The Service holds no address meanwhile, so the pool does not count it. */
  readonly holdsNone: boolean
}

/** The Services that wait to share their last address again. Times are on the allocator's clock. */
export class RejoinWaits {
  readonly #now: () => number
  readonly #waits = new Map<string, RejoinWait>()
  /** An end outlasts its wait until the Service has an address again, so that one loss starts only one wait. */
  readonly #ends = new Map<string, number>()

  constructor(now: () => number) {
    this.#now = now
  }

  of(key: string): RejoinWait | undefined {
    return this.#waits.get(key)
  }

  /** Starts or continues the wait. Returns the milliseconds that are left, or 0 if the time is up. */
  wait(key: string, wait: RejoinWait): number {
    const now = this.#now()
    const end = this.#ends.get(key) ?? now + REJOIN_WAIT_MS
    if (end <= now) return 0
    this.#ends.set(key, end)
    this.#waits.set(key, wait)
    return end - now
  }

  /** With `mayWaitAgain`, the next loss starts a new wait. */
  end(key: string, mayWaitAgain: boolean): void {
    this.#waits.delete(key)
    if (mayWaitAgain) this.#ends.delete(key)
  }

  /** The number of other Services of the namespace that keep their place in the pool's quota while they wait. */
  placesKept(pool: string, { key, namespace }: Service): number {
    let count = 0
    for (const [other, wait] of this.#waits)
      if (wait.holdsNone && wait.pool === pool && other !== key && other.startsWith(`${namespace}/`)) count++
    return count
  }
}

/** Finds the lowest free rank without scanning all ranks. */
import { MergedIntervals } from './merged-intervals.ts'

/** A binary heap with the smallest number on top. */
class MinHeap {
  readonly #items: bigint[] = []

  get top(): bigint | undefined {
    return this.#items[0]
  }

  push(value: bigint): void {
    const items = this.#items
    let at = items.push(value) - 1
    while (at > 0) {
      const parent = (at - 1) >> 1
      if (items[parent]! <= value) break
      items[at] = items[parent]!
      at = parent
    }
    items[at] = value
  }

  pop(): void {
    const items = this.#items
    const last = items.pop()
    if (last === undefined || items.length === 0) return
    let at = 0
    for (;;) {
      let child = 2 * at + 1
      if (child >= items.length) break
      if (child + 1 < items.length && items[child + 1]! < items[child]!) child++
      if (items[child]! >= last) break
      items[at] = items[child]!
      at = child
    }
    items[at] = last
  }
}

/**
 * Finds the lowest rank from 0 to `size - 1` that is not blocked. Every rank below `#fresh` was blocked when it was
 * tried, so the lowest free one is the lowest released rank below `#fresh`, or else `#fresh` itself. Memory grows with
 * the number of assigned addresses, not with the size of the pool.
 */
export class FreeRanks {
  readonly #size: bigint
  readonly #blocked: (rank: bigint) => boolean
  readonly #never: MergedIntervals
  readonly #released = new MinHeap()
  readonly #queued = new Set<bigint>()
  #fresh = 0n

  /** `blocked` says whether a rank is in use or can never be assigned. The ranks in `never` are skipped in one step. */
  constructor(size: bigint, blocked: (rank: bigint) => boolean, never = new MergedIntervals([])) {
    this.#size = size
    this.#blocked = rank => never.endAt(rank) !== undefined || blocked(rank)
    this.#never = never
  }

  /** To be called when a rank is no longer blocked. */
  release(rank: bigint): void {
    if (rank >= this.#fresh || this.#queued.has(rank)) return
    this.#queued.add(rank)
    this.#released.push(rank)
  }

  /** The lowest free rank, which stays free. Amortised O(log n). */
  lowest(): bigint | undefined {
    for (let top = this.#released.top; top !== undefined; top = this.#released.top) {
      if (!this.#blocked(top)) return top
      this.#released.pop()
      this.#queued.delete(top)
    }
    while (this.#fresh < this.#size && this.#blocked(this.#fresh))
      this.#fresh = (this.#never.endAt(this.#fresh) ?? this.#fresh) + 1n
    return this.#fresh < this.#size ? this.#fresh : undefined
  }
}

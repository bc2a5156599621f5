interface Entry {
  readonly atMs: number
  readonly order: number
  /** Undefined after it has run or was cancelled. */
  run: (() => void) | undefined
}

/** The simulated time: a binary heap of pending callbacks, ordered by time, then by creation. */
export class Scheduler {
  #now = 0
  #order = 0
  #heap: Entry[] = []

  /** Milliseconds since the simulation began. */
  get now(): number {
    return this.#now
  }

  /** Schedules a callback. Returns a function that cancels it. */
  after(ms: number, run: () => void): () => void {
    const entry: Entry = { atMs: this.#now + Math.max(0, ms), order: this.#order++, run }
    this.#push(entry)
    return () => {
      entry.run = undefined
    }
  }

  /** Runs all callbacks up to this time. Promises do not settle in between. */
  runUntil(endMs: number): void {
    while (this.runNext(endMs));
  }

  /** Runs the next callback. If none is due up to this time, it advances to that and returns false. */
  runNext(endMs: number): boolean {
    for (let first = this.#heap[0]; first !== undefined && first.atMs <= endMs; first = this.#heap[0]) {
      this.#pop()
      const { run } = first
      if (run === undefined) continue
      first.run = undefined
      this.#now = first.atMs
      run()
      return true
    }
    this.#now = endMs
    return false
  }

  #push(entry: Entry): void {
    const heap = this.#heap
    let at = heap.push(entry) - 1
    while (at > 0) {
      const parent = (at - 1) >> 1
      if (!isBefore(entry, heap[parent]!)) break
      heap[at] = heap[parent]!
      at = parent
    }
    heap[at] = entry
  }

  #pop(): void {
    const heap = this.#heap
    const last = heap.pop()!
    if (heap.length === 0) return
    let at = 0
    for (;;) {
      let child = 2 * at + 1
      if (child >= heap.length) break
      if (child + 1 < heap.length && isBefore(heap[child + 1]!, heap[child]!)) child++
      if (!isBefore(heap[child]!, last)) break
      heap[at] = heap[child]!
      at = child
    }
    heap[at] = last
  }
}

const isBefore = (a: Entry, b: Entry) => a.atMs < b.atMs || (a.atMs === b.atMs && a.order < b.order)

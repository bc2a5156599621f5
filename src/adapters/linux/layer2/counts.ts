/** Copies the counts of the layer 2 thread into the metrics. */
import { type Counter, type Gauge, LAYER2_METRICS, type Metrics } from '../../../ports/index.ts'
import { MAX_ADDRESSES } from '../../../protocols/node-responder/index.ts'
import { COUNTERS, GRATUITOUS, RECEIVED, SENT } from '../../../protocols/responder/index.ts'

/** Series outlive the announcement, to show what a former owner did. But a large pool has ever new addresses. */
const MAX_FORMER_ADDRESSES = 1000

export class CountCollector {
  /** Shared with the worker. */
  readonly counts = new Uint32Array(new SharedArrayBuffer(4 * COUNTERS * MAX_ADDRESSES))
  /** The counts that are in the metrics already. */
  readonly #reported = new Uint32Array(COUNTERS * MAX_ADDRESSES)
  /** The addresses that have series, the one that was last counted at the end. */
  readonly #counted = new Set<string>()
  readonly #counters: Counter[] = []
  readonly #lastGratuitous: Gauge
  readonly #now: () => number

  /** `now` is in milliseconds since 1970. */
  constructor(metrics: Metrics, now: () => number) {
    this.#now = now
    this.#counters[RECEIVED] = metrics.counter(LAYER2_METRICS.requests)
    this.#counters[SENT] = metrics.counter(LAYER2_METRICS.responses)
    this.#counters[GRATUITOUS] = metrics.counter(LAYER2_METRICS.gratuitous)
    this.#lastGratuitous = metrics.gauge(LAYER2_METRICS.lastGratuitous)
  }

  /** Adds the counts since the last call; `texts` are the addresses by slot. A number may have overflowed once. */
  collect(texts: readonly string[]): void {
    // Most frames on a LAN are for other hosts and change no counter. One comparison then replaces the loop.
    const used = (counts: Uint32Array) => new Uint8Array(counts.buffer, 0, 4 * COUNTERS * texts.length)
    if (Buffer.compare(used(this.counts), used(this.#reported)) === 0) return
    for (let index = 0; index < COUNTERS * texts.length; index++) {
      const count = this.counts[index]!
      const reported = this.#reported[index]!
      if (count === reported) continue
      const ip = texts[Math.floor(index / COUNTERS)]!
      this.#counters[index % COUNTERS]!.inc({ ip }, (count - reported) >>> 0)
      if (index % COUNTERS === GRATUITOUS) this.#lastGratuitous.set(Math.floor(this.#now() / 1000), { ip })
      this.#reported[index] = count
      this.#counted.delete(ip)
      this.#counted.add(ip)
    }
    this.#removeOldSeries(texts)
  }

  #removeOldSeries(texts: readonly string[]): void {
    const limit = texts.length + MAX_FORMER_ADDRESSES
    if (this.#counted.size <= limit) return
    const current = new Set(texts)
    for (const ip of this.#counted) {
      if (current.has(ip)) continue
      for (const metric of [...this.#counters, this.#lastGratuitous]) metric.remove({ ip })
      this.#counted.delete(ip)
      if (this.#counted.size <= limit) return
    }
  }
}

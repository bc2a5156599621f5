/** Counts a peer's NOTIFICATIONs by code and subcode. */
import { type Counter, type Gauge, type MetricLabels, type Metrics, NATIVE_BGP_METRICS } from '../../../ports/index.ts'
import type { Direction, Notification } from '../../../protocols/bgp/index.ts'

/** A peer can send 65,536 different codes. Beyond this number they are counted together as `other`. */
const MAX_SERIES = 32

export class NotificationCounts {
  readonly #counter: Counter
  readonly #last: Gauge
  readonly #peer: MetricLabels
  readonly #shown = new Map<string, MetricLabels>()

  constructor(metrics: Metrics, peer: MetricLabels) {
    this.#peer = peer
    this.#counter = metrics.counter(NATIVE_BGP_METRICS.notifications)
    this.#last = metrics.gauge(NATIVE_BGP_METRICS.lastError)
  }

  count(direction: Direction, { code, subcode }: Notification): void {
    this.#last.set(code * 256 + subcode, this.#peer)
    const key = `${direction} ${code} ${subcode}`
    const isShown = this.#shown.has(key) || this.#shown.size < MAX_SERIES
    const [shownCode, shownSubcode] = isShown ? [String(code), String(subcode)] : ['other', 'other']
    const labels = { ...this.#peer, direction, code: shownCode, subcode: shownSubcode }
    this.#shown.set(isShown ? key : direction, labels)
    this.#counter.inc(labels)
  }

  /** Takes over the counters of another session with the same labels, which has ended. */
  inherit(other: NotificationCounts): void {
    for (const [key, labels] of other.#shown) this.#shown.set(key, labels)
  }

  remove(): void {
    this.#last.remove(this.#peer)
    for (const labels of this.#shown.values()) this.#counter.remove(labels)
    this.#shown.clear()
  }
}

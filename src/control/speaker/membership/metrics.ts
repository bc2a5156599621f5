import type { Subscribe } from '../../../core/collections/listeners.ts'
import {
  atNextEvent,
  type Clock,
  type Gauge,
  type Metrics,
  SPEAKER_METRICS,
  type Task,
  type Timer,
} from '../../../ports/index.ts'
import type { MemberlistMembership } from './memberlist.ts'

/** Exports the state of memberlist as metrics. */
export class MemberlistMetrics implements Task {
  readonly name = 'memberlist metrics'
  readonly #memberlist: Pick<MemberlistMembership, 'present' | 'health'>
  readonly #clock: Clock
  readonly #onScrape: Subscribe | undefined
  readonly #members: Gauge
  readonly #health: Gauge
  #timer: Timer | undefined

  constructor(
    memberlist: Pick<MemberlistMembership, 'present' | 'health'>,
    metrics: Metrics,
    clock: Clock,
    onScrape?: Subscribe,
  ) {
    this.#memberlist = memberlist
    this.#clock = clock
    this.#onScrape = onScrape
    this.#members = metrics.gauge(SPEAKER_METRICS.members)
    this.#health = metrics.gauge(SPEAKER_METRICS.healthScore)
  }

  start(): void {
    const members = [...this.#memberlist.present().values()]
    const suspect = members.filter(member => member.suspect).length
    this.#members.set(members.length - suspect, { state: 'alive' })
    this.#members.set(suspect, { state: 'suspect' })
    this.#health.set(this.#memberlist.health)
    this.#timer = atNextEvent(this.#onScrape, this.#clock, () => this.start())
  }

  stop(): void {
    this.#timer?.cancel()
  }
}

import { type Gauge, type Metrics, SPEAKER_METRICS } from '../../../ports/index.ts'
import type { Outcomes } from './unannounced.ts'

/** The gauge `metallb_speaker_services_off_network`: Services that are announced with the warning `ownerOffNetwork`. */
export class OffNetwork {
  readonly #gauge: Gauge
  readonly #services = new Set<string>()

  constructor(metrics: Metrics) {
    this.#gauge = metrics.gauge(SPEAKER_METRICS.offNetwork)
    this.#gauge.set(0)
  }

  show(service: string, outcomes: Outcomes): void {
    const isOff = outcomes.some(
      ([, outcome]) => 'addresses' in outcome && outcome.warnings?.some(({ code }) => code === 'ownerOffNetwork'),
    )
    if (isOff === this.#services.has(service)) return
    if (isOff) this.#services.add(service)
    else this.#services.delete(service)
    this.#gauge.set(this.#services.size)
  }
}

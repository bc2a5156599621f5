import type { AllocationCondition } from '../../../core/allocator/index.ts'
import { CONTROLLER_METRICS, type Gauge, type Metrics } from '../../../ports/index.ts'

/** The gauge of LoadBalancer Services without an address. Its label `reason` is that of the Service's condition. */
export class PendingServices {
  readonly #gauge: Gauge
  /** By Service. */
  readonly #reasons = new Map<string, string>()

  constructor(metrics: Metrics) {
    this.#gauge = metrics.gauge(CONTROLLER_METRICS.pending)
  }

  show(service: string, condition: AllocationCondition | undefined): void {
    this.forget(service)
    if (condition === undefined || condition.allocated) return
    this.#reasons.set(service, condition.reason)
    this.#gauge.set(1, { service, reason: condition.reason })
  }

  forget(service: string): void {
    const reason = this.#reasons.get(service)
    if (reason !== undefined) this.#gauge.remove({ service, reason })
    this.#reasons.delete(service)
  }

  clear(): void {
    for (const service of this.#reasons.keys()) this.forget(service)
  }
}

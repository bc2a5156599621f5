import type { PoolUsage } from '../../../core/allocator/index.ts'
import { CONTROLLER_METRICS, type MetricDescription, type Metrics } from '../../../ports/index.ts'

/** All are gauges, whatever their names suggest. There is one series for each pool in force. */
const GAUGES: readonly [metric: MetricDescription<'gauge'>, value: (usage: PoolUsage) => bigint | number][] = [
  [CONTROLLER_METRICS.addresses, usage => usage.total],
  [CONTROLLER_METRICS.ipv4Addresses, usage => usage.capacity.ipv4],
  [CONTROLLER_METRICS.ipv6Addresses, usage => usage.capacity.ipv6],
  [CONTROLLER_METRICS.inUse, inUse],
  [CONTROLLER_METRICS.ipv4InUse, usage => usage.assigned.ipv4],
  [CONTROLLER_METRICS.ipv6InUse, usage => usage.assigned.ipv6],
  [CONTROLLER_METRICS.services, usage => usage.services],
  [CONTROLLER_METRICS.autoAssign, usage => Number(usage.autoAssign)],
]

function inUse({ assigned }: PoolUsage): bigint {
  return assigned.ipv4 + assigned.ipv6
}

/** The `metallb_allocator_*` series. */
export class PoolGauges {
  readonly #gauges

  constructor(metrics: Metrics) {
    this.#gauges = GAUGES.map(([metric, value]) => ({ gauge: metrics.gauge(metric), value }))
  }

  /** Without usage, the pool's series are removed. */
  show(pool: string, usage: PoolUsage | undefined): void {
    for (const { gauge, value } of this.#gauges) {
      if (usage === undefined) gauge.remove({ pool })
      else gauge.set(Number(value(usage)), { pool })
    }
  }
}

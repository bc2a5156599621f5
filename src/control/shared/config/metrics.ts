/** Metrics of updates and of the configuration. */
import { CONFIG_METRICS, type Counter, type Gauge, type Metrics } from '../../../ports/index.ts'

export interface ClientMetrics {
  /** Incremented at the start of every reconcile of configuration, node and single service. */
  readonly updates: Counter
  /** Incremented when a handler answers `error` or `error, no retry`. */
  readonly updateErrors: Counter
  readonly configLoaded: Gauge
  readonly configStale: Gauge
}

export function clientMetrics(metrics: Metrics): ClientMetrics {
  return {
    updates: metrics.counter(CONFIG_METRICS.updates),
    updateErrors: metrics.counter(CONFIG_METRICS.updateErrors),
    configLoaded: metrics.gauge(CONFIG_METRICS.loaded),
    configStale: metrics.gauge(CONFIG_METRICS.stale),
  }
}

/** Unix time of the last valid and of the last invalid configuration. 0: never. */
export interface OutcomeTimes {
  readonly success: Gauge
  readonly error: Gauge
}

export function outcomeTimes(metrics: Metrics): OutcomeTimes {
  const success = metrics.gauge(CONFIG_METRICS.lastSuccess)
  const error = metrics.gauge(CONFIG_METRICS.lastError)
  success.set(0)
  error.set(0)
  return { success, error }
}

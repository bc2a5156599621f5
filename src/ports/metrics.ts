/** Prometheus series. `metric-table.ts` describes them. */
export type MetricLabels = Readonly<Record<string, string>>

export interface MetricDescription<Type = 'gauge' | 'counter'> {
  /** Keeps a gauge of the table from being registered as a counter, and the reverse. */
  readonly type?: Type
  readonly name: string
  readonly help: string
  readonly labels?: readonly string[]
}

export interface Gauge {
  set(value: number, labels?: MetricLabels): void
  /** Removes the series. No effect if there is none. */
  remove(labels: MetricLabels): void
}

export interface Counter {
  inc(labels?: MetricLabels, by?: number): void
  /** Removes the series. No effect if there is none. */
  remove(labels: MetricLabels): void
}

export interface Histogram {
  observe(value: number, labels?: MetricLabels): void
}

/** A second call with the same name returns the same metric. */
export interface Metrics {
  gauge(description: MetricDescription<'gauge'>): Gauge
  counter(description: MetricDescription<'counter'>): Counter
  histogram(description: MetricDescription & { buckets: readonly number[] }): Histogram
}

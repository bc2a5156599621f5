/** Shows our BGP and BFD metrics under the names of frr-k8s too. */
import type { Counter, Gauge, MetricDescription, MetricLabels, Metrics } from '../../../ports/index.ts'

/** `metallb_bgp_session_up{peer="192.0.2.1:179"}` is also `frrk8s_bgp_session_up{peer="192.0.2.1"}`, and so on. */
export function withFrrK8sNames(metrics: Metrics): Metrics {
  const gauges = new Map<string, DoubleGauge>()
  return {
    histogram: description => metrics.histogram(description),
    gauge: description => gauges.getOrInsertComputed(description.name, () => new DoubleGauge(metrics, description)),
    counter(description): Counter {
      const [ours, theirs] = [metrics.counter(description), metrics.counter(frrK8s(description))]
      return {
        inc(labels = {}, by = 1) {
          ours.inc(labels, by)
          theirs.inc(withoutPort(description, labels), by)
        },
        remove(labels) {
          ours.remove(labels)
          theirs.remove(withoutPort(description, labels))
        },
      }
    },
  }
}

/** frr-k8s has no port in its labels. Two sessions with one router can share labels there and are combined. */
class DoubleGauge implements Gauge {
  readonly #name: MetricDescription
  readonly #ours: Gauge
  readonly #theirs: Gauge
  /** Our values, by the labels of frr-k8s and then by ours. */
  readonly #values = new Map<string, Map<string, number>>()

  constructor(metrics: Metrics, description: MetricDescription<'gauge'>) {
    this.#name = description
    this.#ours = metrics.gauge(description)
    this.#theirs = metrics.gauge(frrK8s(description))
  }

  set(value: number, labels: MetricLabels = {}): void {
    this.#ours.set(value, labels)
    this.#show(labels, value)
  }

  remove(labels: MetricLabels): void {
    this.#ours.remove(labels)
    this.#show(labels, undefined)
  }

  #show(labels: MetricLabels, value: number | undefined): void {
    const theirs = withoutPort(this.#name, labels)
    const key = JSON.stringify(theirs)
    const values = this.#values.getOrInsert(key, new Map())
    if (value === undefined) values.delete(JSON.stringify(labels))
    else values.set(JSON.stringify(labels), value)
    if (values.size === 0) {
      this.#values.delete(key)
      this.#theirs.remove(theirs)
      return
    }
    this.#theirs.set(together(this.#name, [...values.values()]), theirs)
  }
}

/** Combined sessions are up only if all are up, so that an alert shows the worst. Counts are added. */
function together({ name }: MetricDescription, values: readonly number[]): number {
  if (!/_(up|seconds|code)$/.test(name)) return values.reduce((sum, value) => sum + value, 0)
  return name.endsWith('_up') ? Math.min(...values) : Math.max(...values)
}

function frrK8s<Type>(description: MetricDescription<Type>): MetricDescription<Type> {
  return { ...description, name: description.name.replace(/^metallb_/, 'frrk8s_') }
}

/** BFD has no port in its labels. */
function withoutPort({ name }: MetricDescription, labels: MetricLabels): MetricLabels {
  const { peer } = labels
  return peer === undefined || !/^metallb_bgp_/.test(name) ? labels : { ...labels, peer: peer.replace(/:\d+$/, '') }
}

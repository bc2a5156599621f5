/** The metrics of BGP sessions: upstream's names, and some of ours. */
import type { Peer } from '../../../core/config/index.ts'
import {
  BGP_METRICS,
  type Counter,
  type Gauge,
  type MetricDescription,
  type MetricLabels,
  type Metrics,
  NATIVE_BGP_METRICS,
} from '../../../ports/index.ts'
import { type SessionStatus, totalMessages } from '../../../protocols/bgp/index.ts'
import { NotificationCounts } from './notification-counts.ts'
import { peerLabel } from './settings.ts'

type Counted = Pick<SessionStatus, 'sent' | 'received' | 'malformedUpdates'>

/** A function, so that bundles without native BGP leave its metrics out. */
const counted = (): [metric: MetricDescription<'counter'>, count: (status: Counted) => number][] => [
  [BGP_METRICS.updatesSent, ({ sent }) => sent.update],
  [BGP_METRICS.updatesReceived, ({ received }) => received.update],
  [BGP_METRICS.opensSent, ({ sent }) => sent.open],
  [BGP_METRICS.opensReceived, ({ received }) => received.open],
  [BGP_METRICS.notificationsSent, ({ sent }) => sent.notification],
  [BGP_METRICS.keepalivesSent, ({ sent }) => sent.keepalive],
  [BGP_METRICS.keepalivesReceived, ({ received }) => received.keepalive],
  [BGP_METRICS.routeRefreshSent, ({ sent }) => sent['route refresh']],
  [BGP_METRICS.totalSent, ({ sent }) => totalMessages(sent)],
  [BGP_METRICS.totalReceived, ({ received }) => totalMessages(received)],
  [NATIVE_BGP_METRICS.malformedUpdates, ({ malformedUpdates }) => malformedUpdates],
]

const STATES = ['idle', 'connect', 'active', 'open sent', 'open confirm', 'established'] as const

type Current = Pick<SessionStatus, 'state' | 'advertised' | 'desired' | 'prefixesReceived'>

/** Sessions by their labels. Two sessions with one router, from different source addresses, have the same labels. */
export type Sharers = Map<string, Set<SessionMetrics>>

/** The metrics of one session, or of all sessions with the same labels. */
export class SessionMetrics {
  readonly notifications: NotificationCounts
  readonly #labels: MetricLabels
  readonly #sharers: Sharers
  readonly #key: string
  readonly #up: Gauge
  readonly #state: Gauge
  readonly #announced: Gauge
  readonly #pending: Gauge
  readonly #prefixesReceived: Gauge
  readonly #since: Gauge
  readonly #flaps: Counter
  readonly #counters: { readonly counter: Counter; readonly count: (status: Counted) => number; current: number }[]
  #current: Current = { state: 'idle', advertised: 0, desired: 0, prefixesReceived: 0 }

  constructor(metrics: Metrics, peer: Peer, sharers: Sharers = new Map()) {
    this.#labels = { peer: peerLabel(peer), ...(peer.vrf && { vrf: peer.vrf }) }
    this.#up = metrics.gauge(BGP_METRICS.up)
    this.#state = metrics.gauge(NATIVE_BGP_METRICS.state)
    this.#announced = metrics.gauge(BGP_METRICS.announced)
    this.#pending = metrics.gauge(NATIVE_BGP_METRICS.pending)
    this.#prefixesReceived = metrics.gauge(NATIVE_BGP_METRICS.received)
    this.#since = metrics.gauge(NATIVE_BGP_METRICS.established)
    this.notifications = new NotificationCounts(metrics, this.#labels)
    this.#flaps = metrics.counter(NATIVE_BGP_METRICS.flaps)
    this.#counters = counted().map(([metric, count]) => ({ counter: metrics.counter(metric), count, current: 0 }))
    // Prometheus sees no increase in a series that begins with 1.
    this.#flaps.inc(this.#labels, 0)
    for (const { counter } of this.#counters) counter.inc(this.#labels, 0)
    this.#sharers = sharers
    this.#key = Object.values(this.#labels).join(' ')
    sharers.set(this.#key, (sharers.get(this.#key) ?? new Set()).add(this))
    this.#showAll()
  }

  show(status: SessionStatus): void {
    const { state, advertised, desired, prefixesReceived } = status
    this.#current = { state, advertised, desired, prefixesReceived }
    this.#showAll()
    for (const one of this.#counters) {
      const now = one.count(status)
      if (now > one.current) one.counter.inc(this.#labels, now - one.current)
      one.current = now
    }
  }

  /** `nowMs` is on the wall clock. */
  established(nowMs: number): void {
    this.#since.set(Math.floor(nowMs / 1000), this.#labels)
  }

  flapped(): void {
    this.#since.remove(this.#labels)
    this.#flaps.inc(this.#labels)
  }

  /** Removes the metrics when the last session with these labels ends. */
  remove(): void {
    const sharing = this.#sharers.get(this.#key)
    sharing?.delete(this)
    const [other] = sharing ?? []
    if (other !== undefined) {
      other.notifications.inherit(this.notifications)
      other.#showAll()
      return
    }
    this.notifications.remove()
    this.#sharers.delete(this.#key)
    const counters = this.#counters.map(({ counter }) => counter)
    const gauges = [this.#up, this.#announced, this.#pending, this.#prefixesReceived, this.#since]
    for (const one of [...gauges, this.#flaps, ...counters]) one.remove(this.#labels)
    for (const state of STATES) this.#state.remove({ ...this.#labels, state })
  }

  /** Up only if all sessions with these labels are up, so that an alert shows the worst. */
  #showAll(): void {
    const current = [...(this.#sharers.get(this.#key) ?? [])].map(one => one.#current)
    const sum = (field: Exclude<keyof Current, 'state'>) => current.reduce((total, one) => total + one[field], 0)
    const countIn = (state: Current['state']) => current.filter(one => one.state === state).length
    this.#up.set(countIn('established') === current.length ? 1 : 0, this.#labels)
    this.#announced.set(sum('advertised'), this.#labels)
    this.#pending.set(sum('desired'), this.#labels)
    this.#prefixesReceived.set(sum('prefixesReceived'), this.#labels)
    for (const state of STATES) this.#state.set(countIn(state), { ...this.#labels, state })
  }
}

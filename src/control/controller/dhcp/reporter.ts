/** Events, log lines and metrics about DHCP leases. */
import { type ServiceResource, services } from '../../../api/index.ts'
import type { Pool } from '../../../core/config/index.ts'
import { type Binding, type DhcpLease, overdueAt, overdueText } from '../../../core/dhcp/index.ts'
import { formatAddress } from '../../../core/ip/index.ts'
import {
  type Clock,
  type Counter,
  DHCP_LEASE_METRICS,
  type EventRecorder,
  eventTarget,
  type Gauge,
  type Logger,
  type Metrics,
} from '../../../ports/index.ts'

export interface LeaseReporterOptions {
  readonly recorder: EventRecorder
  readonly metrics: Metrics
  readonly clock: Clock
  readonly log: Logger
}

const STATES = ['bound', 'overdue', 'pending'] as const
/** After an outage of the API server, speakers first have to store their renewals. */
const QUIET_MS = 10_000
/** Kubernetes deletes events after an hour. */
const REPEAT_MS = 30 * 60_000

export class LeaseReporter {
  readonly #options: LeaseReporterOptions
  readonly #count: Gauge
  readonly #nextExpiry: Gauge
  readonly #lost: Counter
  readonly #quietUntil: number
  /** By overdue lease: when the last warning was given. */
  #warned = new Map<string, number>()
  /** The pools that have series. */
  #pools: readonly string[] = []

  constructor(options: LeaseReporterOptions) {
    const { metrics, clock } = options
    this.#options = options
    this.#count = metrics.gauge(DHCP_LEASE_METRICS.leases)
    this.#nextExpiry = metrics.gauge(DHCP_LEASE_METRICS.nextExpiry)
    this.#lost = metrics.counter(DHCP_LEASE_METRICS.lost)
    this.#quietUntil = clock.monotonic() + QUIET_MS
  }

  lost(lease: DhcpLease, message: string, users: readonly ServiceResource[]): void {
    this.#lost.inc({ pool: lease.pool })
    this.#tell(lease, users, 'Warning', 'DHCPLeaseLost', message)
  }

  /** Reports the state of all leases. Returns when the next one becomes overdue. `bindings` have monotonic times. */
  report(
    all: Iterable<DhcpLease>,
    bindings: ReadonlyMap<string, Binding>,
    pools: readonly Pool[],
    usersOf: (lease: DhcpLease) => ServiceResource[],
  ): number {
    const now = this.#options.clock.monotonic()
    const leases = [...all].filter(({ release }) => !release)
    const before = this.#warned
    let next = Number.POSITIVE_INFINITY
    this.#warned = new Map()
    for (const lease of leases) {
      const { name, binding, problem } = lease
      if (binding === undefined) continue
      // A speaker may have followed the lease for longer than this process has.
      const overdueMs = problem?.reason === 'NotRenewed' ? now : overdueAt(bindings.get(name)!)
      const warnAt = Math.max(overdueMs, this.#quietUntil)
      if (now >= warnAt) {
        const last = before.get(name)
        const isDue = last === undefined || now - last >= REPEAT_MS
        if (isDue) this.#tell(lease, usersOf(lease), 'Warning', 'DHCPLeaseExpiring', overdueText(binding))
        this.#warned.set(name, isDue ? now : last)
        continue
      }
      next = Math.min(next, warnAt)
      if (!before.has(name)) continue
      const message = `the DHCP lease of ${formatAddress(binding.address)} was renewed`
      this.#tell(lease, usersOf(lease), 'Normal', 'DHCPLeaseRenewed', message)
    }
    this.#measure(leases, pools)
    return next
  }

  /** Removes the gauges, which only the leader exports. */
  clear(): void {
    for (const pool of this.#pools) {
      for (const state of STATES) this.#count.remove({ pool, state })
      this.#nextExpiry.remove({ pool })
    }
  }

  #measure(leases: readonly DhcpLease[], pools: readonly Pool[]): void {
    this.clear()
    this.#pools = pools.filter(({ dhcp }) => dhcp !== undefined).map(({ name }) => name)
    for (const pool of this.#pools) {
      const own = leases.filter(lease => lease.pool === pool)
      for (const state of STATES)
        this.#count.set(own.filter(lease => this.#stateOf(lease) === state).length, { pool, state })
      const ends = own.flatMap(({ binding }) => binding?.expiresAt ?? [])
      if (ends.length > 0) this.#nextExpiry.set(ends.reduce((a, b) => Math.min(a, b)) / 1000, { pool })
    }
  }

  #stateOf({ name, binding }: DhcpLease): (typeof STATES)[number] {
    if (binding === undefined) return 'pending'
    return this.#warned.has(name) ? 'overdue' : 'bound'
  }

  #tell(lease: DhcpLease, users: readonly ServiceResource[], type: 'Normal' | 'Warning', reason: string, msg: string) {
    const { recorder, log } = this.#options
    log[type === 'Warning' ? 'warn' : 'info']({ event: reason, lease: lease.name, service: lease.service, msg })
    for (const { metadata } of users) recorder.event(eventTarget(services, metadata), type, reason, msg)
  }
}

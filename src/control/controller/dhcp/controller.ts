/** Keeps the DHCPLeases and the allocator in agreement, for one term of leadership. */
import { type DHCPLeaseResource, parseDhcpLease, type ServiceResource } from '../../../api/index.ts'
import type { Allocator } from '../../../core/allocator/index.ts'
import { Subscriptions } from '../../../core/collections/listeners.ts'
import {
  type Binding,
  type DhcpLease,
  isSameRenewal,
  type KnownLease,
  knownLeaseOf,
  LeaseGrants,
  leaseChanges,
  withRenewalAt,
} from '../../../core/dhcp/index.ts'
import type { Hash } from '../../../core/election/index.ts'
import { type Address, formatAddress } from '../../../core/ip/index.ts'
import { refOf } from '../../../core/kubernetes/object.ts'
import type { Change, Informer } from '../../../ports/index.ts'
import { Alarm } from '../../shared/alarm.ts'
import { LeaseReporter, type LeaseReporterOptions } from './reporter.ts'
import { LeaseWriter, type LeaseWriterOptions } from './writer.ts'

/** What is needed of the `ServiceController`. */
export interface Allocation {
  readonly allocator: Allocator
  /** Whether the allocator knows every address in use. */
  readonly isKnown: boolean
  onDecision(listener: (key: string) => void): () => void
  onUsage(listener: () => void): () => void
  requeue(key: string): void
}

export interface LeaseControllerOptions extends LeaseReporterOptions, LeaseWriterOptions {
  readonly allocation: Allocation
  readonly leases: Informer<DHCPLeaseResource>
  readonly services: Informer<ServiceResource>
  readonly hash: Hash
}

/** Changes within this time are handled together, because each pass reads all leases. */
const BATCH_MS = 25
/** Speakers report an expiry and confirm a release. Without them the controller goes on after this time. */
const GRACE_MS = 30_000
/** Warnings about overdue leases are repeated, also if nothing changes. */
const MAX_SLEEP_MS = 60_000

export class LeaseController {
  readonly #options: LeaseControllerOptions
  readonly #reporter: LeaseReporter
  readonly #writer: LeaseWriter
  readonly #alarm: Alarm
  readonly #leases = new Map<string, DhcpLease>()
  /** By lease: its binding in monotonic time, counted from when this process first saw it. */
  readonly #bindings = new Map<string, Binding>()
  /** By lease: when this process first saw that it is to be released. */
  readonly #releasingSince = new Map<string, number>()
  /** Services whose lease has changed, and on which the allocator has not decided since. */
  readonly #undecided = new Set<string>()
  /** By lease: what the allocator was told. Undefined before the first time. */
  #told: Map<string, KnownLease> | undefined
  /** The allocator that was told. A restore of etcd replaces it within a term. */
  #allocator: Allocator | undefined
  #isPassDue = false
  readonly #subscriptions = new Subscriptions()

  constructor(options: LeaseControllerOptions) {
    this.#options = options
    this.#reporter = new LeaseReporter(options)
    this.#writer = new LeaseWriter(options)
    this.#alarm = new Alarm(options.clock, () => this.#pass())
  }

  start(): void {
    const { leases, services, allocation } = this.#options
    this.#subscriptions.add(
      leases.subscribe(change => this.#leaseChanged(change)),
      services.subscribe(() => this.#passSoon()),
      allocation.onDecision(key => this.#decided(key)),
      allocation.onUsage(() => this.#passSoon()),
    )
    void leases.whenSynced().then(() => this.#passSoon())
  }

  async stop(): Promise<void> {
    this.#subscriptions.end()
    this.#isPassDue = true // keeps the alarm from being set again
    this.#alarm.set(undefined)
    this.#reporter.clear()
    await this.#writer.stop()
  }

  #leaseChanged({ kind, object }: Change<DHCPLeaseResource>): void {
    const lease = parseDhcpLease(object)
    const before = this.#leases.get(lease.name)
    if (kind === 'deleted') this.#leases.delete(lease.name)
    else this.#leases.set(lease.name, lease)
    if (kind === 'deleted' || lease.binding === undefined) this.#bindings.delete(lease.name)
    else if (!isSameRenewal(before?.binding, lease.binding))
      this.#bindings.set(lease.name, withRenewalAt(lease.binding, this.#options.clock.monotonic()))
    if (kind === 'deleted' || !lease.release) this.#releasingSince.delete(lease.name)
    else if (!before?.release) this.#releasingSince.set(lease.name, this.#options.clock.monotonic())
    if (before?.binding !== undefined && lease.binding === undefined && lease.problem !== undefined)
      this.#reporter.lost(lease, lease.problem.message, this.#usersOf(before))
    this.#writer.seen(lease.name)
    this.#passSoon()
  }

  /** Services that waited with this one may share its address now. If the pool is full, they may take another pool. */
  #decided(key: string): void {
    const { allocator } = this.#options.allocation
    const held = this.#undecided.delete(key) ? allocator.allocationOf(key) : undefined
    this.#passSoon()
    if (held === undefined) return
    const isFull = allocator.usage(held.pool)?.available.ipv4 === 0n
    for (const { service, pool, group, requested } of allocator.waiting.forGrants()) {
      const isSharer = group !== '' && [held.share.group, held.share.groupOfKey].includes(group)
      const isRival = held.addresses.some(({ value }) => value === requested?.value)
      if (pool === held.pool && (isFull || isSharer || isRival)) this.#options.allocation.requeue(service)
    }
  }

  #passSoon(): void {
    if (this.#isPassDue) return
    this.#isPassDue = true
    this.#alarm.set(this.#options.clock.monotonic() + BATCH_MS)
  }

  #pass(): void {
    const { leases, allocation, clock, hash } = this.#options
    this.#isPassDue = false
    if (!leases.synced || !allocation.isKnown) return
    const { allocator } = allocation
    const told = this.#tellAllocator()
    let shown: ReadonlySet<string | undefined> | undefined
    const changes = leaseChanges({
      leases: this.#leases,
      wishes: allocator.waiting.forGrants(),
      pools: allocator.pools,
      hash,
      isHeld: address => allocator.holdersOf(address).length > 0,
      isShown: address => {
        shown ??= this.#shownAddresses()
        return shown.has(formatAddress(address))
      },
      isUndecided: service => this.#undecided.has(service),
      isUsable: ({ name }) => told.get(name)?.address !== undefined,
    })
    const now = clock.monotonic()
    for (const [name, since] of this.#releasingSince) if (now >= since + GRACE_MS) changes.set(name, { kind: 'delete' })
    this.#writer.setChanges(changes)
    const reportAt = this.#reporter.report(this.#leases.values(), this.#bindings, allocator.pools, lease =>
      this.#usersOf(lease),
    )
    this.#sleepUntil(reportAt)
  }

  #sleepUntil(reportAt: number): void {
    const { clock } = this.#options
    if (this.#isPassDue || this.#leases.size === 0) return
    const now = clock.monotonic()
    const lapses = [...this.#leases.values()].map(lease => this.#lapseOf(lease))
    const deletions = [...this.#releasingSince.values()].map(since => since + GRACE_MS)
    const future = [reportAt, ...lapses, ...deletions].filter(time => time > now)
    const next = future.reduce((a, b) => Math.min(a, b), now + MAX_SLEEP_MS)
    this.#alarm.set(next)
  }

  /** Passes changed leases to the allocator, and has it decide again on the Services that they concern. */
  #tellAllocator(): ReadonlyMap<string, KnownLease> {
    const { allocation, services } = this.#options
    if (allocation.allocator !== this.#allocator) this.#told = undefined
    this.#allocator = allocation.allocator
    const before = this.#told
    const told = new Map([...this.#leases].map(([name, lease]) => [name, this.#forAllocator(lease)]))
    const changed = [...told, ...(before ?? [])].filter(([name]) => !isSame(before?.get(name), told.get(name)))
    this.#told = told
    if (before !== undefined && changed.length === 0) return told
    const unleased = allocation.allocator.setGrants(new LeaseGrants([...told.values()]))
    const concerned = new Set([...changed.map(([, { service }]) => service), ...unleased])
    const existing = [...concerned].filter(key => services.get(refOf(key)) !== undefined)
    for (const key of existing) this.#undecided.add(key)
    for (const key of existing) allocation.requeue(key)
    return told
  }

  #forAllocator(lease: DhcpLease): KnownLease {
    const known = knownLeaseOf(lease)
    const { service, address } = known
    if (address === undefined) return known
    if (this.#options.clock.monotonic() >= this.#lapseOf(lease))
      return {
        service,
        problem: `the lease of ${formatAddress(address)} has expired, and no speaker renews it`,
      }
    return this.#isStillHeld(lease, address) ? { service } : known
  }

  #lapseOf({ name }: DhcpLease): number {
    return (this.#bindings.get(name)?.expiresAt ?? Number.POSITIVE_INFINITY) + GRACE_MS
  }

  /** Whether the address is new in this lease, and a Service that had it by an earlier lease has yet to give it up. */
  #isStillHeld({ name }: DhcpLease, address: Address): boolean {
    if (this.#told?.get(name)?.address?.value === address.value) return false
    const holders = this.#options.allocation.allocator.holdersOf(address)
    if (this.#told !== undefined) return holders.length > 0
    const hasLost = (lease: DhcpLease) => lease.previous?.value === address.value && holders.includes(lease.service)
    return [...this.#leases.values()].some(hasLost)
  }

  #shownAddresses(): Set<string | undefined> {
    const ingresses = this.#options.services.list().flatMap(({ status }) => status?.loadBalancer?.ingress ?? [])
    return new Set(ingresses.map(({ ip }) => ip))
  }

  #usersOf({ binding, service }: DhcpLease): ServiceResource[] {
    const holders = binding === undefined ? [] : this.#options.allocation.allocator.holdersOf(binding.address)
    return (holders.length > 0 ? holders : [service]).flatMap(key => this.#options.services.get(refOf(key)) ?? [])
  }
}

function isSame(a: KnownLease | undefined, b: KnownLease | undefined): boolean {
  return a?.service === b?.service && a?.address?.value === b?.address?.value && a?.problem === b?.problem
}

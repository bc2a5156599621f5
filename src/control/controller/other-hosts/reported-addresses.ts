import { type ConfigurationStateResource, HOST_ADDRESSES_ANNOTATION, type ServiceResource } from '../../../api/index.ts'
import type { UsedRange } from '../../../core/allocator/index.ts'
import { formatAddress } from '../../../core/ip/index.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import { handlesClass } from '../../../core/kubernetes/service.ts'
import {
  type Change,
  type Clock,
  CONTROLLER_METRICS,
  type Gauge,
  type Informer,
  type MetricLabels,
  type Metrics,
  type Task,
  type Timer,
} from '../../../ports/index.ts'
import { type ClusterUse, hostRanges, rangeKey } from '../../shared/cluster-use/index.ts'

export interface ReportedAddressesOptions {
  readonly states: Informer<ConfigurationStateResource>
  readonly services: Pick<Informer<ServiceResource>, 'list'>
  readonly clusterUse: Pick<ClusterUse, 'setHosts' | 'ranges'>
  readonly namespace: string
  readonly lbClass: string
  readonly metrics: Metrics
  readonly clock: Clock
}

/**
 * An address counts for this long after its last report. A floating address is on no node while it moves, and a report
 * is deleted with its speaker's Pod. A Service that waits for an address would get it at once.
 */
export const RETENTION_MS = 120_000

interface Reported {
  used: UsedRange
  /** By the name of the ConfigurationState. */
  readonly reports: Map<string, UsedRange>
  expiry?: Timer
}

/** Collects the gateways and addresses of interfaces that speakers report, so that the allocator skips them. */
export class ReportedAddresses implements Task {
  readonly name = 'host addresses'
  readonly #options: ReportedAddressesOptions
  readonly #addresses = new Map<string, Reported>()
  /** The keys of the addresses in each ConfigurationState. */
  readonly #keys = new Map<string, readonly string[]>()
  readonly #assigned: Gauge
  #series: MetricLabels[] = []
  #unsubscribe = () => {}

  constructor(options: ReportedAddressesOptions) {
    this.#options = options
    this.#assigned = options.metrics.gauge(CONTROLLER_METRICS.hostAddressAssigned)
  }

  start(): void {
    this.#unsubscribe = this.#options.states.subscribe(change => this.#apply(change))
  }

  stop(): void {
    this.#unsubscribe()
    for (const { expiry } of this.#addresses.values()) expiry?.cancel()
  }

  /** Addresses in a Node's status are left out, because small clusters request them on purpose. */
  updateMetrics(): void {
    const { services, clusterUse, lbClass } = this.#options
    const hosts = clusterUse.ranges.filter(
      used => !used.reservedAs && this.#addresses.get(rangeKey(used))?.used === used,
    )
    const ips = new Set(hosts.map(({ range }) => formatAddress({ family: range.family, value: range.first })))
    for (const labels of this.#series) this.#assigned.remove(labels)
    this.#series = []
    for (const { metadata, spec = {}, status } of services.list())
      for (const { ip = '' } of status?.loadBalancer?.ingress ?? [])
        if (ips.has(ip) && handlesClass(spec, lbClass)) this.#series.push({ service: objectKey(metadata), ip })
    for (const labels of this.#series) this.#assigned.set(1, labels)
  }

  #apply(change: Change<ConfigurationStateResource>): void {
    const { name, namespace } = change.object.metadata
    if (namespace !== this.#options.namespace) return
    if (change.kind === 'updated' && reportOf(change.before) === reportOf(change.object)) return
    const before = this.#keys.get(name) ?? []
    const ranges = change.kind === 'deleted' ? [] : hostRanges([change.object])
    const after = ranges.map(rangeKey)
    if (after.length === 0) this.#keys.delete(name)
    else this.#keys.set(name, after)
    for (const key of before) this.#addresses.get(key)!.reports.delete(name)
    for (const used of ranges) this.#add(name, used)
    for (const key of new Set([...before, ...after])) this.#review(key)
  }

  #add(name: string, used: UsedRange): void {
    const known = this.#addresses.get(rangeKey(used))
    if (known !== undefined) known.reports.set(name, used)
    else {
      this.#addresses.set(rangeKey(used), { used, reports: new Map([[name, used]]) })
      this.#publish()
    }
  }

  #review(key: string): void {
    const address = this.#addresses.get(key)!
    const [first] = address.reports.values()
    address.expiry?.cancel()
    if (first === undefined)
      address.expiry = this.#options.clock.after(RETENTION_MS, () => {
        this.#addresses.delete(key)
        this.#publish()
      })
    // It has moved. An address that many nodes have keeps its text, or each restart of a speaker would change the pool.
    else if (address.reports.size === 1 && first.by !== address.used.by) {
      address.used = first
      this.#publish()
    }
  }

  #publish(): void {
    this.#options.clusterUse.setHosts(() => Array.from(this.#addresses.values(), ({ used }) => used))
  }
}

function reportOf({ metadata }: ConfigurationStateResource): string | undefined {
  return metadata.annotations?.[HOST_ADDRESSES_ANNOTATION]
}

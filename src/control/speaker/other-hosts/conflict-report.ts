import {
  type AddressConflict,
  formatAddressConflicts,
  type ServiceResource,
  services as serviceType,
} from '../../../api/index.ts'
import { refOf } from '../../../core/kubernetes/object.ts'
import {
  type EventRecorder,
  eventTarget,
  type Gauge,
  type Informer,
  LAYER2_METRICS,
  type Logger,
  type Metrics,
} from '../../../ports/index.ts'

export interface ConflictReportOptions {
  readonly node: string
  readonly services: Pick<Informer<ServiceResource>, 'get'>
  /** Gets the text of the annotation whenever it changes; undefined if there is no conflict. */
  readonly publish: (text: string | undefined) => void
  readonly recorder: EventRecorder
  readonly metrics: Metrics
  readonly log: Logger
}

/** The present conflicts, in events, log, metric and annotation. MACs can be made up, so an address has only one. */
export class ConflictReport {
  readonly #options: ConflictReportOptions
  readonly #gauge: Gauge
  readonly #conflicts = new Map<string, AddressConflict>()

  constructor(options: ConflictReportOptions) {
    this.#options = options
    this.#gauge = options.metrics.gauge(LAYER2_METRICS.addressConflict)
    this.#publish() // removes the report of the previous process
  }

  get(ip: string): AddressConflict | undefined {
    return this.#conflicts.get(ip)
  }

  /** No effect if the address has a conflict already. `holders` are the keys of its Services. */
  add({ ip, mac, interface: name }: AddressConflict, holders: readonly string[]): void {
    if (this.#conflicts.has(ip)) return
    const { node, services, recorder, log } = this.#options
    this.#conflicts.set(ip, { ip, mac, interface: name })
    this.#gauge.set(1, { ip, mac })
    this.#publish()
    const proxy = ip.includes(':') ? 'proxy NDP' : 'proxy ARP'
    const msg =
      `another host, ${mac}, answers for ${ip} on interface "${name}" of node "${node}": ` +
      `take the address out of the pool, or remove it from that host or its ${proxy}`
    log.warn({ event: 'addressInUse', ip, interface: name, senderMAC: mac, services: holders, msg })
    for (const { metadata } of holders.flatMap(key => services.get(refOf(key)) ?? []))
      recorder.event(eventTarget(serviceType, metadata), 'Warning', 'AddressInUse', msg)
  }

  remove(ip: string): void {
    const { mac } = this.#conflicts.get(ip) ?? {}
    if (mac === undefined) return
    this.#conflicts.delete(ip)
    this.#gauge.remove({ ip, mac })
    this.#publish()
    const msg = 'the other host no longer answers for the address, or this node no longer announces it'
    this.#options.log.info({ event: 'addressInUseEnded', ip, senderMAC: mac, msg })
  }

  #publish(): void {
    this.#options.publish(formatAddressConflicts([...this.#conflicts.values()]))
  }
}

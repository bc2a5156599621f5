import {
  type Admitted,
  type Announcement,
  type ClusterState,
  type Dependency,
  diffAnnouncement,
  INDEPENDENT,
  liveAddresses,
  type NotAnnounced,
  type Standby,
  type Step,
  sameAddresses,
} from '../../../core/announcement/index.ts'
import { type Address, formatAddress, sameAddress } from '../../../core/ip/index.ts'
import type { Service } from '../../../core/kubernetes/service.ts'
import type { Reason } from '../../../core/reasons/reason.ts'
import type { ClientsView } from '../../../speaker-api/index.ts'
import type { AnnouncePlanner, AnnounceProtocol, Role } from './protocol.ts'
import type { Report } from './report.ts'

export const DELETED: Reason = {
  code: 'serviceDeleted',
  message: 'the service was deleted, or is no longer a load balancer',
}
export const OTHER_CLASS: Reason = {
  code: 'otherLoadBalancerClass',
  message: 'the service is for another load balancer',
}

/** The last decisions of one protocol, by Service. */
interface Decided {
  readonly protocol: AnnounceProtocol
  readonly current: Map<string, Announcement>
  /** On which other nodes each decision depends. A decision that depends on none has no entry. */
  readonly dependencies: Map<string, Dependency>
}

/** What this node announces now, by protocol and Service. Performs the steps to what it should announce. */
export class Announcements {
  readonly #protocols: readonly Decided[]
  readonly #report: Report
  readonly #unreported = new Map<string, [Service, AnnounceProtocol, Step & { kind: 'start' | 'change' }][]>()
  /** The Services for which this node is the next in the election. */
  readonly #standby = new Map<string, Standby & { readonly service: Service }>()

  constructor(protocols: readonly AnnounceProtocol[], report: Report) {
    this.#protocols = protocols.map(protocol => ({ protocol, current: new Map(), dependencies: new Map() }))
    this.#report = report
  }

  /** Services that any protocol announces, or should announce and cannot. */
  keys(): Set<string> {
    return new Set(this.#protocols.flatMap(({ current }) => [...current.keys()]))
  }

  /** Services for which this node is the next in the election, and whose owner no longer keeps them. */
  orphans({ members, silentNodes }: ClusterState): string[] {
    const isOrphan = ({ owner, waitsOutPause }: Standby) =>
      members?.has(owner) === false && !(waitsOutPause && silentNodes?.has(owner))
    return [...this.#standby.keys()].filter(key => isOrphan(this.#standby.get(key)!))
  }

  /** Announces an orphan by layer 2, as it was decided while its owner lived. */
  takeOver(orphan: string): void {
    const { service, announcement } = this.#standby.get(orphan)!
    const { protocol, current } = this.#decidedBy('layer2')!
    this.#standby.delete(orphan)
    current.set(orphan, announcement)
    for (const step of diffAnnouncement(undefined, announcement)) this.#perform(service, protocol, step)
  }

  /** The Services with a decision whose dependency matches. */
  dependents(matches: (dependency: Dependency) => boolean): string[] {
    const services: string[] = []
    for (const { dependencies } of this.#protocols)
      for (const [service, dependency] of dependencies) if (matches(dependency)) services.push(service)
    return services
  }

  /** The addresses announced for a Service; empty if it is not announced. */
  addressesOf(service: string): Address[] {
    for (const { current } of this.#protocols) {
      const live = liveAddresses(current.get(service))
      if (live.length > 0) return live.map(({ address }) => address)
    }
    return []
  }

  /** Addresses that the protocol announces for a Service, as text. */
  liveBy(name: AnnounceProtocol['name'], service: string): string[] {
    return liveAddresses(this.#currentOf(name, service)).map(({ address }) => formatAddress(address))
  }

  /** Why addresses of a Service are not announced although this node was elected. */
  failuresBy(name: AnnounceProtocol['name'], service: string): Reason[] {
    const addresses = this.#currentOf(name, service)?.addresses ?? []
    return addresses.flatMap(({ failure }) => failure ?? [])
  }

  /** Those that the advertisements select for a Service that is announced by layer 2, sorted. */
  interfacesOf(service: string): string[] | 'all' {
    const interfaces = this.#currentOf('layer2', service)?.addresses[0]?.interfaces ?? []
    return interfaces === 'all' ? interfaces : [...interfaces].sort()
  }

  roleOf(service: string): Role | undefined {
    return this.#decidedBy('layer2')?.protocol.roleOf?.(service)
  }

  clientsOf(service: string): ClientsView | undefined {
    return this.#decidedBy('layer2')?.protocol.clientsOf?.(service)
  }

  announce(admitted: Admitted, planners: ReadonlyMap<AnnounceProtocol, AnnouncePlanner>): void {
    const { service, addresses, pool } = admitted
    for (const known of this.#knownAddresses(service.key)) {
      if (sameAddresses(known, addresses)) continue
      // A withdrawal would end a quiet takeover, and with it the open connections to the addresses that stay.
      if (pool.linkPrefix && known.some(one => addresses.some(address => sameAddress(one, address)))) continue
      this.withdraw(service.key, { code: 'loadBalancerIPChanged', message: 'the addresses of the service changed' })
      break
    }
    this.#standby.delete(service.key)
    const outcomes: [string, Announcement | NotAnnounced][] = []
    for (const { protocol, current, dependencies } of this.#protocols) {
      const desired = planners.get(protocol)!.shouldAnnounce(admitted)
      outcomes.push([protocol.name, desired])
      if (desired.dependsOn === INDEPENDENT) dependencies.delete(service.key)
      else dependencies.set(service.key, desired.dependsOn ?? 'all')
      const steps = diffAnnouncement(current.get(service.key), desired)
      if ('addresses' in desired) current.set(service.key, desired)
      else {
        current.delete(service.key)
        if (desired.standby !== undefined) this.#standby.set(service.key, { ...desired.standby, service })
        this.#report.notAnnounced(service.key, protocol.name, desired)
      }
      for (const step of steps) this.#perform(service, protocol, step)
    }
    this.#report.decided(service, outcomes)
  }

  /** Services whose announcement started or changed, and is not reported yet. */
  unreported(): Set<string> {
    return new Set(this.#unreported.keys())
  }

  reportAnnounced(key: string): void {
    const unreported = this.#unreported.get(key) ?? []
    this.#unreported.delete(key)
    for (const [service, protocol, step] of unreported) {
      this.#report.announced(service, protocol.name, step)
      protocol.reportBalancer?.(service.key)
    }
  }

  /** The Service has nothing to announce by any protocol. */
  refuse(service: string, reason: Reason): void {
    this.withdraw(service, reason)
    for (const { protocol, dependencies } of this.#protocols) {
      dependencies.delete(service)
      protocol.forget?.(service)
    }
    this.#standby.delete(service)
    const protocols = this.#protocols.map(({ protocol }) => protocol.name)
    this.#report.nothingToAnnounce(service, protocols, reason)
  }

  /** Ends the announcement by every protocol. */
  withdraw(service: string, reason: Reason): void {
    for (const { protocol, current } of this.#protocols) {
      const before = current.get(service)
      current.delete(service)
      if (liveAddresses(before).length > 0) this.#stop(service, protocol, before!, reason)
    }
  }

  #perform(service: Service, protocol: AnnounceProtocol, step: Step): void {
    this.#report.reconciles.open(service.key)
    if (step.kind === 'fail') this.#report.failed(service, protocol.name, step)
    else if (step.kind === 'stop') this.#stop(service.key, protocol, step.before, step.reason)
    else {
      if (step.kind === 'change') this.reportAnnounced(service.key) // before `gone` removes its metrics
      protocol.setBalancer(service.key, step.announcement)
      if (step.kind === 'change') this.#report.gone(service.key, protocol.name, step.before, step.announcement)
      this.#unreported.set(service.key, [...(this.#unreported.get(service.key) ?? []), [service, protocol, step]])
    }
  }

  #stop(service: string, protocol: AnnounceProtocol, before: Announcement, reason: Reason): void {
    this.#report.reconciles.open(service)
    // A pending log line about the start is dropped. It would be wrong after the withdrawal, and writing it first would
    // delay the withdrawal.
    const others = this.#unreported.get(service)?.filter(([, reporter]) => reporter !== protocol) ?? []
    if (others.length === 0) this.#unreported.delete(service)
    else this.#unreported.set(service, others)
    protocol.deleteBalancer(service)
    this.#report.gone(service, protocol.name, before)
    if (this.addressesOf(service).length === 0) this.#report.withdrawn(service, protocol.name, before, reason)
  }

  #currentOf(name: AnnounceProtocol['name'], service: string): Announcement | undefined {
    return this.#decidedBy(name)?.current.get(service)
  }

  #decidedBy(name: AnnounceProtocol['name']): Decided | undefined {
    return this.#protocols.find(({ protocol }) => protocol.name === name)
  }

  #knownAddresses(service: string): Address[][] {
    const known = this.#protocols.flatMap(({ current }) => current.get(service) ?? [])
    return known.map(({ addresses }) => addresses.map(({ address }) => address))
  }
}

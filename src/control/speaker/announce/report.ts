/** Log lines, Kubernetes events and gauges about announcements. */

import { services } from '../../../api/kubernetes/index.ts'
import { type Announcement, liveAddresses, type NotAnnounced, type Step } from '../../../core/announcement/index.ts'
import { formatAddress } from '../../../core/ip/index.ts'
import type { Service } from '../../../core/kubernetes/service.ts'
import type { Reason, ReasonCode } from '../../../core/reasons/reason.ts'
import {
  type EventRecorder,
  eventTarget,
  type Gauge,
  type Logger,
  type Metrics,
  SPEAKER_METRICS,
} from '../../../ports/index.ts'
import { LeaderChanges } from './leader-changes.ts'
import { OffNetwork } from './off-network.ts'
import { ReconcileLog } from './reconcile-log.ts'
import { type Outcomes, Unannounced } from './unannounced.ts'

export interface ReportOptions {
  readonly node: string
  readonly recorder: EventRecorder
  readonly metrics: Metrics
  readonly log: Logger
}

export class Report {
  readonly reconciles: ReconcileLog
  readonly #options: ReportOptions
  #stranded: Service | undefined
  readonly #announced: Gauge
  readonly #unannounced: Unannounced
  readonly #offNetwork: OffNetwork
  readonly #leaderChanges: LeaderChanges

  constructor(options: ReportOptions) {
    this.#options = options
    this.reconciles = new ReconcileLog(options.log)
    this.#unannounced = new Unannounced(options.metrics, options.node)
    this.#offNetwork = new OffNetwork(options.metrics)
    this.#leaderChanges = new LeaderChanges(options.metrics)
    this.#announced = options.metrics.gauge(SPEAKER_METRICS.announced)
  }

  /** Called each time a Service was processed. */
  decided(service: Service, outcomes: Outcomes): void {
    this.#offNetwork.show(service.key, outcomes)
    const warning = this.#unannounced.show(service.key, outcomes)
    if (warning !== undefined) this.#event(service, 'Warning', warning.code, warning.message)
  }

  /** For a Service without valid addresses. If it has invalid ones, there is a series. */
  nothingToAnnounce(service: string, protocols: readonly string[], { code }: Reason): void {
    this.#unannounced.refuse(service, protocols, code === 'ipNotAllowed' || code === 'invalidIP' ? code : undefined)
    this.#offNetwork.show(service, [])
    if (code === 'serviceDeleted') this.#leaderChanges.forget(service)
  }

  announced(service: Service, protocol: string, { announcement, kind }: Step & { kind: 'start' | 'change' }): void {
    const ips = textsOf(announcement)
    if (protocol === 'layer2' && kind === 'start') this.#leaderChanges.count(service.key, undefined, announcement)
    for (const ip of ips) this.#announced.set(1, this.#labels(service.key, protocol, ip))
    const line = { event: 'serviceAnnounced', msg: 'service has IP, announcing', ips, pool: announcement.pool }
    this.#options.log.info({ ...line, protocol, service: service.key })
    if (kind === 'start')
      this.#event(
        service,
        'Normal',
        'nodeAssigned',
        `announcing from node "${this.#options.node}" with protocol "${protocol}"`,
      )
    for (const { code, message } of announcement.warnings ?? []) this.#event(service, 'Warning', code, message)
  }

  /** Removes the series of addresses that are no longer announced. */
  gone(service: string, protocol: string, before: Announcement, after?: Announcement): void {
    if (protocol === 'layer2') this.#leaderChanges.count(service, before, after)
    const kept = new Set(after && textsOf(after))
    for (const ip of textsOf(before)) if (!kept.has(ip)) this.#announced.remove(this.#labels(service, protocol, ip))
  }

  withdrawn(service: string, protocol: string, before: Announcement, reason: Reason): void {
    this.#options.log.info({
      event: 'serviceWithdrawn',
      msg: 'withdrawing service announcement',
      ip: textsOf(before),
      pool: before.pool,
      protocol,
      reason: reason.code,
      service,
    })
  }

  failed(service: Service, protocol: string, { address, reason }: Step & { kind: 'fail' }): void {
    // Another node serves the address, as it should.
    if (['addressOfNode', 'waitingForAgent', 'electionLost'].includes(reason.code)) return
    const { interfaces, localInterfaces } = address
    this.#options.log.warn({
      op: 'SetBalancer',
      protocol,
      service: service.key,
      ip: formatAddress(address.address),
      IPAdvertisement: { interfaces: interfaces === 'all' ? interfaces : [...interfaces].sort() },
      localIfs: localInterfaces,
      reason: reason.message,
      msg:
        reason.code === 'announceFailed'
          ? "the specified interfaces used to announce LB IP don't exist"
          : 'LB IP is left to another speaker',
    })
    this.#event(service, 'Warning', reason.code, reason.message)
  }

  commitFailed(protocol: string, error: unknown): void {
    this.reconciles.open()
    this.#options.log.error({ op: 'setBalancer', protocol, error, msg: 'failed to announce service' })
  }

  /** Logs an error if the controller assigned an invalid address. */
  refused({ key, ingress }: Service, reason: Reason): void {
    const ips = ingress.map(({ text }) => text)
    const line = { op: 'setBalancer', service: key, ips }
    const { log } = this.#options
    if (reason.code === 'invalidIP')
      log.error({ ...line, error: reason.message, msg: 'invalid IP allocated by controller' })
    if (reason.code === 'ipNotAllowed') {
      const msg = 'IP allocated by controller not allowed by config'
      log.error({ ...line, error: 'assigned IP not allowed by config', msg })
    }
  }

  /** Upstream's lines; every reason in order under `reasons`. */
  notAnnounced(service: string, protocol: string, refusal: NotAnnounced): void {
    if (protocol === 'bgp') this.#notAnnouncedByBgp(service, refusal)
    else this.#notAnnouncedByLayer2(service, refusal)
  }

  #notAnnouncedByBgp(service: string, { code, reasons }: NotAnnounced): void {
    const { log } = this.#options
    const line = () => ({
      event: 'skipping should announce bgp',
      service,
      reason: BGP_WORDS[code] ?? reasons()[0].message,
      reasons: reasons().map(one => one.code),
    })
    if (code === 'conflictingAdvertisements') log.error({ ...line(), event: code, error: reasons()[0].message })
    // The health check logs its result once, not for each Service.
    else if (code === 'nodeNetworkUnavailable' || code === 'nodeLabeledExcludeBalancers') log.warn(line())
    else log.debug(line)
  }

  #notAnnouncedByLayer2(service: string, { code, reasons }: NotAnnounced): void {
    const { log } = this.#options
    const skipping = { event: 'skipping should announce l2', service }
    const codes = () => reasons().map(reason => reason.code)
    if (code === 'sharedIPWithServiceSelector') log.warn({ ...skipping, reason: reasons()[0].message })
    else if (code === 'noMatchingAdvertisement')
      log.debug(() => ({ ...skipping, reason: 'no advertisement matching service on my node', reasons: codes() }))
    else
      log.debug(() => ({
        event: 'shouldannounce',
        protocol: 'l2',
        service,
        message: codes().includes('noEndpoints') ? 'failed no active endpoints' : reasons().at(-1)!.message,
        reasons: codes(),
      }))
  }

  get whyStranded(): string | undefined {
    if (this.#stranded === undefined) return undefined
    const { key, ingress } = this.#stranded
    return `it has no pool for ${ingress.map(({ text }) => text).join(', ')}, which Service ${key} still has`
  }

  /** The new configuration has no pool for its addresses. Undefined if no Service lacks one. */
  stranded(service: Service | undefined): void {
    this.#stranded = service
    if (service === undefined) return
    const { key, ingress } = service
    this.#options.log.error({
      op: 'setConfig',
      service: key,
      ip: ingress.map(({ text }) => text),
      error: 'service has no configuration under new config',
      msg: 'new configuration rejected',
    })
  }

  #event(service: Service, type: 'Normal' | 'Warning', reason: string, message: string): void {
    this.#options.recorder.event(eventTarget(services, service), type, reason, message)
  }

  #labels(service: string, protocol: string, ip: string) {
    return { service, protocol, node: this.#options.node, ip }
  }
}

/** Upstream's words, where they differ from ours: people search logs for them. */
const BGP_WORDS: Partial<Record<ReasonCode, string>> = {
  notOwner: 'pool not matching my node',
  noMatchingAdvertisement: 'no advertisement matching service',
}

function textsOf(announcement: Announcement): string[] {
  return liveAddresses(announcement).map(({ address }) => formatAddress(address))
}

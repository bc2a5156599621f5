import {
  type ConfigSnapshot,
  ipAddressPools,
  type ParseOptions,
  parseConfig,
  parseService,
  type ServiceResource,
  services,
} from '../../../api/index.ts'
import { clusterUseProblems } from '../../../core/allocator/index.ts'
import { admit, notAdvertised } from '../../../core/announcement/index.ts'
import { Subscriptions } from '../../../core/collections/listeners.ts'
import type { Config, Pool } from '../../../core/config/index.ts'
import { handlesClass, type Service } from '../../../core/kubernetes/service.ts'
import type { Reason } from '../../../core/reasons/reason.ts'
import {
  type Clock,
  type EventRecorder,
  eventTarget,
  type Informer,
  type Task,
  type Timer,
} from '../../../ports/index.ts'
import type { ClusterUse } from '../../shared/cluster-use/index.ts'
import { type ConfigSources, changeMatters, snapshotOf, sourcesOf } from '../../shared/config/index.ts'
import { rejections } from './rejections.ts'
import { GRACE_MS, type Notice, ReportedNotices } from './reported-notices.ts'

export interface NoticesOptions {
  /** All MetalLB kinds, and namespaces. The speakers check nodes and secrets. */
  readonly sources: ConfigSources
  readonly services: Informer<ServiceResource>
  /** The MetalLB namespace. */
  readonly namespace: string
  readonly parse?: Omit<ParseOptions, 'node'>
  /** `--lb-class` */
  readonly lbClass: string
  /** The addresses that the cluster itself uses. Absent: none are known. */
  readonly clusterUse?: Pick<ClusterUse, 'ranges' | 'onChange'>
  readonly recorder: EventRecorder
  readonly clock: Clock
}

/**
 * Writes events that only the controller can write, because it sees all Services: on a Service and its pool if no
 * advertisement selects the address, and on configuration objects that keep the newest configuration from being
 * applied. Only the leading controller writes them.
 */
export class Notices implements Task {
  readonly name = 'notices'
  readonly #options: NoticesOptions
  readonly #reported = new ReportedNotices()
  /** Notices about the configuration in force. */
  #current: readonly Notice[] = []
  readonly #subscriptions = new Subscriptions()
  #timer: Timer | undefined
  #active = false

  constructor(options: NoticesOptions) {
    this.#options = options
  }

  start(): void {
    const { sources, services } = this.#options
    for (const [source, informer] of sourcesOf(sources))
      this.#subscriptions.add(
        informer.subscribe(change => {
          if (changeMatters(sources, source, change)) this.#reviewSoon()
        }),
      )
    this.#subscriptions.add(services.subscribe(() => this.#reviewSoon()))
    this.#subscriptions.add(this.#options.clusterUse?.onChange(() => this.#reviewSoon()))
  }

  stop(): void {
    this.#subscriptions.end()
    this.setActive(false)
  }

  /** A new leader does not know which events the old one wrote, and writes them again. */
  setActive(active: boolean): void {
    this.#active = active
    if (active) {
      this.#reviewSoon()
      return
    }
    this.#timer?.cancel()
    this.#timer = undefined
    this.#reported.forget()
  }

  /** Changes within a short time are processed together. */
  #reviewSoon(): void {
    if (!this.#active) return
    this.#timer ??= this.#options.clock.after(GRACE_MS, () => {
      this.#timer = undefined
      this.#look()
    })
  }

  #look(): void {
    const { sources, services, namespace, clock, recorder } = this.#options
    if (!services.synced || !sourcesOf(sources).every(([, informer]) => informer.synced)) {
      this.#reviewSoon()
      return
    }
    const notices = this.#notices(snapshotOf(sources, namespace))
    const { now, pending } = this.#reported.review(notices, clock.monotonic())
    for (const { on, reason, message } of now) recorder.event(on, 'Warning', reason, message)
    if (pending) this.#reviewSoon()
  }

  /** While the newest configuration is refused, the notices about the one in force still apply. */
  #notices(snapshot: ConfigSnapshot): Notice[] {
    const { parse, sources } = this.#options
    const parsed = parseConfig(snapshot, parse)
    if ('problems' in parsed) return [...this.#current, ...rejections(parsed.problems, sources)]
    this.#current = [...this.#unadvertised(parsed.config), ...this.#usedByCluster(parsed.config)]
    return [...this.#current]
  }

  #usedByCluster({ pools }: Config): Notice[] {
    const problems = clusterUseProblems(pools, this.#options.clusterUse?.ranges ?? [])
    return problems.map(({ namespace, name, path, message, hint }) => ({
      on: this.#poolTarget(namespace, name),
      reason: 'AddressInUse',
      message: `${path}: ${message}: ${hint}`,
    }))
  }

  #unadvertised(config: Config): Notice[] {
    if (config.pools.every(pool => isOpen(pool, config))) return [] // in most clusters no Service has to be checked
    const pools = new Map<string, Notice>()
    const found: Notice[] = []
    for (const resource of this.#options.services.list()) {
      const service = parseService(resource)
      if (!handlesClass(service, this.#options.lbClass)) continue
      const admission = admit(service, config)
      const reason = 'pool' in admission ? notAdvertised(admission, config) : undefined
      if (reason === undefined || !('pool' in admission)) continue
      found.push(onService(service, reason))
      if (reason.object?.kind === 'IPAddressPool') pools.set(admission.pool.name, this.#onPool(admission.pool, reason))
    }
    return [...pools.values(), ...found]
  }

  #onPool({ namespace, name }: Pool, { code, message }: Reason): Notice {
    const text = `${message}: addresses are assigned, but no node announces them`
    return { on: this.#poolTarget(namespace, name), reason: code, message: text }
  }

  #poolTarget(namespace: string | undefined, name: string): Notice['on'] {
    const ref = { namespace, name }
    return eventTarget(ipAddressPools, this.#options.sources.pools.get(ref)?.metadata ?? ref)
  }
}

/** Whether an advertisement selects all Services of the pool. */
function isOpen({ name }: Pool, { l2Advertisements, bgp }: Config): boolean {
  const all = [...l2Advertisements, ...(bgp?.advertisements ?? [])]
  return all.some(({ pools, serviceSelectors }) => pools.has(name) && serviceSelectors.length === 0)
}

function onService(service: Service, reason: Reason): Notice {
  return { on: eventTarget(services, service), reason: reason.code, message: `no node announces it: ${reason.message}` }
}

import type { NodeResource, ServiceResource } from '../../../api/index.ts'
import type { UsedRange } from '../../../core/allocator/index.ts'
import { Listeners, Subscriptions } from '../../../core/collections/listeners.ts'
import { formatAddress } from '../../../core/ip/index.ts'
import type { Change, Clock, Informer, KubeApi, Logger, Task } from '../../../ports/index.ts'
import { Alarm } from '../alarm.ts'
import {
  addressesOfOtherClass,
  externalAddresses,
  type ServiceCidrResource,
  serviceCidrs,
  usedRanges,
} from './used-ranges.ts'

export interface ClusterUseOptions {
  readonly nodes: Informer<NodeResource>
  readonly services: Informer<ServiceResource>
  readonly lbClass: string
  readonly api: Pick<KubeApi, 'list'>
  readonly clock: Clock
  readonly log: Logger
}

/** Address allocation starts without the Nodes if they cannot be read within this time. */
const PATIENCE_MS = 5000
/** Changes within this time are processed together. */
const GATHER_MS = 1000

/** Keeps track of the addresses that the cluster itself uses. */
export class ClusterUse implements Task {
  readonly name = 'cluster use'
  readonly #options: ClusterUseOptions
  readonly #listeners = new Listeners<readonly UsedRange[]>()
  readonly #change: Alarm
  #networks: readonly ServiceCidrResource[] = []
  #known: Promise<void> | undefined
  #ranges: readonly UsedRange[] = []
  #hosts: () => readonly UsedRange[] = () => []
  readonly #subscriptions = new Subscriptions()

  constructor(options: ClusterUseOptions) {
    this.#options = options
    this.#change = new Alarm(options.clock, () => this.refresh())
  }

  start(): void {
    const { nodes, services, lbClass } = this.#options
    this.#subscriptions.add(
      nodes.subscribe(change => this.#refreshSoonIf(changesAddresses(change))),
      services.subscribe(change => this.#refreshSoonIf(changesExternalAddresses(change, lbClass))),
    )
  }

  /** The addresses that speakers report have changed. They are read at the next refresh. */
  setHosts(hosts: () => readonly UsedRange[]): void {
    this.#hosts = hosts
    this.#refreshSoonIf(true)
  }

  #refreshSoonIf(isChanged: boolean): void {
    if (isChanged && !this.#change.armed) this.#change.set(this.#options.clock.monotonic() + GATHER_MS)
  }

  stop(): void {
    this.#subscriptions.end()
    this.#change.set(undefined)
  }

  get ranges(): readonly UsedRange[] {
    return this.#ranges
  }

  /** Calls the listener with the ranges when they may have changed. Returns a function that ends the subscription. */
  onChange(listener: (ranges: readonly UsedRange[]) => void): () => void {
    return this.#listeners.add(listener)
  }

  /** Resolves when everything that can be read has been read, after a few seconds at the latest. Never rejects. */
  async whenKnown(): Promise<void> {
    this.#known ??= this.#read()
    await this.#known
    this.refresh()
  }

  async #read(): Promise<void> {
    const { nodes, clock, log } = this.#options
    // Fails before Kubernetes 1.33, or without the permission.
    this.#networks = await this.#options.api.list(serviceCidrs).catch(() => [])
    await new Promise<void>(resolve => {
      const timer = clock.after(PATIENCE_MS, resolve)
      void nodes.whenSynced().then(() => {
        timer.cancel()
        resolve()
      })
    })
    if (nodes.synced) return
    const msg = 'cannot list Nodes, the permission may be missing: no warning if a pool contains addresses of Nodes'
    log.warn({ op: 'clusterUse', msg })
  }

  /** Reads the caches now, without waiting for further changes. */
  refresh(): void {
    const { nodes, services, lbClass } = this.#options
    this.#ranges = usedRanges({
      nodes: nodes.list(),
      serviceCidrs: this.#networks,
      services: services.list(),
      hosts: this.#hosts(),
      lbClass,
    })
    this.#listeners.notify(this.#ranges)
  }
}

/** Ignores heartbeats, which are most of a Node's updates. */
export function changesAddresses(change: Change<NodeResource>): boolean {
  return change.kind !== 'updated' || addressText(change.before) !== addressText(change.object)
}

function addressText({ spec, status }: NodeResource): string {
  return JSON.stringify([spec?.podCIDRs, status?.addresses])
}

function changesExternalAddresses(change: Change<ServiceResource>, lbClass: string): boolean {
  const before = change.kind === 'updated' ? externalText(change.before, lbClass) : ''
  return externalText(change.object, lbClass) !== before
}

/** Empty for a Service without external IPs and without addresses from another load balancer. */
function externalText(service: ServiceResource, lbClass: string): string {
  const addresses = [...externalAddresses(service), ...addressesOfOtherClass(service, lbClass)].map(formatAddress)
  return addresses.length === 0 ? '' : JSON.stringify([addresses, service.spec?.ports])
}

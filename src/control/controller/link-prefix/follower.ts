/** Writes the prefix that most speakers report to the status of each pool. */
import {
  type ConfigurationStateResource,
  formatPrefixStatus,
  type IPAddressPoolResource,
  ipAddressPools,
  type PodResource,
  prefixStatusOf,
} from '../../../api/index.ts'
import { Subscriptions } from '../../../core/collections/listeners.ts'
import type { Pool } from '../../../core/config/index.ts'
import { choosePrefix, endOf, nextStatus, type PrefixStatus } from '../../../core/link-prefix/index.ts'
import type { Informer, KubeApi, KubeError } from '../../../ports/index.ts'
import { WorkQueue } from '../../shared/queue.ts'
import { PrefixReporter, type PrefixReporterOptions } from './reporter.ts'
import { reportsOn } from './reports.ts'

export interface PrefixFollowerOptions extends PrefixReporterOptions {
  readonly kube: KubeApi
  readonly namespace: string
  readonly pools: Informer<IPAddressPoolResource>
  readonly states: Informer<ConfigurationStateResource>
  /** The Pods of the MetalLB namespace. */
  readonly pods: Informer<PodResource>
  /** Called when a pool has lost the prefix in its status. */
  readonly cleared: () => void
  /** Whether the Lease is still valid by the clock. */
  readonly leads: () => boolean
}

/** Reports come from all nodes at about the same time, and are counted together. */
const GATHER_MS = 50

export class PrefixFollower {
  readonly #options: PrefixFollowerOptions
  /** The queue's keys are names of pools. */
  readonly #queue: WorkQueue
  readonly #reporter: PrefixReporter
  readonly #due = new Set<string>()
  #pools: readonly Pool[] = []
  readonly #subscriptions = new Subscriptions()

  constructor(options: PrefixFollowerOptions) {
    const { clock, log } = options
    this.#options = options
    this.#reporter = new PrefixReporter(options)
    this.#queue = new WorkQueue({ name: 'link prefixes', clock, log, handle: name => this.#handle(name) })
  }

  start(): void {
    const { pools, states, pods, cleared } = this.#options
    const changed = () => this.#schedule(this.#followed)
    this.#subscriptions.add(
      ...[pools, states, pods].map(informer => informer.subscribe(changed)),
      pools.subscribe(change => {
        if (change.kind === 'updated' && change.before.status?.linkPrefix && !change.object.status?.linkPrefix)
          cleared()
      }),
    )
    void Promise.all([states.whenSynced(), pods.whenSynced()]).then(changed)
    this.#queue.start()
  }

  async stop(): Promise<void> {
    this.#subscriptions.end()
    await this.#queue.stop()
    this.#reporter.keepOnly([])
  }

  /** The pools of a valid configuration. */
  setPools(pools: readonly Pool[]): void {
    this.#pools = pools
    this.#reporter.keepOnly(this.#followed)
    const stored = this.#options.pools.list().filter(({ status }) => status?.linkPrefix !== undefined)
    this.#schedule([...this.#followed, ...stored.map(({ metadata }) => metadata.name)])
  }

  get #followed(): string[] {
    return this.#pools.flatMap(({ name, linkPrefix }) => (linkPrefix === undefined ? [] : name))
  }

  #schedule(names: readonly string[]): void {
    for (const name of names.filter(one => !this.#due.has(one))) {
      this.#due.add(name)
      this.#queue.addAfter(name, GATHER_MS)
    }
  }

  async #handle(name: string): Promise<'done' | 'retry'> {
    this.#due.delete(name)
    const { pools, namespace, leads } = this.#options
    const resource = pools.get({ namespace, name })
    const pool = this.#pools.find(one => one.name === name)
    if (resource === undefined || pool === undefined) return 'done'
    if (!leads()) return 'retry' // this process renews its Lease, or is stopped
    try {
      if (pool.linkPrefix !== undefined) await this.#follow(resource, pool)
      else if (resource.status?.linkPrefix !== undefined) await this.#write(resource, undefined)
      return 'done'
    } catch (error) {
      // The pool has changed or is gone, and the cache will learn of it.
      const { code } = error as KubeError // not `instanceof`: this bundle would have a copy of the class
      if (code === 'CONFLICT' || code === 'NOT_FOUND') return 'retry'
      throw error
    }
  }

  async #follow(resource: IPAddressPoolResource, pool: Pool): Promise<void> {
    const { states, pods, clock } = this.#options
    const link = pool.linkPrefix!
    if (!pods.synced || !states.synced) return
    const reports = reportsOn(link.interface, states.list(), pods.list())
    const input = { pool, link, pools: this.#pools, status: prefixStatusOf(resource), reports }
    const choice = choosePrefix(input)
    const status = nextStatus(input, choice, clock.now())
    if (textOf(status) !== textOf(input.status)) {
      const written = await this.#write(resource, status)
      if (written.status?.linkPrefix === undefined) return this.#reporter.notStored(resource)
    }
    if (this.#followed.includes(pool.name)) this.#reporter.decided(resource, input, choice, status)
    const ends = status?.old.map(one => endOf(one, link.keepOldMs) - clock.now()) ?? []
    const waitMs = Math.min(...ends, this.#reporter.waitMs(pool.name))
    if (Number.isFinite(waitMs) && !this.#due.has(pool.name)) this.#queue.addAfter(pool.name, Math.max(0, waitMs))
  }

  /** The counters are required fields. Their own writer corrects them. */
  #write(resource: IPAddressPoolResource, prefixes: PrefixStatus | undefined): Promise<IPAddressPoolResource> {
    const counters = { assignedIPv4: 0, assignedIPv6: 0, availableIPv4: 0, availableIPv6: 0 }
    const status = { ...counters, ...resource.status, linkPrefix: prefixes && formatPrefixStatus(prefixes) }
    return this.#options.kube.replace(ipAddressPools, { ...resource, status }, 'status')
  }
}

/** As it is stored, in whole seconds. */
function textOf(status: PrefixStatus | undefined): string | undefined {
  return status && JSON.stringify(formatPrefixStatus(status))
}

/** Creates, changes and deletes DHCPLeases. */
import { type DHCPLeaseResource, dhcpLeaseSpec, dhcpLeases } from '../../../api/index.ts'
import type { LeaseChange } from '../../../core/dhcp/index.ts'
import type { Clock, Informer, KubeApi, KubeError, KubeErrorCode, Logger } from '../../../ports/index.ts'
import { WorkQueue } from '../../shared/queue.ts'

export interface LeaseWriterOptions {
  readonly kube: KubeApi
  readonly leases: Informer<DHCPLeaseResource>
  readonly namespace: string
  readonly clock: Clock
  readonly log: Logger
}

const WRITERS = 8
/** The cache is behind. It will show the change, and then the leases are decided on again. */
const OUTDATED: readonly KubeErrorCode[] = ['ALREADY_EXISTS', 'CONFLICT', 'NOT_FOUND']

export class LeaseWriter {
  readonly #options: LeaseWriterOptions
  readonly #queue: WorkQueue
  /** By lease: the change that has yet to be written. */
  #changes = new Map<string, LeaseChange>()
  /** Leases that are being written, or whose last write the cache does not show yet. */
  readonly #written = new Set<string>()

  constructor(options: LeaseWriterOptions) {
    const { clock, log } = options
    this.#options = options
    this.#queue = new WorkQueue({
      name: 'DHCP leases',
      clock,
      log,
      workers: WRITERS,
      handle: name => this.#write(name),
    })
    this.#queue.start()
  }

  /** Replaces all changes. */
  setChanges(changes: Map<string, LeaseChange>): void {
    const before = this.#changes
    this.#changes = new Map([...changes].filter(([name]) => !this.#written.has(name)))
    for (const name of this.#changes.keys()) if (!before.has(name)) this.#queue.add(name)
  }

  /** The lease has changed in the cache, so what was decided on it is outdated. */
  seen(name: string): void {
    this.#written.delete(name)
    this.#changes.delete(name)
  }

  stop(): Promise<void> {
    return this.#queue.stop()
  }

  async #write(name: string): Promise<'done'> {
    const change = this.#changes.get(name)
    if (change === undefined) return 'done'
    this.#written.add(name)
    try {
      await this.#request(name, change)
      this.#options.log.info({ event: 'dhcpLeaseChanged', lease: name, change: change.kind, msg: 'changed DHCPLease' })
    } catch (error) {
      if (OUTDATED.includes((error as KubeError).code)) return 'done'
      // The queue logs the error and tries again.
      if (this.#written.delete(name)) this.#changes.set(name, change)
      throw error
    }
    return 'done'
  }

  /** The resource version keeps a change from hitting a lease that a speaker has just bound. */
  #request(name: string, change: LeaseChange): Promise<unknown> {
    const { kube, leases, namespace } = this.#options
    const ref = { namespace, name }
    if (change.kind === 'create') return kube.create(dhcpLeases, { metadata: ref, spec: dhcpLeaseSpec(change.request) })
    const { resourceVersion } = leases.get(ref)?.metadata ?? {}
    if (change.kind === 'delete') return kube.delete(dhcpLeases, ref, { resourceVersion })
    const spec = change.kind === 'release' ? { release: true } : { pool: change.pool, interface: change.interface }
    return kube.patch(dhcpLeases, ref, { type: 'merge', body: { metadata: { resourceVersion }, spec } })
  }
}

/** The DHCP clients of a speaker, one for each DHCPLease. It also says which addresses may be announced. */
import {
  type DHCPLeaseResource,
  dhcpLeaseStatus,
  dhcpLeases,
  type NodeResource,
  parseDhcpLease,
} from '../../../api/index.ts'
import { Subscriptions } from '../../../core/collections/listeners.ts'
import type { Pool } from '../../../core/config/index.ts'
import type { DhcpLease, Surroundings } from '../../../core/dhcp/index.ts'
import { type Address, formatAddress, sameAddress } from '../../../core/ip/index.ts'
import type {
  Change,
  Informer,
  Interfaces,
  KubeApi,
  KubeError,
  Members,
  NetworkInterface,
  Random,
  SpeakerLookup,
} from '../../../ports/index.ts'
import { WorkQueue } from '../../shared/queue.ts'
import { type ClientOptions, LeaseClient } from './client.ts'
import { Pacer } from './pacer.ts'
import { type Heard, Segment, type SegmentOptions } from './segment.ts'

export interface DhcpClientsOptions extends SegmentOptions {
  readonly node: string
  readonly namespace: string
  readonly kube: KubeApi
  readonly leases: Informer<DHCPLeaseResource>
  readonly nodes: Informer<NodeResource>
  readonly interfaces: Interfaces
  readonly membership: Members & SpeakerLookup
  readonly serverClock: ClientOptions['serverClock']
  readonly random: Random
  /** The pools in force. */
  pools(): readonly Pool[]
  /** Called when `isLeased` would answer otherwise than it did. */
  onLeasedChange(): void
}

const WRITERS = 4
/** A renewal must be stored soon after the API server is back, before the controller takes the lease for expired. */
const MAX_RETRY_MS = 5000

export class DhcpClients {
  readonly #options: DhcpClientsOptions
  readonly #clientOptions: ClientOptions
  readonly #clients = new Map<string, LeaseClient>()
  readonly #segments = new Map<string, Segment>()
  readonly #queue: WorkQueue
  /** By lease: its valid address. */
  readonly #valid = new Map<string, bigint>()
  /** By address: how many leases have it. Two do only for a moment. */
  readonly #leased = new Map<bigint, number>()
  /** The addresses for which `isLeased` was called since their last change. */
  readonly #asked = new Set<bigint>()
  /** By lease: the resource version that is known to be outdated. The next write waits for the cache. */
  readonly #outdated = new Map<string, string | undefined>()
  readonly #subscriptions = new Subscriptions()

  constructor(options: DhcpClientsOptions) {
    const { clock, log, membership, nodes } = options
    this.#options = options
    this.#clientOptions = {
      ...options,
      pacer: new Pacer(clock),
      members: () => membership.members() ?? new Set(nodes.list().map(({ metadata }) => metadata.name)),
      segmentOf: name => this.#segmentOf(name),
      surroundingsOf: lease => this.#surroundingsOf(lease),
      changed: client => this.#changed(client),
    }
    this.#queue = new WorkQueue({
      name: 'DHCP leases',
      clock,
      log,
      workers: WRITERS,
      backoffMs: failures => Math.min(MAX_RETRY_MS, 100 * 2 ** failures),
      handle: name => this.#write(name),
    })
  }

  start(): void {
    const { leases, interfaces, membership } = this.#options
    this.#queue.start()
    this.#subscriptions.add(
      leases.subscribe(change => this.#leaseChanged(change)),
      interfaces.subscribe(() => this.#interfacesChanged()),
      membership.subscribe(() => this.#syncAll()),
    )
  }

  /** Releases nothing: the leases belong to the Services, and other speakers go on with them. */
  async stop(): Promise<void> {
    this.#subscriptions.end()
    for (const client of this.#clients.values()) client.stop()
    this.#clientOptions.pacer.stop()
    for (const segment of this.#segments.values()) segment.close()
    this.#clients.clear()
    await this.#queue.stop()
  }

  /** Whether this node knows of a valid lease for the address. */
  isLeased({ value }: Address): boolean {
    this.#asked.add(value)
    return this.#leased.has(value)
  }

  #leaseChanged(change: Change<DHCPLeaseResource>): void {
    const { kind, object } = change
    const lease = parseDhcpLease(object)
    const known = this.#clients.get(lease.name)
    // The cache may have missed that the object was deleted and created again.
    const isSameObject = change.kind === 'updated' && change.before.metadata.uid === object.metadata.uid
    if (known !== undefined && isSameObject) {
      known.update(lease)
      return
    }
    this.#remove(lease.name)
    if (kind === 'deleted') return
    const client = new LeaseClient(lease, this.#clientOptions)
    this.#clients.set(lease.name, client)
    client.sync()
  }

  #remove(name: string): void {
    this.#clients.get(name)?.deleted()
    this.#clients.delete(name)
    this.#outdated.delete(name)
    this.#setValid(name, undefined)
  }

  #changed(client: LeaseClient): void {
    const { name } = client.lease
    this.#setValid(name, client.validAddress?.value)
    if (client.statusToWrite !== undefined) this.#queue.add(name)
  }

  #setValid(name: string, value: bigint | undefined): void {
    const before = this.#valid.get(name)
    if (before === value) return
    if (value === undefined) this.#valid.delete(name)
    else this.#valid.set(name, value)
    if (before !== undefined) this.#count(before, -1)
    if (value !== undefined) this.#count(value, 1)
  }

  #count(value: bigint, by: 1 | -1): void {
    const count = (this.#leased.get(value) ?? 0) + by
    if (count === 0) this.#leased.delete(value)
    else this.#leased.set(value, count)
    if (this.#asked.delete(value)) this.#options.onLeasedChange()
  }

  /** The resource version makes the write fail if another node was faster. */
  async #write(name: string): Promise<'done' | 'retry'> {
    const { kube, leases, namespace, log } = this.#options
    const resource = leases.get({ namespace, name })
    const status = this.#clients.get(name)?.statusToWrite
    if (resource === undefined || status === undefined) return 'done'
    const { resourceVersion } = resource.metadata
    if (this.#outdated.get(name) === resourceVersion) return 'done'
    try {
      await kube.replace(dhcpLeases, { ...resource, status: dhcpLeaseStatus(status) }, 'status')
      log.recovered({ op: 'dhcp', lease: name }, 'stored the lease')
    } catch (error) {
      const { code } = error as KubeError
      if (code !== 'CONFLICT' && code !== 'NOT_FOUND') {
        log.error({ op: 'dhcp', lease: name, error, msg: 'failed to store the lease' })
        return 'retry'
      }
    }
    if (this.#clients.has(name)) this.#outdated.set(name, resourceVersion)
    return 'done'
  }

  #segmentOf(name: string): Segment | undefined {
    const known = this.#segments.get(name)
    if (known !== undefined) return known
    const { index, mac } = this.#usable(name) ?? {}
    if (index === undefined || mac === undefined) return undefined
    const segment = new Segment({ name, index, mac }, this.#options, heard => this.#hear(name, heard))
    this.#segments.set(name, segment)
    return segment
  }

  #usable(name: string): NetworkInterface | undefined {
    return this.#options.interfaces.current().find(one => one.name === name && one.up && one.carrier && one.broadcast)
  }

  #interfacesChanged(): void {
    for (const [name, segment] of this.#segments) {
      const { index, mac } = this.#usable(name) ?? {}
      if (index === segment.port.index && mac === segment.port.mac) continue
      segment.close()
      this.#segments.delete(name)
    }
    this.#syncAll()
  }

  #syncAll(): void {
    for (const client of this.#clients.values()) client.sync()
  }

  #hear(name: string, heard: Heard): boolean {
    // Another speaker may still answer for an address whose lease was lost a moment ago.
    if (heard.kind === 'claimed' && this.#options.membership.speakerOf?.(heard.by) !== undefined) return false
    for (const client of this.#clients.values()) if (client.lease.interface === name && client.hear(heard)) return true
    return false
  }

  #surroundingsOf(lease: DhcpLease): Surroundings {
    const { nodes, interfaces, pools } = this.#options
    return {
      pool: pools().find(({ name }) => name === lease.pool),
      isOfNode: address => {
        const text = formatAddress(address)
        const isOwn = interfaces.current().some(one => one.addresses.some(own => sameAddress(own.address, address)))
        return isOwn || nodes.list().some(({ status }) => status?.addresses?.some(one => one.address === text))
      },
      isOfOtherLease: ({ value }) =>
        [...this.#clients].some(([name, client]) => name !== lease.name && client.address?.value === value),
    }
  }
}

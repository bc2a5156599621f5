/** Which leases the controller creates, changes, releases and deletes. */
import type { GrantWish } from '../allocator/index.ts'
import type { Pool } from '../config/index.ts'
import type { Hash } from '../election/index.ts'
import { type Address, rangeContains } from '../ip/index.ts'
import { identityOf, leaseName } from './identity.ts'
import type { DhcpLease, LeaseRequest } from './lease.ts'

export type LeaseChange =
  | { readonly kind: 'create'; readonly request: LeaseRequest }
  /** The address is in another pool now, or its pool has another interface. */
  | { readonly kind: 'move'; readonly pool: string; readonly interface: string }
  | { readonly kind: 'release' }
  | { readonly kind: 'delete' }

export interface LeaseFacts {
  /** By name. */
  readonly leases: ReadonlyMap<string, DhcpLease>
  /** The Services that wait for a lease, the oldest first. */
  readonly wishes: readonly GrantWish[]
  readonly pools: readonly Pool[]
  readonly hash: Hash
  /** Whether the allocator has given the address to a Service. */
  isHeld(address: Address): boolean
  /** Whether the status of a Service shows the address. Speakers may announce it until it does not. */
  isShown(address: Address): boolean
  /** Whether the allocator has yet to decide on the Service with the current leases. */
  isUndecided(service: string): boolean
  /** Whether the allocator may use the lease's binding. It may not if it has expired, for example. */
  isUsable(lease: DhcpLease): boolean
}

/** By the name of the lease. */
export function leaseChanges(facts: LeaseFacts): Map<string, LeaseChange> {
  const changes = new Map<string, LeaseChange>()
  const wanted = wantedRequests(facts)
  for (const request of wanted.values())
    if (!facts.leases.has(request.name)) changes.set(request.name, { kind: 'create', request })
  for (const lease of facts.leases.values()) {
    const change = changeOf(lease, wanted.get(lease.name), facts)
    if (change !== undefined) changes.set(lease.name, change)
  }
  return changes
}

function changeOf(lease: DhcpLease, wanted: LeaseRequest | undefined, facts: LeaseFacts): LeaseChange | undefined {
  const { binding } = lease
  if (lease.release) return binding === undefined ? { kind: 'delete' } : undefined
  if (binding !== undefined && facts.isUsable(lease)) return changeOfBound(lease, binding.address, facts)
  if (facts.isUndecided(lease.service) || (wanted !== undefined && sameRequest(wanted, lease))) return undefined
  return { kind: binding === undefined ? 'delete' : 'release' }
}

function changeOfBound(lease: DhcpLease, address: Address, facts: LeaseFacts): LeaseChange | undefined {
  const pool = facts.pools.find(({ ranges }) => ranges.some(range => rangeContains(range, address)))
  if (pool !== undefined && pool.dhcp === undefined) return { kind: 'release' }
  const isInUse = facts.isHeld(address) || facts.isShown(address)
  if (!isInUse) return facts.isUndecided(lease.service) ? undefined : { kind: 'release' }
  if (pool?.dhcp === undefined || (pool.name === lease.pool && pool.dhcp.interface === lease.interface))
    return undefined
  return { kind: 'move', pool: pool.name, interface: pool.dhcp.interface }
}

/**
 * By name. Of Services that may come to share an address only one asks, and the others decide again when it has its
 * lease. One that has a lease object comes first, so that an address that was lost is requested by the same client.
 */
function wantedRequests(facts: LeaseFacts): Map<string, LeaseRequest> {
  const asking = new Map<string, LeaseRequest>()
  for (const wish of facts.wishes) {
    const request = requestFor(wish, facts)
    const topic = topicOf(wish)
    const first = asking.get(topic)
    if (request === undefined) continue
    if (first === undefined || (!facts.leases.has(first.name) && facts.leases.has(request.name)))
      asking.set(topic, request)
  }
  return new Map([...asking.values()].map(request => [request.name, request]))
}

function topicOf({ service, pool, group, requested }: GrantWish): string {
  if (requested !== undefined) return `address ${requested.value}`
  return group === '' ? `service ${service}` : `group ${pool} ${group}`
}

/** A Service needs a further lease if it requests several addresses, or if others still use its first one. */
function requestFor({ service, pool, requested }: GrantWish, facts: LeaseFacts): LeaseRequest | undefined {
  const dhcp = facts.pools.find(({ name }) => name === pool)?.dhcp
  if (dhcp === undefined) return undefined
  let number = 1
  while (isTaken(facts.leases.get(leaseName(service, number)), facts)) number++
  const identity = identityOf(service, number, dhcp, facts.hash)
  return { name: leaseName(service, number), service, pool, interface: dhcp.interface, requested, ...identity }
}

function isTaken(lease: DhcpLease | undefined, facts: LeaseFacts): boolean {
  return lease?.binding !== undefined && facts.isUsable(lease) && facts.isHeld(lease.binding.address)
}

function sameRequest(a: LeaseRequest, b: LeaseRequest): boolean {
  const isSamePlace = a.pool === b.pool && a.interface === b.interface && a.requested?.value === b.requested?.value
  return isSamePlace && a.clientId === b.clientId && a.mac === b.mac
}

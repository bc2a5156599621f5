/** Pools whose IPv4 addresses a DHCP server hands out. A Service gets only an address that is leased. */
import type { Pool } from '../config/index.ts'
import type { Address, Family } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import { useAt } from './holding.ts'
import { AllocationRefusal, type Need, poolReason } from './refusal.ts'
import { requestedAddresses } from './request.ts'
import { groupIn, shareKeyOf } from './share.ts'
import type { Holding } from './space.ts'
import type { Place, PoolState } from './table.ts'

/** A Service that gets an address as soon as it has a lease. */
export interface LeaseWish {
  readonly service: string
  readonly pool: string
  /** Its sharing group. Empty: it does not share. */
  readonly group: string
  readonly requested: Address | undefined
}

function isLeased({ dhcp }: Pool, family: Family): boolean {
  return dhcp !== undefined && family === 'ipv4'
}

/**
 * The first rank that the Service can use. In a pool with DHCP that is a shared address, or else its own lease. Without
 * either it is any free one, which `leaseObjection` refuses: so the Service waits for this pool and takes no other.
 */
export function firstUsable(state: PoolState, family: Family, holding: Holding): bigint | undefined {
  const space = state.spaces[family]
  if (!isLeased(state.pool, family)) return space.firstUsable(holding)
  const shared = space.firstShareable(holding)
  const isShareable = shared !== undefined && !state.leases.isMissing(space.addressAt(shared))
  return isShareable ? shared : firstUnshared(state, family, holding)
}

/** The same without shared addresses. */
export function firstUnshared(
  { pool, spaces, leases }: PoolState,
  family: Family,
  holding: Holding,
): bigint | undefined {
  const space = spaces[family]
  for (const { address } of isLeased(pool, family) ? leases.of(holding.key) : []) {
    const rank = address && space.offers(address.value) ? space.rankOf(address.value) : undefined
    if (rank !== undefined && !space.uses.has(rank)) return rank
  }
  const last = space.lastUsable(holding).find(rank => !space.uses.has(rank))
  return last ?? (space.portTakenFromNode(holding) === undefined ? space.lowestFree : undefined)
}

/**
 * Refuses an address that is not leased, and one that is leased for another Service that has yet to take it. Joining an
 * address in use is a matter of the sharing rules.
 */
export function leaseObjection(service: Service, place: Place, restored: boolean): AllocationRefusal | undefined {
  const { pool, spaces, leases } = place.state
  if (!isLeased(pool, place.family)) return undefined
  const value = spaces.ipv4.addressAt(place.rank)
  const isInUse = restored || useAt(place) !== undefined
  if (isInUse ? !leases.isMissing(value) : leases.at(value)?.service === service.key) return undefined
  const named = requestedAddresses(service)
  const requested = named instanceof AllocationRefusal ? undefined : named.find(({ family }) => family === 'ipv4')
  const group = groupIn(pool, shareKeyOf(service))
  const needs: Need[] = [{ kind: 'lease', pool: pool.name, family: 'ipv4', group, requested }]
  const lease = `a lease from the DHCP server on ${pool.dhcp!.interface}`
  const problem = leases.of(service.key).find(one => one.problem !== undefined)?.problem
  const reason =
    problem === undefined
      ? poolReason(pool, 'waitingForLease', 'assigns only leased addresses')
      : poolReason(pool, 'noLease', problem)
  return new AllocationRefusal(`waiting for ${lease}`, [reason], needs)
}

/** The Services that hold an address of the pool without a lease. */
export function holdersWithoutLease({ pool, spaces, leases }: PoolState): string[] {
  if (pool.dhcp === undefined) return []
  const unleased = [...spaces.ipv4.uses].filter(([rank]) => leases.isMissing(spaces.ipv4.addressAt(rank)))
  return unleased.flatMap(([, { holders }]) => [...holders.keys()])
}

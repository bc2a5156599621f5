/** In a pool whose addresses need a grant, a Service gets only an address that has one. */
import { FAMILIES, type Family } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import { useAt } from './holding.ts'
import { AllocationRefusal } from './refusal.ts'
import { requestedAddresses } from './request.ts'
import { groupIn, shareKeyOf } from './share.ts'
import type { Holding } from './space.ts'
import type { Place, PoolState } from './table.ts'

/**
 * The first rank that the Service can use. With grants that is a shared address, or else one granted to it. Without
 * either it is any free one, which `grantObjection` refuses: so the Service waits for this pool and takes no other.
 */
export function firstUsable(state: PoolState, family: Family, holding: Holding): bigint | undefined {
  const space = state.spaces[family]
  const grants = state.grantsFor(family)
  if (grants === undefined) return space.firstUsable(holding)
  const shared = space.firstShareable(holding)
  const isShareable = shared !== undefined && !grants.isRevoked({ family, value: space.addressAt(shared) })
  return isShareable ? shared : firstUnshared(state, family, holding)
}

/** The first rank that the Service can use and that no Service holds. */
export function firstUnshared(state: PoolState, family: Family, holding: Holding): bigint | undefined {
  const space = state.spaces[family]
  for (const { value } of state.grantsFor(family)?.addressesOf(holding.key) ?? []) {
    const rank = space.offers(value) ? space.rankOf(value) : undefined
    if (rank !== undefined && !space.uses.has(rank)) return rank
  }
  const last = space.lastUsable(holding).find(rank => !space.uses.has(rank))
  return last ?? (space.portTakenFromNode(holding) === undefined ? space.lowestFree : undefined)
}

/** Refuses an address that lacks a grant, and notes which grant the Service waits for. */
export function grantObjection(service: Service, place: Place, restored: boolean): AllocationRefusal | undefined {
  const { state, family, rank } = place
  const grants = state.grantsFor(family)
  if (grants === undefined) return undefined
  const { pool, spaces } = state
  const address = { family, value: spaces[family].addressAt(rank) }
  const missing = grants.objection(service.key, pool, address, restored || useAt(place) !== undefined)
  if (missing === undefined) return undefined
  const named = requestedAddresses(service)
  const requested = named instanceof AllocationRefusal ? undefined : named.find(one => one.family === family)
  const wish = { service: service.key, pool: pool.name, group: groupIn(pool, shareKeyOf(service)), requested }
  const { message, reason, waitReason } = missing
  return new AllocationRefusal(message, [reason], [{ kind: 'grant', wish, waitReason }])
}

/** The Services that hold an address of the pool whose grant was revoked. */
export function holdersWithoutGrant(state: PoolState): string[] {
  return FAMILIES.flatMap(family => {
    const grants = state.grantsFor(family)
    if (grants === undefined) return []
    const space = state.spaces[family]
    const revoked = [...space.uses].filter(([rank]) => grants.isRevoked({ family, value: space.addressAt(rank) }))
    return revoked.flatMap(([, { holders }]) => [...holders.keys()])
  })
}

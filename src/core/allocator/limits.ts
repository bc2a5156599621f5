/**
 * Free addresses that a Service may still not have: reservations, quarantine and quotas. A pool has none of them by
 * default.
 */
import { type Address, formatAddress } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import type { Reason } from '../reasons/reason.ts'
import { excerpt } from '../text/excerpt.ts'
import { AllocationRefusal, type Need, poolReason } from './refusal.ts'
import type { Place, PoolState } from './table.ts'
import { FOREIGN_SERVICE, isForeign, nameForTenant } from './tenants.ts'
import { quote } from './text.ts'

/** Why a reservation or quarantine keeps the free address from the Service. */
export function withheld(place: Place, address: Address, service: Service): AllocationRefusal | undefined {
  const { state, family, rank } = place
  const space = state.spaces[family]
  const text = quote(formatAddress(address))
  const reservation = space.reservationOf(rank)
  if (reservation !== undefined && reservation.owner !== service.key) {
    const note = reservation.note === '' ? '' : ` (${excerpt(reservation.note)})`
    const owner = reservation.owner === undefined ? '' : ` for ${excerpt(reservation.owner)}`
    const message = `${text} is reserved${owner}${note}`
    const reason = poolReason(state.pool, 'reserved', message, 'metadata.annotations[metallb.io/reservations]')
    const isHidden = reservation.owner !== undefined && isForeign(reservation.owner, service)
    return refusal(isHidden ? { ...reason, forTenant: `${text} is reserved for ${FOREIGN_SERVICE}` } : reason)
  }
  const kept = space.quarantine.get(rank)
  if (kept === undefined || kept.key === service.key) return undefined
  const releasedBy = `${text} is in quarantine, it was released by`
  const field = 'metadata.annotations[metallb.io/quarantine]'
  const reason = poolReason(state.pool, 'quarantined', `${releasedBy} ${kept.key}`, field)
  const forTenant = `${releasedBy} ${nameForTenant(kept.key, service)}`
  return refusal({ ...reason, forTenant }, [{ kind: 'address', ...address }])
}

function refusal(reason: Reason, needs: Need[] = []): AllocationRefusal {
  return new AllocationRefusal(reason.message, [reason], needs, reason.forTenant)
}

/** Undefined if the namespace may have one more Service in the pool. */
export function quotaReason({ pool, byNamespace, rejoinWaits }: PoolState, service: Service): Reason | undefined {
  const { namespace } = service
  const quota = pool.quotas?.get(namespace) ?? pool.quotas?.get('*')
  if (quota === undefined) return undefined
  const held = (byNamespace.get(namespace) ?? 0) + rejoinWaits.placesKept(pool.name, service)
  if (held < quota) return undefined
  const message = `quota of namespace ${quote(namespace)} reached (${held}/${quota} services)`
  return poolReason(pool, 'quotaReached', message, 'metadata.annotations[metallb.io/quotas]')
}

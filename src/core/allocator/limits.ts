/**
 * Free addresses that a Service may still not have: reservations, quarantine and quotas. A pool has none of them by
 * default.
 */
import { excerpt } from '../excerpt.ts'
import { type Address, formatAddress } from '../ip/index.ts'
import type { AllocationCode, Reason } from '../reason.ts'
import type { Service } from '../service.ts'
import { AllocationRefusal, type Need, poolReason } from './refusal.ts'
import type { Place, PoolState } from './table.ts'
import { quote } from './text.ts'

/** Why a reservation or quarantine keeps the free address from the Service. */
export function withheld(place: Place, address: Address, key: string): AllocationRefusal | undefined {
  const { state, family, rank } = place
  const space = state.spaces[family]
  const text = quote(formatAddress(address))
  const reservation = space.reservationOf(rank)
  if (reservation !== undefined && reservation.owner !== key) {
    const note = reservation.note === '' ? '' : ` (${excerpt(reservation.note)})`
    const owner = reservation.owner === undefined ? '' : ` for ${excerpt(reservation.owner)}`
    const message = `${text} is reserved${owner}${note}`
    return refusal(state, 'reserved', message, 'metadata.annotations[metallb.io/reservations]')
  }
  const kept = space.quarantine.get(rank)
  if (kept === undefined || kept.key === key) return undefined
  const message = `${text} is in quarantine, it was released by ${kept.key}`
  const needs: Need[] = [{ kind: 'address', ...address }]
  return refusal(state, 'quarantined', message, 'metadata.annotations[metallb.io/quarantine]', needs)
}

function refusal(
  { pool }: PoolState,
  code: AllocationCode,
  message: string,
  field: string,
  needs: Need[] = [],
): AllocationRefusal {
  return new AllocationRefusal(message, [poolReason(pool, code, message, field)], needs)
}

/** Undefined if the namespace may have one more Service in the pool. */
export function quotaReason({ pool, byNamespace }: PoolState, { namespace }: Service): Reason | undefined {
  const quota = pool.quotas?.get(namespace) ?? pool.quotas?.get('*')
  if (quota === undefined) return undefined
  const held = byNamespace.get(namespace) ?? 0
  if (held < quota) return undefined
  const message = `quota of namespace ${quote(namespace)} reached (${held}/${quota} services)`
  return poolReason(pool, 'quotaReached', message, 'metadata.annotations[metallb.io/quotas]')
}

/** Checks whether a Service may hold certain addresses. */

import { type Address, formatAddress } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import { type Reason, worded } from '../reasons/reason.ts'
import type { AddressSources } from './address-sources.ts'
import { admissionRefusal } from './admission.ts'
import { grantObjection } from './grants.ts'
import { sharingObjection, useAt } from './holding.ts'
import { quotaReason, withheld } from './limits.ts'
import { AllocationRefusal, poolReason, refuse } from './refusal.ts'
import { addressesPerFamily, firstOfEachFamily } from './request.ts'
import type { Holding } from './space.ts'
import type { Place, PoolState, PoolTable } from './table.ts'
import { quoteAddresses } from './text.ts'

/** The addresses that a Service would hold, all from one pool. */
export interface Assignment {
  readonly service: Service
  readonly holding: Holding
  readonly addresses: readonly Address[]
  /** The positions of the addresses in the pool, in the same order. */
  readonly places: readonly Place[]
  /** The status already shows the addresses. The older sharing rule applies, and reservations and quotas do not. */
  readonly restored: boolean
  /** The pool in whose quota the Service has a place already. */
  readonly held: PoolState | undefined
}

/** The first objection to the assignment. */
export function objectionTo(assignment: Assignment): AllocationRefusal | undefined {
  const { service, places, restored } = assignment
  const { pool } = places[0]!.state
  const excluded = admissionRefusal(pool, service)
  if (excluded !== undefined)
    return new AllocationRefusal(`pool ${pool.name} not compatible for ip assignment`, [excluded])
  const objection = shapeObjection(assignment) ?? useObjection(assignment) ?? quotaObjection(assignment)
  // Grants come last, so that one is requested only if there is no other objection.
  return objection ?? places.map(place => grantObjection(service, place, restored)).find(Boolean)
}

export function notInOnePool(
  table: PoolTable,
  addresses: readonly Address[],
  { grants, mapping }: AddressSources,
): AllocationRefusal {
  const reasons = addresses.map((address): Reason => {
    const pool = table.poolAt(address)
    const text = formatAddress(address)
    if (pool !== undefined) return poolReason(pool, 'inPool', `has ${text}`)
    const special = grants?.meaningOf(address)
    if (special !== undefined) {
      const statement = `${text} means ${special.meaning} to other load balancers, and is in no pool`
      return { code: 'notInAnyPool', ...worded({ statement, fix: `remove the request; ${special.fix}` }) }
    }
    const listed = mapping?.listedAs(address, table.poolAt)
    const fix = listed && mapping?.adviceToRequest(listed)
    if (fix !== undefined) return { code: 'notInAnyPool', ...worded({ statement: `${text} is in no pool`, fix }) }
    const avoiding = table.avoiding(address)
    if (avoiding === undefined) return { code: 'notInAnyPool', message: `${text} is in no pool` }
    const message = `never hands out ${text}, as it ends in .0 or .255`
    return poolReason(avoiding, 'avoidedAddress', message, 'spec.avoidBuggyIPs')
  })
  return new AllocationRefusal(`${quoteAddresses(addresses)} is not allowed in config`, reasons)
}

/** Checks the number of addresses and their families. */
function shapeObjection({ service, addresses }: Assignment): AllocationRefusal | undefined {
  const most = addressesPerFamily(service)
  const shown = quoteAddresses(addresses)
  if (most > 1) {
    const fits = firstOfEachFamily(addresses, most).length === addresses.length
    return fits ? undefined : refuse('tooMany', `more addresses than requested ${shown}`)
  }
  if (addresses.length > 2) return refuse('tooMany', `more than two addresses ${shown}`)
  if (addresses.length < 2 || addresses[0]!.family !== addresses[1]!.family) return undefined
  return refuse('sameFamily', `${shown.slice(1, -1)} has the same family`)
}

/** Checks other Services on the addresses, reservations and quarantine. */
function useObjection({ service, holding, addresses, places, restored }: Assignment): AllocationRefusal | undefined {
  for (const [index, place] of places.entries()) {
    const objection = sharingObjection(service, holding, place, addresses[index]!, restored)
    if (objection !== undefined) return objection
    const kept = restored || useAt(place) !== undefined ? undefined : withheld(place, addresses[index]!, service)
    if (kept !== undefined) return kept
  }
  return undefined
}

function quotaObjection({ service, addresses, places, restored, held }: Assignment): AllocationRefusal | undefined {
  const { state } = places[0]!
  const quota = restored || held === state ? undefined : quotaReason(state, service)
  if (quota === undefined) return undefined
  const needs = addresses.map(({ family }) => ({ kind: 'pool' as const, pool: state.pool.name, family }))
  return new AllocationRefusal(quota.message, [quota], needs)
}

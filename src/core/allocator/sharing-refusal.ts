/** Why a Service that finds its pools full cannot join the address of its sharing key. */
import type { Pool } from '../config/index.ts'
import { type Family, formatAddress } from '../ip/index.ts'
import { objectKey } from '../kubernetes/object.ts'
import type { Service } from '../kubernetes/service.ts'
import { type Reason, worded, wordingOf } from '../reasons/reason.ts'
import type { Allocator } from './allocator.ts'
import { AllocationRefusal } from './refusal.ts'
import type { FamilyRequest } from './request.ts'
import { familiesIn } from './selection.ts'
import { namespaceReason, shareKeyOf } from './share.ts'
import { causedBy } from './tenants.ts'

/**
 * Adds the reason that a request for that address would get, so a tenant learns no more than by requesting it. A pool
 * that shares only within a namespace says just that, whether or not another namespace has the key.
 */
export function withSharingReasons(
  refusal: AllocationRefusal,
  allocator: Allocator,
  service: Service,
  request: FamilyRequest,
): AllocationRefusal {
  if (shareKeyOf(service).sharing === '') return refusal
  const names = new Set(refusal.reasons.filter(({ code }) => code === 'poolFull').map(({ object }) => object?.name))
  const full = allocator.pools.filter(({ name }) => names.has(name))

  for (const family of familiesIn(request)) {
    const lacking = full.filter(
      ({ name }) => allocator.choose(service, { ...request, families: family }, name) instanceof AllocationRefusal,
    )
    const conflict = firstConflict(allocator, service, family, lacking)
    if (conflict) return new AllocationRefusal(refusal.message, [conflict, ...refusal.reasons], refusal.needs)
  }
  const limits = full.filter(pool => pool.shareWithinNamespace).map(namespaceReason)
  return new AllocationRefusal(refusal.message, [...refusal.reasons, ...limits], refusal.needs)
}

function firstConflict(
  allocator: Allocator,
  service: Service,
  family: Family,
  pools: readonly Pool[],
): Reason | undefined {
  for (const address of allocator.sharingKeys.addressesOfKey(service, family)) {
    if (!pools.includes(allocator.poolAt(address)!)) continue
    const checked = allocator.check(service, [address])
    const reason = checked instanceof AllocationRefusal ? checked.reasons[0] : undefined
    if (reason?.code !== 'backendsDiffer' && reason?.code !== 'portInUse') continue
    const { statement, fix } = wordingOf(reason)
    return causedBy(objectKey(reason.object!), service, {
      ...reason,
      ...worded({ statement: `holds ${formatAddress(address)} with the same sharing key, but ${statement}`, fix }),
    })
  }
  return undefined
}

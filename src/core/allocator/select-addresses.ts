import type { Address } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import { excerpt } from '../text/excerpt.ts'
import type { Allocator } from './allocator.ts'
import { familyMismatch } from './mismatch.ts'
import { AllocationRefusal, poolReason } from './refusal.ts'
import { type FamilyRequest, requestedAddresses, requestedPool } from './request.ts'
import { withSharingReasons } from './sharing-refusal.ts'
import { quoteAddresses } from './text.ts'

/** Chooses the addresses for a Service that holds none. Changes nothing. */
export function selectAddresses(
  allocator: Allocator,
  service: Service,
  request: FamilyRequest,
): Address[] | AllocationRefusal {
  const requested = requestedAddresses(service)
  if (requested instanceof AllocationRefusal) return requested
  const pool = requestedPool(service)
  if (requested.length === 0) {
    const chosen = allocator.choose(service, request, pool)
    return chosen instanceof AllocationRefusal ? withSharingReasons(chosen, allocator, service, request) : chosen
  }
  const shown = `requested loadBalancer IP(s) ${quoteAddresses(requested)}`
  const families = requested.length === 2 ? 'dual' : requested[0]!.family
  const oneOfTwo = request.families === 'dual' && request.oneIsEnough
  if (families !== request.families && !oneOfTwo)
    return new AllocationRefusal(`${shown} does not match the ipFamily of the service`, [
      familyMismatch(service, request, requested),
    ])
  const found = allocator.check(service, requested)
  if (found instanceof AllocationRefusal) return found
  const unknown = requested.flatMap(({ family }) => allocator.sources.mapping?.whyUnmapped(found, family) ?? [])
  if (unknown.length > 0) return new AllocationRefusal(`${shown} cannot be assigned yet`, unknown)
  if (pool === undefined || pool === found.name) return requested
  const message = `${shown} is not compatible with requested address pool ${excerpt(pool)}`
  return new AllocationRefusal(message, [poolReason(found, 'otherPoolRequested', `has ${quoteAddresses(requested)}`)])
}

/** What must wait while the pools or the Services that the controller knows may be outdated. */
import type { Service } from '../kubernetes/service.ts'
import { recordOf } from '../kubernetes/service-records.ts'
import type { Allocator } from './allocator.ts'
import { shownAddresses, withListedAddresses, without } from './ingress.ts'
import { AllocationRefusal } from './refusal.ts'
import { familyRequestOf, requestedAddresses, requestedPool } from './request.ts'
import { selectAddresses } from './select-addresses.ts'

/** Whether a decision could take an address from the status, although the Service has not asked to move. */
export function mayLoseAddress(allocator: Allocator, stored: Service): boolean {
  const service = withListedAddresses(allocator, stored)
  const shown = shownAddresses(service)
  if (service.type !== 'LoadBalancer' || shown.length === 0) return false
  const requested = requestedAddresses(service)
  const pool = requestedPool(service)
  const requestsOtherAddress = Array.isArray(requested) && without(requested, shown).length > 0
  const requestsOtherPool = pool !== undefined && pool !== recordOf(service, 'pool')
  if ((requestsOtherAddress || requestsOtherPool) && canBeServed(allocator, service)) return false

  const held = allocator.allocationOf(service.key)
  if (held === undefined || without(shown, held.addresses).length > 0) return true
  if (requestsOtherAddress || (pool !== undefined && pool !== held.pool)) return true
  const checked = allocator.check(service, held.addresses)
  // An address without a grant may be given to other hosts, whatever the pools say.
  return checked instanceof AllocationRefusal && !checked.needs.some(({ kind }) => kind === 'grant')
}

function canBeServed(allocator: Allocator, service: Service): boolean {
  const request = familyRequestOf(service)
  if (request instanceof AllocationRefusal) return false
  return !(selectAddresses(allocator, service, request) instanceof AllocationRefusal)
}

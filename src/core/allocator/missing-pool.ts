import { type Address, formatAddress, sameAddress } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import { recordOf } from '../kubernetes/service-records.ts'
import type { Reason } from '../reasons/reason.ts'
import { excerpt } from '../text/excerpt.ts'
import type { Allocator } from './allocator.ts'
import { shownAddresses, withListedAddresses } from './ingress.ts'
import { lastAddresses } from './last-addresses.ts'
import { AllocationRefusal } from './refusal.ts'
import { requestedAddresses, requestedPool } from './request.ts'

/**
 * Says what the Service lacks if it can have its addresses only when their pool returns. Undefined if it has no reason
 * to wait: the pool exists, another one has the addresses, or it requests what another pool has.
 */
export function missingPool(allocator: Allocator, service: Service): string | undefined {
  const own = recordOf(service, 'pool')
  if (service.type !== 'LoadBalancer' || (own !== undefined && allocator.hasPool(own))) return undefined
  const addresses = ownAddresses(allocator, service)
  if (addresses.length === 0 || requestsOther(allocator, service, addresses)) return undefined
  const uncovered = addresses.filter(address => !allocator.covers(address))
  if (uncovered.length > 0) return `no pool has ${uncovered.map(formatAddress).join(', ')}`
  const pool = requestedPool(service)
  return pool && `the requested pool ${excerpt(pool)} is missing for ${addresses.map(formatAddress).join(', ')}`
}

/**
 * The addresses in the status. A Service from a backup has no status, but records of its addresses and of their pool.
 * One that has become pending has no record of a pool any more.
 */
function ownAddresses(allocator: Allocator, service: Service): Address[] {
  if (service.ingress.length === 0 && recordOf(service, 'pool') !== undefined)
    return allocator.remembered.lastOf(service)
  return shownAddresses(withListedAddresses(allocator, service))
}

/** For `explain` and `plan`, which show what follows the grace period and do not know when it ends. */
export function graceReasons(allocator: Allocator, service: Service): Reason[] {
  const pool = recordOf(service, 'pool')
  if (pool === undefined || missingPool(allocator, service) === undefined) return []
  const flag = allocator.hasPools ? '--pool-return-grace' : '--no-pools-grace'
  const shown = service.ingress.map(({ text }) => text).join(', ')
  const outcome = shown ? `keeps ${shown}` : `gets ${lastAddresses(service).map(formatAddress).join(', ')}`
  const message = `pool ${excerpt(pool)} is missing: the service ${outcome} if it returns within ${flag}`
  return [{ code: 'waitingForPool', message }]
}

function requestsOther(allocator: Allocator, service: Service, own: readonly Address[]): boolean {
  const pool = requestedPool(service)
  if (pool !== undefined) return allocator.hasPool(pool)
  const requested = requestedAddresses(service)
  if (requested instanceof AllocationRefusal) return false
  return requested.some(address => allocator.covers(address) && !own.some(one => sameAddress(one, address)))
}

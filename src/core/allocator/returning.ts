/** Which addresses a Service remembers, and whether it gets them again. */
import { type Address, formatAddress } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import { type Reason, worded } from '../reasons/reason.ts'
import type { Allocator } from './allocator.ts'
import { isAmong, without } from './ingress.ts'
import { allLastAddresses, formerAddresses, recordedAddresses, withLost } from './last-addresses.ts'
import { AllocationRefusal } from './refusal.ts'
import { addressesPerFamily, choiceOf, familyRequestOf, firstOfEachFamily, requestedPool } from './request.ts'
import { familiesIn } from './selection.ts'

/** The former addresses of a Service whose status gets these addresses now. */
export function formerAfter(allocator: Allocator, service: Service, addresses: readonly Address[]): Address[] {
  const { remembered } = allocator
  const kept = addresses.map(address => remembered.asHeld(address))
  const isLost = (address: Address) => !isAmong(kept, remembered.asHeld(address))
  const recorded = recordedAddresses(service, 'lastIps')
  // An address that another program wrote into the status was never the Service's own.
  const keepsRecorded = recorded.length > 0 && !recorded.some(isLost)
  const lost = keepsRecorded ? [] : allLastAddresses(service).filter(isLost)
  const former = formerAddresses(service).filter(isLost)
  const isInPool = (address: Address) => allocator.covers(remembered.asHeld(address))
  // In a renumbering, a Service with an old and a new address gets a third when its pool drops the old range. It gives
  // that one up when it asks for one address again. No client has known it, so there is no reason to go back to it.
  const isStandIn = (address: Address) =>
    isInPool(address) &&
    recorded.some(other => other.family === address.family && !isLost(other)) &&
    former.some(other => other.family === address.family && !isInPool(other))
  const worthKeeping = lost.filter(address => !isStandIn(address))
  return withLost(service, worthKeeping, former)
}

/** Whether automatic choice would give the Service one of its last or former addresses now. */
export function canReturn(allocator: Allocator, service: Service): boolean {
  const last = preferred(allocator, service)
  if (last.length === 0) return false
  const request = familyRequestOf(service)
  if (request instanceof AllocationRefusal) return false
  const chosen = allocator.choose(service, request, requestedPool(service))
  return !(chosen instanceof AllocationRefusal) && last.some(address => isAmong(chosen, address))
}

/** Whether the Service will get another address because other Services have its last one. */
export function isDisplaced(allocator: Allocator, service: Service): boolean {
  const isTaken = (address: Address) => allocator.holdersOf(address).some(key => key !== service.key)
  const wantsTaken = choiceOf(service) !== 0 && allocator.remembered.lastOf(service).some(isTaken)
  return wantsTaken && !canReturn(allocator, service)
}

/**
 * Says that the chosen addresses are the last or former ones, or why they are not. If the status still shows the last
 * ones, their refusal has said that already.
 */
export function lastAddressReasons(allocator: Allocator, service: Service, chosen: readonly Address[]): Reason[] {
  if (choiceOf(service) === 0) return []
  const last = allocator.remembered.lastOf(service)
  const former = without(preferred(allocator, service), last)
  return chosen.flatMap((address): Reason | [] => {
    if (isAmong(former, address))
      return { code: 'lastAddress', message: `${formatAddress(address)} is a former address of the service` }
    if (service.ingress.length > 0) return []
    if (isAmong(last, address))
      return { code: 'lastAddress', message: `${formatAddress(address)} is the last address of the service` }
    const lost = last.find(({ family }) => family === address.family)
    if (lost === undefined) return []
    const message = `the service last had ${formatAddress(lost)}, ${whyLost(allocator, service, lost)}`
    return { code: 'lastAddressLost', message }
  })
}

function whyLost(allocator: Allocator, service: Service, address: Address): string {
  const pool = allocator.poolAt(address)
  if (pool === undefined) return 'which is in no pool'
  if (allocator.holdersOf(address).length > 0) return 'which another service has now'
  const { grants } = allocator.sources
  if (grants?.areNeeded(pool, address.family)) return `for which it has no ${grants.name}`
  const checked = allocator.check(service, [address])
  if (checked instanceof AllocationRefusal) return `which is refused: ${checked.text}`
  return `which pool ${pool.name} gives it only on request`
}

/**
 * A Service whose address is valid is never moved, even if it could have a former one again. This tells its owner how
 * to get that back. No annotation requests several addresses of one family.
 */
export function formerAddressReasons(allocator: Allocator, service: Service): Reason[] {
  const held = allocator.allocationOf(service.key)?.addresses
  if (held === undefined || choiceOf(service) === 0 || addressesPerFamily(service) > 1) return []
  const recorded = formerAddresses(service).map(address => allocator.remembered.asHeld(address))
  const former = without(recorded, held).filter(address => isGranted(allocator, service, [address]))
  for (const newest of former) {
    const inPool = [...former, ...held].filter(address => allocator.poolAt(address) === allocator.poolAt(newest))
    const request = firstOfEachFamily(inPool, 1)
    if (request.length < held.length || !isGranted(allocator, service, request)) continue
    const lost = without(request, held).map(formatAddress).join(' and ')
    const statement = `the service had ${lost} before, and can go back`
    const fix = `set the annotation metallb.io/loadBalancerIPs: ${request.map(formatAddress).join()}`
    return [{ code: 'formerAddressAvailable', ...worded({ statement, fix }) }]
  }
  return []
}

/** Whether the Service would get these addresses if it requested them. */
function isGranted(allocator: Allocator, service: Service, addresses: readonly Address[]): boolean {
  const request = familyRequestOf(service)
  const pool = allocator.check(service, addresses)
  if (request instanceof AllocationRefusal || pool instanceof AllocationRefusal) return false
  const hasFamilies = addresses.every(({ family }) => familiesIn(request).includes(family))
  return hasFamilies && (requestedPool(service) ?? pool.name) === pool.name
}

/** A request for certain addresses replaces the preference. */
function preferred(allocator: Allocator, service: Service): Address[] {
  return choiceOf(service) === 0 ? [] : allocator.remembered.preferredBy(service)
}

/** Whether a Service without an address gets its last one again. */
import { type Address, formatAddress, sameAddress } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import type { Reason } from '../reasons/reason.ts'
import type { Allocator } from './allocator.ts'
import { AllocationRefusal } from './refusal.ts'
import { choiceOf, familyRequestOf, requestedPool } from './request.ts'

/** Whether automatic choice would give the Service one of its last addresses now. */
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
  return preferred(allocator, service).some(isTaken) && !canReturn(allocator, service)
}

/** Says that the chosen addresses are the last ones, or why they are not. Nothing if the status shows an address. */
export function lastAddressReasons(allocator: Allocator, service: Service, chosen: readonly Address[]): Reason[] {
  if (service.ingress.length > 0) return []
  const last = preferred(allocator, service)
  return chosen.flatMap((address): Reason | [] => {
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
  if (pool.dhcp !== undefined && address.family === 'ipv4') return 'for which it has no DHCP lease'
  const checked = allocator.check(service, [address])
  if (checked instanceof AllocationRefusal) return `which is refused: ${checked.text}`
  return `which pool ${pool.name} gives it only on request`
}

/** A request for certain addresses replaces the preference. */
function preferred(allocator: Allocator, service: Service): Address[] {
  return choiceOf(service) === 0 ? [] : allocator.remembered.of(service)
}

function isAmong(addresses: readonly Address[], address: Address): boolean {
  return addresses.some(other => sameAddress(other, address))
}

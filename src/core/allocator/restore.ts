import type { Address } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import type { Reason } from '../reasons/reason.ts'
import type { Allocator } from './allocator.ts'
import { shownAddresses, withListedAddresses } from './ingress.ts'
import { formerAddresses } from './last-addresses.ts'
import { AllocationRefusal } from './refusal.ts'
import { byArrival } from './turns.ts'

export interface RestoredAllocations {
  /** The number of Services that have their addresses again. */
  readonly held: number
  /** Services whose status shows addresses that they cannot have, with the first objection. */
  readonly refused: readonly { readonly service: Service; readonly reasons: readonly Reason[] }[]
}

/**
 * After a start, each Service gets back the valid addresses in its status, before new addresses are assigned. The
 * addresses that Services remember are noted.
 */
export function restoreAllocations(allocator: Allocator, services: readonly Service[]): RestoredAllocations {
  const holders = services.filter(({ type, ingress }) => type === 'LoadBalancer' && ingress.length > 0).sort(byArrival)
  const refused: RestoredAllocations['refused'][number][] = []
  let held = 0
  for (const service of holders) {
    const addresses = shownAddresses(withListedAddresses(allocator, service))
    if (addresses.length === 0) continue
    const refusal = restore(allocator, service, addresses)
    if (refusal === undefined) held++
    else refused.push({ service, reasons: refusal.reasons })
  }
  for (const service of services) {
    if (allocator.allocationOf(service.key) === undefined) allocator.remembered.add(service)
    else allocator.remembered.set(service.key, formerAddresses(service))
  }
  return { held, refused }
}

/** All addresses, or else the first one that is valid alone. */
function restore(allocator: Allocator, service: Service, addresses: readonly Address[]): AllocationRefusal | undefined {
  const whole = allocator.assign(service, addresses, true)
  if (!(whole instanceof AllocationRefusal)) return undefined
  if (addresses.length < 2) return whole
  const part = addresses.some(address => !(allocator.assign(service, [address], true) instanceof AllocationRefusal))
  return part ? undefined : whole
}

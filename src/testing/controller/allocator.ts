/** Builders for tests that call the allocator directly, without a controller. */
import { ADDRESS_SOURCES } from '../../control/shared/address-sources.ts'
import { Allocator, reconcileService, restoreAllocations } from '../../core/allocator/index.ts'
import type { Pool } from '../../core/config/index.ts'
import { formatAddress, parseAddress, parseAddressEntry, type Range } from '../../core/ip/index.ts'
import type { Service } from '../../core/kubernetes/service.ts'
import { aService } from '../speaker/cluster-state.ts'

export type ServiceChange = Parameters<typeof aService>[0] & object

/** By default without an address in its status. */
export const service = (name: string, change: ServiceChange = {}) => aService({ name, ips: [], ...change })

export const address = (text: string) => parseAddress(text)!
export const range = (entry: string) => (parseAddressEntry(entry) as { range: Range }).range

export const dualStack = (ipFamilyPolicy: Service['ipFamilyPolicy']) => ({
  ipFamilyPolicy,
  clusterIPs: ['10.96.0.10', 'fd96::10'],
})

/** `annotated({ 'address-pool': 'blue' })` has the annotation `metallb.io/address-pool`. */
export function annotated(values: Record<string, string>): Pick<Service, 'annotations'> {
  return {
    annotations: Object.fromEntries(Object.entries(values).map(([name, value]) => [`metallb.io/${name}`, value])),
  }
}

/** An allocator as after a start: the Services have the addresses in their status. */
export function allocatorOf(pools: readonly Pool[], services: readonly Service[] = [], now?: () => number): Allocator {
  const allocator = new Allocator(ADDRESS_SOURCES, now)
  allocator.setPools(pools)
  restoreAllocations(allocator, services)
  return allocator
}

/** Reconciles the Service and records what it waits for, as the controller does. Returns its addresses. */
export function allocate(allocator: Allocator, one: Service): string[] {
  const { addresses, needs } = reconcileService(allocator, one)
  allocator.wait(one, needs)
  return addresses.map(formatAddress)
}

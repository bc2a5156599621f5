/** Calculates which addresses the controller would assign. */
import {
  type AddressSources,
  type AllocationResult,
  Allocator,
  allocationOrder,
  reconcileService,
  restoreAllocations,
  type UsedRange,
} from '../../../core/allocator/index.ts'
import type { Pool } from '../../../core/config/index.ts'
import { formatAddress } from '../../../core/ip/index.ts'
import { handlesClass, type Service } from '../../../core/kubernetes/service.ts'
import { ADDRESS_SOURCES } from '../address-sources.ts'

export interface Prediction {
  /** Every Service with its future addresses, in the given order. */
  readonly services: readonly Service[]
  readonly allocator: Allocator
  /** By Service key: the reasons and events. */
  readonly outcomes: ReadonlyMap<string, Pick<AllocationResult, 'reasons' | 'events'>>
}

/**
 * `used`: addresses that the cluster itself uses. `grants`: the cluster's DHCP leases. `earlier`: the Services
 * before a change. A running controller knows which Service was edited, and judges it more strictly than after a start.
 */
export function predict(
  pools: readonly Pool[],
  used: readonly UsedRange[],
  services: readonly Service[],
  lbClass: string,
  grants = ADDRESS_SOURCES.grants,
  earlier: readonly Service[] = [],
): Prediction {
  const ours = services.filter(service => handlesClass(service, lbClass))
  const allocator = restoredAllocator(pools, used, beforeEdits(ours, earlier), grants)
  // An edit may be what lets a Service keep its address in the new pools.
  const unrestored = ours.filter(({ key }) => allocator.allocationOf(key) === undefined)
  restoreAllocations(allocator, unrestored)
  const current = new Map(services.map(service => [service.key, service]))
  const outcomes = new Map<string, Pick<AllocationResult, 'reasons' | 'events'>>()
  const run = (key: string, waitToShare: boolean) => {
    const service = current.get(key)!
    const { addresses, needs, reasons, events } = reconcileService(allocator, service, { waitToShare })
    allocator.wait(service, needs)
    const ingress = addresses.map(address => ({ text: formatAddress(address), address }))
    current.set(key, { ...service, ingress })
    outcomes.set(key, { reasons, events: merged(outcomes.get(key)?.events ?? [], events) })
  }
  const runAll = (list: readonly Service[], waitToShare: boolean) => {
    for (const { key } of list) run(key, waitToShare)
    for (let key = allocator.waiting.next(); key !== undefined; key = allocator.waiting.next()) run(key, waitToShare)
  }
  runAll(allocationOrder(allocator, ours), true)
  // Services that wait in vain to share their address again get another one last.
  const stillWaiting = ours.filter(({ key }) => allocator.rejoinWaits.of(key) !== undefined)
  runAll(stillWaiting, false)
  return { services: [...current.values()], allocator, outcomes }
}

/**
 * By Service key: the addresses that it holds after the first step of `predict`, which decides whether it loses any.
 * The search for new addresses takes most of the time when a whole pool is renumbered, and a webhook does not need it.
 */
export function keptAddresses(pools: readonly Pool[], services: readonly Service[]): Map<string, string[]> {
  const allocator = restoredAllocator(pools, [], services, ADDRESS_SOURCES.grants)
  const keptBy = (service: Service) => allocator.shownAs(allocator.allocationOf(service.key)?.addresses ?? [], service)
  return new Map(services.map(service => [service.key, keptBy(service).map(formatAddress)]))
}

/** As after a start of the controller: each Service holds the addresses of its status that the pools allow. */
function restoredAllocator(
  pools: readonly Pool[],
  used: readonly UsedRange[],
  services: readonly Service[],
  grants: AddressSources['grants'],
): Allocator {
  const allocator = new Allocator({ ...ADDRESS_SOURCES, grants })
  allocator.setPools(pools, used)
  restoreAllocations(allocator, services)
  return allocator
}

/** The earlier version of each Service that has one, with the addresses of the present one. */
function beforeEdits(services: readonly Service[], earlier: readonly Service[]): Service[] {
  const byKey = new Map(earlier.map(service => [service.key, service]))
  return services.map(service => ({ ...(byKey.get(service.key) ?? service), ingress: service.ingress }))
}

/** Events about lasting problems are shown once. */
function merged(before: AllocationResult['events'], now: AllocationResult['events']): AllocationResult['events'] {
  return [...before, ...now.filter(event => !event.lasts || !before.some(({ message }) => message === event.message))]
}

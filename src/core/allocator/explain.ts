import type { Pool } from '../config/index.ts'
import { type Address, formatAddress } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import type { Reason } from '../reasons/reason.ts'
import { admits } from './admission.ts'
import type { Allocator } from './allocator.ts'
import { graceReasons } from './missing-pool.ts'
import { AllocationRefusal, poolReason } from './refusal.ts'
import { familyRequestOf, requestedAddresses, requestedPool } from './request.ts'
import { formerAddressReasons, lastAddressReasons } from './returning.ts'
import { selectAddresses } from './select-addresses.ts'
import { WITHIN_NAMESPACE } from './share.ts'

export interface AllocationExplained {
  /** The addresses that the Service holds. */
  readonly addresses: readonly Address[]
  readonly pool?: string
  /** Other Services on the same addresses. */
  readonly sharedWith: readonly string[]
  /** The addresses that a Service without any would get now. */
  readonly next: readonly Address[]
  /** One sentence: why the Service has these addresses, or the error that its event shows. */
  readonly summary: string
  /** One reason for each pool that was considered, in the order in which they are tried. */
  readonly reasons: readonly Reason[]
  /** Probable mistakes that do not keep the Service from an address. Absent: there are none. */
  readonly warnings?: readonly Reason[]
  /** Why no pool was considered, if the Service is not for this controller. */
  readonly notHandled?: 'notLoadBalancer' | 'otherLoadBalancerClass'
}

/**
 * Explains why a Service has its address or has none. Changes nothing. The allocator must know the other Services'
 * addresses.
 */
export function explainAllocation(allocator: Allocator, service: Service): AllocationExplained {
  const held = allocator.allocationOf(service.key)
  const nothing = { addresses: [], sharedWith: [], next: [] }
  if (held !== undefined) {
    const sharedWith = [...new Set(held.addresses.flatMap(address => allocator.holdersOf(address)))]
    const addresses = allocator.shownAs(held.addresses, service)
    return {
      addresses,
      pool: held.pool,
      sharedWith: sharedWith.filter(key => key !== service.key),
      next: [],
      summary: `holds ${addresses.map(formatAddress).join(', ')} from pool ${held.pool}, ${why(service)}`,
      reasons: [...formerAddressReasons(allocator, service), ...poolReasons(allocator, service, held.pool)],
    }
  }
  if (service.type !== 'LoadBalancer')
    return {
      ...nothing,
      summary: `is of type ${service.type}, not LoadBalancer`,
      reasons: [],
      notHandled: 'notLoadBalancer',
    }
  if (!allocator.hasPools) return { ...nothing, summary: withoutPools(service), reasons: [] }
  const grace = graceReasons(allocator, service)
  const request = familyRequestOf(service)
  const chosen = request instanceof AllocationRefusal ? request : selectAddresses(allocator, service, request)
  if (chosen instanceof AllocationRefusal)
    return { ...nothing, summary: chosen.message, reasons: [...grace, ...chosen.reasons] }
  const next = allocator.shownAs(chosen, service)
  const when = grace.length > 0 ? 'after the grace period' : 'now'
  const summary = `would get ${next.map(formatAddress).join(', ')} ${when}`
  const pool = allocator.check(service, chosen)
  if (pool instanceof AllocationRefusal) return { ...nothing, summary: pool.message, reasons: pool.reasons }
  const reasons = [
    ...grace,
    ...lastAddressReasons(allocator, service, chosen),
    ...poolReasons(allocator, service, pool.name),
  ]
  return { ...nothing, next, summary, reasons }
}

function withoutPools({ ingress }: Service): string {
  const shown = ingress.flatMap(({ address }) => (address === undefined ? [] : formatAddress(address)))
  if (shown.length === 0) return 'there are no address pools'
  return `there are no address pools: the service keeps ${shown.join(', ')} until they are back (--no-pools-grace)`
}

function why(service: Service): string {
  const requested = requestedAddresses(service)
  if (!(requested instanceof AllocationRefusal) && requested.length > 0) return 'as requested'
  return requestedPool(service) === undefined ? 'chosen automatically' : 'the pool requested'
}

function servesText({ sources }: Allocator, pool: Pool): string {
  const mapping = sources.mapping?.describe(pool)
  const clauses = [mapping === undefined ? 'serves this service' : `serves this service with ${mapping}`]
  if (pool.shareLocalServices) clauses.push('lets Local Services with different Pods share an address')
  if (pool.shareWithinNamespace) clauses.push(WITHIN_NAMESPACE)
  return clauses.join(', and ')
}

/** The reason of each pool for or against the Service. */
function poolReasons(allocator: Allocator, service: Service, taken: string | undefined): Reason[] {
  const request = familyRequestOf(service)
  return allocator.pools.map(pool => {
    if (pool.name === taken) return poolReason(pool, 'poolChosen', servesText(allocator, pool))
    if (request instanceof AllocationRefusal)
      return poolReason(pool, request.reasons[0]!.code, request.reasons[0]!.message)
    const free = allocator.choose(service, request, pool.name)
    if (free instanceof AllocationRefusal || !pool.autoAssign || !admits(pool, service))
      return allocator.whyPassedOver(service, request, pool.name)
    return poolReason(pool, 'notNeeded', 'could serve, but is not needed')
  })
}

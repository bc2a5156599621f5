/** Creates the new version of a Service from the allocation result. */
import type { IngressResource, ServiceResource } from '../../../api/index.ts'
import type { AllocationResult } from '../../../core/allocator/index.ts'
import { type Address, formatAddress, parseAddress, sameAddress } from '../../../core/ip/index.ts'
import { LAST_IPS_ANNOTATION, POOL_ANNOTATION } from '../../../core/service.ts'
import type { Conditions } from './conditions.ts'

/** The fields that change. */
export interface Written extends Pick<AllocationResult, 'addresses' | 'pool'> {
  /** Undefined: the annotation is removed. */
  readonly lastIps?: AllocationResult['lastIps']
  /** Undefined: the conditions stay as they are. */
  readonly conditions?: Conditions
}

/** A copy of the Service with the new addresses, annotations and conditions. */
export function withResult(
  resource: ServiceResource,
  { addresses, pool, lastIps, conditions }: Written,
): ServiceResource {
  const { [POOL_ANNOTATION]: _pool, [LAST_IPS_ANNOTATION]: _last, ...annotations } = resource.metadata.annotations ?? {}
  if (pool !== undefined) annotations[POOL_ANNOTATION] = pool
  if (lastIps !== undefined) annotations[LAST_IPS_ANNOTATION] = lastIps
  const loadBalancer = withAddresses(resource.status?.loadBalancer ?? {}, addresses)
  return {
    ...resource,
    metadata: { ...resource.metadata, annotations },
    status: { ...resource.status, loadBalancer, ...(conditions && { conditions: [...conditions] }) },
  }
}

type LoadBalancerStatus = NonNullable<NonNullable<ServiceResource['status']>['loadBalancer']>

/** Existing entries keep their `ipMode`, `ports` and `hostname`. New ones have only `ip`. */
function withAddresses(before: LoadBalancerStatus, addresses: readonly Address[]): LoadBalancerStatus {
  if (addresses.length === 0) return {}
  const shown = (before.ingress ?? []).filter(({ ip }) => ip)
  const isAt = (entry: IngressResource | undefined, address: Address) => {
    const parsed = parseAddress(entry?.ip ?? '')
    return parsed !== undefined && sameAddress(parsed, address)
  }
  const same = shown.length === addresses.length && addresses.every((address, index) => isAt(shown[index], address))
  if (same) return before
  const entryOf = (address: Address): IngressResource =>
    shown.find(entry => isAt(entry, address)) ?? { ip: formatAddress(address) }
  return { ...before, ingress: addresses.map(entryOf) }
}

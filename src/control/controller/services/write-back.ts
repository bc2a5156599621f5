/** Creates the new version of a Service from the allocation result. */
import type { IngressResource, ServiceResource } from '../../../api/index.ts'
import { type Address, formatAddress, parseAddress, sameAddress } from '../../../core/ip/index.ts'
import type { Conditions } from './conditions.ts'

/** A copy of the Service with the new addresses. Without `conditions`, they stay as they are. */
export function withResult(
  resource: ServiceResource,
  addresses: readonly Address[],
  conditions?: Conditions,
): ServiceResource {
  const loadBalancer = withAddresses(resource.status?.loadBalancer ?? {}, addresses)
  return {
    ...resource,
    status: { ...resource.status, loadBalancer, ...(conditions && { conditions: [...conditions] }) },
  }
}

/** Removes `ipMode: Proxy`. The API server then sets its default `VIP`, if it knows the field. */
export function withoutProxyMode(resource: ServiceResource): ServiceResource {
  const { status } = resource
  const ingress = status?.loadBalancer?.ingress?.map(entry => {
    const { ipMode, ...rest } = entry
    return ipMode === 'Proxy' ? rest : entry
  })
  return { ...resource, status: { ...status, loadBalancer: { ...status?.loadBalancer, ingress } } }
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

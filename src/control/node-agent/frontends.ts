import type { ServiceResource } from '../../api/index.ts'
import { type Address, parseAddress } from '../../core/ip/index.ts'
import { handlesClass } from '../../core/kubernetes/service.ts'
import type { Frontend } from '../../ports/index.ts'

/** None unless the Service is a load balancer of this class. */
export function addressesOf({ spec, status }: ServiceResource, lbClass: string): Address[] {
  if (spec?.type !== 'LoadBalancer' || !handlesClass(spec, lbClass)) return []
  return (status?.loadBalancer?.ingress ?? []).flatMap(({ ip = '' }) => parseAddress(ip) ?? [])
}

/** Each with the name by which EndpointSlices know the port. */
export function portsOf({ spec }: ServiceResource): (Omit<Frontend, 'address'> & { readonly name: string })[] {
  return (spec?.ports ?? []).map(({ name = '', protocol = 'TCP', port }) => ({
    name,
    protocol: protocol.toLowerCase() as Frontend['protocol'],
    port,
  }))
}

export function frontendsOf(service: ServiceResource, lbClass: string): Frontend[] {
  const ports = portsOf(service)
  return addressesOf(service, lbClass).flatMap(address =>
    ports.map(({ protocol, port }) => ({ address, protocol, port })),
  )
}

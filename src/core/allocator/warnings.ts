/** What is probably a mistake in a Service, although it may get an address. */
import { unknownAnnotations } from '../annotation-names.ts'
import type { Address } from '../ip/index.ts'
import type { Reason } from '../reason.ts'
import { annotationOf, type Service } from '../service.ts'
import type { Allocator } from './allocator.ts'
import { clusterUseWarning } from './cluster-use.ts'
import { heldAs } from './host-parts.ts'

/** The annotations by which other load balancers for bare metal are asked for an address. */
const OTHER_LOAD_BALANCERS: Readonly<Record<string, string>> = {
  'kube-vip.io/loadbalancerIPs': 'kube-vip',
  'lbipam.cilium.io/ips': 'Cilium',
  'io.cilium/lb-ipam-ips': 'Cilium',
  'projectcalico.org/loadBalancerIPs': 'Calico',
  'purelb.io/addresses': 'PureLB',
  'purelb.io/service-group': 'PureLB',
  'lb.kubesphere.io/v1alpha1': 'OpenELB',
}

/** `addresses` are those that the Service has or gets. Other types than LoadBalancer have no warnings. */
export function allocationWarnings(allocator: Allocator, service: Service, addresses: readonly Address[]): Reason[] {
  if (service.type !== 'LoadBalancer') return []
  const used = addresses.flatMap(
    address =>
      clusterUseWarning(address, service, allocator.clusterUsersOf(heldAs(allocator, address, service) ?? address)) ??
      [],
  )
  const unknown = unknownAnnotations('Service', service).map(
    ({ message, hint }): Reason => ({ code: 'unknownAnnotation', message: `${message}: ${hint}` }),
  )
  return [...used, ...unknown, ...otherLoadBalancer(service)]
}

/** Charts that are meant for any cluster ask several load balancers for the same address, which is no mistake. */
function otherLoadBalancer(service: Service): Reason[] {
  const key = Object.keys(service.annotations).find(one => Object.hasOwn(OTHER_LOAD_BALANCERS, one))
  const asksUs = annotationOf(service, 'loadBalancerIPs') ?? annotationOf(service, 'address-pool')
  if (key === undefined || asksUs !== undefined || service.loadBalancerClass !== undefined) return []
  const other = OTHER_LOAD_BALANCERS[key]
  const cause = `the annotation ${key} is for ${other}, but MetalLB handles the service too`
  const remedy = `create the service with the spec.loadBalancerClass of ${other}, or start MetalLB with --lb-class`
  const message = `${cause} and replaces addresses outside its pools: ${remedy}`
  return [{ code: 'otherLoadBalancer', message }]
}

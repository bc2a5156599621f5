/** Requests for an address that are written where MetalLB does not take them as one. */
import type { Finding } from '../config/index.ts'
import { type Address, formatAddress, parseAddress, sameAddress } from '../ip/index.ts'
import { annotationOf, type Service } from '../kubernetes/service.ts'
import { type Reason, worded } from '../reasons/reason.ts'
import type { Grants, PoolAt } from './address-sources.ts'
import { admitsNamespace } from './admission.ts'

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

export const TO_ANNOUNCE = 'to have it announced, use type LoadBalancer and the annotation metallb.io/loadBalancerIPs'

/** Charts that are meant for any cluster ask several load balancers for the same address, which is no mistake. */
export function otherLoadBalancer(service: Service, poolAt: PoolAt, grants: Grants | undefined): Reason[] {
  const key = Object.keys(service.annotations).find(one => Object.hasOwn(OTHER_LOAD_BALANCERS, one))
  if (key === undefined || service.loadBalancerClass !== undefined) return []
  const ownAnnotation = annotationOf(service, 'loadBalancerIPs') ?? annotationOf(service, 'address-pool')
  if (ownAnnotation !== undefined || addressesIn(service.loadBalancerIP).some(poolAt)) return []
  const other = OTHER_LOAD_BALANCERS[key]
  const requested = addressesIn(service.annotations[key])
  const leave = `create the service with the spec.loadBalancerClass of ${other}, or start MetalLB with --lb-class`
  const warning = (statement: string, fix: string): Reason[] => [
    { code: 'otherLoadBalancer', ...worded({ statement, fix }) },
  ]
  const ours = requested.find(poolAt)
  if (ours !== undefined) {
    const place = `${formatAddress(ours)} is in its pool ${poolAt(ours)!.name}`
    const cause = `MetalLB does not read the annotation ${key} of ${other}, although ${place}`
    return warning(cause, `to get it, use metallb.io/loadBalancerIPs; otherwise ${leave}`)
  }
  const conflict = 'MetalLB handles the service too and replaces addresses outside its pools'
  const [special] = requested.flatMap(address => grants?.meaningOf(address) ?? [])
  if (special === undefined) return warning(`the annotation ${key} is for ${other}, but ${conflict}`, leave)
  const cause = `the annotation ${key} asks ${other} for ${special.meaning}, but ${conflict}`
  return warning(cause, `remove it, and ${special.fix}; otherwise ${leave}`)
}

/** The addresses in `spec.externalIPs`, except those that the Service also has or requests as a load balancer. */
export function externalIPsOf(service: Service): Address[] {
  const { externalIPs, type, ingress, loadBalancerIP } = service
  if (externalIPs === undefined) return []
  const texts = [...ingress.map(({ text }) => text), loadBalancerIP, annotationOf(service, 'loadBalancerIPs')]
  const own = type === 'LoadBalancer' ? texts.flatMap(addressesIn) : []
  const addresses = externalIPs.flatMap(text => parseAddress(text) ?? [])
  return addresses.filter(address => !own.some(other => sameAddress(address, other)))
}

/** Some Gateway controllers write the address of a Gateway there. */
export function unannouncedExternalIPs(service: Service, poolAt: PoolAt): Finding[] {
  return externalIPsOf(service).flatMap(address => {
    const pool = poolAt(address)
    if (pool === undefined) return []
    const assignment = admitsNamespace(pool, service.namespace)
      ? 'assigns this one only on request'
      : 'may assign this one to a Service of another namespace'
    const effect = `MetalLB does not announce external IPs, and ${assignment}`
    return {
      path: 'spec.externalIPs',
      message: `${formatAddress(address)} is in pool ${pool.name}: ${effect}`,
      hint: TO_ANNOUNCE,
    }
  })
}

/** The addresses of a list with commas, or of a JSON array as Calico takes it. */
function addressesIn(text = ''): Address[] {
  return text.split(/[\s,"[\]]+/).flatMap(part => parseAddress(part) ?? [])
}

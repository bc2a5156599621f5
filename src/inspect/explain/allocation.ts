/** Explains why a Service has its address or none, and compares this with its status and the controller's state. */

import type { ServiceResource } from '../../api/index.ts'
import { ADDRESS_SOURCES } from '../../control/shared/address-sources.ts'
import {
  ALLOCATED_CONDITION,
  type AllocationExplained,
  Allocator,
  allocationOrder,
  allocationWarnings,
  explainAllocation,
  reconcileService,
  restoreAllocations,
} from '../../core/allocator/index.ts'
import type { Config } from '../../core/config/index.ts'
import { leaseText } from '../../core/dhcp/index.ts'
import { formatAddress } from '../../core/ip/index.ts'
import { objectKey } from '../../core/kubernetes/object.ts'
import { handlesClass, type Service } from '../../core/kubernetes/service.ts'
import type { Reason } from '../../core/reasons/reason.ts'
import { addressesInUse, type Cluster, leaseGrants, leasesOf, misplacedReasons, podsOf } from '../source/index.ts'
import { whyIdle } from './processes.ts'

/** Why the controller cannot be working, from its Pods and its Lease. Undefined if there is no such sign. */
export function controllerTrouble({ pods, abandonedLease }: Cluster): Reason | undefined {
  const controllers = podsOf('controller', pods).map(whyIdle)
  if (controllers.length > 0 && !controllers.includes(undefined)) return controllers[0]
  if (abandonedLease === undefined) return undefined
  const { metadata, spec = {} } = abandonedLease
  const object = { kind: 'Lease', namespace: metadata.namespace!, name: metadata.name }
  const holder = spec.holderIdentity
    ? `${spec.holderIdentity} has not renewed it since ${spec.renewTime}`
    : 'nobody holds it'
  return { code: 'leaseAbandoned', message: holder, object, field: 'spec' }
}

export function explainAddresses(
  cluster: Cluster,
  config: Config,
  services: readonly Service[],
  service: Service,
  { lbClass, allocator: given }: { readonly lbClass: string; readonly allocator?: Allocator },
): AllocationExplained {
  if (service.type === 'LoadBalancer' && !handlesClass(service, lbClass))
    return {
      addresses: [],
      sharedWith: [],
      next: [],
      summary: otherClass(service, lbClass),
      reasons: [],
      notHandled: 'otherLoadBalancerClass',
    }
  if (cluster.unread?.includes('ipaddresspools')) return byStatus(service, cluster)
  const handled = services.filter(other => handlesClass(other, lbClass))
  const { allocator, refused } = given ? { allocator: given, refused: [] } : before(service, cluster, config, handled)
  const explained = withWarnings(explainAllocation(allocator, service), allocator, service, cluster)
  const { next, summary } = explained
  if (explained.addresses.length > 0)
    return { ...explained, summary: [summary, ...leasesOf(cluster, service).map(leaseText)].join('; ') }
  const refusal = refused.find(entry => entry.service === service)
  if (refusal !== undefined) {
    const shown = service.ingress.map(({ text }) => text).join(', ')
    return {
      ...explained,
      summary: `its status shows ${shown}, which it cannot keep: ${summary}`,
      reasons: [...refusal.reasons, ...explained.reasons],
    }
  }
  if (next.length === 0) return explained
  const addresses = next.map(formatAddress).join(', ')
  if (controllerTrouble(cluster) !== undefined)
    return { ...explained, summary: `none, because the controller is not working: next would be ${addresses}` }
  const complaint = complaintOf(cluster.services[services.indexOf(service)])
  return complaint === undefined
    ? explained
    : { ...explained, summary: `the controller says: ${complaint}; calculated here: ${summary}` }
}

function withWarnings(
  explained: AllocationExplained,
  allocator: Allocator,
  service: Service,
  cluster: Cluster,
): AllocationExplained {
  const own = allocationWarnings(allocator, service, [...explained.addresses, ...explained.next])
  const warnings = [...misplacedReasons(cluster), ...own]
  return warnings.length === 0 ? explained : { ...explained, warnings }
}

/** What the Service itself says, if its pools are unknown. */
function byStatus({ ingress, key }: Service, { services }: Cluster): AllocationExplained {
  const addresses = ingress.flatMap(({ address }) => address ?? [])
  const complaint = complaintOf(services.find(({ metadata }) => objectKey(metadata) === key))
  const none = complaint === undefined ? 'none' : `the controller says: ${complaint}`
  const summary = addresses.length > 0 ? `its status shows ${addresses.map(formatAddress).join(', ')}` : none
  return { addresses, sharedWith: [], next: [], summary, reasons: [] }
}

/**
 * An allocator with the addresses that the Services have now, and the Services that cannot keep theirs. `services` are
 * those of the controller's class.
 */
export function allocatorOf(cluster: Cluster, { pools }: Config, services: readonly Service[]) {
  const allocator = new Allocator({ ...ADDRESS_SOURCES, grants: leaseGrants(cluster) })
  const lbClass = services[0] && (services[0].loadBalancerClass ?? '')
  allocator.setPools(pools, addressesInUse(cluster, lbClass))
  return { allocator, refused: restoreAllocations(allocator, services).refused }
}

/** The allocator's state just before the Service's turn, with the addresses of all other Services. */
function before(service: Service, cluster: Cluster, config: Config, services: readonly Service[]) {
  const { allocator, refused } = allocatorOf(cluster, config, services)
  for (const other of allocationOrder(allocator, services)) {
    if (other.key === service.key) break
    if (allocator.allocationOf(other.key) === undefined) reconcileService(allocator, other)
  }
  return { allocator, refused }
}

export function otherClass({ loadBalancerClass }: Service, lbClass: string): string {
  const handled = lbClass === '' ? 'Services without a class' : `class ${JSON.stringify(lbClass)}`
  const own =
    loadBalancerClass === undefined ? 'Services without a class' : `class ${JSON.stringify(loadBalancerClass)}`
  return `no controller of this MetalLB handles ${own}, only ${handled}`
}

/** The controller's own message in the Service's condition. */
export function complaintOf(service: ServiceResource | undefined): string | undefined {
  return service?.status?.conditions?.find(({ type, status }) => type === ALLOCATED_CONDITION && status === 'False')
    ?.message
}

/** What is probably a mistake in a Service, although it may get an address. */
import type { Address } from '../ip/index.ts'
import { unknownAnnotations } from '../kubernetes/annotation-names.ts'
import type { Service } from '../kubernetes/service.ts'
import { type Reason, worded } from '../reasons/reason.ts'
import type { Allocator } from './allocator.ts'
import { clusterUseWarning } from './cluster-use.ts'
import { heldAs } from './host-parts.ts'
import { otherLoadBalancer, unannouncedExternalIPs } from './unread-requests.ts'

/** `addresses` are those that the Service has or gets. */
export function allocationWarnings(allocator: Allocator, service: Service, addresses: readonly Address[]): Reason[] {
  const poolAt = (address: Address) => allocator.poolAt(address)
  const external = unannouncedExternalIPs(service, poolAt).map(
    ({ path, message, hint }): Reason => ({
      code: 'externalIPNotAnnounced',
      message: `in ${path}, ${message}; ${hint}`,
    }),
  )
  if (service.type !== 'LoadBalancer') return external
  const used = addresses.flatMap(
    address =>
      clusterUseWarning(address, service, allocator.clusterUsersOf(heldAs(allocator, address, service) ?? address)) ??
      [],
  )
  const unknown = unknownAnnotations('Service', service).map(
    ({ message, hint }): Reason => ({ code: 'unknownAnnotation', ...worded({ statement: message, fix: hint }) }),
  )
  const held = addresses.map(address => heldAs(allocator, address, service) ?? address)
  const split = allocator.sharingKeys.splitWarnings(
    service,
    allocator.allocationOf(service.key)?.addresses ?? held,
    poolAt,
  )
  return [...used, ...split, ...unknown, ...external, ...otherLoadBalancer(service, poolAt)]
}

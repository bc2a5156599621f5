/** What is probably a mistake in a Service, although it may get an address. */
import type { Address } from '../ip/index.ts'
import { unknownAnnotations } from '../kubernetes/annotation-names.ts'
import type { Service } from '../kubernetes/service.ts'
import { type Reason, worded } from '../reasons/reason.ts'
import type { Allocator } from './allocator.ts'
import { clusterUseWarning } from './cluster-use.ts'
import { otherLoadBalancer, unannouncedExternalIPs } from './unread-requests.ts'

/** `addresses` are those that the Service has or gets. */
export function allocationWarnings(allocator: Allocator, service: Service, addresses: readonly Address[]): Reason[] {
  const { poolAt, sources } = allocator
  const external = unannouncedExternalIPs(service, poolAt).map(
    ({ path, message, hint }): Reason => ({
      code: 'externalIPNotAnnounced',
      message: `in ${path}, ${message}; ${hint}`,
    }),
  )
  if (service.type !== 'LoadBalancer') return external
  const used = addresses.flatMap(
    address =>
      clusterUseWarning(address, service, allocator.clusterUsersOf(allocator.listedAs(address, service))) ?? [],
  )
  const unknown = unknownAnnotations('Service', service).map(
    ({ message, hint }): Reason => ({ code: 'unknownAnnotation', ...worded({ statement: message, fix: hint }) }),
  )
  const held = addresses.map(address => allocator.listedAs(address, service))
  const split = allocator.sharingKeys.splitWarnings(
    service,
    allocator.allocationOf(service.key)?.addresses ?? held,
    poolAt,
  )
  return [...used, ...split, ...unknown, ...external, ...otherLoadBalancer(service, poolAt, sources.grants)]
}

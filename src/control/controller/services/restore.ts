import { joinedOf, parseService, type ServiceResource } from '../../../api/index.ts'
import {
  type Allocator,
  byArrival,
  type RestoredAllocations,
  restoreAllocations,
} from '../../../core/allocator/index.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import type { Service } from '../../../core/kubernetes/service.ts'

export interface RestoredServices {
  /** Keys of the Services that have their addresses again, in the order of `byArrival`. */
  readonly holders: string[]
  readonly others: Service[]
  readonly refused: RestoredAllocations['refused'][number][]
}

/**
 * Gives each Service the valid addresses of its status back. It parses one Service at a time, because thousands of
 * parsed ones would be the peak of the controller's memory.
 */
export function restoreServices(allocator: Allocator, resources: readonly ServiceResource[]): RestoredServices {
  const restored: RestoredServices = { holders: [], others: [], refused: [] }
  const arrived = resources.map(resource => ({ resource, arrival: arrivalOf(resource) }))
  for (const { resource } of arrived.sort((a, b) => byArrival(a.arrival, b.arrival))) {
    const service = parseService(resource)
    const { held, refused } = restoreAllocations(allocator, [service])
    if (held > 0) restored.holders.push(service.key)
    else restored.others.push(service)
    restored.refused.push(...refused)
  }
  return restored
}

function arrivalOf(resource: ServiceResource): Pick<Service, 'created' | 'key' | 'joined'> {
  const { metadata } = resource
  return { created: metadata.creationTimestamp ?? '', key: objectKey(metadata), joined: joinedOf(resource) }
}

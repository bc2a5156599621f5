import { parseService, type ServiceResource } from '../../api/index.ts'
import { type Allocator, type RestoredAllocations, restoreAllocations } from '../../core/allocator/index.ts'
import { objectKey } from '../../core/object.ts'
import { byAge, type Service } from '../../core/service.ts'

export interface RestoredServices {
  /** Keys of the Services that have their addresses again, oldest first. */
  readonly holders: string[]
  readonly others: Service[]
  readonly refused: RestoredAllocations['refused'][number][]
}

/**
 * Gives each Service the valid addresses of its status back, the oldest first. It parses one Service at a time, because thousands of parsed
 * ones would be the peak of the controller's memory.
 */
export function restoreServices(allocator: Allocator, resources: readonly ServiceResource[]): RestoredServices {
  const restored: RestoredServices = { holders: [], others: [], refused: [] }
  for (const resource of [...resources].sort((a, b) => byAge(ageOf(a), ageOf(b)))) {
    const service = parseService(resource)
    const { held, refused } = restoreAllocations(allocator, [service])
    if (held > 0) restored.holders.push(service.key)
    else restored.others.push(service)
    restored.refused.push(...refused)
  }
  return restored
}

function ageOf({ metadata }: ServiceResource): Pick<Service, 'created' | 'key'> {
  return { created: metadata.creationTimestamp ?? '', key: objectKey(metadata) }
}

import { isSameVersion, type ObjectRef, objectKey } from '../../../core/kubernetes/object.ts'
import type { Clock } from '../../../ports/index.ts'
import { AwaitedVersions } from '../../shared/awaited-versions.ts'
import type { ServiceStatusResource } from './desired.ts'

/** The existing status objects by Service. Own writes count at once, before the cache has them. */
export class ExistingStatuses {
  readonly #byService = new Map<string, readonly ServiceStatusResource[]>()
  readonly #versions: AwaitedVersions
  /** For each Service with a write under way: the names of the objects that were deleted since it began. */
  readonly #deletedMeanwhile = new Map<string, Set<string>>()

  constructor(clock: Clock) {
    this.#versions = new AwaitedVersions(clock)
  }

  of(service: string): readonly ServiceStatusResource[] {
    return this.#byService.get(service) ?? []
  }

  /** An object as the cache has it. Returns false if it is no news: the result of an own write, or older than that. */
  seen(service: string, object: ServiceStatusResource): boolean {
    const { metadata } = object
    if (this.#versions.isStale(objectKey(metadata), metadata.resourceVersion)) return false
    const isKnown = this.#has(service, object)
    this.#set(service, object)
    return !isKnown
  }

  /** Makes an own write, one at a time for a Service. Its answer counts unless the object was deleted since. */
  async write(service: string, request: () => Promise<ServiceStatusResource>): Promise<ServiceStatusResource> {
    const deleted = new Set<string>()
    this.#deletedMeanwhile.set(service, deleted)
    try {
      const object = await request()
      if (!deleted.has(object.metadata.name)) this.#written(service, object)
      return object
    } finally {
      this.#deletedMeanwhile.delete(service)
    }
  }

  #written(service: string, object: ServiceStatusResource): void {
    // The watch may be faster than the answer. The cache's object is smaller, and is in memory anyway.
    if (this.#has(service, object)) return
    this.#versions.expect(objectKey(object.metadata), object.metadata.resourceVersion)
    this.#set(service, object)
  }

  deleted(service: string, ref: ObjectRef): void {
    this.#deletedMeanwhile.get(service)?.add(ref.name)
    this.#versions.forget(objectKey(ref))
    const others = this.of(service).filter(({ metadata }) => metadata.name !== ref.name)
    if (others.length === 0) this.#byService.delete(service)
    else this.#byService.set(service, others)
  }

  #has(service: string, object: ServiceStatusResource): boolean {
    return this.of(service).some(known => isSameVersion(known, object))
  }

  #set(service: string, object: ServiceStatusResource): void {
    const others = this.of(service).filter(({ metadata }) => metadata.name !== object.metadata.name)
    this.#byService.set(service, others.concat(object))
  }
}

import { type EndpointSliceResource, parseEndpoints, SERVICE_NAME_LABEL } from '../../../api/kubernetes/index.ts'
import { objectKey } from '../../../core/object.ts'
import type { Endpoint } from '../../../core/service.ts'
import type { Change } from '../../../ports/index.ts'

/** EndpointSlices by Service. One without the label belongs to none. */
export class EndpointIndex {
  readonly #slices = new Map<string, readonly EndpointSliceResource[]>()

  /** Returns the Services whose endpoints changed. */
  apply(change: Change<EndpointSliceResource>): string[] {
    const before = change.kind === 'updated' ? change.before : undefined
    const affected = new Set<string>()
    for (const gone of change.kind === 'deleted' ? [change.object] : before ? [before] : []) {
      const service = serviceOf(gone)
      if (service === undefined) continue
      this.#remove(service, gone)
      affected.add(service)
    }
    const service = change.kind === 'deleted' ? undefined : serviceOf(change.object)
    if (service !== undefined) {
      this.#slices.set(service, this.#others(service, change.object).concat(change.object))
      affected.add(service)
    }
    return [...affected]
  }

  endpointsOf(service: string): Endpoint[] {
    return (this.#slices.get(service) ?? []).flatMap(parseEndpoints)
  }

  #remove(service: string, slice: EndpointSliceResource): void {
    const others = this.#others(service, slice)
    if (others.length === 0) this.#slices.delete(service)
    else this.#slices.set(service, others)
  }

  #others(service: string, { metadata }: EndpointSliceResource): EndpointSliceResource[] {
    return this.#slices.get(service)?.filter(slice => slice.metadata.name !== metadata.name) ?? []
  }
}

/** The key of the slice's Service. */
export function serviceOf({ metadata }: EndpointSliceResource): string | undefined {
  const name = metadata.labels?.[SERVICE_NAME_LABEL]
  return name ? objectKey({ namespace: metadata.namespace, name }) : undefined
}

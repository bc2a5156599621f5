import { type EndpointSliceResource, parseEndpoints, SERVICE_NAME_LABEL } from '../../../api/kubernetes/index.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import type { Endpoint } from '../../../core/kubernetes/service.ts'
import type { Change } from '../../../ports/index.ts'

/** EndpointSlices by Service. One without the label belongs to none. */
export class EndpointIndex {
  readonly #slices = new Map<string, readonly EndpointSliceResource[]>()

  apply(change: Change<EndpointSliceResource>): void {
    for (const service of servicesOf(change)) this.#remove(service, change.object)
    const service = change.kind === 'deleted' ? undefined : serviceOf(change.object)
    if (service !== undefined) this.#slices.set(service, (this.#slices.get(service) ?? []).concat(change.object))
  }

  endpointsOf(service: string): Endpoint[] {
    return (this.#slices.get(service) ?? []).flatMap(parseEndpoints)
  }

  #remove(service: string, slice: EndpointSliceResource): void {
    const others = this.#slices.get(service)?.filter(({ metadata }) => metadata.name !== slice.metadata.name) ?? []
    if (others.length === 0) this.#slices.delete(service)
    else this.#slices.set(service, others)
  }
}

/** The Services whose endpoints change: two if the slice gets another label. */
export function servicesOf(change: Change<EndpointSliceResource>): string[] {
  const before = change.kind === 'updated' ? serviceOf(change.before) : undefined
  const after = serviceOf(change.object)
  return (before === after ? [after] : [before, after]).filter(key => key !== undefined)
}

/** The key of the slice's Service. */
export function serviceOf({ metadata }: EndpointSliceResource): string | undefined {
  const name = metadata.labels?.[SERVICE_NAME_LABEL]
  return name ? objectKey({ namespace: metadata.namespace, name }) : undefined
}

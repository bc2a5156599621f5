/** discovery.k8s.io/v1 EndpointSlice. */
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'
import type { Endpoint } from '../../core/kubernetes/service.ts'

/** The zones or nodes whose kube-proxy should use an endpoint. */
export interface EndpointHints {
  forZones?: { name: string }[]
  forNodes?: { name: string }[]
}

export interface EndpointSliceResource extends KubeObject {
  addressType?: string
  endpoints?: {
    addresses?: string[]
    conditions?: { ready?: boolean; serving?: boolean; terminating?: boolean }
    nodeName?: string
    hints?: EndpointHints
    targetRef?: { kind?: string; namespace?: string; name?: string; uid?: string }
  }[]
  ports?: { name?: string; port?: number; protocol?: string }[]
}

export const endpointSlices: ResourceType<EndpointSliceResource> = {
  group: 'discovery.k8s.io',
  version: 'v1',
  kind: 'EndpointSlice',
  plural: 'endpointslices',
  namespaced: true,
}

/** The label with the name of the slice's Service. */
export const SERVICE_NAME_LABEL = 'kubernetes.io/service-name'
/** The slices of Services without a cluster IP have it. kube-proxy ignores them. */
export const HEADLESS_LABEL = 'service.kubernetes.io/headless'

/** An endpoint without an address cannot serve, whatever its conditions are. */
export function parseEndpoints(slice: EndpointSliceResource): Endpoint[] {
  return (slice.endpoints ?? []).map(({ addresses = [], conditions = {}, nodeName }) => ({
    addresses,
    nodeName,
    canServe: addresses.length > 0 && (conditions.ready !== false || conditions.serving === true),
    ...(conditions.ready === false && conditions.serving === true && { terminating: true }),
  }))
}

/** The fields that the node agent reads. Every node pays for each of them. */
import type { EndpointSliceResource, ServiceResource } from '../../api/index.ts'
import type { ObjectMeta } from '../../core/kubernetes/object.ts'

export const keepOf = {
  service: ({ metadata, spec, status }: ServiceResource): ServiceResource => ({
    metadata: identityOf(metadata),
    spec: {
      type: spec?.type,
      loadBalancerClass: spec?.loadBalancerClass,
      loadBalancerSourceRanges: spec?.loadBalancerSourceRanges,
      externalTrafficPolicy: spec?.externalTrafficPolicy,
      sessionAffinity: spec?.sessionAffinity,
      ports: spec?.ports?.map(({ name, protocol, port }) => ({ name, protocol, port })),
    },
    status: { loadBalancer: status?.loadBalancer },
  }),

  endpointSlice: ({ metadata, addressType, endpoints, ports }: EndpointSliceResource): EndpointSliceResource => ({
    metadata: { ...identityOf(metadata), labels: metadata.labels },
    addressType,
    endpoints: endpoints?.map(({ addresses, conditions, nodeName, hints }) => ({
      addresses,
      conditions,
      nodeName,
      hints,
    })),
    ports,
  }),
}

function identityOf({ name, namespace, uid, resourceVersion }: ObjectMeta): ObjectMeta {
  return { name, namespace, uid, resourceVersion }
}

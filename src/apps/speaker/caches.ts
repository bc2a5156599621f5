/**
 * What the speaker's caches keep of the objects of others: only what is read. A Node's list of images alone may have 10
 * KB.
 */
import type { EndpointSliceResource, NodeResource, PodResource, ServiceResource } from '../../api/index.ts'
import type { KubeObject, ObjectMeta } from '../../core/object.ts'

export const keepOf = {
  service: ({ metadata, spec, status }: ServiceResource): ServiceResource => ({
    metadata: { ...identityOf(metadata), labels: metadata.labels, annotations: metadata.annotations },
    spec: {
      type: spec?.type,
      loadBalancerClass: spec?.loadBalancerClass,
      loadBalancerIP: spec?.loadBalancerIP,
      clusterIPs: spec?.clusterIPs ?? (spec?.clusterIP ? [spec.clusterIP] : undefined),
      ipFamilyPolicy: spec?.ipFamilyPolicy,
      ipFamilies: spec?.ipFamilies,
      ports: spec?.ports?.map(({ protocol, port }) => ({ protocol, port })),
      externalTrafficPolicy: spec?.externalTrafficPolicy,
      healthCheckNodePort: spec?.healthCheckNodePort,
      selector: spec?.selector,
    },
    status: { loadBalancer: status?.loadBalancer },
  }),

  endpointSlice: ({ metadata, endpoints, ports }: EndpointSliceResource): EndpointSliceResource => ({
    metadata: { ...identityOf(metadata), labels: metadata.labels },
    endpoints: endpoints?.map(({ addresses, conditions, nodeName }) => ({ addresses, conditions, nodeName })),
    ports: ports?.map(({ port, protocol }) => ({ port, protocol })),
  }),

  node: ({ metadata, spec, status }: NodeResource): NodeResource => ({
    metadata: { ...identityOf(metadata), labels: metadata.labels },
    spec: { unschedulable: spec?.unschedulable, taints: spec?.taints, podCIDRs: spec?.podCIDRs },
    status: {
      addresses: status?.addresses,
      conditions: status?.conditions?.map(({ type, status: value }) => ({ type, status: value })),
    },
  }),

  /** A ServiceL2Status or ServiceBGPStatus. */
  status: <T extends KubeObject & { status?: object }>({ metadata, status }: T): T =>
    ({
      metadata: { ...identityOf(metadata), labels: metadata.labels, ownerReferences: metadata.ownerReferences },
      status,
    }) as T,

  pod: ({ metadata, spec, status }: PodResource): PodResource => ({
    metadata: identityOf(metadata),
    spec: { nodeName: spec?.nodeName },
    status: { phase: status?.phase, podIP: status?.podIP, podIPs: status?.podIPs },
  }),
}

function identityOf({ name, namespace, uid, resourceVersion, creationTimestamp }: ObjectMeta): ObjectMeta {
  return { name, namespace, uid, resourceVersion, creationTimestamp }
}

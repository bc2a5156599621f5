/** What the speaker reads of the cluster. Every node pays for each object here, and for each of its changes. */
import type { Informers } from '../../adapters/kube/index.ts'
import {
  configurationStates,
  type EndpointSliceResource,
  endpointSlices,
  HEADLESS_LABEL,
  LOAD_BALANCERS,
  type NodeResource,
  nodes,
  type PodResource,
  type ServiceResource,
  services,
} from '../../api/index.ts'
import { stateOf } from '../../control/shared/config/index.ts'
import type { KubeObject, ObjectMeta } from '../../core/kubernetes/object.ts'
import { RECORDS } from '../../core/kubernetes/service-records.ts'

/** The caches that several parts read. */
export function cachesOf(informers: Pick<Informers, 'of'>, namespace: string, node: string) {
  const state = (name: string) =>
    informers.of(configurationStates, { namespace, fieldSelector: `metadata.name=${name}`, dispensable: true })
  return {
    nodes: informers.of(nodes, { project: keepOf.node }),
    services: informers.of(services, { optionalFieldSelector: LOAD_BALANCERS, project: keepOf.service }),
    // Every Service but a headless one may become a load balancer, and is then announced without a further request.
    endpointSlices: informers.of(endpointSlices, {
      labelSelector: `!${HEADLESS_LABEL}`,
      project: keepOf.endpointSlice,
    }),
    ownState: state(stateOf(namespace, node).name),
    controllerState: state(stateOf(namespace).name),
  }
}

/** Only the fields that are read. A Node's list of images alone may have 10 KB. */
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
      sessionAffinity: spec?.sessionAffinity,
      healthCheckNodePort: spec?.healthCheckNodePort,
      selector: spec?.selector,
    },
    status: { loadBalancer: status?.loadBalancer, conditions: recordsWithoutCopy({ metadata, status }) },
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
      metadata: {
        ...identityOf(metadata),
        labels: metadata.labels,
        annotations: metadata.annotations,
        ownerReferences: metadata.ownerReferences,
      },
      status,
    }) as T,

  pod: ({ metadata, spec, status }: PodResource): PodResource => ({
    metadata: identityOf(metadata),
    spec: { nodeName: spec?.nodeName },
    status: { phase: status?.phase, podIP: status?.podIP, podIPs: status?.podIPs },
  }),
}

/** Most Services have each record in an annotation too, and need no memory for its condition. */
function recordsWithoutCopy({ metadata, status }: ServiceResource) {
  const needed = status?.conditions?.filter(({ type, message }) =>
    Object.values(RECORDS).some(
      ({ condition, annotation }) => condition === type && metadata.annotations?.[annotation] !== message,
    ),
  )
  return needed?.length ? needed : undefined
}

function identityOf({ name, namespace, uid, resourceVersion, creationTimestamp }: ObjectMeta): ObjectMeta {
  return { name, namespace, uid, resourceVersion, creationTimestamp }
}

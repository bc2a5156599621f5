import {
  type ConfigSnapshot,
  type ConfigurationStateResource,
  type EndpointSliceResource,
  groupObjects,
  type LeaseResource,
  type PodResource,
  type ServiceL2StatusResource,
  type ServiceResource,
} from '../../api/index.ts'
import { type ServiceCidrResource, usedRanges } from '../../control/shared/cluster-use/index.ts'
import type { UsedRange } from '../../core/allocator/index.ts'
import type { KubeObject } from '../../core/object.ts'

/** All objects that decisions need, at one moment, from the API or from files. */
export interface Cluster {
  readonly snapshot: ConfigSnapshot
  readonly services: readonly ServiceResource[]
  readonly endpointSlices: readonly EndpointSliceResource[]
  /** Pods in the MetalLB namespace. Undefined if unknown. */
  readonly pods?: readonly PodResource[]
  /** Pods that the Service in question selects. Absent if unknown, or if it has no selector. */
  readonly backends?: readonly PodResource[]
  /** Absent if unknown. */
  readonly serviceCidrs?: readonly ServiceCidrResource[]
  readonly l2Statuses: readonly ServiceL2StatusResource[]
  /** The ConfigurationState of each process. Absent if unknown. */
  readonly configurationStates?: readonly ConfigurationStateResource[]
  /** The controller's Lease, if its holder no longer renews it. */
  readonly abandonedLease?: LeaseResource
  /** The same, if the controller gives other signs of life and has renewed it not long ago. */
  readonly lateLease?: LeaseResource
  /** Other namespaces with speakers that handle the same Services. */
  readonly otherInstallations?: readonly string[]
  /** Why the API server cannot ask MetalLB's webhook, so that no configuration can be changed. */
  readonly webhookTrouble?: string
  /** Kinds that the user may not list, by their plural names. */
  readonly unread?: readonly string[]
  /** Kinds that the API server does not know, by their plural names. */
  readonly missing?: readonly string[]
}

/** Sorts a list of objects into a cluster. Configuration objects count only in the MetalLB namespace. */
export function clusterOf(objects: readonly KubeObject[], namespace: string): Cluster {
  const located = objects.map(object => locate(object, namespace))
  const ofKind = <T extends KubeObject>(kind: string) => located.filter(object => object.kind === kind) as T[]
  const configuring = located.filter(
    ({ metadata }) => metadata.namespace === undefined || metadata.namespace === namespace,
  )
  const pods = ofKind<PodResource>('Pod').filter(({ metadata }) => metadata.namespace === namespace)
  return {
    snapshot: groupObjects(configuring),
    services: ofKind('Service'),
    serviceCidrs: ofKind('ServiceCIDR'),
    endpointSlices: ofKind('EndpointSlice'),
    pods: pods.length === 0 ? undefined : pods,
    l2Statuses: ofKind('ServiceL2Status'),
    configurationStates: ofKind('ConfigurationState'),
  }
}

/** The addresses of nodes, pods and cluster IPs. Services get them only on request. */
export function addressesInUse({ snapshot: { nodes }, serviceCidrs, services }: Cluster): UsedRange[] {
  return usedRanges({ nodes, serviceCidrs, services })
}

/** The list of objects that the cluster was made from. */
export function objectsOf(cluster: Cluster): KubeObject[] {
  const {
    snapshot,
    services,
    endpointSlices,
    pods = [],
    serviceCidrs = [],
    l2Statuses,
    configurationStates = [],
  } = cluster
  const configuration = Object.values(snapshot).flatMap((list: readonly KubeObject[] | undefined) => list ?? [])
  return [
    ...configuration,
    ...services,
    ...endpointSlices,
    ...pods,
    ...serviceCidrs,
    ...l2Statuses,
    ...configurationStates,
  ]
}

const CLUSTER_SCOPED = new Set(['Node', 'Namespace', 'ServiceCIDR'])

/** Adds a missing namespace, as `kubectl apply` does: MetalLB's for its own kinds, `default` for others. */
export function locate(object: KubeObject, namespace: string): KubeObject {
  const { metadata, apiVersion = '', kind = '' } = object
  if (metadata.namespace !== undefined || CLUSTER_SCOPED.has(kind)) return object
  const own = apiVersion.startsWith('metallb.io/')
  return { ...object, metadata: { ...metadata, namespace: own ? namespace : 'default' } }
}

/** Where the ready Pods of each Service are. */
import type { EndpointSliceResource, PodResource, ServiceResource } from '../../../api/index.ts'
import { serviceRefOf } from '../../../control/shared/dead-nodes/index.ts'
import { groupBy } from '../../../core/collections/group-by.ts'
import { memoized, memoizedByName } from '../../../core/collections/memoized.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import type { ListOptions } from '../../../ports/index.ts'
import { type Cluster, type LiveCluster, listKind, tried } from '../../source/index.ts'
import { isSelected, type Selection } from '../observed.ts'

type Endpoint = NonNullable<EndpointSliceResource['endpoints']>[number]
export type ReadyEndpoints = ReadonlyMap<string | undefined, readonly Endpoint[]>

/** The selectors of so many Services are in one URL, whose length proxies limit. */
const SERVICES_PER_REQUEST = 100

/** By the key of their Service. */
export const slicesByService = memoized((slices: readonly EndpointSliceResource[]) =>
  groupBy(slices, slice => objectKey(serviceRefOf(slice))),
)

/** Of the Service with this key, by node. Endpoints outside the cluster have the key undefined. */
export const readyEndpointsOf = memoizedByName((key, slices: Cluster['endpointSlices']): ReadyEndpoints => {
  const ready: Endpoint[] = []
  for (const { endpoints } of slicesByService(slices).get(key) ?? [])
    for (const endpoint of endpoints ?? []) if (endpoint.conditions?.ready !== false) ready.push(endpoint)
  return groupBy(ready, ({ nodeName }) => nodeName)
})

/** The node that has all ready Pods of the Service, and their names. Undefined if there is no such node. */
export function soleNodeOf(key: string, cluster: Cluster): { node: string; pods: string[] } | undefined {
  const endpoints = readyEndpointsOf(key, cluster.endpointSlices)
  const [node] = endpoints.keys()
  if (node === undefined || endpoints.size > 1) return undefined
  // A Pod has an endpoint for each address family.
  const pods = new Set(endpoints.get(node)!.flatMap(({ targetRef }) => targetRef?.name ?? []))
  return { node, pods: [...pods] }
}

/** For each load balancer Service whose ready Pods are all on one node, reads one of them if the user may. */
export async function readSolePods(
  { kube }: Pick<LiveCluster, 'kube'>,
  cluster: Cluster,
  selection?: Selection,
): Promise<Map<string, PodResource>> {
  const podKeys = new Map<ServiceResource, string>()
  for (const service of cluster.services) {
    const { metadata, spec } = service
    if (spec?.type !== 'LoadBalancer' || !isSelected(metadata, selection)) continue
    const name = soleNodeOf(objectKey(metadata), cluster)?.pods[0]
    if (name !== undefined) podKeys.set(service, objectKey({ namespace: metadata.namespace, name }))
  }
  const queries = batchesOf([...podKeys.keys()]).map(queryFor)
  const lists = await Promise.all(queries.map(query => tried(listKind(kube, 'pods', query))))
  const listed = new Map(lists.flatMap(list => list ?? []).map(pod => [objectKey(pod.metadata), pod]))
  const pods = new Map<string, PodResource>()
  for (const [service, podKey] of podKeys) {
    const pod = listed.get(podKey)
    if (pod !== undefined) pods.set(objectKey(service.metadata), pod)
  }
  return pods
}

function selectorKeysOf({ spec }: ServiceResource): string[] {
  return Object.keys(spec?.selector ?? {}).sort()
}

/** The selectors of a batch have the same keys. A Service without a selector is in none. */
function batchesOf(services: readonly ServiceResource[]): ServiceResource[][] {
  const batches: ServiceResource[][] = []
  const byKeys = groupBy(services, service => selectorKeysOf(service).join())
  byKeys.delete('')
  for (const group of byKeys.values())
    for (let start = 0; start < group.length; start += SERVICES_PER_REQUEST)
      batches.push(group.slice(start, start + SERVICES_PER_REQUEST))
  return batches
}

/**
 * One request for the Pods of all Services of a batch. A request for each Service, or a list of all Pods, would take
 * longer than all other lists together. The user may be limited to one namespace, so that is named if it can be.
 */
function queryFor(batch: readonly ServiceResource[]): ListOptions {
  const valuesOf = (key: string) => new Set(batch.map(({ spec }) => spec?.selector?.[key]))
  const terms = selectorKeysOf(batch[0]!).map(key => `${key} in (${[...valuesOf(key)].join()})`)
  const [namespace, ...others] = new Set(batch.map(({ metadata }) => metadata.namespace))
  return { namespace: others.length === 0 ? namespace : undefined, labelSelector: terms.join(), cached: true }
}

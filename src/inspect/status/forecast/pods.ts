/** Where the ready Pods of each Service are, and what Kubernetes does with a Pod whose node has died. */
import type { EndpointSliceResource, PodResource, ServiceResource } from '../../../api/index.ts'
import { serviceRefOf } from '../../../control/shared/dead-nodes/index.ts'
import { memoized, memoizedByName } from '../../../core/collections/memoized.ts'
import { groupBy } from '../../../core/collections/sets.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import { whyExcluded } from '../../diagnose/index.ts'
import { whyDown } from '../../explain/index.ts'
import { type Cluster, type LiveCluster, listKind, tried } from '../../source/index.ts'
import { isSelected, type Selection } from '../observed.ts'

type Endpoint = NonNullable<EndpointSliceResource['endpoints']>[number]
export type ReadyEndpoints = ReadonlyMap<string | undefined, readonly Endpoint[]>

/** Each Pod costs a request. A list of all Pods would take longer than all other lists together. */
const MAX_PODS_READ = 100
const UNREACHABLE_TAINT = 'node.kubernetes.io/unreachable'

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

/** For each load balancer Service whose ready Pods are all on one node, reads one of them if the user may. */
export async function readSolePods(
  { kube }: Pick<LiveCluster, 'kube'>,
  cluster: Cluster,
  selection?: Selection,
): Promise<Map<string, PodResource>> {
  const pods = new Map<string, PodResource>()
  async function read({ metadata }: ServiceResource, name: string): Promise<void> {
    // The role for `status` allows `list`, and not `get`.
    const where = { namespace: metadata.namespace, fieldSelector: `metadata.name=${name}` }
    const pod = (await tried(listKind(kube, 'pods', where)))?.find(one => one.metadata.name === name)
    if (pod !== undefined) pods.set(objectKey(metadata), pod)
  }

  const requests: Promise<void>[] = []
  for (const service of cluster.services) {
    if (requests.length === MAX_PODS_READ) break
    if (service.spec?.type !== 'LoadBalancer' || !isSelected(service.metadata, selection)) continue
    const [onFirstNode, ...elsewhere] = readyEndpointsOf(objectKey(service.metadata), cluster.endpointSlices).values()
    const name = onFirstNode?.[0]?.targetRef?.name
    if (name !== undefined && elsewhere.length === 0) requests.push(read(service, name))
  }
  await Promise.all(requests)
  return pods
}

/** Why no Pod on another node replaces this one. The text follows the word "and". Undefined if one does. */
export function whyNotReplaced(pod: PodResource, { snapshot: { nodes = [] } }: Cluster): string | undefined {
  const { metadata, spec = {} } = pod
  const owner = metadata.ownerReferences?.find(({ controller }) => controller)?.kind
  if (owner === undefined) return 'no workload replaces its Pod'
  // A StatefulSet waits until kubelet confirms that the old Pod has ended.
  if (owner === 'StatefulSet' || owner === 'DaemonSet') return `a ${owner} does not replace the Pod of a dead node`
  if (tolerationMsOf(pod) === Infinity) return 'its Pod tolerates an unreachable node without a limit'
  const others = nodes.filter(node => node.metadata.name !== spec.nodeName)
  const fits = others.some(node => !node.spec?.unschedulable && !whyDown(node) && !whyExcluded(spec, node))
  return fits ? undefined : 'its Pod fits on no other node'
}

/** How long Kubernetes leaves the Pod on a node that it has found unreachable. The first matching toleration counts. */
export function tolerationMsOf({ spec }: PodResource): number {
  const toleration = spec?.tolerations?.find(
    ({ key, effect }) => (!key || key === UNREACHABLE_TAINT) && (!effect || effect === 'NoExecute'),
  )
  return toleration === undefined ? 0 : 1000 * Math.max(0, toleration.tolerationSeconds ?? Infinity)
}

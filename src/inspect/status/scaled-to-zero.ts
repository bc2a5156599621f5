/** Tells Services whose workloads are scaled to zero on purpose from those whose Pods are missing. */
import {
  type DeploymentResource,
  daemonSets,
  deployments,
  SERVICE_NAME_LABEL,
  type ServiceResource,
  statefulSets,
} from '../../api/index.ts'
import { groupBy } from '../../core/collections/group-by.ts'
import { selectorMatches } from '../../core/kubernetes/labels.ts'
import { objectKey, type ResourceType } from '../../core/kubernetes/object.ts'
import { type Cluster, factOf, type LiveCluster } from '../source/index.ts'
import { NOT_ANNOUNCED, type ServiceRow } from './services.ts'

/** The keys of Services without endpoints. */
export interface Scaling {
  readonly zero: readonly string[]
  /** The workloads could not be listed. */
  readonly unknown: readonly string[]
}

/** A DaemonSet has no `replicas`, so it always wants Pods. */
const WORKLOADS: readonly ResourceType<DeploymentResource>[] = [deployments, statefulSets, daemonSets]
/** For more namespaces, the workloads of the whole cluster are listed at once. */
const MAX_NAMESPACES = 5

/** Sends no request if all Services have endpoints. */
export async function readScaling({ kube }: LiveCluster, cluster: Cluster): Promise<Scaling> {
  const idle = withoutEndpoints(cluster)
  const byNamespace = groupBy(idle, ({ metadata }) => metadata.namespace)
  const scopes = byNamespace.size > MAX_NAMESPACES ? [[undefined, idle] as const] : [...byNamespace]
  const zero: string[] = []
  const unknown: string[] = []
  for (const [namespace, services] of scopes) {
    const lists = await Promise.all(WORKLOADS.map(type => factOf(kube.list(type, { namespace }))))
    const isKnown = lists.every(({ state }) => state === 'read' || state === 'missing')
    const all = lists.flatMap(({ value = [] }) => value)
    const workloads = groupBy(all, ({ metadata }) => metadata.namespace)
    for (const service of services) {
      const { metadata } = service
      if (!isKnown) unknown.push(objectKey(metadata))
      else if (wantsNoPods(service, workloads.get(metadata.namespace))) zero.push(objectKey(metadata))
    }
  }
  return { zero, unknown }
}

function wantsNoPods(service: ServiceResource, workloads: readonly DeploymentResource[] = []): boolean {
  const selector = { matchLabels: service.spec?.selector }
  const own = workloads.filter(({ spec }) => selectorMatches(selector, spec.template.metadata?.labels ?? {}))
  return own.length > 0 && own.every(({ spec }) => spec.replicas === 0)
}

/** LoadBalancers with a selector. An endpoint that is not ready counts, one that terminates does not. */
function withoutEndpoints(cluster: Cluster): ServiceResource[] {
  if (cluster.unread?.includes('endpointslices')) return []
  const served = new Set(
    cluster.endpointSlices
      .filter(({ endpoints }) => endpoints?.some(({ conditions }) => !conditions?.terminating))
      .map(({ metadata: { namespace, labels } }) => objectKey({ namespace, name: labels?.[SERVICE_NAME_LABEL] ?? '' })),
  )
  return cluster.services.filter(
    ({ metadata, spec }) =>
      spec?.type === 'LoadBalancer' && Object.keys(spec.selector ?? {}).length > 0 && !served.has(objectKey(metadata)),
  )
}

/** A Service without an address has a problem whatever its workload wants. */
export function withScaling(rows: readonly ServiceRow[], scaling: Scaling | undefined): readonly ServiceRow[] {
  const zero = new Set(scaling?.zero)
  if (zero.size === 0) return rows
  return rows.map(row => (zero.has(row.id) && row.problem === NOT_ANNOUNCED ? { ...row, isScaledToZero: true } : row))
}

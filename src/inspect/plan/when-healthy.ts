/** A Service that no node announces, as for lack of Pods, needs its advertisement when they return. */
import type { NodeResource, ServiceResource } from '../../api/index.ts'
import { familyOf } from '../../control/shared/prediction/index.ts'
import { groupBy } from '../../core/collections/group-by.ts'
import type { Family } from '../../core/ip/index.ts'
import { selects } from '../../core/kubernetes/labels.ts'
import { objectKey } from '../../core/kubernetes/object.ts'
import type { ExplainOptions } from '../explain/index.ts'
import type { Cluster } from '../source/index.ts'
import { endpointsEverywhere } from './assumed-endpoints.ts'
import { byKey } from './compare.ts'
import { type PlannedService, planCluster } from './plan.ts'

export function asHealthy(node: NodeResource): NodeResource {
  return { ...node, status: { ...node.status, conditions: [] } }
}

/**
 * By Service key: the families that would be announced with healthy nodes and an endpoint on each. Of Services that no
 * advertisement tells apart, only the first is planned, because a cluster can have thousands without Pods.
 */
export function familiesWhenHealthy(
  cluster: Cluster,
  planned: readonly PlannedService[],
  options: ExplainOptions,
): Map<string, Family[]> {
  if (planned.length === 0) return new Map()
  const resources = new Map(cluster.services.map(resource => [objectKey(resource.metadata), resource]))
  const resourceOf = (service: PlannedService) => resources.get(objectKey(service))!
  const groups = [...groupBy(planned, service => traitsOf(service, resourceOf(service), cluster)).values()]
  const services = groups.map(([first]) => resourceOf(first!))
  const nodes = (cluster.snapshot.nodes ?? []).map(asHealthy)
  const endpointSlices = endpointsEverywhere(services, nodes)
  const plan = planCluster({ ...cluster, snapshot: { ...cluster.snapshot, nodes }, services, endpointSlices }, options)
  const healthy = byKey(plan.kind === 'plan' ? plan.services : [])
  return new Map(
    groups.flatMap(group => {
      const families = healthy.get(objectKey(group[0]!))?.announcements.map(({ address }) => familyOf(address)) ?? []
      return group.map(service => [objectKey(service), families] as const)
    }),
  )
}

function traitsOf({ pool, addresses }: PlannedService, { metadata }: ServiceResource, { snapshot }: Cluster): string {
  const advertisements = [...(snapshot.l2Advertisements ?? []), ...(snapshot.bgpAdvertisements ?? [])]
  const matches = advertisements.map(({ spec }) => selects(spec?.serviceSelectors ?? [], metadata.labels ?? {}))
  return [pool, addresses.map(familyOf), matches].join()
}

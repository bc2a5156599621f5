/** Which Services would lose an address or its last announcement with another configuration. */
import { groupObjects, parseService, type ServiceResource } from '../../api/index.ts'
import type { ClusterObjects, FindLosses, Loss } from '../../control/configure/index.ts'
import { formatAddress } from '../../core/ip/index.ts'
import { type KubeObject, objectKey } from '../../core/kubernetes/object.ts'
import type { ExplainOptions } from '../explain/index.ts'
import { endpointsEverywhere } from './assumed-endpoints.ts'
import { type PlannedService, planCluster } from './plan.ts'

type Plans = ReadonlyMap<string, PlannedService>

/**
 * It plans the cluster as it is, and also with healthy nodes and endpoints: a Service without Pods needs its
 * advertisement when they return. The speakers' Pods are ignored, because an upgrade is replacing them.
 */
export function lossFinder(cluster: ClusterObjects, options: ExplainOptions): FindLosses {
  const services = cluster.services.filter(({ status }) => status?.loadBalancer?.ingress?.length).map(withoutClass)
  const actual = { ...cluster, services }
  const healthy = {
    ...actual,
    nodes: cluster.nodes.map(node => ({ ...node, status: { ...node.status, conditions: [] } })),
    endpointSlices: endpointsEverywhere(services, cluster.nodes),
  }
  const plansWith = (configuration: readonly KubeObject[]) =>
    [actual, healthy].map(view => plansOf({ ...view, configuration }, options))
  const before = plansWith(cluster.configuration)
  return configuration => {
    const after = plansWith(configuration)
    return services.flatMap(service => lossesOf(service, before, after))
  }
}

/** The same upgrade may have changed the controller's class. So each Service with an address of a pool counts. */
function withoutClass(service: ServiceResource): ServiceResource {
  return { ...service, spec: { ...service.spec, loadBalancerClass: undefined } }
}

/** Invalid objects are left out, so that an old error in one of them hides no loss. */
function plansOf(cluster: ClusterObjects, options: ExplainOptions): Plans {
  const { configuration, nodes, namespaces, services, endpointSlices } = cluster
  const snapshot = { ...groupObjects(configuration), nodes, namespaces, secrets: undefined }
  const plan = planCluster({ snapshot, services, endpointSlices, l2Statuses: [] }, options)
  if (plan.kind === 'plan') return new Map(plan.services.map(service => [objectKey(service), service]))
  const errors = plan.problems.filter(({ severity }) => severity === 'error')
  const valid = configuration.filter(
    object => !errors.some(({ kind, name }) => kind === object.kind && name === object.metadata.name),
  )
  return valid.length < configuration.length ? plansOf({ ...cluster, configuration: valid }, options) : new Map()
}

function lossesOf(resource: ServiceResource, before: readonly Plans[], after: readonly Plans[]): Loss[] {
  const { key: service, ingress } = parseService(resource)
  const loses = (has: (planned: PlannedService | undefined) => boolean | undefined) =>
    before.some((plans, view) => has(plans.get(service)) && !has(after[view]!.get(service)))
  const addresses = ingress.flatMap(({ address }) => (address ? formatAddress(address) : []))
  return addresses.flatMap((address): Loss | [] => {
    if (loses(planned => planned?.addresses.includes(address))) return { service, address, what: 'address' }
    if (loses(planned => planned?.announcements.some(one => one.address === address)))
      return { service, address, what: 'announcement' }
    return []
  })
}

/** Which Services would lose the address in their status, or its last announcement, with a configuration. */
import { groupObjects, type IPAddressPoolResource, parseService, type ServiceResource } from '../../api/index.ts'
import type { ClusterObjects, FindLosses, Loss } from '../../control/configure/index.ts'
import { addressesOf, lostAddresses } from '../../control/shared/prediction/index.ts'
import { type Address, parseAddress, parseAddressEntry, rangeContains } from '../../core/ip/index.ts'
import { type KubeObject, objectKey } from '../../core/kubernetes/object.ts'
import { annotationOf, handlesClass, type Service } from '../../core/kubernetes/service.ts'
import { recordOf } from '../../core/kubernetes/service-records.ts'
import { formatReason, type Reason } from '../../core/reasons/reason.ts'
import type { ExplainOptions } from '../explain/index.ts'
import { endpointsEverywhere } from './assumed-endpoints.ts'
import { type PlannedService, planCluster } from './plan.ts'
import { asHealthy } from './when-healthy.ts'

type Plans = ReadonlyMap<string, PlannedService>

/** The plans of one Service: in the cluster as it is, and with healthy nodes and endpoints. */
type Views = readonly (PlannedService | undefined)[]

/** The Service itself asks for another address, so it is meant to give up the one that it has. */
const REQUESTED_MOVES: readonly string[] = ['differentIPRequested', 'differentPoolRequested']

/**
 * It plans the cluster as it is, and also with healthy nodes and endpoints: a Service without Pods needs its
 * advertisement when they return. The speakers' Pods are ignored, because an upgrade is replacing them.
 */
export function lossFinder(cluster: ClusterObjects, { lbClass = '', ...options }: ExplainOptions): FindLosses {
  const { addressPools = [] } = cluster
  const pools = [...cluster.configuration.filter(isPool), ...addressPools]
  const services = cluster.services.filter(service => hasAddressOfMetallb(service, pools, lbClass)).map(withoutClass)
  // Pending Services lose nothing, but can take the addresses that the others would get instead.
  const pending = cluster.services.filter(service => isPending(service, lbClass)).map(withoutClass)
  const actual = { ...cluster, services: [...services, ...pending] }
  const healthy = {
    ...actual,
    nodes: cluster.nodes.map(asHealthy),
    endpointSlices: endpointsEverywhere(services, cluster.nodes),
  }
  const plansWith = (configuration: readonly KubeObject[]) =>
    [actual, healthy].map(view => plansOf({ ...view, configuration }, options))
  const before = plansWith(cluster.configuration)
  // Most upgrades change no configuration, and planning thousands of Services again would take seconds.
  const isStored = (configuration: readonly KubeObject[]) =>
    configuration.length === cluster.configuration.length &&
    configuration.every((object, index) => object === cluster.configuration[index])
  return configuration => {
    // Until the first pool is created, as after a new installation, the controller leaves every status as it is.
    if (pools.length === 0 && !configuration.some(isPool)) return []
    const after = isStored(configuration) ? before : plansWith(configuration)
    return services.flatMap(resource => {
      const service = parseService(resource)
      const viewsIn = (plans: readonly Plans[]) => plans.map(view => view.get(service.key))
      return lossesOf(service, viewsIn(before), viewsIn(after), addressPools)
    })
  }
}

/**
 * False for the Services of another load balancer. MetalLB records the pool on a Service, except in early releases of
 * 0.13. A Service of another class needs both signs, and then counts because an upgrade may have changed the class.
 */
export function hasAddressOfMetallb(resource: ServiceResource, pools: readonly KubeObject[], lbClass: string): boolean {
  if (!resource.status?.loadBalancer?.ingress?.length) return false
  const service = parseService(resource)
  const isRecorded = (recordOf(service, 'pool') ?? annotationOf(service, 'ip-allocated-from-pool')) !== undefined
  const isInPool = () => service.ingress.some(({ address }) => address && poolWith(address, pools))
  return handlesClass(service, lbClass) ? isRecorded || isInPool() : isRecorded && isInPool()
}

function isPending({ spec = {}, status }: ServiceResource, lbClass: string): boolean {
  return spec.type === 'LoadBalancer' && handlesClass(spec, lbClass) && !status?.loadBalancer?.ingress?.length
}

function isPool({ kind }: KubeObject): boolean {
  return kind === 'IPAddressPool'
}

/** Only the ranges count here, and not whom the pool admits. */
function poolWith(address: Address, pools: readonly KubeObject[]): KubeObject | undefined {
  return (pools as readonly IPAddressPoolResource[]).find(({ spec }) =>
    spec?.addresses?.map(parseAddressEntry).some(entry => 'range' in entry && rangeContains(entry.range, address)),
  )
}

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

/** `before` are the plans with the stored configuration, as this release reads it. */
function lossesOf(service: Service, before: Views, after: Views, addressPools: readonly KubeObject[]): Loss[] {
  const shown = addressesOf(service)
  const lostIn = (views: Views) => views.flatMap(planned => lostAddresses(shown, planned?.addresses ?? []))
  const [lostBefore, lostAfter] = [lostIn(before), lostIn(after)]
  return shown.flatMap((address): Loss | [] => {
    const addressPool = poolWith(parseAddress(address)!, addressPools)
    const unread =
      addressPool && `it is from AddressPool ${addressPool.metadata.name}, which this release does not read`
    const lost = lostAfter.find(one => one.address === address)
    if (lost !== undefined) {
      const loss = { service: service.key, ...lost, what: 'address' } as const
      if (!lostBefore.some(one => one.address === address)) return loss
      const reasons = after[0]?.reasons ?? []
      if (reasons.some(({ code }) => REQUESTED_MOVES.includes(code))) return []
      return { ...loss, cause: unread ?? causeAmong(reasons) }
    }
    const loss = { service: service.key, address, what: 'announcement' } as const
    // An AddressPool announces its addresses without an advertisement.
    if (unread && !after.some(planned => announces(planned, address))) return { ...loss, cause: unread }
    return before.some((planned, view) => announces(planned, address) && !announces(after[view], address)) ? loss : []
  })
}

export function announces(planned: Pick<PlannedService, 'announcements'> | undefined, address: string): boolean {
  return planned?.announcements.some(one => one.address === address) ?? false
}

/** The first reason, except for the grace period of a missing pool, which only delays a loss. */
export function causeAmong(reasons: readonly Reason[]): string | undefined {
  const reason = reasons.find(({ code }) => code !== 'waitingForPool')
  return reason && formatReason(reason)
}

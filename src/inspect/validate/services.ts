/** Warnings about Services, with the reasons that the controller and the speakers would give. */
import { parseService, type ServiceResource } from '../../api/index.ts'
import { predict } from '../../control/shared/prediction/index.ts'
import { type UsedRange, unannouncedExternalIPs } from '../../core/allocator/index.ts'
import { admit, poolOf, routeWarnings } from '../../core/announcement/index.ts'
import type { Config, Finding, Problem } from '../../core/config/index.ts'
import { prefixOf } from '../../core/ip/index.ts'
import { selects } from '../../core/kubernetes/labels.ts'
import { handlesClass, type Service } from '../../core/kubernetes/service.ts'
import { formatReason, type Reason, type ReasonCode } from '../../core/reasons/reason.ts'
import { withAssumedFields } from '../explain/index.ts'
import { isServicePatch } from '../files/index.ts'
import type { Cluster } from '../source/index.ts'
import { announcementFindings } from './announcements.ts'
import { pendingFindings, type Unknowns } from './pending.ts'

/** Services of another class than `lbClass` are for another load balancer. */
export function serviceProblems(
  cluster: Cluster,
  config: Config,
  used: readonly UsedRange[],
  lbClass: string,
  unknowns: Unknowns = {},
): Problem[] {
  const { services: assumed } = withAssumedFields(cluster).cluster
  const { services, outcomes } = predict(config.pools, used, assumed.map(parseService), lbClass)
  const isComplete = !unknowns.needsKustomize && !unknowns.lacksKinds
  const announced = announcementFindings(cluster, config, services, { lbClass, isComplete })
  return services.flatMap((service, index) => {
    const { namespace, name } = service
    const reasons = outcomes.get(service.key)?.reasons ?? []
    const written = cluster.services[index]!
    const isServedElsewhere = hasOtherAddress(written, config)
    const isPending = service.type === 'LoadBalancer' && service.ingress.length === 0 && !isServedElsewhere
    const findings = [
      ...(isPending ? pendingFindings(written, reasons, cluster, unknowns) : []),
      ...(isServedElsewhere || isServicePatch(written) ? [] : (announced.get(service.key) ?? [])),
      ...unmetAnnotations(reasons),
      ...externalIPsInPools(assumed[index]!, config),
      ...(handlesClass(service, lbClass) ? aggregates(service, config) : []),
    ]
    return findings.map((finding): Problem => ({ kind: 'Service', namespace, name, ...finding, severity: 'warning' }))
  })
}

/** A Service with an address outside the pools may be served by another load balancer. */
function hasOtherAddress(resource: ServiceResource, config: Config): boolean {
  const service = parseService(resource)
  return service.ingress.length > 0 && !('pool' in admit(service, config))
}

const UNMET: readonly ReasonCode[] = ['otherLoadBalancer', 'sharingSplit', 'lastAddressLost']

function unmetAnnotations(reasons: readonly Reason[]): Finding[] {
  return reasons
    .filter(({ code }) => UNMET.includes(code))
    .map(({ message }) => ({ path: 'metadata.annotations', message }))
}

export function externalIPsInPools(resource: ServiceResource, config: Config): Finding[] {
  return unannouncedExternalIPs(parseService(resource), address => poolOf([address], config))
}

function aggregates(service: Service, config: Config): Finding[] {
  const path = 'spec.externalTrafficPolicy'
  return aggregateWarnings(service, config).map(reason => ({ path, message: formatReason(reason) }))
}

/** Nodes may be unknown, so all advertisements of the pool count as those of one node. */
export function aggregateWarnings(service: Service, config: Config): Reason[] {
  const admitted = admit(service, config)
  if (!('pool' in admitted)) return []
  const { advertisements = [], peers = [] } = config.bgp ?? {}
  const routes = advertisements
    .filter(one => one.pools.has(admitted.pool.name) && selects(one.serviceSelectors, service.labels))
    .flatMap(({ name, peers, aggregationLength }) =>
      admitted.addresses.map(address => ({
        prefix: prefixOf(address, aggregationLength[address.family]),
        advertisement: name,
        peers,
      })),
    )
  return routeWarnings(admitted, routes, peers).filter(({ code }) => code === 'aggregateWithLocalPolicy')
}

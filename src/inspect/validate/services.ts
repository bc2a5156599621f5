/** Warnings about Services, with the reasons that the controller and the speakers would give. */
import { parseService, type SchemaFinding, type ServiceResource } from '../../api/index.ts'
import { type UsedRange, unannouncedExternalIPs } from '../../core/allocator/index.ts'
import { admit, poolOf, routeWarnings } from '../../core/announcement/index.ts'
import type { Config, Finding, Problem } from '../../core/config/index.ts'
import { prefixOf } from '../../core/ip/index.ts'
import { selects } from '../../core/labels.ts'
import { formatReason, type Reason, type ReasonCode } from '../../core/reason.ts'
import { handlesClass, type Service } from '../../core/service.ts'
import { shortList } from '../../core/words.ts'
import { withAssumedFields } from '../explain/index.ts'
import { predict } from '../plan/index.ts'
import type { Cluster } from '../source/index.ts'

/** Services of another class than `lbClass` are for another load balancer. */
export function serviceProblems(
  cluster: Cluster,
  config: Config,
  used: readonly UsedRange[],
  lbClass: string,
): Problem[] {
  const { services: assumed } = withAssumedFields(cluster).cluster
  const { services, outcomes } = predict(config.pools, used, assumed.map(parseService), lbClass)
  return services.flatMap((service, index) => {
    const { namespace, name } = service
    const reasons = outcomes.get(service.key)?.reasons ?? []
    const findings = [
      ...badRequests(service, reasons, assumed[index]!),
      ...withoutPool(reasons, cluster.services[index]!),
      ...unmetAnnotations(reasons),
      ...externalIPsInPools(assumed[index]!, config),
      ...(handlesClass(service, lbClass) ? aggregates(service, config) : []),
    ]
    return findings.map((finding): Problem => ({ kind: 'Service', namespace, name, ...finding, severity: 'warning' }))
  })
}

/** The API server does not derive the policy from the families. */
export function familyFindings({ spec }: ServiceResource): SchemaFinding[] {
  const { type, ipFamilies, ipFamilyPolicy = 'SingleStack' } = spec ?? {}
  const hasBoth = Array.isArray(ipFamilies) && ipFamilies.length > 1
  if (type !== 'LoadBalancer' || !hasBoth || ipFamilyPolicy !== 'SingleStack') return []
  const message = 'two families need ipFamilyPolicy RequireDualStack or PreferDualStack'
  return [{ path: 'spec.ipFamilies', message, severity: 'error' }]
}

/** Reasons that lie in what the Service requests, whichever addresses are free. */
const BAD_REQUESTS: readonly ReasonCode[] = ['invalidRequest', 'conflictingRequest', 'unknownPool', 'notInAnyPool']

/** A Service that has an address may be served by another load balancer. */
function badRequests(service: Service, reasons: readonly Reason[], { status }: ServiceResource): Finding[] {
  if (status?.loadBalancer?.ingress?.length) return []
  return reasons
    .filter(({ code }) => BAD_REQUESTS.includes(code))
    .map(({ code, message }) => {
      if (code === 'unknownPool')
        return { path: 'metadata.annotations', message: 'gets no address: it requests an unknown pool', hint: message }
      const path = service.loadBalancerIP === '' ? 'metadata.annotations' : 'spec.loadBalancerIP'
      return { path, message: `gets no address: ${message}` }
    })
}

/** Whether every pool refuses for a reason that lies in the files. IPv4 is only assumed where no family is written. */
function withoutPool(reasons: readonly Reason[], { spec }: ServiceResource): Finding[] {
  const hasFamily = spec?.ipFamilies !== undefined || spec?.ipFamilyPolicy === 'RequireDualStack'
  const lasting: ReasonCode[] = ['autoAssignOff', 'labelsNotAdmitted', ...(hasFamily ? ['familyMissing' as const] : [])]
  if (reasons.length === 0 || !reasons.every(({ code }) => lasting.includes(code))) return []
  return [{ path: 'metadata.name', message: `gets no address: ${shortList(reasons.map(formatReason))}` }]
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

/** Nodes may be unknown, so all advertisements of the pool count as those of one node. */
function aggregates(service: Service, config: Config): Finding[] {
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
  return routeWarnings(admitted, routes, peers)
    .filter(({ code }) => code === 'aggregateWithLocalPolicy')
    .map(reason => ({ path: 'spec.externalTrafficPolicy', message: formatReason(reason) }))
}

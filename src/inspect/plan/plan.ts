import { lintPoolInterfaces, parseConfig, parseService } from '../../api/index.ts'
import { clusterUseProblems, explainAllocation } from '../../core/allocator/index.ts'
import { admit, type ClusterState, explainBgp, explainLayer2 } from '../../core/announcement/index.ts'
import type { Problem } from '../../core/config/index.ts'
import { formatAddress } from '../../core/ip/index.ts'
import { formatReason, type Reason } from '../../core/reason.ts'
import { handlesClass, type Service } from '../../core/service.ts'
import { clusterStateOf, type ExplainOptions } from '../explain/index.ts'
import { addressesInUse, type Cluster, knownLeases, lbClassOf, misplacedProblems } from '../source/index.ts'
import { type BgpAnnouncement, type PlannedBgp, planBgp } from './bgp.ts'
import { withAssumedPrefixes } from './link-prefix.ts'
import { type Prediction, predict } from './predict.ts'

/** One address announced by one node. The JSON output has the same field names. */
export type PlannedAnnouncement =
  | {
      protocol: 'layer2'
      node: string
      address: string
      interfaces: readonly string[] | 'all'
      /** The node is drained, and no other one is better. */
      drained?: true
    }
  | {
      protocol: 'bgp'
      node: string
      address: string
      prefix: string
      peers: readonly string[]
      advertisement: string
      /** How many more times the local AS is in the path for external peers. */
      prepend?: number
      /** The peers are asked to prefer other nodes. */
      drained?: true
    }

export interface PlannedService {
  readonly namespace: string
  readonly name: string
  readonly addresses: readonly string[]
  /** Null if the Service has no address. */
  readonly pool: string | null
  /** Why the Service has these addresses or none, what is wrong with its routes, and why no node announces them. */
  readonly reasons: readonly Reason[]
  readonly announcements: readonly PlannedAnnouncement[]
  /** The events that `kubectl describe service` would show. */
  readonly events: readonly { type: string; reason: string; message: string }[]
}

export type Plan =
  /** Controller and speakers would keep the last valid configuration. */
  | { readonly kind: 'invalid configuration'; readonly problems: readonly Problem[] }
  /** Sorted by namespace and name. Without Services that are not LoadBalancers and had no address. */
  | {
      readonly kind: 'plan'
      readonly services: readonly PlannedService[]
      readonly cluster: Cluster
      /** Objects that were left out, and probable mistakes in pools. */
      readonly warnings: readonly Problem[]
    }

/** Calculates the result of a change. `cluster` in the result is the cluster afterwards. */
export function planCluster(cluster: Cluster, options: ExplainOptions): Plan {
  const parsed = parseConfig(cluster.snapshot)
  if ('problems' in parsed)
    return { kind: 'invalid configuration', problems: [...parsed.problems, ...misplacedProblems(cluster)] }
  const before = cluster.services.map(parseService)
  const lbClass = options.lbClass ?? lbClassOf('controller', cluster.pods) ?? lbClassOf('speaker', cluster.pods) ?? ''
  const used = addressesInUse(cluster, lbClass)
  const { config, warnings: assumed } = withAssumedPrefixes(parsed.config, before)
  const prediction = predict(config.pools, used, before, lbClass, knownLeases(cluster))
  const state = clusterStateOf(cluster, config, prediction.services, options)
  const services = prediction.services
    .filter(({ type, ingress }, index) => type === 'LoadBalancer' || ingress.length + before[index]!.ingress.length > 0)
    .map(service => planService(service, prediction, state))
    .sort(byName)
  const warnings = [
    ...misplacedProblems(cluster),
    ...assumed,
    ...(cluster.snapshot.pools ?? []).flatMap(lintPoolInterfaces),
    ...clusterUseProblems(config.pools, used),
  ]
  return { kind: 'plan', services, cluster: withStatuses(cluster, prediction), warnings }
}

function planService(service: Service, { allocator, outcomes }: Prediction, state: ClusterState): PlannedService {
  const { namespace, name, key } = service
  const { reasons = [], events = [] } = outcomes.get(key) ?? {}
  const explained = handlesClass(service, state.options.lbClass) ? explainAllocation(allocator, service).reasons : []
  const layer2 = explainLayer2(service, state)
  const bgp = bgpOf(service, state)
  const announcements = [...layer2Announcements(layer2), ...bgp.announcements.map(bgpAnnouncement)]
  const silence = announcements.length > 0 ? [] : whyNotAnnounced(service, layer2, state)
  const addresses = service.ingress.flatMap(({ address }) => (address ? [formatAddress(address)] : []))
  return {
    namespace,
    name,
    addresses,
    pool: allocator.allocationOf(key)?.pool ?? null,
    reasons: distinct([...reasons, ...explained, ...bgp.warnings, ...silence]),
    announcements,
    events: events.map(({ type, reason, message }) => ({ type, reason, message })),
  }
}

/** The reasons of the protocols that have an advertisement for the pool; without any, those of layer 2. */
function whyNotAnnounced(service: Service, layer2: ReturnType<typeof explainLayer2>, state: ClusterState): Reason[] {
  const ofLayer2 = [...layer2.refused, ...layer2.nodes.flatMap(node => node.reasons)]
  const admission = admit(service, state.config)
  const hasPool = ({ pools }: { pools: ReadonlySet<string> }) => 'pool' in admission && pools.has(admission.pool.name)
  if (!state.config.bgp?.advertisements.some(hasPool)) return ofLayer2
  const ofBgp = explainBgp(service, state).nodes.flatMap(({ announces, reasons }) => (announces ? [] : reasons))
  return state.config.l2Advertisements.some(hasPool) ? [...ofLayer2, ...ofBgp] : ofBgp
}

function layer2Announcements(layer2: ReturnType<typeof explainLayer2>): PlannedAnnouncement[] {
  const announcements: PlannedAnnouncement[] = []
  for (const { node, announces, interfaces, reasons } of layer2.nodes) {
    if (!announces) continue
    const drained = reasons.some(({ code }) => code === 'nodeDrained')
    for (const address of layer2.addresses.map(formatAddress))
      announcements.push({ protocol: 'layer2', node, address, interfaces, ...(drained && { drained }) })
  }
  return announcements
}

function bgpOf(service: Service, state: ClusterState): PlannedBgp {
  const admission = admit(service, state.config)
  const isOurs = 'pool' in admission && handlesClass(service, state.options.lbClass)
  return isOurs ? planBgp(admission, state) : { announcements: [], warnings: [] }
}

function bgpAnnouncement({ node, address, ...rest }: BgpAnnouncement): PlannedAnnouncement {
  return { protocol: 'bgp', node, address: formatAddress(address), ...rest }
}

function distinct(reasons: readonly Reason[]): Reason[] {
  return [...new Map(reasons.map(reason => [`${reason.code} ${formatReason(reason)}`, reason])).values()]
}

function withStatuses(cluster: Cluster, { services }: Prediction): Cluster {
  const after = cluster.services.map((resource, index) => {
    const ingress = services[index]!.ingress.map(({ text }) => ({ ip: text }))
    return { ...resource, status: { ...resource.status, loadBalancer: ingress.length === 0 ? {} : { ingress } } }
  })
  return { ...cluster, services: after }
}

function byName(a: PlannedService, b: PlannedService): number {
  return `${a.namespace}/${a.name}` < `${b.namespace}/${b.name}` ? -1 : 1
}

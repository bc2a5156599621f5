import { lintPoolInterfaces, parseService } from '../../api/index.ts'
import { addressesOf, type Prediction, predict } from '../../control/shared/prediction/index.ts'
import { clusterUseProblems, explainAllocation } from '../../core/allocator/index.ts'
import { type ClusterState, Layer2Planner } from '../../core/announcement/index.ts'
import type { Problem } from '../../core/config/index.ts'
import { Winners } from '../../core/election/index.ts'
import { handlesClass, type Service } from '../../core/kubernetes/service.ts'
import { formatReason, type Reason } from '../../core/reasons/reason.ts'
import { clusterStateOf, type ExplainOptions } from '../explain/index.ts'
import {
  addressesInUse,
  type Cluster,
  installedClass,
  leaseGrants,
  misplacedProblems,
  parsedConfig,
} from '../source/index.ts'
import { type PlannedAnnouncement, planAnnouncements } from './announcements.ts'
import { withAssumedPrefixes } from './link-prefix.ts'
import { runAtOnce, type Steps } from './steps.ts'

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
  return runAtOnce(planSteps(cluster, options, new Winners(options.hash)))
}

/** `earlier` is the cluster before a change. */
export function* planSteps(
  cluster: Cluster,
  options: ExplainOptions,
  winners: Winners,
  earlier?: Cluster,
): Steps<Plan> {
  const parsed = parsedConfig(cluster.snapshot)
  if ('problems' in parsed)
    return { kind: 'invalid configuration', problems: [...parsed.problems, ...misplacedProblems(cluster)] }
  const before = cluster.services.map(parseService)
  const lbClass = options.lbClass ?? installedClass(cluster.pods)
  const used = addressesInUse(cluster, lbClass)
  const { config, warnings: assumed } = withAssumedPrefixes(parsed.config, before)
  yield
  const prediction = predict(
    config.pools,
    used,
    before,
    lbClass,
    leaseGrants(cluster),
    earlier?.services.map(parseService),
  )
  yield
  const state = clusterStateOf(cluster, config, prediction.services, options)
  const planner = new Layer2Planner(state)
  const services: PlannedService[] = []
  for (const [index, service] of prediction.services.entries()) {
    if (service.type !== 'LoadBalancer' && service.ingress.length + before[index]!.ingress.length === 0) continue
    services.push(planService(service, prediction, state, planner, winners))
    yield
  }
  services.sort(byName)
  const warnings = [
    ...misplacedProblems(cluster),
    ...assumed,
    ...(cluster.snapshot.pools ?? []).flatMap(lintPoolInterfaces),
    ...clusterUseProblems(config.pools, used),
  ]
  return { kind: 'plan', services, cluster: withStatuses(cluster, prediction), warnings }
}

function planService(
  service: Service,
  { allocator, outcomes }: Prediction,
  state: ClusterState,
  planner: Layer2Planner,
  winners: Winners,
): PlannedService {
  const { namespace, name, key } = service
  const { reasons = [], events = [] } = outcomes.get(key) ?? {}
  const isOurs = handlesClass(service, state.options.lbClass)
  const explained = isOurs ? explainAllocation(allocator, service).reasons : []
  const planned = planAnnouncements(service, state, planner, winners)
  return {
    namespace,
    name,
    addresses: addressesOf(service),
    pool: allocator.allocationOf(key)?.pool ?? null,
    reasons: distinct([...reasons, ...explained, ...planned.reasons, ...planned.mistakes]),
    announcements: planned.announcements,
    events: events.map(({ type, reason, message }) => ({ type, reason, message })),
  }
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

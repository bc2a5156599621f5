/** What a change of the configuration would do to a cluster. */
import { isOurs } from '../../api/index.ts'
import { isProtected } from '../../control/controller/webhooks/index.ts'
import type { Problem } from '../../core/config/index.ts'
import { Winners } from '../../core/election/index.ts'
import { type KubeObject, objectKey } from '../../core/kubernetes/object.ts'
import { type ExplainOptions, namespaceAssumptions, withAssumedFields } from '../explain/index.ts'
import { type Cluster, clusterOf, locate, objectsOf } from '../source/index.ts'
import { ignoredEndpoints, withAssumedEndpoints } from './assumed-endpoints.ts'
import { planAssumptions } from './assumptions.ts'
import { withChange } from './change.ts'
import { comparePlans, type Detail, type PlannedChange, unchangedServices } from './compare.ts'
import { type Disruption, refusalDisruption, serviceDisruptions, sessionDisruption } from './disruptions.ts'
import { type Plan, planSteps } from './plan.ts'
import { type PoolLoss, poolChanges, poolLosses } from './pool-losses.ts'
import { type SessionChange, sessionAssumptions, sessionChanges } from './sessions.ts'
import { runAtOnce, type Steps } from './steps.ts'

type Planned = Extract<Plan, { kind: 'plan' }>

export type Preview =
  /** `before`: the configuration is not valid without the change either. */
  | { readonly kind: 'invalid configuration'; readonly before: boolean; readonly problems: readonly Problem[] }
  | {
      readonly kind: 'preview'
      readonly plan: Planned
      readonly changes: readonly PlannedChange[]
      /** The keys of the Services that stay as they are. */
      readonly unchanged: ReadonlySet<string>
      readonly sessions: readonly SessionChange[]
      readonly disruptions: readonly Disruption[]
      readonly assumptions: readonly string[]
    }

/** A preview as the page of `metallbctl ui` gets it. */
export interface ShownPreview {
  readonly changes: readonly PlannedChange[]
  /** Services after the change, whether or not it concerns them. */
  readonly services: number
  readonly warnings: readonly string[]
  readonly assumptions: readonly string[]
}

/** Without a change, the plan is compared with the statuses. `namespace` is that of MetalLB. */
export function previewChange(...input: Parameters<typeof previewSteps>): Preview {
  return runAtOnce(previewSteps(...input))
}

export function* previewSteps(
  given: Cluster,
  change: readonly KubeObject[],
  namespace: string,
  options: ExplainOptions,
  detail: Detail = 'full',
): Steps<Preview> {
  const winners = new Winners(options.hash)
  const assumed = withAssumptions(given, given)
  const today = yield* planSteps(assumed.cluster, options, winners)
  if (today.kind !== 'plan') return { ...today, before: true }
  const assumedToday = [...assumed.assumptions, ...namespaceAssumptions(given)]
  if (change.length === 0) {
    const now = { ...today, services: currentState(given, today) }
    return yield* previewOf(now, today, { assumed: assumedToday, refused: [] }, options, detail)
  }
  const located = change.map(object => locate(object, namespace))
  // Without the assumed Namespaces and endpoints, so that they are still known to be assumed after the change.
  const { snapshot, endpointSlices } = given
  const objects = objectsOf({ ...today.cluster, snapshot, endpointSlices }, namespace)
  const changed = sameUnknowns(given, clusterOf(withChange(objects, located), namespace))
  const { cluster, assumptions } = withAssumptions(changed, given)
  const plan = yield* planSteps(cluster, options, winners, today.cluster)
  if (plan.kind !== 'plan') return { ...plan, before: false }
  const all = new Set([...assumedToday, ...assumptions, ...namespaceAssumptions(changed), ...ignoredEndpoints(change)])
  if (!snapshot.nodes?.length && !cluster.snapshot.nodes?.length && change.some(isOurs))
    all.add('no Node is known, so changes of announcements are not shown')
  const refused = poolLosses(assumed.cluster, poolChanges(given, located).filter(isProtected), options.lbClass)
  return yield* previewOf(today, plan, { assumed: [...all], refused }, options, detail)
}

function withAssumptions(given: Cluster, before: Cluster): { cluster: Cluster; assumptions: string[] } {
  const fields = withAssumedFields(given)
  const { cluster, assumptions } = withAssumedEndpoints(fields.cluster, before)
  return { cluster, assumptions: [...fields.assumptions, ...assumptions] }
}

function* previewOf(
  before: Planned,
  plan: Planned,
  { assumed, refused }: { assumed: readonly string[]; refused: readonly PoolLoss[] },
  options: ExplainOptions,
  detail: Detail,
): Steps<Preview> {
  const changes = yield* comparePlans(before.services, plan.services, detail)
  const unchanged = unchangedServices(before.services, plan.services, changes)
  const sessions = sessionChanges(before.cluster, plan.cluster)
  yield
  const disruptions = [
    ...refused.map(refusalDisruption),
    ...serviceDisruptions(before, plan, options),
    ...sessions.map(sessionDisruption),
  ]
  const assumptions = [
    ...assumed,
    ...planAssumptions(plan.cluster, plan.services),
    ...sessionAssumptions(plan.cluster, sessions),
  ]
  return { kind: 'preview', plan, changes, unchanged, sessions, disruptions, assumptions }
}

/** The addresses in the statuses. The current announcers are not known. */
function currentState({ services }: Cluster, { services: planned }: Planned) {
  const resources = new Map(services.map(resource => [objectKey(resource.metadata), resource]))
  return planned.map(service => {
    const ingress = resources.get(objectKey(service))?.status?.loadBalancer?.ingress ?? []
    return { ...service, addresses: ingress.flatMap(({ ip }) => ip ?? []) }
  })
}

/** Kinds that could not be read from the cluster stay unknown, unless the change contains them. */
function sameUnknowns(
  { snapshot: before, unread, partlyRead, dhcpLeases }: Cluster,
  { snapshot, ...cluster }: Cluster,
): Cluster {
  const known = Object.entries(snapshot).filter(([list, objects]: [string, readonly unknown[] | undefined]) => {
    return (objects?.length ?? 0) > 0 || before[list as keyof typeof before] !== undefined
  })
  return { ...cluster, unread, partlyRead, dhcpLeases, snapshot: Object.fromEntries(known) }
}

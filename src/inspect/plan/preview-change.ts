/** What a change of the configuration would do to a cluster. */
import type { Problem } from '../../core/config/index.ts'
import type { KubeObject } from '../../core/object.ts'
import { type Cluster, clusterOf, type ExplainOptions, locate, objectsOf, withAssumedFields } from '../explain/index.ts'
import { planAssumptions } from './assumptions.ts'
import { withChange } from './change.ts'
import { comparePlans, type PlannedChange } from './compare.ts'
import { type Plan, planCluster } from './plan.ts'

export type Preview =
  /** `before`: the configuration is not valid without the change either. */
  | { readonly kind: 'invalid configuration'; readonly before: boolean; readonly problems: readonly Problem[] }
  | {
      readonly kind: 'preview'
      readonly plan: Extract<Plan, { kind: 'plan' }>
      readonly changes: readonly PlannedChange[]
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

/** `namespace` is that of MetalLB. */
export function previewChange(
  given: Cluster,
  change: readonly KubeObject[],
  namespace: string,
  options: ExplainOptions,
): Preview {
  const today = planCluster(withAssumedFields(given).cluster, options)
  if (today.kind !== 'plan') return { ...today, before: true }
  const located = change.map(object => locate(object, namespace))
  const changed = sameUnknowns(given, clusterOf(withChange(objectsOf(today.cluster), located), namespace))
  const { cluster, assumptions } = withAssumedFields(changed)
  const plan = planCluster(cluster, options)
  if (plan.kind !== 'plan') return { ...plan, before: false }
  const changes = comparePlans(today.services, plan.services)
  return {
    kind: 'preview',
    plan,
    changes,
    assumptions: [...assumptions, ...planAssumptions(plan.cluster, plan.services)],
  }
}

/** Kinds that could not be read from the cluster stay unknown, unless the change contains them. */
function sameUnknowns({ snapshot: before }: Cluster, { snapshot, ...cluster }: Cluster): Cluster {
  const known = Object.entries(snapshot).filter(([list, objects]: [string, readonly unknown[] | undefined]) => {
    return (objects?.length ?? 0) > 0 || before[list as keyof typeof before] !== undefined
  })
  return { ...cluster, snapshot: Object.fromEntries(known) }
}

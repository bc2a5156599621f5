/** On which nodes the DaemonSet of the speakers runs a Pod, as far as its selector and tolerations tell. */
import type { NodeResource, PodResource } from '../../api/index.ts'
import { type Cluster, podsOf } from '../source/index.ts'
import { labelsUnder } from './selectors.ts'

export type Placement = Pick<NonNullable<PodResource['spec']>, 'nodeSelector' | 'tolerations' | 'affinity'>

export function placementOf({ pods }: Cluster): Placement | undefined {
  return podsOf('speaker', pods)[0]?.spec
}

/** Sorted. Empty if an affinity may exclude nodes. */
export function expectedOn(cluster: Cluster): string[] {
  const placement = placementOf(cluster)
  if (placement === undefined || JSON.stringify(placement.affinity ?? {}).includes('matchExpressions')) return []
  const fitting = (cluster.snapshot.nodes ?? []).filter(node => whyExcluded(placement, node) === undefined)
  return fitting.map(({ metadata }) => metadata.name).sort()
}

/** The label or the taint that keeps the speakers from a node, and what to do. Undefined if there is none. */
export function whyExcluded(placement: Placement, node: NodeResource): { why: string; fix: string } | undefined {
  const { name, labels = {} } = node.metadata
  const [key, value] = Object.entries(placement.nodeSelector ?? {}).find(([key, value]) => labels[key] !== value) ?? []
  if (key !== undefined)
    return {
      why: `the speakers' nodeSelector wants ${key}=${value}, and ${name} has ${labelsUnder([key], labels)}`,
      fix:
        `change nodeSelector of the speakers' DaemonSet, ` +
        `or run kubectl label node ${name} ${key}=${value} --overwrite`,
    }
  const taint = node.spec?.taints?.find(taint => !tolerates(placement, taint))
  if (taint === undefined) return undefined
  const text = `${taint.key}${taint.value ? `=${taint.value}` : ''}:${taint.effect}`
  return {
    why: `the speakers do not tolerate the taint ${text} of ${name}`,
    fix: `add a toleration for ${text} to the speakers' DaemonSet`,
  }
}

type Taint = NonNullable<NonNullable<NodeResource['spec']>['taints']>[number]

function tolerates({ tolerations = [] }: Placement, taint: Taint): boolean {
  return (
    taint.effect === 'PreferNoSchedule' ||
    taint.key.startsWith('node.kubernetes.io/') || // tolerated by all Pods of DaemonSets
    tolerations.some(
      ({ key, operator = 'Equal', value = '', effect }) =>
        (key === undefined || key === taint.key) &&
        (operator === 'Exists' || value === (taint.value ?? '')) &&
        (effect === undefined || effect === taint.effect),
    )
  )
}

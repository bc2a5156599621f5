import type { NodeResource, PodResource } from '../../api/index.ts'
import { type Cluster, podsOf } from '../explain/index.ts'

/** Nodes on which the DaemonSet of the speakers runs a Pod, as far as its selector and tolerations tell. Sorted. */
export function expectedOn({ pods, snapshot: { nodes = [] } }: Cluster): string[] {
  const [speaker] = podsOf('speaker', pods)
  if (speaker === undefined || JSON.stringify(speaker.spec?.affinity ?? {}).includes('matchExpressions')) return []
  const fitting = nodes.filter(node => selects(speaker, node) && tolerates(speaker, node))
  return fitting.map(({ metadata }) => metadata.name).sort()
}

function selects(
  { spec: { nodeSelector = {} } = {} }: PodResource,
  { metadata: { labels = {} } }: NodeResource,
): boolean {
  return Object.entries(nodeSelector).every(([key, value]) => labels[key] === value)
}

function tolerates(
  { spec: { tolerations = [] } = {} }: PodResource,
  { spec: { taints = [] } = {} }: NodeResource,
): boolean {
  return taints.every(
    taint =>
      taint.effect === 'PreferNoSchedule' ||
      taint.key.startsWith('node.kubernetes.io/') || // tolerated by all Pods of DaemonSets
      tolerations.some(
        ({ key, operator = 'Equal', value = '', effect }) =>
          (key === undefined || key === taint.key) &&
          (operator === 'Exists' || value === (taint.value ?? '')) &&
          (effect === undefined || effect === taint.effect),
      ),
  )
}

/** On which nodes a Pod may run, as far as its selector, affinity and tolerations tell. */
import type { NodeResource, PodResource } from '../../../api/index.ts'
import { formatSelector, selectorMatches } from '../../../core/kubernetes/labels.ts'
import { shortList } from '../../../core/text/words.ts'
import { type Cluster, podsOf } from '../../source/index.ts'
import type { Fault } from '../finding.ts'
import { foundUnder, keysOf, nearestFirst } from './selectors.ts'

export type Placement = Pick<NonNullable<PodResource['spec']>, 'nodeSelector' | 'tolerations' | 'affinity'>

/** Of the speakers. A DaemonSet replaces the affinity in its Pods, so its own placement says more. */
export function placementOf({ pods }: Cluster): Placement | undefined {
  return podsOf('speaker', pods)[0]?.spec
}

/** The nodes that should have a speaker, sorted. */
export function expectedOn(cluster: Cluster, placement = placementOf(cluster)): string[] {
  if (placement === undefined) return []
  const fitting = (cluster.snapshot.nodes ?? []).filter(node => whyExcluded(placement, node) === undefined)
  return fitting.map(({ metadata }) => metadata.name).sort()
}

/** The node of a Pod, also while that of a DaemonSet waits for the scheduler. */
export function nodeOf({ spec = {} }: PodResource): string | undefined {
  return spec.nodeName ?? termsOf(spec)[0]?.matchFields?.[0]?.values?.[0]
}

/** Undefined if some node fits. A taint of a node that the labels select says more than the labels of the others. */
export function whyNowhere(placement: Placement, { snapshot }: Cluster, owner?: string): Fault | undefined {
  const { nodes = [] } = snapshot
  const selected = nodes.filter(node => whyUnselected(placement, node, owner) === undefined)
  const keys = [...Object.keys(placement.nodeSelector ?? {}), ...keysOf(termsOf(placement))]
  const faults = nearestFirst(selected.length > 0 ? selected : nodes, keys).map(node =>
    whyExcluded(placement, node, owner),
  )
  return faults.includes(undefined) ? undefined : faults[0]
}

/** If every node that fits the Pod is cordoned. */
export function whyCordoned({ metadata, spec = {} }: PodResource, { snapshot }: Cluster): Fault | undefined {
  const fitting = (snapshot.nodes ?? []).filter(node => whyExcluded(spec, node) === undefined)
  const names = fitting.map(node => node.metadata.name)
  const isTolerated = spec.tolerations?.some(({ key }) => key === 'node.kubernetes.io/unschedulable')
  if (names.length === 0 || isTolerated || !fitting.every(node => node.spec?.unschedulable)) return undefined
  return {
    cause:
      `Pod ${metadata.name} can run only on ${shortList(names)}, ` +
      `which ${names.length > 1 ? 'are' : 'is'} cordoned`,
    fix: `kubectl uncordon ${names[0]}`,
  }
}

/** The label or the taint that keeps the Pods of `owner`, or else the speakers, from a node. */
export function whyExcluded(placement: Placement, node: NodeResource, owner?: string): Fault | undefined {
  const unselected = whyUnselected(placement, node, owner)
  const taint = node.spec?.taints?.find(taint => !tolerates(placement, taint))
  if (unselected !== undefined || taint === undefined) return unselected
  const text = `${taint.key}${taint.value ? `=${taint.value}` : ''}:${taint.effect}`
  return {
    cause: `${owner ? `${owner} does` : 'the speakers do'} not tolerate the taint ${text} of ${node.metadata.name}`,
    fix: `add a toleration for ${text} to ${owner ?? SPEAKERS}`,
  }
}

const SPEAKERS = "the speakers' DaemonSet"

function whyUnselected(placement: Placement, node: NodeResource, owner?: string): Fault | undefined {
  const { name, labels = {} } = node.metadata
  const wants = (field: string, wanted: string, keys: readonly string[]) =>
    `${owner ? `the ${field} of ${owner}` : `the speakers' ${field}`} wants ${wanted}, ` +
    `and ${name} has ${foundUnder(keys, labels)}`
  const [key, value] = Object.entries(placement.nodeSelector ?? {}).find(([key, value]) => labels[key] !== value) ?? []
  // Labels say what a node is, such as its system or its zone. They are not changed for the sake of a Pod.
  if (key !== undefined)
    return {
      cause: wants('nodeSelector', `${key}=${value}`, [key]),
      fix: `change nodeSelector of ${owner ?? SPEAKERS}`,
    }
  // Comparisons of numbers are not evaluated.
  const terms = termsOf(placement).map(({ matchExpressions = [] }) => ({
    matchExpressions: matchExpressions.filter(({ operator }) => operator !== 'Gt' && operator !== 'Lt'),
  }))
  if (terms.length === 0 || terms.some(term => selectorMatches(term, labels))) return undefined
  return {
    cause: wants('nodeAffinity', terms.map(formatSelector).join(' or '), keysOf(terms)),
    fix: `change affinity.nodeAffinity of ${owner ?? SPEAKERS}`,
  }
}

function termsOf({ affinity }: Placement) {
  return affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? []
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

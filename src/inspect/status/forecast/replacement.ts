/** Whether and when Kubernetes replaces a Pod whose node has died. It rules nodes out, and imitates no scheduler. */
import type { NodeResource, PodResource } from '../../../api/index.ts'
import { memoizedByName } from '../../../core/collections/memoized.ts'
import { managedFieldsOf } from '../../../core/kubernetes/managed-fields.ts'
import { shortList } from '../../../core/text/words.ts'
import { whyExcluded } from '../../diagnose/index.ts'
import type { Facts, ServiceFacts } from './facts.ts'
import { unknownPodFields } from './fields.ts'

const UNREACHABLE_TAINT = 'node.kubernetes.io/unreachable'
/** These replace a Pod as soon as it is being deleted. */
const REPLACING_OWNERS = ['ReplicaSet', 'ReplicationController']

export type Replacement =
  /** Why no Pod on another node takes over. The text follows the word "and". */
  | { readonly obstacle: string }
  /** `ms` counts from when the node is not ready. `unknowns` may delay the new Pod, also without an end. */
  | { readonly ms: number; readonly unknowns: readonly string[] }

export function replacementOf(service: ServiceFacts, facts: Facts): Replacement {
  const { pod } = service
  if (service.ignoresReadiness) return { obstacle: 'its dead Pod stays an endpoint by publishNotReadyAddresses' }
  if (pod === undefined) return { ms: 0, unknowns: ['when its Pod is replaced, because that was not read'] }
  const owner = pod.metadata.ownerReferences?.find(({ controller }) => controller)?.kind
  if (owner === undefined) return { obstacle: 'no workload replaces its Pod' }
  // A StatefulSet waits until kubelet confirms that the old Pod has ended.
  if (owner === 'StatefulSet' || owner === 'DaemonSet')
    return { obstacle: `a ${owner} does not replace the Pod of a dead node` }
  if (!REPLACING_OWNERS.includes(owner)) return { ms: 0, unknowns: [`when its ${owner} replaces its Pod`] }
  const ms = tolerationMsOf(pod)
  if (ms === Infinity) return { obstacle: 'its Pod tolerates an unreachable node without a limit' }

  const nodes = otherNodesFor(pod, facts)
  if (nodes.length === 0) return { obstacle: 'its Pod fits on no other node' }
  const silent = service.isLocal ? nodes.filter(node => !mayAnnounce(node, service)) : []
  if (silent.length === nodes.length) return { obstacle: 'its Pod fits on no other node that may announce it' }
  const unknowns: string[] = []
  const fields = unknownPodFields(pod.spec ?? {})
  if (fields.length > 0) unknowns.push(`whether another node takes a Pod with its ${fields.join(' and ')}`)
  if (silent.length > 0) unknowns.push(`whether its new Pod lands on ${shortList(silent)}, which may not announce it`)
  return { ms, unknowns }
}

export function mayAnnounce(node: string, { layer2, bgp }: ServiceFacts): boolean {
  return layer2.has(node) || bgp.has(node)
}

/** The nodes that the Pod's selector, node affinity and tolerations do not rule out, apart from its own. */
export function otherNodesFor(pod: PodResource, { schedulable }: Facts): string[] {
  const { spec = {} } = pod
  // The scheduler's choice of a node has no field manager. So if the field has one, the Pod's template has set it.
  if (managedFieldsOf(pod).some(({ fieldsV1 }) => fieldsV1?.['f:spec']?.['f:nodeName'])) return []
  const { nodeSelector, tolerations, affinity } = spec
  const placement = { nodeSelector, tolerations, affinity: { nodeAffinity: affinity?.nodeAffinity } }
  return nodesFor(JSON.stringify(placement), schedulable).filter(node => node !== spec.nodeName)
}

/** By the placement as JSON, which most Pods have in common. */
const nodesFor = memoizedByName((json, nodes: readonly NodeResource[]) => {
  const placement = JSON.parse(json)
  return nodes.filter(node => whyExcluded(placement, node) === undefined).map(({ metadata }) => metadata.name)
})

/** How long Kubernetes leaves the Pod on a node that it has found unreachable. The first matching toleration counts. */
function tolerationMsOf({ spec }: PodResource): number {
  const toleration = spec?.tolerations?.find(
    ({ key, effect }) => (!key || key === UNREACHABLE_TAINT) && (!effect || effect === 'NoExecute'),
  )
  return toleration === undefined ? 0 : 1000 * Math.max(0, toleration.tolerationSeconds ?? Infinity)
}

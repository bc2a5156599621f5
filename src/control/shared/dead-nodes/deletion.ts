/**
 * Finds out whether Kubernetes could delete a Pod because it is not ready. A Deployment does not: readiness changes
 * which old Pod goes next, but not how many go.
 */
import {
  type DaemonSetResource,
  daemonSets,
  type NodeResource,
  type PodResource,
  type StatefulSetResource,
  statefulSets,
} from '../../../api/index.ts'
import { type Informer, ignoreNotFound, type KubeApi } from '../../../ports/index.ts'
import type { KeepReason } from './endpoints.ts'

/** Undefined if the Pod can be marked safely. @throws KubeError */
export async function deletionRiskOf(
  pod: PodResource,
  nodes: Informer<NodeResource>,
  kube: KubeApi,
): Promise<KeepReason | undefined> {
  const { kind, name = '' } = pod.metadata.ownerReferences?.find(({ controller }) => controller) ?? {}
  const owner = { namespace: pod.metadata.namespace, name }
  const rolloutPending: KeepReason = {
    code: 'rolloutPending',
    message: `the rollout of the ${kind} ${name} could delete the Pod if it were not ready`,
  }
  if (kind === daemonSets.kind) {
    const daemonSet = await kube.get(daemonSets, owner).catch(ignoreNotFound)
    return daemonSet && daemonSetReplaces(pod, daemonSet) ? rolloutPending : undefined
  }
  // A PodDisruptionBudget does not protect a Pod that is not ready. Drains leave the Pods of DaemonSets alone.
  if (nodes.get({ name: pod.spec?.nodeName ?? '' })?.spec?.unschedulable)
    return {
      code: 'nodeCordoned',
      message: 'the node is cordoned, and a drain could evict the Pod if it were not ready',
    }
  if (kind !== statefulSets.kind) return undefined
  const statefulSet = await kube.get(statefulSets, owner).catch(ignoreNotFound)
  return statefulSet && statefulSetReplaces(pod, statefulSet) ? rolloutPending : undefined
}

/** A DaemonSet deletes an outdated Pod that is not ready, whatever `maxUnavailable` says. */
function daemonSetReplaces(pod: PodResource, { metadata, spec, status = {} }: DaemonSetResource): boolean {
  if (spec.updateStrategy?.type === 'OnDelete') return false
  if (status.observedGeneration !== metadata.generation) return true
  // After a rollback, Pods of an earlier generation are up to date again.
  if (status.updatedNumberScheduled === status.currentNumberScheduled) return false
  const generation = metadata.annotations?.['deprecated.daemonset.template.generation']
  return generation === undefined || pod.metadata.labels?.['pod-template-generation'] !== generation
}

function statefulSetReplaces(pod: PodResource, { metadata, spec, status = {} }: StatefulSetResource): boolean {
  if (spec.updateStrategy?.type === 'OnDelete') return false
  if (status.observedGeneration !== metadata.generation) return true
  return pod.metadata.labels?.['controller-revision-hash'] !== status.updateRevision
}

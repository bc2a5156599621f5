/** Sets the condition Ready of a Pod to False, as Kubernetes' node controller does later. Kubelet sets it back. */
import { type PodResource, pods } from '../../../api/index.ts'
import { formatTimestamp } from '../../../core/kubernetes/timestamp.ts'
import { type Clock, ignoreNotFound, type KubeApi } from '../../../ports/index.ts'
import type { PodOnNode } from './endpoints.ts'

const REASON = 'NodeUnreachable'

/** Returns the Pod as it is afterwards, or undefined if it is gone. @throws KubeError */
export function markNotReady(
  pod: PodResource,
  reason: string,
  kube: KubeApi,
  clock: Clock,
): Promise<PodResource | undefined> {
  const notReady = {
    type: 'Ready',
    status: 'False',
    reason: REASON,
    message: `MetalLB: ${reason}`,
    lastTransitionTime: formatTimestamp(clock.now()),
  }
  const conditions = pod.status?.conditions?.map(condition => (condition.type === 'Ready' ? notReady : condition))
  // The list is written as a whole, so a conflicting write must fail.
  const body = { metadata: { resourceVersion: pod.metadata.resourceVersion }, status: { conditions } }
  return kube.patch(pods, pod.metadata, { type: 'merge', body }, 'status').catch(ignoreNotFound)
}

export function isMarked({ status }: PodResource): boolean {
  return status?.conditions?.find(({ type }) => type === 'Ready')?.reason === REASON
}

/** Undefined if the Pod is gone, or is another one by now. @throws KubeError */
export async function readPod({ pod, node }: PodOnNode, kube: KubeApi): Promise<PodResource | undefined> {
  const found = await kube.get(pods, pod).catch(ignoreNotFound)
  return found?.metadata.uid === pod.uid && found.spec?.nodeName === node ? found : undefined
}

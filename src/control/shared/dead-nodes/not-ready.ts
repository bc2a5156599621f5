/** Sets the condition Ready of a Pod to False, as Kubernetes' node controller does later. Kubelet sets it back. */
import { pods } from '../../../api/index.ts'
import { formatTimestamp } from '../../../core/timestamp.ts'
import { type Clock, type KubeApi, KubeError } from '../../../ports/index.ts'
import type { PodDecision } from './endpoints.ts'

/** False if there was nothing to do: the Pod is gone, is another one by now, or is not ready. @throws KubeError */
export async function markNotReady({ pod, node, reason }: PodDecision, kube: KubeApi, clock: Clock): Promise<boolean> {
  try {
    const { metadata, spec, status } = await kube.get(pods, pod)
    const before = status?.conditions ?? []
    const isReady = before.some(condition => condition.type === 'Ready' && condition.status === 'True')
    if (metadata.uid !== pod.uid || spec?.nodeName !== node || !isReady) return false
    const notReady = {
      type: 'Ready',
      status: 'False',
      reason: 'NodeUnreachable',
      message: `MetalLB: ${reason.message}`,
      lastTransitionTime: formatTimestamp(clock.now()),
    }
    const body = {
      // The list is written as a whole, so a conflicting write must fail.
      metadata: { resourceVersion: metadata.resourceVersion },
      status: { conditions: before.map(condition => (condition.type === 'Ready' ? notReady : condition)) },
    }
    await kube.patch(pods, pod, { type: 'merge', body }, 'status')
    return true
  } catch (error) {
    if (error instanceof KubeError && error.code === 'NOT_FOUND') return false
    throw error
  }
}

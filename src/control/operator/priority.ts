/**
 * Speakers without a CPU request lose the processor first on a busy node, and are then taken for dead. They get the
 * settings of deploy/speaker-priority in a new installation without quotas, and keep them. An upgrade adds nothing: on
 * a full node it would evict a Pod, and the operator may not read Pods to look for room.
 */
import type { DaemonSetResource, MetalLBSpec } from '../../api/index.ts'
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'
import type { KubeApi } from '../../ports/index.ts'
import { withPods } from './desired.ts'
import { withSettings } from './pods.ts'
import { ifPermitted } from './requests.ts'

const SPEAKER_PRIORITY = { className: 'metallb-system-speaker', cpu: '100m' } as const

/** Their objects can make the API server refuse a Pod for its class or its request. */
export const POD_POLICIES: readonly ResourceType[] = [
  { group: '', version: 'v1', kind: 'ResourceQuota', plural: 'resourcequotas', namespaced: true },
  { group: '', version: 'v1', kind: 'LimitRange', plural: 'limitranges', namespaced: true },
]

interface Resources {
  readonly requests?: { readonly cpu?: unknown }
  readonly limits?: { readonly cpu?: unknown }
}

const isSpeaker = ({ kind, metadata }: KubeObject): boolean => kind === 'DaemonSet' && metadata.name === 'speaker'

/** The class is installed together with the permission to list the policies. */
export async function mayPrioritize(
  kube: KubeApi,
  namespace: string,
  running: readonly DaemonSetResource[],
): Promise<boolean> {
  const speaker = running.find(isSpeaker)
  if (speaker !== undefined) return speaker.spec.template.spec.priorityClassName === SPEAKER_PRIORITY.className
  const lists = await Promise.all(POD_POLICIES.map(type => ifPermitted(kube.list(type, { namespace }))))
  return lists.every(policies => policies?.length === 0)
}

/** Only the DaemonSet of the speakers changes. The user's own class, CPU request and CPU limit stay. */
export function withPriority(object: KubeObject, { speakerConfig = {} }: MetalLBSpec): KubeObject {
  if (!isSpeaker(object) || speakerConfig.priorityClassName) return object
  const own: Resources = speakerConfig.resources ?? {}
  const hasCpu = (own.requests?.cpu ?? own.limits?.cpu) !== undefined
  const resources = hasCpu ? own : { ...own, requests: { ...own.requests, cpu: SPEAKER_PRIORITY.cpu } }
  return withPods(object, pod =>
    withSettings(pod, 'speaker', { priorityClassName: SPEAKER_PRIORITY.className, resources }),
  )
}

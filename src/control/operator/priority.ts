/**
 * Pods without a CPU request lose the processor first on a busy node. With high availability they get one, and a
 * PriorityClass with which they get their place on a full node. That can evict another Pod, and the operator does not
 * look for room, so a plain installation has neither. Both are also left out where the namespace could refuse them.
 */
import type { DaemonSetResource, DeploymentResource, MetalLBSpec, PodSettings, PodTemplate } from '../../api/index.ts'
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'
import type { KubeApi } from '../../ports/index.ts'
import { withPods } from './desired.ts'
import { isHighlyAvailable } from './high-availability.ts'

export const SPEAKER_CLASS = 'metallb-system-speaker'
/** This class never preempts. */
export const CONTROLLER_CLASS = 'metallb-system-controller'
/** What each Pod requests with deploy/high-availability. */
export const SMALL_CPU_REQUEST = '25m'
/** By the name of the workload, as with deploy/speaker-priority. */
const CPU_REQUESTS: Readonly<Record<string, string>> = {
  speaker: '100m',
  controller: SMALL_CPU_REQUEST,
  'return-path': SMALL_CPU_REQUEST,
}

/** Their objects can make the API server refuse a Pod for its class or its request. */
export const POD_POLICIES: readonly ResourceType[] = [
  { group: '', version: 'v1', kind: 'ResourceQuota', plural: 'resourcequotas', namespaced: true },
  { group: '', version: 'v1', kind: 'LimitRange', plural: 'limitranges', namespaced: true },
]

type Workload = DaemonSetResource | DeploymentResource
type OwnSettings = Pick<PodSettings, 'priorityClassName' | 'resources'>

interface Resources {
  readonly requests?: { readonly cpu?: unknown }
  readonly limits?: { readonly cpu?: unknown }
}

export async function hasNoPolicies(kube: KubeApi, namespace: string): Promise<boolean> {
  const lists = await Promise.all(POD_POLICIES.map(type => kube.list(type, { namespace })))
  return lists.every(policies => policies.length === 0)
}

/**
 * A running workload keeps class and request, because a later quota may demand them. Otherwise it gets them only with a
 * new image or new flags, so that the removal of a quota restarts no Pods.
 */
export function withPriority(
  object: KubeObject,
  spec: MetalLBSpec,
  { running, mayAdd }: { readonly running: readonly Workload[]; readonly mayAdd: boolean },
): KubeObject {
  const { name } = object.metadata
  const cpu = CPU_REQUESTS[name]
  if (cpu === undefined) return object
  const live = running.find(({ metadata }) => metadata.name === name)?.spec.template
  return withPods(object, pod => {
    const restartsAnyway = live === undefined || programOf(live, name) !== programOf(pod, name)
    const getsPriority = isHighlyAvailable(spec) && mayAdd && restartsAnyway
    const isPrioritized = isOurClass(live?.spec.priorityClassName) || getsPriority
    return withClassAndRequest(pod, name, ownSettingsOf(name, spec), isPrioritized ? cpu : undefined)
  })
}

/**
 * Sets the user's own class and resources, and adds our class and this request where they leave room. Without `cpu` it
 * adds neither. A Pod of another class gets no request, with which it could stay Pending.
 */
export function withClassAndRequest(pod: PodTemplate, main: string, own: OwnSettings, cpu?: string): PodTemplate {
  const ourClass = main === 'controller' ? CONTROLLER_CLASS : SPEAKER_CLASS
  const priorityClassName = own.priorityClassName || (cpu && ourClass)
  const { requests, limits }: Resources = own.resources ?? {}
  const addsRequest = cpu !== undefined && isOurClass(priorityClassName) && (requests?.cpu ?? limits?.cpu) === undefined
  const resources = addsRequest ? { ...own.resources, requests: { ...requests, cpu } } : own.resources
  const containers = pod.spec.containers.map(one => (one.name === main ? { ...one, resources } : one))
  return { ...pod, spec: { ...pod.spec, priorityClassName, containers } }
}

const isOurClass = (name: string | undefined) => name === SPEAKER_CLASS || name === CONTROLLER_CLASS

/** The image and the arguments of the main container, as text. */
function programOf({ spec }: PodTemplate, main: string): string {
  const { image, args } = spec.containers.find(({ name }) => name === main) ?? {}
  return JSON.stringify([image, args])
}

function ownSettingsOf(workload: string, spec: MetalLBSpec): OwnSettings {
  if (workload === 'controller') return spec.controllerConfig ?? {}
  if (workload === 'speaker') return spec.speakerConfig ?? {}
  return { priorityClassName: spec.speakerConfig?.priorityClassName, resources: spec.nodeAgentResources }
}

/**
 * A Pod without any request or limit is BestEffort, and loses the processor first on a busy node. The resources in the
 * manifests make it Burstable, and ask for no room. With high availability a speaker gets a CPU request instead, and a
 * PriorityClass with which it gets its place on a full node. That can evict another Pod, because the operator does not
 * look for room. All of this is left out where the namespace could refuse it.
 */
import type { DaemonSetResource, DeploymentResource, MetalLBSpec, PodSettings, PodTemplate } from '../../api/index.ts'
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'
import type { KubeApi } from '../../ports/index.ts'
import { withPods } from './desired.ts'
import { isHighlyAvailable } from './high-availability.ts'

export const SPEAKER_CLASS = 'metallb-system-speaker'
/** This class never preempts. */
export const CONTROLLER_CLASS = 'metallb-system-controller'
export const SMALL_CPU_REQUEST = '25m'
/** By the name of the workload, as with deploy/speaker-priority. */
export const CPU_REQUESTS: Readonly<Record<string, string>> = {
  speaker: '100m',
  controller: SMALL_CPU_REQUEST,
  'return-path': SMALL_CPU_REQUEST,
}

/** Their objects can make the API server refuse a Pod for its class or its resources. */
export const POD_POLICIES: readonly ResourceType[] = [
  { group: '', version: 'v1', kind: 'ResourceQuota', plural: 'resourcequotas', namespaced: true },
  { group: '', version: 'v1', kind: 'LimitRange', plural: 'limitranges', namespaced: true },
]

type Workload = DaemonSetResource | DeploymentResource
type OwnSettings = Pick<PodSettings, 'priorityClassName' | 'resources'>

interface Resources {
  readonly requests?: { readonly cpu?: unknown; readonly memory?: unknown }
  readonly limits?: { readonly cpu?: unknown }
}

export async function hasNoPolicies(kube: KubeApi, namespace: string): Promise<boolean> {
  const lists = await Promise.all(POD_POLICIES.map(type => kube.list(type, { namespace })))
  return lists.every(policies => policies.length === 0)
}

/**
 * Beside a policy, a running workload keeps what it has got, because a quota may demand that. Without one it changes
 * only with a new image or new flags, so that the removal of a quota restarts no Pods.
 */
export function withPriority(
  object: KubeObject,
  spec: MetalLBSpec,
  { running, mayAdd }: { readonly running: readonly Workload[]; readonly mayAdd: boolean },
): KubeObject {
  const { name } = object.metadata
  if (CPU_REQUESTS[name] === undefined) return object
  const own = ownSettingsOf(name, spec)
  const live = running.find(({ metadata }) => metadata.name === name)?.spec.template
  return withPods(object, pod => {
    const mayChange = mayAdd && (live === undefined || programOf(live, name) !== programOf(pod, name))
    // With cgroup v2, the small request of the others would give them no more of the processor than none.
    const needsRequest = name === 'speaker' && isHighlyAvailable(spec)
    const isPrioritized = mayChange ? needsRequest : isOurClass(live?.spec.priorityClassName)
    if (isPrioritized && !own.priorityClassName) return withClassAndRequest(pod, name, own, CPU_REQUESTS[name])
    const present = live && mainContainerOf(live, name)
    // Resources other than ours were the user's, whose removal restarts the Pods anyway.
    const getsDefault = mayChange || hasDefaultResources(present) || (mayAdd && hasResources(present))
    const resources = own.resources ?? (getsDefault ? mainContainerOf(pod, name)?.resources : undefined)
    return withClassAndRequest(pod, name, { ...own, resources })
  })
}

type WithResources = { readonly resources?: Resources } | undefined

export const hasResources = (container: WithResources): boolean => Object.keys(container?.resources ?? {}).length > 0

/** Whether it has the manifests' resources, which their request of 0 tells from those of a user. */
export const hasDefaultResources = (container: WithResources): boolean => container?.resources?.requests?.memory === '0'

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

const mainContainerOf = ({ spec }: PodTemplate, main: string) => spec.containers.find(({ name }) => name === main)

/** The image and the arguments of the main container, as text. */
function programOf(pod: PodTemplate, main: string): string {
  const { image, args } = mainContainerOf(pod, main) ?? {}
  return JSON.stringify([image, args])
}

function ownSettingsOf(workload: string, spec: MetalLBSpec): OwnSettings {
  if (workload === 'controller') return spec.controllerConfig ?? {}
  if (workload === 'speaker') return spec.speakerConfig ?? {}
  return { priorityClassName: spec.speakerConfig?.priorityClassName, resources: spec.nodeAgentResources }
}

/** Carries the user's settings from a running workload into our manifest of it. `settings.ts` names all the others. */
import type { Workload } from '../objects.ts'
import { isUpstreamValue } from './settings.ts'

type Probe = Record<string, unknown>

interface SecurityContext {
  runAsUser?: number
  runAsGroup?: number
  capabilities?: { add?: string[] }
}

type Container = Workload['spec']['template']['spec']['containers'][number] & {
  securityContext?: SecurityContext
} & Partial<Record<(typeof PROBES)[number], Probe>>

type PodSpec = Workload['spec']['template']['spec'] & {
  hostNetwork?: boolean
  securityContext?: object
}

const PLACEMENT = [
  'nodeSelector',
  'tolerations',
  'affinity',
  'topologySpreadConstraints',
  'priorityClassName',
  'runtimeClassName',
  'nodeName',
  'schedulerName',
  'schedulingGates',
  'imagePullSecrets',
]
const PROBES = ['livenessProbe', 'readinessProbe', 'startupProbe'] as const
const PROBE_TIMES = ['initialDelaySeconds', 'periodSeconds', 'timeoutSeconds', 'failureThreshold']

/** The fields that decide where and whether the Pods run. The API server adds the default scheduler by itself. */
export function placementOf({ spec }: Workload): object {
  const fields = Object.entries(spec.template.spec).filter(([field]) => PLACEMENT.includes(field))
  return Object.fromEntries(fields.filter(([, value]) => value !== 'default-scheduler'))
}

export function keepPlacement({ kind, spec }: Workload, live: Workload): void {
  // Upstream's DaemonSets have both, so their absence is the user's setting too.
  if (kind === 'DaemonSet') Object.assign(spec.template.spec, { tolerations: undefined, nodeSelector: undefined })
  Object.assign(spec.template.spec, placementOf(live))
}

export function keepSettings({ spec }: Workload, { spec: live }: Workload): void {
  const { metadata } = spec.template
  const { labels, annotations } = live.template.metadata
  metadata.labels = { ...labels, ...metadata.labels }
  // Ours name the metrics port.
  metadata.annotations = { ...annotations, ...metadata.annotations }
  spec.updateStrategy = live.updateStrategy
  for (const container of spec.template.spec.containers) {
    const former = live.template.spec.containers.find(({ name }) => name === container.name)
    if (former) container.resources = former.resources
  }
}

/** For the workloads of our own programs, whose main container has the workload's name. */
export function keepProgramSettings(ours: Workload, live: Workload, isSwitch: boolean): void {
  const pod: PodSpec = ours.spec.template.spec
  const former: PodSpec = live.spec.template.spec
  if (former.securityContext) pod.securityContext = { ...pod.securityContext, ...former.securityContext }
  // On the host's network, a controller would take the ports of the speaker.
  if (former.hostNetwork) pod.hostNetwork ??= false
  const initContainers = pod.initContainers ?? []
  const added = former.initContainers?.filter(({ name }) => !initContainers.some(one => one.name === name)) ?? []
  if (added.length > 0) pod.initContainers = [...initContainers, ...added]

  for (const container of pod.containers) {
    const counterpart = former.containers.find(({ name }) => name === container.name)
    if (counterpart === undefined) continue
    const isDefault = (path: string, value: unknown) =>
      isSwitch && isUpstreamValue(live, `containers[${container.name}].${path}`, value)
    keepProbeTimes(container, counterpart, isDefault)
    keepPrivileges(container, counterpart)
    if (container.name === ours.metadata.name) keepFlags(container, counterpart)
  }
}

function keepProbeTimes(container: Container, former: Container, isDefault: (path: string, value: unknown) => boolean) {
  for (const name of PROBES)
    for (const field of PROBE_TIMES) {
      const [probe, value] = [container[name], former[name]?.[field]]
      if (probe && value !== undefined && !isDefault(`${name}.${field}`, value)) probe[field] = value
    }
}

function keepPrivileges(container: Container, { securityContext: former = {} }: Container): void {
  const context = container.securityContext ?? {}
  if (former.runAsUser !== undefined) context.runAsUser = former.runAsUser
  if (former.runAsGroup !== undefined) context.runAsGroup = former.runAsGroup
  const add = [...new Set([...(context.capabilities?.add ?? []), ...(former.capabilities?.add ?? [])])]
  if (add.length > 0) context.capabilities = { ...context.capabilities, add }
  if (Object.keys(context).length > 0) container.securityContext = context
}

/** The metrics port is ours, because the Pod's ports and annotations name it too. */
function keepFlags(container: Container, { args = [], env = [] }: Container): void {
  const isPort = (arg: string) => arg.startsWith('--port=')
  container.args = [...container.args!.filter(isPort), ...args.filter(arg => !isPort(arg))]
  container.env = uniqueByName([...container.env!, ...env])
}

/** The last one of each name counts. */
export function uniqueByName<T extends { name: string }>(items: readonly T[]): T[] {
  return [...new Map(items.map(item => [item.name, item])).values()]
}

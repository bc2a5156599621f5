/** Our manifests, with the images of this run and the settings that the user has given the running workloads. */
import { CPU_REQUESTS, hasResources, withClassAndRequest } from '../../control/operator/index.ts'
import { PLACEHOLDER_REGISTRY } from '../../core/kubernetes/images.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { settingOf } from '../../inspect/source/index.ts'
import { type DeployedImages, IMAGES, pullPolicyOf, referenceOf } from '../images.ts'
import { isSameObject, titleOf, type Workload } from '../objects.ts'
import type { Product } from '../request.ts'
import { isComponent, isWorkload, NAMESPACE, podOf, type Running } from '../running.ts'
import type { Values } from '../values.ts'
import { AGENT, extrasFor, flagNameOf } from './high-availability.ts'
import { keepPlacement, keepProgramSettings, keepSettings, uniqueByName } from './keep.ts'

type PodSpec = Workload['spec']['template']['spec'] & { volumes?: { name: string }[] }

interface Additions {
  readonly images: DeployedImages
  /** The values of the last run, and over them the values of this one. */
  readonly values: Values
  /** The values that the running manifests were made with. Undefined in a switch. */
  readonly formerValues: Values | undefined
  readonly pullSecret: string | undefined
  /** The names of the workloads that get no CPU request and no PriorityClass from us. */
  readonly withoutPriority: readonly string[]
  /** The namespace has a LimitRange or a ResourceQuota, which could refuse any resources that we add. */
  readonly hasPolicies: boolean
}

/** Applying other manifests removes this label again, and the annotation too. */
const OWNER = { label: 'app.kubernetes.io/managed-by', value: 'metallb-deploy' }
/** On the speakers' DaemonSet: the values of high availability, as JSON. Flags are kept without a record. */
const VALUES_ANNOTATION = 'deploy.metallb.io/values'
/** Users edit the list of interfaces in this ConfigMap, so it is not replaced. */
const EXCLUDED_INTERFACES = 'metallb-excludel2'

export const isOwn = ({ main }: Running): boolean => main.metadata.labels?.[OWNER.label] === OWNER.value

export function storedValues({ main }: Running): Values {
  return JSON.parse(main.metadata.annotations?.[VALUES_ANNOTATION] ?? '{}')
}

/** Why our manifests would not replace the running workloads, but be installed beside them. */
export function misfitOf(product: Product, running: Running): string | undefined {
  if (running.namespace !== NAMESPACE) return `the namespace is ${running.namespace}`
  const workloads = product.manifests(running.bgpMode).filter(isWorkload)
  const missing = workloads.find(ours => counterpartOf(ours, running) === undefined)
  return missing && `there is no ${titleOf(missing)}`
}

/** The result of `misfitOf`, or what our manifests would lose or leave behind. */
export function obstacleIn(product: Product, running: Running): string | undefined {
  const misfit = misfitOf(product, running)
  if (misfit) return misfit
  const hasAgent = running.workloads.some(workload => isComponent(workload, AGENT))
  if (hasAgent && !storedValues(running).highAvailability) return 'they have the node agent'
  for (const ours of product.manifests(running.bgpMode).filter(isWorkload)) {
    if (!IMAGES.includes(ours.metadata.name)) continue
    const live = counterpartOf(ours, running)!
    const extra = partsOf(live).find(part => !partsOf(ours).includes(part))
    if (extra) return `${titleOf(ours)} has the ${extra}`
    if (settingOf(podOf(live), 'health-probe-port')) return `${titleOf(ours)} has --health-probe-port`
  }
  return undefined
}

export function manifestsFor(product: Product, running: Running, additions: Additions): KubeObject[] {
  const { values, formerValues } = additions
  const isSwitch = formerValues === undefined
  const [formerExtras, extras] = [extrasFor(product, formerValues ?? {}), extrasFor(product, values)]
  const objects = [...product.manifests(running.bgpMode), ...extras.objects]
  const workloads = objects.filter(isWorkload)
  for (const ours of workloads) {
    const { name } = ours.metadata
    const live = counterpartOf(ours, running)
    const getsNoPriority = additions.withoutPriority.includes(name) || (!isSwitch && keepsPriority(live, running))
    const cpu = getsNoPriority ? undefined : CPU_REQUESTS[name]
    const burstable = resourcesOf(ours)
    // A new agent runs where the speakers do.
    keepPlacement(ours, live ?? running.main)
    if (live) keepSettings(ours, live)
    if (!isOurProgram(name)) continue
    if (live) keepProgramSettings(ours, live, isSwitch)
    ours.spec.template = withClassAndRequest(ours.spec.template, name, ownSettingsOf(live, running), cpu)
    ours.metadata.labels = { ...ours.metadata.labels, [OWNER.label]: OWNER.value }
    setImages(ours, additions.images, additions.pullSecret)
    const container = ours.spec.template.spec.containers.find(one => one.name === name)!
    if (!hasResources(container) && !additions.hasPolicies) container.resources = burstable
    container.args = withExtraFlags(container.args!, formerExtras.args[name], extras.args[name])
    if (name === 'speaker' || name === 'controller') container.args = withFlags(container.args, values[name]?.flags)
  }
  const controller = workloads.find(workload => isComponent(workload, 'controller'))!
  if (!isSwitch) controller.spec.replicas = counterpartOf(controller, running)!.spec.replicas
  storeValues(workloads.find(workload => isComponent(workload, 'speaker'))!, values)
  const hasInterfaceList = partsOf(running.main).includes(`volume ${EXCLUDED_INTERFACES}`)
  return objects.filter(({ metadata }) => metadata.name !== EXCLUDED_INTERFACES || !hasInterfaceList)
}

/** What the last run has added for high availability, and these values turn off. */
export function outdatedObjects(product: Product, formerValues: Values, values: Values): KubeObject[] {
  const { objects: wanted } = extrasFor(product, values)
  return extrasFor(product, formerValues).objects.filter(object => !wanted.some(one => isSameObject(object, one)))
}

function storeValues({ metadata }: Workload, { highAvailability, keepConnections, avoidDeadNodes }: Values): void {
  const text = JSON.stringify({ highAvailability, keepConnections, avoidDeadNodes })
  metadata.annotations = { ...metadata.annotations, [VALUES_ANNOTATION]: text }
}

/** The other workloads are those of frr-k8s. */
export const isOurProgram = (name: string): boolean => IMAGES.includes(name) || name === AGENT

function counterpartOf(ours: Workload, { workloads }: Running): Workload | undefined {
  return workloads.find(live => isSameObject(live, ours))
}

const containersOf = ({ containers, initContainers = [] }: PodSpec) => [...containers, ...initContainers]

function partsOf({ spec }: Workload): string[] {
  const { containers, volumes = [] }: PodSpec = spec.template.spec
  return [...containers.map(({ name }) => `container ${name}`), ...volumes.map(({ name }) => `volume ${name}`)]
}

const resourcesOf = ({ metadata, spec }: Workload) =>
  spec.template.spec.containers.find(({ name }) => name === metadata.name)?.resources

/**
 * Our class and request are added only once, so that the user can remove them. A new agent goes without them if the
 * speakers do.
 */
function keepsPriority(live: Workload | undefined, { main }: Running): boolean {
  return live !== undefined || !main.spec.template.spec.priorityClassName
}

/** A new agent has the class of the speakers. */
function ownSettingsOf(live: Workload | undefined, { main }: Running) {
  const { priorityClassName } = (live ?? main).spec.template.spec
  return { priorityClassName, resources: live && resourcesOf(live) }
}

/** Follows a change of the options for high availability. A flag that the Pod has already keeps its value. */
function withExtraFlags(args: readonly string[], former: readonly string[] = [], wanted: readonly string[] = []) {
  const isIn = (list: readonly string[], arg: string) => list.some(one => flagNameOf(one) === flagNameOf(arg))
  const kept = args.filter(arg => isIn(wanted, arg) || !isIn(former, arg))
  return [...kept, ...wanted.filter(arg => !isIn(args, arg))]
}

/** `flags` are the values `speaker.flags` or `controller.flags`, in which null removes a flag. */
export function withFlags(args: readonly string[], flags: Readonly<Record<string, unknown>> = {}): string[] {
  const kept = args.filter(arg => !Object.hasOwn(flags, flagNameOf(arg).replace(/^--?/, '')))
  const given = Object.entries(flags).flatMap(([name, value]) => (value === null ? [] : `--${name}=${value}`))
  return [...kept, ...given]
}

export function setImages({ spec }: Workload, images: DeployedImages, pullSecret: string | undefined): void {
  const pod = spec.template.spec
  if (pullSecret) pod.imagePullSecrets = uniqueByName([...(pod.imagePullSecrets ?? []), { name: pullSecret }])
  const imagePullPolicy = pullPolicyOf(images)
  for (const container of containersOf(pod)) {
    const name = IMAGES.find(one => container.image.startsWith(`${PLACEHOLDER_REGISTRY}/${one}:`))
    if (name) Object.assign(container, { image: referenceOf(name, images), imagePullPolicy })
  }
}

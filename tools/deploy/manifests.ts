/** Our manifests, with the images of this run and the settings that the user has given the running workloads. */
import { readFileSync } from 'node:fs'
import { parseAllDocuments } from 'yaml'
import type { KubeObject } from '../../src/core/kubernetes/object.ts'
import { settingOf } from '../../src/inspect/source/index.ts'
import { NAMESPACE, type Workload } from './cluster.ts'
import { type DeployedImages, IMAGES } from './images.ts'
import { referenceOf } from './import.ts'
import { isComponent, isWorkload, podOf, type Running } from './running.ts'

type PodSpec = Workload['spec']['template']['spec'] & { volumes?: { name: string }[] }
type Container = PodSpec['containers'][number]

interface Additions {
  readonly images: DeployedImages
  readonly speakerArgs: readonly string[]
  readonly pullSecret: string | undefined
  readonly nodeCount: number
}

/** Applying other manifests removes this label again. */
const OWNER = { label: 'app.kubernetes.io/managed-by', value: 'metallb-deploy' }
const KEPT_POD_FIELDS = [
  'nodeSelector',
  'tolerations',
  'affinity',
  'topologySpreadConstraints',
  'priorityClassName',
  'runtimeClassName',
  'imagePullSecrets',
]
/** Users edit its list of interfaces, so it is not replaced. */
const EXCLUDED_INTERFACES = 'metallb-excludel2'

export const isOwn = ({ main }: Running): boolean => main.metadata.labels?.[OWNER.label] === OWNER.value

/** What our manifests would lose or leave behind. */
export function obstacleIn(running: Running): string | undefined {
  if (running.namespace !== NAMESPACE) return `the namespace is ${running.namespace}`
  if (running.workloads.some(workload => isComponent(workload, 'return-path'))) return 'they have the node agent'
  for (const ours of readManifests(running).filter(isWorkload)) {
    const name = `${ours.kind} ${ours.metadata.name}`
    const live = counterpartOf(ours, running)
    if (live === undefined) return `there is no ${name}`
    if (!IMAGES.includes(ours.metadata.name)) continue
    const extra = partsOf(live).find(part => !partsOf(ours).includes(part))
    if (extra) return `${name} has the ${extra}`
    if (settingOf(podOf(live), 'health-probe-port')) return `${name} has --health-probe-port`
  }
  return undefined
}

export function manifestsFor(running: Running, additions: Additions): KubeObject[] {
  const objects = readManifests(running)
  const workloads = objects.filter(isWorkload)
  for (const ours of workloads) {
    keepSettings(ours, counterpartOf(ours, running)!)
    addTo(ours, additions)
  }
  const controller = workloads.find(workload => isComponent(workload, 'controller'))!
  if (isOwn(running)) controller.spec.replicas = counterpartOf(controller, running)!.spec.replicas
  else if (additions.nodeCount === 1) controller.spec.replicas = 1
  const hasInterfaceList = partsOf(running.main).includes(`volume ${EXCLUDED_INTERFACES}`)
  return objects.filter(({ metadata }) => metadata.name !== EXCLUDED_INTERFACES || !hasInterfaceList)
}

function readManifests({ bgpMode }: Running): KubeObject[] {
  const text = readFileSync(`deploy/all-in-one/metallb-${bgpMode}.yaml`, 'utf8')
  return parseAllDocuments(text).flatMap(document => document.toJS() ?? [])
}

function counterpartOf({ kind, metadata }: Workload, { workloads }: Running): Workload | undefined {
  return workloads.find(live => live.kind === kind && live.metadata.name === metadata.name)
}

const containersOf = ({ containers, initContainers = [] }: PodSpec) => [...containers, ...initContainers]

function partsOf({ spec }: Workload): string[] {
  const { containers, volumes = [] }: PodSpec = spec.template.spec
  return [...containers.map(({ name }) => `container ${name}`), ...volumes.map(({ name }) => `volume ${name}`)]
}

function keepSettings({ metadata, spec }: Workload, { spec: live }: Workload): void {
  const fields = Object.entries(live.template.spec).filter(([field]) => KEPT_POD_FIELDS.includes(field))
  Object.assign(spec.template.spec, Object.fromEntries(fields))
  spec.template.metadata.labels = { ...live.template.metadata.labels, ...spec.template.metadata.labels }
  spec.updateStrategy = live.updateStrategy
  for (const container of spec.template.spec.containers) {
    const former = live.template.spec.containers.find(({ name }) => name === container.name)
    if (former === undefined) continue
    container.resources = former.resources
    if (IMAGES.includes(metadata.name) && container.name === metadata.name) keepFlags(container, former)
  }
}

/** The metrics port is ours, because the Pod's ports and annotations name it too. */
function keepFlags(container: Container, { args = [], env = [] }: Container): void {
  const isPort = (arg: string) => arg.startsWith('--port=')
  container.args = [...container.args!.filter(isPort), ...args.filter(arg => !isPort(arg))]
  container.env = uniqueByName([...container.env!, ...env])
}

function addTo({ metadata, spec }: Workload, { images, speakerArgs, pullSecret }: Additions): void {
  if (!IMAGES.includes(metadata.name)) return
  metadata.labels = { ...metadata.labels, [OWNER.label]: OWNER.value }
  const pod = spec.template.spec
  if (pullSecret) pod.imagePullSecrets = uniqueByName([...(pod.imagePullSecrets ?? []), { name: pullSecret }])
  for (const container of containersOf(pod).filter(({ image }) => image.startsWith('metallb-ts/'))) {
    const imagePullPolicy = images.registry === undefined ? 'Never' : 'IfNotPresent'
    Object.assign(container, { image: referenceOf(metadata.name, images), imagePullPolicy })
    if (container.name === 'speaker') container.args!.push(...speakerArgs)
  }
}

/** The last one of each name counts. */
function uniqueByName<T extends { name: string }>(items: readonly T[]): T[] {
  return [...new Map(items.map(item => [item.name, item])).values()]
}

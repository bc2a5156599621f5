/** The fields of Kubernetes objects that only the installer reads. */
import { parseAllDocuments } from 'yaml'
import {
  type DaemonSetResource,
  type DeploymentResource,
  type NodeResource,
  type PodResource,
  parseNode,
} from '../api/index.ts'
import type { KubeObject, ResourceType } from '../core/kubernetes/object.ts'
import { ARCHITECTURES } from './images.ts'

export type Node = NodeResource & {
  status: {
    nodeInfo: { architecture: string; osImage: string; containerRuntimeVersion: string }
    allocatable?: Record<string, string>
    /** The kubelet lists only its largest images. */
    images?: { names?: string[] }[]
  }
}

export interface Workload extends KubeObject {
  metadata: KubeObject['metadata'] & { managedFields?: { manager?: string }[] }
  spec: DeploymentResource['spec'] & DaemonSetResource['spec']
  /** The counts of its Pods, and the generation that they are of. */
  status?: Partial<Record<string, number>>
}

export type Container = NonNullable<NonNullable<PodResource['spec']>['containers']>[number] & {
  imagePullPolicy?: string
  restartPolicy?: string
}

export interface Pod extends PodResource {
  spec?: PodResource['spec'] & {
    containers?: Container[]
    initContainers?: Container[]
    priorityClassName?: string
    overhead?: Record<string, string>
    resources?: { requests?: Record<string, string> }
  }
}

export const architectureOf = (node: Node): string => node.status.nodeInfo.architecture
export const isReady = (node: Node): boolean => parseNode(node).ready === true

/** Nodes that are off count too, because the images' tag depends on the architectures. */
export function architecturesOf(nodes: readonly Node[]): string[] {
  return ARCHITECTURES.filter(name => nodes.some(node => architectureOf(node) === name))
}

/** Such as `DaemonSet speaker`. */
export const titleOf = ({ kind, metadata }: KubeObject): string => `${kind} ${metadata.name}`

/** Such as `daemonset/speaker`. */
export const kubectlNameOf = ({ kind = '', metadata }: KubeObject): string => `${kind.toLowerCase()}/${metadata.name}`

export const isSameObject = (one: KubeObject, other: KubeObject): boolean => titleOf(one) === titleOf(other)

export function ofType<T extends KubeObject>({ kind }: ResourceType<T>, objects: readonly KubeObject[]): T[] {
  return objects.filter((object): object is T => object.kind === kind)
}

/** The objects in Helm's output. A chart may also have lists of objects. */
export function parseManifests(text: string): KubeObject[] {
  const documents = parseAllDocuments(text).flatMap(document => document.toJS() ?? [])
  return documents.flatMap(document => document.items ?? document)
}

/** A Pod that has ended holds nothing of its node. */
export const isActive = ({ status }: Pod): boolean => status?.phase !== 'Succeeded' && status?.phase !== 'Failed'

/** Affinities are not read, so a node may count that gets no Pod. */
export function mayRunOn(workload: Workload, { metadata, spec }: Node): boolean {
  const { nodeSelector = {}, tolerations = [] } = workload.spec.template.spec
  const taints = spec?.taints?.filter(({ effect }) => effect !== 'PreferNoSchedule') ?? []
  // A DaemonSet tolerates the taints of Kubernetes itself, such as that of a cordon.
  const isTolerated = (key: string) =>
    tolerations.some(one => !one.key || one.key === key) ||
    (workload.kind === 'DaemonSet' && key.startsWith('node.kubernetes.io/'))
  return (
    Object.entries(nodeSelector).every(([label, value]) => metadata.labels?.[label] === value) &&
    taints.every(({ key }) => isTolerated(key))
  )
}

export const containersOf = ({ spec }: Pod): Container[] => [
  ...(spec?.initContainers ?? []),
  ...(spec?.containers ?? []),
]

export function belongsTo({ metadata: { namespace, labels = {} } }: KubeObject, { metadata, spec }: Workload): boolean {
  const selector = Object.entries(spec.selector?.matchLabels ?? {})
  return namespace === metadata.namespace && selector.every(([name, value]) => labels[name] === value)
}

const UNITS: Readonly<Record<string, number>> = {
  m: 1e-3,
  k: 1e3,
  M: 1e6,
  G: 1e9,
  T: 1e12,
  Ki: 2 ** 10,
  Mi: 2 ** 20,
  Gi: 2 ** 30,
  Ti: 2 ** 40,
}

/** A quantity such as `25m` or `32Mi`, in cores or bytes. */
export function amountOf(quantity: string | number = 0): number {
  const [, digits, unit = ''] = /^(.*?)([a-zA-Z]*)$/.exec(String(quantity))!
  return Number(digits) * (UNITS[unit] ?? 1)
}

export const millicoresOf = (quantity?: string | number): number => Math.round(amountOf(quantity) * 1000)

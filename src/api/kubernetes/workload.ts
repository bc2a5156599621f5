/** apps/v1 Deployment, StatefulSet and DaemonSet: the fields that this project reads or writes. */
import type { LabelSelector } from '../../core/kubernetes/labels.ts'
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'

export interface Container {
  name: string
  image: string
  args?: string[]
  env?: { name: string; value?: string; valueFrom?: object }[]
  resources?: object
}

export interface PodTemplate {
  metadata: { labels?: Record<string, string>; annotations?: Record<string, string> }
  spec: {
    initContainers?: Container[]
    containers: Container[]
    imagePullSecrets?: { name: string }[]
    nodeSelector?: Record<string, string>
    tolerations?: Toleration[]
    affinity?: Affinity
    priorityClassName?: string
    runtimeClassName?: string
  }
}

export interface Affinity {
  nodeAffinity?: { requiredDuringSchedulingIgnoredDuringExecution?: { nodeSelectorTerms: NodeSelectorTerm[] } }
  podAntiAffinity?: { requiredDuringSchedulingIgnoredDuringExecution?: PodAffinityTerm[] }
}

interface NodeSelectorTerm extends LabelSelector {
  /** By these a DaemonSet ties each of its Pods to a node. */
  matchFields?: { values?: string[] }[]
}

export interface PodAffinityTerm {
  topologyKey: string
  labelSelector?: LabelSelector
}

export interface Toleration {
  key?: string
  operator?: string
  value?: string
  effect?: string
  tolerationSeconds?: number
}

export interface DeploymentResource extends KubeObject {
  spec: { replicas?: number; paused?: boolean; template: PodTemplate }
  status?: { observedGeneration?: number; replicas?: number; updatedReplicas?: number; availableReplicas?: number }
}

export const deployments: ResourceType<DeploymentResource> = {
  group: 'apps',
  version: 'v1',
  kind: 'Deployment',
  plural: 'deployments',
  namespaced: true,
}

interface UpdateStrategy {
  type?: string
}

export interface StatefulSetResource extends DeploymentResource {
  spec: DeploymentResource['spec'] & { updateStrategy?: UpdateStrategy }
  status?: DeploymentResource['status'] & { updateRevision?: string }
}

export const statefulSets: ResourceType<StatefulSetResource> = {
  group: 'apps',
  version: 'v1',
  kind: 'StatefulSet',
  plural: 'statefulsets',
  namespaced: true,
}

export interface DaemonSetResource extends KubeObject {
  spec: { selector?: LabelSelector; minReadySeconds?: number; updateStrategy?: UpdateStrategy; template: PodTemplate }
  status?: {
    observedGeneration?: number
    desiredNumberScheduled?: number
    currentNumberScheduled?: number
    updatedNumberScheduled?: number
    numberAvailable?: number
  }
}

export const daemonSets: ResourceType<DaemonSetResource> = {
  group: 'apps',
  version: 'v1',
  kind: 'DaemonSet',
  plural: 'daemonsets',
  namespaced: true,
}

/** core/v1 Pod, Secret and Event, coordination.k8s.io/v1 Lease: the fields that this project reads or writes. */
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'
import type { Affinity, Toleration } from './workload.ts'

export interface PodResource extends KubeObject {
  spec?: {
    nodeName?: string
    serviceAccountName?: string
    imagePullSecrets?: { name: string }[]
    initContainers?: {
      name?: string
      image?: string
      ports?: { hostPort?: number }[]
      resources?: { requests?: Record<string, string>; limits?: Record<string, string> }
    }[]
    containers?: {
      name?: string
      image?: string
      command?: string[]
      args?: string[]
      env?: { name: string; value?: string; valueFrom?: { fieldRef?: { fieldPath?: string } } }[]
      ports?: { name?: string; containerPort?: number; hostPort?: number; protocol?: string }[]
      resources?: { requests?: Record<string, string>; limits?: Record<string, string> }
      readinessProbe?: PodProbe
      livenessProbe?: PodProbe
      startupProbe?: PodProbe
      securityContext?: { privileged?: boolean; runAsUser?: number; capabilities?: { add?: string[]; drop?: string[] } }
    }[]
    securityContext?: { runAsUser?: number }
    automountServiceAccountToken?: boolean
    hostNetwork?: boolean
    volumes?: { persistentVolumeClaim?: { claimName: string } }[]
    schedulerName?: string
    schedulingGates?: { name: string }[]
    readinessGates?: { conditionType: string }[]
    nodeSelector?: Record<string, string>
    tolerations?: Toleration[]
    affinity?: Affinity
    topologySpreadConstraints?: { whenUnsatisfiable?: string }[]
  }
  status?: {
    phase?: string
    /** Why the kubelet has ended or refused the Pod, e.g. `Evicted`. */
    reason?: string
    message?: string
    hostIP?: string
    podIP?: string
    podIPs?: { ip: string }[]
    conditions?: { type: string; status: string; reason?: string; message?: string; lastTransitionTime?: string }[]
    initContainerStatuses?: ContainerStatus[]
    containerStatuses?: ContainerStatus[]
  }
}

interface PodProbe {
  httpGet?: { path?: string; port: number | string; scheme?: string }
  tcpSocket?: { port: number | string }
  initialDelaySeconds?: number
}

interface ContainerStatus {
  name: string
  ready?: boolean
  restartCount: number
  /** `reason` says why it does not run, e.g. `CrashLoopBackOff`. */
  state?: { running?: { startedAt?: string }; waiting?: { reason?: string; message?: string }; terminated?: Ended }
  lastState?: { terminated?: Ended }
}

interface Ended {
  reason?: string
  message?: string
  exitCode?: number
}

export const pods: ResourceType<PodResource> = {
  group: '',
  version: 'v1',
  kind: 'Pod',
  plural: 'pods',
  namespaced: true,
}

export interface SecretResource extends KubeObject {
  type?: string
  /** Values in base64. */
  data?: Record<string, string>
}

export const secrets: ResourceType<SecretResource> = {
  group: '',
  version: 'v1',
  kind: 'Secret',
  plural: 'secrets',
  namespaced: true,
}

export interface EventResource extends KubeObject {
  involvedObject: {
    apiVersion?: string
    kind?: string
    namespace?: string
    name?: string
    uid?: string
    resourceVersion?: string
  }
  reason?: string
  message?: string
  type?: string
  count?: number
  firstTimestamp?: string
  lastTimestamp?: string
  source?: { component?: string; host?: string }
  reportingComponent?: string
  reportingInstance?: string
}

export const events: ResourceType<EventResource> = {
  group: '',
  version: 'v1',
  kind: 'Event',
  plural: 'events',
  namespaced: true,
}

export interface LeaseResource extends KubeObject {
  spec?: {
    holderIdentity?: string
    leaseDurationSeconds?: number
    /** RFC 3339 with microseconds. */
    acquireTime?: string
    renewTime?: string
    leaseTransitions?: number
  }
}

export const leases: ResourceType<LeaseResource> = {
  group: 'coordination.k8s.io',
  version: 'v1',
  kind: 'Lease',
  plural: 'leases',
  namespaced: true,
}

export interface ConfigMapResource extends KubeObject {
  data?: Record<string, string>
}

export const configMaps: ResourceType<ConfigMapResource> = {
  group: '',
  version: 'v1',
  kind: 'ConfigMap',
  plural: 'configmaps',
  namespaced: true,
}

/** Finds the Pods of MetalLB's daemons by their labels. */
import type { PodResource } from './kubernetes/index.ts'

export type Component = 'controller' | 'speaker'

/** The label of the manifests, and that of the Helm chart. */
export const COMPONENT_LABELS = ['component', 'app.kubernetes.io/component']

export function podsOf(component: Component | 'return-path', pods: readonly PodResource[] = []): PodResource[] {
  return pods.filter(({ metadata }) => COMPONENT_LABELS.some(label => metadata.labels?.[label] === component))
}

export function isPodReady({ status }: PodResource): boolean {
  return status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') ?? false
}

/** Our charts and manifests name this port wherever a speaker sends heartbeats, and upstream's never do. */
export function declaresHeartbeats(
  containers: readonly { name?: string; ports?: readonly { name?: string }[] }[],
): boolean {
  return containers.some(({ ports = [] }) => ports.some(({ name }) => name === 'heartbeat'))
}

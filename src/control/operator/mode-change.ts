/**
 * In a change to frr-k8s mode, frr-k8s starts on a node only when the old speaker has left it. Its bfdd opens the BFD
 * ports as it starts, and would end the sessions of all nodes at once.
 */
import type { DaemonSetResource, PodAffinityTerm } from '../../api/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'

/**
 * Kubernetes counts the Pod templates of a DaemonSet in this annotation, and gives each Pod its number in this label.
 */
const GENERATION_ANNOTATION = 'deprecated.daemonset.template.generation'
const GENERATION_LABEL = 'pod-template-generation'

const OWN_DAEMON_SETS = ['speaker', 'return-path']

/** The object as it is to be applied beside the running DaemonSets. Only that of frr-k8s changes. */
export function withModeChange(object: KubeObject, running: readonly DaemonSetResource[]): KubeObject {
  const named = (name: string) => running.find(({ metadata }) => metadata.name === name)
  const speaker = named('speaker')
  if (speaker === undefined || object.kind !== 'DaemonSet' || OWN_DAEMON_SETS.includes(object.metadata.name))
    return object
  const present = named(object.metadata.name)
  const term = present === undefined ? oldPodsOf(speaker) : keptTerm(present, speaker)
  return term === undefined ? object : withTerm(object as DaemonSetResource, term)
}

/** Undefined if the speakers are in frr-k8s mode already. */
function oldPodsOf({ metadata, spec }: DaemonSetResource): PodAffinityTerm | undefined {
  const variables = spec.template.spec.containers.flatMap(({ env = [] }) => env)
  if (variables.some(({ name, value }) => name === 'METALLB_BGP_TYPE' && value === 'frr-k8s')) return undefined
  const length = Number(metadata.annotations?.[GENERATION_ANNOTATION] ?? 1)
  const values = Array.from({ length }, (_, index) => String(index + 1))
  return {
    topologyKey: 'kubernetes.io/hostname',
    labelSelector: {
      matchLabels: spec.selector?.matchLabels,
      matchExpressions: [{ key: GENERATION_LABEL, operator: 'In', values }],
    },
  }
}

/**
 * The term selects no later speaker. It stays, because its removal would replace the Pods of frr-k8s. But speakers that
 * were deleted and installed again count from 1, and would stay Pending.
 */
function keptTerm(frrK8s: DaemonSetResource, speaker: DaemonSetResource): PodAffinityTerm | undefined {
  const createdAt = ({ metadata }: KubeObject) => metadata.creationTimestamp ?? ''
  return createdAt(speaker) <= createdAt(frrK8s) ? termsOf(frrK8s).find(selectsGenerations) : undefined
}

function selectsGenerations({ labelSelector }: PodAffinityTerm): boolean {
  return labelSelector?.matchExpressions?.[0]?.key === GENERATION_LABEL
}

function termsOf({ spec }: DaemonSetResource): PodAffinityTerm[] {
  return spec.template.spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []
}

function withTerm(daemonSet: DaemonSetResource, term: PodAffinityTerm): DaemonSetResource {
  const { template } = daemonSet.spec
  const podAntiAffinity = {
    ...template.spec.affinity?.podAntiAffinity,
    requiredDuringSchedulingIgnoredDuringExecution: [...termsOf(daemonSet), term],
  }
  const spec = { ...template.spec, affinity: { ...template.spec.affinity, podAntiAffinity } }
  return { ...daemonSet, spec: { ...daemonSet.spec, template: { ...template, spec } } }
}

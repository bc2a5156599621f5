/** The plan as the user sees it before the question. Objects and privileges are read from what will be applied. */
import type { KubeObject } from '../../src/core/kubernetes/object.ts'
import type { Change } from './change.ts'
import { architecturesOf, isReady } from './cluster.ts'
import type { Options } from './options.ts'
import type { Plan } from './plan.ts'
import { PULL_SECRET } from './pull-secret.ts'

interface PodSpec {
  hostNetwork?: boolean
  containers: { securityContext?: { capabilities?: { add?: string[] } } }[]
}

interface Rendered extends KubeObject {
  spec?: { template?: { spec: PodSpec } }
  rules?: { resources?: string[]; verbs: string[] }[]
}

const READ_VERBS = ['get', 'list', 'watch']

export function describePlan(plan: Plan, { importImage }: Options): string {
  const { cluster, registry, nodes, change } = plan
  const ready = nodes.filter(isReady)
  const lines = ['This will:']
  if (plan.needsBuild) lines.push(`- build the images for ${architecturesOf(nodes).join(' and ')}`)
  if (plan.needsNamespace)
    lines.push(`- create the namespace ${cluster.namespace} if it is missing, and label it to admit privileged Pods`)
  if (registry === undefined)
    lines.push(
      `- import the images into ${ready.map(({ metadata }) => metadata.name).join(', ')}`,
      `    by a temporary Pod of ${importImage}, with root's access to the node's files and containerd`,
    )
  else lines.push(`- push the images to ${registry}`)
  if (plan.pullSecret) lines.push(`- store your login for that registry in the Secret ${PULL_SECRET}`)
  for (const name of plan.formerWebhooks)
    lines.push(`- delete the former release's ValidatingWebhookConfiguration ${name}, which would refuse every pool`)
  if (change) lines.push(...describeChange(change, cluster.namespace))
  if (change && ready.length < nodes.length)
    lines.push("- force the deletion of MetalLB's Pods on nodes that are not ready, if the rollout waits")
  return lines.join('\n')
}

function describeChange({ verb, target, objects, edits }: Change, namespace: string): string[] {
  const lines = [`- ${verb} ${target} in ${namespace}, with CRDs, a webhook, Roles and`]
  for (const object of objects as Rendered[]) {
    if (object.spec?.template) lines.push(lineOf(object, podPrivileges(object.spec.template.spec)))
    if (object.kind === 'ClusterRole') lines.push(lineOf(object, [permissions(object)]))
  }
  return [...lines, ...edits.map(edit => `- ${edit}`)]
}

function lineOf({ kind, metadata }: Rendered, details: readonly string[]): string {
  return `    ${kind} ${metadata.name}${details.length > 0 ? `: ${details.join(', ')}` : ''}`
}

function podPrivileges({ hostNetwork, containers }: PodSpec): string[] {
  const capabilities = containers.flatMap(({ securityContext }) => securityContext?.capabilities?.add ?? [])
  return [...(hostNetwork ? ['host network'] : []), ...new Set(capabilities)]
}

function permissions({ rules = [] }: Rendered): string {
  const writing = rules.filter(({ verbs }) => verbs.some(verb => !READ_VERBS.includes(verb)))
  const written = new Set(writing.flatMap(({ resources = [] }) => resources))
  return written.size === 0 ? 'only reads' : `writes ${[...written].join(', ')}`
}

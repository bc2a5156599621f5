/** The plan as the user sees it before the question. Objects and privileges are read from what will be applied. */
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { formatFinding, isError } from '../finding.ts'
import { PULL_SECRET } from '../images.ts'
import { architecturesOf, isReady } from '../objects.ts'
import type { Request } from '../request.ts'
import type { Change } from './change.ts'
import type { Plan } from './plan.ts'

interface PodSpec {
  hostNetwork?: boolean
  containers: { securityContext?: { capabilities?: { add?: string[] } } }[]
}

interface Rendered extends KubeObject {
  spec?: { template?: { spec: PodSpec } }
  rules?: { resources?: string[]; verbs: string[] }[]
}

const READ_VERBS = ['get', 'list', 'watch']

/** A plan with an error shows only its findings. */
export function describePlan(plan: Plan, request: Request): string {
  const findings = plan.findings.map(formatFinding)
  return (plan.findings.some(isError) ? findings : ['', ...stepsOf(plan, request), '', ...findings]).join('\n')
}

function stepsOf(plan: Plan, { options }: Request): string[] {
  const { place, delivery, nodes, change } = plan
  const ready = nodes.filter(isReady)
  const lines = ['This will:']
  if (delivery.needsBuild) lines.push(`- build the images for ${architecturesOf(nodes).join(' and ')}`)
  if (plan.needsNamespace)
    lines.push(`- create the namespace ${place.namespace} if it is missing, and label it to admit privileged Pods`)
  lines.push(...describeDelivery(plan, options.importImage))
  if (options.wantsPullSecret) lines.push(`- store your login for that registry in the Secret ${PULL_SECRET}`)
  for (const name of plan.formerWebhooks)
    lines.push(`- delete the former release's ValidatingWebhookConfiguration ${name}, which would refuse every pool`)
  if (change) lines.push(...describeChange(change, place.namespace))
  if (change && ready.length < nodes.length)
    lines.push("- force the deletion of MetalLB's Pods on nodes that are not ready, if the rollout waits")
  return lines
}

function describeDelivery({ delivery, pullTestNode }: Plan, importImage: string): string[] {
  const { method, images, importNodes } = delivery
  if (method !== 'import')
    return [
      method === 'push'
        ? `- push the images to ${images.registry}`
        : `- use the images ${images.tag} of ${images.registry}`,
      ...(pullTestNode
        ? [`    and first see that ${pullTestNode} can pull them, by a temporary Pod without privileges`]
        : []),
    ]
  if (importNodes.length === 0) return ['- use the images that the nodes have']
  return [
    `- import the images into ${importNodes.map(({ metadata }) => metadata.name).join(', ')}`,
    `    by a temporary Pod of ${importImage}, with root's access to the node's files and containerd`,
  ]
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

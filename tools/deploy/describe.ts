/** The plan as the user sees it before the question. Objects and privileges are read from the rendered chart. */
import { formatEdit } from '../../src/control/configure/index.ts'
import type { KubeObject } from '../../src/core/kubernetes/object.ts'
import { architecturesOf, NAMESPACE } from './cluster.ts'
import { RELEASE } from './helm.ts'
import { IMPORT_IMAGE } from './import.ts'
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

export function describePlan(plan: Plan): string {
  const { registry, nodes } = plan
  const lines = ['This will:']
  if (plan.needsBuild) lines.push(`- build the images for ${architecturesOf(nodes).join(' and ')}`)
  lines.push(`- create the namespace ${NAMESPACE} if it is missing, and label it to admit privileged Pods`)
  if (registry === undefined)
    lines.push(
      `- import the images into ${nodes.map(({ metadata }) => metadata.name).join(', ')}`,
      `    by a temporary Pod of ${IMPORT_IMAGE}, with root's access to the node's files and containerd`,
    )
  else lines.push(`- push the images to ${registry}`)
  if (plan.pullSecret) lines.push(`- store your login for that registry in the Secret ${PULL_SECRET}`)
  lines.push(
    `- ${plan.installedTag ? 'upgrade' : 'install'} the Helm release ${RELEASE}, with CRDs, a webhook, Roles and`,
  )
  for (const object of plan.objects as Rendered[]) {
    if (object.spec?.template) lines.push(lineOf(object, podPrivileges(object.spec.template.spec)))
    if (object.kind === 'ClusterRole') lines.push(lineOf(object, [permissions(object)]))
  }
  for (const edit of plan.decision.edits) lines.push(`- ${formatEdit(edit)}`)
  return lines.join('\n')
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

/** The plan as the user sees it before the question: what will be different, and what speaks against it. */
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { shortList } from '../../core/text/words.ts'
import { type Finding, formatFinding, isError } from '../finding.ts'
import { areSameImages, type DeployedImages, PULL_SECRET } from '../images.ts'
import { architecturesOf, isReady, titleOf } from '../objects.ts'
import type { Request } from '../request.ts'
import { isWorkload } from '../running.ts'
import type { Change } from './change.ts'
import type { Difference } from './difference/difference.ts'
import { newClusterWrites, newPodPrivileges, writtenResources } from './difference/privileges.ts'
import { MANIFEST_FILE } from './git/kustomization.ts'
import type { Plan } from './plan.ts'

/** A plan with an error shows only its findings. */
export function describePlan(plan: Plan, request: Request): string {
  const findings = shownFindings(plan, request).map(formatFinding)
  if (plan.findings.some(isError)) return findings.join('\n')
  const steps = plan.hasWork ? stepsOf(plan, request).map(step => `- ${step}`) : []
  return ['', headlineOf(plan, request), ...steps, ...findings].join('\n')
}

/** A run that only changes a value repeats no note of the run before. */
function shownFindings({ findings, change }: Plan, { options, product }: Request): readonly Finding[] {
  const { former, followsFailure, values = [] } = change?.difference ?? {}
  const isRoutine =
    change?.verb === 'upgrade' &&
    former?.version === product.version &&
    !followsFailure &&
    !values.some(({ path }) => path === 'highAvailability')
  return isRoutine && !options.isVerbose ? findings.filter(({ severity }) => severity !== 'note') : findings
}

function headlineOf({ change, git, place, hasWork, findings }: Plan, { product: { version } }: Request): string {
  if (change === undefined) return git ? `${git.headline}\nThis will:` : 'This will:'
  const target = `${change.target} in ${place.namespace}`
  const former = change.difference.former?.version
  if (!hasWork) return `Nothing to do for ${target}: version ${version} runs, with the wanted values and images.`
  if (change.verb === 'install') return `This will install ${target}, with version ${version}:`
  if (change.verb === 'take over') return `This will take over ${target}, from version ${former} to our ${version}:`
  if (former === version) return `This will change ${target}, which stays at version ${version}:`
  const verb = findings.some(({ check }) => check === 'downgrade') ? 'downgrade' : 'upgrade'
  return `This will ${verb} ${target}${former ? ` from version ${former}` : ''} to ${version}:`
}

function stepsOf(plan: Plan, { options }: Request): string[] {
  const { place, delivery, nodes, change } = plan
  const steps = change?.difference.values.map(({ path, text }) => `${path}: ${text}`) ?? []
  if (delivery.needsBuild) steps.push(`build the images for ${architecturesOf(nodes).join(' and ')}`)
  if (plan.needsNamespace)
    steps.push(`create the namespace ${place.namespace} if it is missing, admit privileged Pods there, and try ours`)
  for (const name of plan.leftPods) steps.push(`delete the temporary Pod ${name}, which an earlier run has left`)
  steps.push(...describeImages(plan, options.importImage))
  if (options.wantsPullSecret) steps.push(`store your login for the registry in the Secret ${PULL_SECRET}`)
  for (const name of plan.formerWebhooks)
    steps.push(`delete the former release's ValidatingWebhookConfiguration ${name}, which would refuse every pool`)
  if (plan.git) steps.push('print the change for you to commit')
  if (change === undefined) return steps

  steps.push(...describeObjects(change, change.difference), ...change.edits)
  if (options.isVerbose) steps.push(...describeRoles(change.objects))
  if (!nodes.every(isReady))
    steps.push("force the deletion of MetalLB's Pods on nodes that are not ready, if the rollout waits")
  return steps
}

function describeImages({ delivery, pullTest, change, git }: Plan, importImage: string): string[] {
  const { method, images, importNodes } = delivery
  const former = change?.difference.former?.images
  const steps: string[] = []
  if (former && !areSameImages(former, images)) steps.push(`images: ${nameOf(former)} -> ${nameOf(images)}`)
  if (former === undefined && method === 'pull') steps.push(`use the images ${nameOf(images)}`)
  if (method === 'push') steps.push(`push the images to ${images.registry}`)
  if (git?.pushesChart) steps.push(`push the chart to ${images.registry}/charts`)
  if (git?.fileWith) steps.push(`write ${MANIFEST_FILE} in this folder`)
  if (pullTest) steps.push(`see that ${pullTest.node} can pull the images, by a temporary Pod without privileges`)
  if (importNodes.length > 0)
    steps.push(
      `import the images into ${importNodes.map(({ metadata }) => metadata.name).join(', ')}\n` +
        `    by a temporary Pod of ${importImage}, with root's access to the node's files and containerd`,
    )
  return steps
}

const nameOf = ({ registry, tag }: DeployedImages) => (registry ? `${tag} of ${registry}` : `${tag} (imported)`)

function describeObjects({ verb, objects }: Change, difference: Difference): string[] {
  const { created, restarted, unfinished, updated, deleted, live } = difference
  const steps: string[] = []
  const addStep = (action: string, some: readonly KubeObject[]) => {
    if (some.length > 0) steps.push(`${action} ${shortList(some.map(titleOf))}`)
  }
  for (const workload of created.filter(isWorkload)) {
    const privileges = newPodPrivileges(workload, [])
    steps.push(`start ${titleOf(workload)}${privileges.length > 0 ? `: ${privileges.join(', ')}` : ''}`)
  }
  if (restarted.length > 0) steps.push(`restart the Pods of ${restarted.map(titleOf).join(', ')}`)
  for (const workload of restarted) {
    const privileges = newPodPrivileges(workload, live)
    if (privileges.length > 0) steps.push(`give ${titleOf(workload)} new privileges: ${privileges.join(', ')}`)
  }
  const writes = newClusterWrites(objects, live)
  if (writes.length > 0) steps.push(`let MetalLB write in the whole cluster: ${writes.join(', ')}`)
  if (difference.followsFailure) steps.push('run Helm again, whose last run has failed')
  addStep('finish the rollout of', unfinished)
  // An installation and a switch write all objects.
  if (verb === 'upgrade') addStep('apply', [...updated, ...created.filter(object => !isWorkload(object))])
  addStep('delete', [...deleted.filter(isWorkload), ...deleted.filter(object => !isWorkload(object))])
  return steps
}

function describeRoles(objects: readonly KubeObject[]): string[] {
  return objects
    .filter(({ kind }) => kind === 'ClusterRole' || kind === 'Role')
    .map(role => {
      const written = writtenResources(role)
      return `${titleOf(role)} ${written.length === 0 ? 'only reads' : `writes ${written.join(', ')}`}`
    })
}

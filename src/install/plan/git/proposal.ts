/** What this command would apply to an installation that it may not change itself. The user puts that into Git. */
import { parse } from 'yaml'
import { type ConfigMapResource, configMaps } from '../../../api/index.ts'
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import type { DeployedImages } from '../../images.ts'
import { isSameObject, ofType, type Workload } from '../../objects.ts'
import type { Request } from '../../request.ts'
import { hasOurPods, isFromChart, isWorkload } from '../../running.ts'
import { type HelmProposal, proposeValues } from '../helm-change.ts'
import { type ManifestProposal, proposeObjects } from '../manifest-change.ts'
import { EXCLUDED_INTERFACES, misfitOf, withoutOwnerMarks } from '../manifests.ts'
import type { Manager, Situation } from '../observation.ts'
import type { Refusal } from '../switch.ts'

export interface GitProposal {
  readonly way: 'left alone'
  readonly manager: Manager
  /** Undefined for an operator, and for manifests that ours cannot replace. */
  readonly change: HelmProposal | ManifestProposal | undefined
}

export function proposeForGit(
  situation: Situation,
  request: Request,
  manager: Manager,
  images: DeployedImages,
): GitProposal | Refusal {
  const running = situation.running!
  const isSwitch = !hasOurPods(running)
  const proposal = (change: GitProposal['change']): GitProposal => ({ way: 'left alone', manager, change })
  if (manager.tool === 'operator') return proposal(undefined)
  if (isFromChart(running)) {
    const defaults = isSwitch ? { highAvailability: true, bgpMode: running.bgpMode } : undefined
    return proposal(proposeValues(situation, request, { verb: isSwitch ? 'take over' : 'upgrade', defaults }))
  }
  if (misfitOf(request.product, running)) return proposal(undefined)

  const values = { highAvailability: true, ...situation.values }
  const change = proposeObjects({ ...situation, values }, request, images, isSwitch)
  if (change.way === 'refusal') return change
  const objectsWith = (images: DeployedImages) => {
    const objects = withoutOwnerMarks(change.objectsWith(images))
    const plain = request.product.manifests(running.bgpMode)
    for (const workload of objects.filter(isWorkload)) removePrivateSettings(workload, plain)
    return listIn(objects) ? objects : [...objects, keptInterfaceList(listIn(plain)!, listIn(situation.state.others))]
  }
  return proposal({ ...change, objectsWith })
}

/**
 * The lines go to a terminal and into Git, so they repeat no init container and no foreign variable of the user's,
 * which may hold a password. The user's own patches still set them, and the plan names them.
 */
function removePrivateSettings(workload: Workload, plain: readonly KubeObject[]): void {
  const { metadata, spec } = workload.spec.template
  // kubectl rollout restart sets it.
  const { 'kubectl.kubernetes.io/restartedAt': _, ...annotations } = metadata.annotations ?? {}
  if (metadata.annotations) metadata.annotations = annotations

  const ours = plain.filter(isWorkload).find(one => isSameObject(one, workload))
  const ourPod = ours?.spec.template.spec
  const ourVariables = ourPod?.containers.flatMap(({ env = [] }) => env.map(({ name }) => name)) ?? []
  const isPublic = ({ name, value }: { name: string; value?: string }) =>
    value === undefined || ourVariables.includes(name) || /^METALLB_(?!.*SECRET_KEY$)/.test(name)
  for (const container of spec.containers) container.env &&= container.env.filter(isPublic)
  spec.initContainers &&= spec.initContainers.filter(({ name }) =>
    ourPod?.initContainers?.some(one => one.name === name),
  )
}

function listIn(objects: readonly KubeObject[]): ConfigMapResource | undefined {
  return ofType(configMaps, objects).find(({ metadata }) => metadata.name === EXCLUDED_INTERFACES)
}

/** This command leaves the user's list of excluded interfaces alone, but a tool applies our whole file. */
function keptInterfaceList(ours: ConfigMapResource, live = ours): ConfigMapResource {
  const contentsOf = ({ data = {} }: ConfigMapResource) => JSON.stringify(Object.values(data).map(text => parse(text)))
  return contentsOf(live) === contentsOf(ours) ? ours : { ...ours, data: live.data }
}

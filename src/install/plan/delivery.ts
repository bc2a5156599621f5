/** Which images the Pods get, and how these reach the nodes. */
import { type Finding, warning } from '../finding.ts'
import { areSameImages, type DeployedImages, hasLocalTag, hostOf, referencesOf, UNKNOWN_TAG } from '../images.ts'
import { belongsTo, containersOf, isReady, type Node, type Pod, type Workload } from '../objects.ts'
import type { Request } from '../request.ts'
import { isComponent, isWorkload } from '../running.ts'
import type { Observation, Situation } from './observation.ts'

export interface Delivery {
  /** With `pull`, the registry has the images already. */
  readonly method: 'import' | 'push' | 'pull'
  readonly images: DeployedImages
  /** Those of this command's last run. */
  readonly installed: DeployedImages | undefined
  readonly needsBuild: boolean
  /** The nodes on which a Pod imports them. */
  readonly importNodes: readonly Node[]
}

export function chooseImages(situation: Situation, request: Request): Delivery {
  const { source, options, product } = request
  const { release, running, state, localTag } = situation
  const installed = release?.images ?? running?.images
  if ('registry' in source) {
    // A change of the values does not move an installation away from the user's mirror.
    const keepsInstalled = source.kind === 'release' && installed?.tag === product.version && installed.registry
    const images = keepsInstalled ? installed : { registry: source.registry, tag: product.version }
    return { method: 'pull', images, installed, needsBuild: false, importNodes: [] }
  }
  // Only a registry that an earlier run has pushed to is the user's own.
  const registry = options.registry ?? (installed && hasLocalTag(installed) ? installed.registry : undefined)
  const images = { registry, tag: localTag ?? UNKNOWN_TAG }
  const common = { images, installed, needsBuild: localTag === undefined }
  if (registry !== undefined) return { ...common, method: 'push', importNodes: [] }
  const needsImport = (node: Node) => options.isImagesOnly || !hasImages(node, state.pods, referencesOf(images))
  return { ...common, method: 'import', importNodes: state.nodes.filter(isReady).filter(needsImport) }
}

/** An import brings both images at once, so a Pod that runs one of them proves it. */
function hasImages({ metadata, status }: Node, pods: readonly Pod[], references: readonly string[]): boolean {
  const states = pods
    .filter(pod => pod.spec?.nodeName === metadata.name)
    .filter(pod => containersOf(pod).some(({ image = '' }) => references.includes(image)))
    .flatMap(pod => [...(pod.status?.initContainerStatuses ?? []), ...(pod.status?.containerStatuses ?? [])])
    .map(({ state }) => state)
  if (states.some(state => state?.waiting?.reason === 'ErrImageNeverPull')) return false
  const listed = status.images?.flatMap(({ names = [] }) => names) ?? []
  return states.some(state => state?.running) || references.every(reference => listed.includes(reference))
}

export function* checkRegistry({ trial }: Observation, delivery: Delivery, { options }: Request): Iterable<Finding> {
  const { registry } = delivery.images
  if (registry === undefined) return
  const workloads = trial.objects.filter(isWorkload)
  const lacksSecret =
    workloads.length > 0 && workloads.every(({ spec }) => !spec.template.spec.imagePullSecrets?.length)
  if (options.wantsPullSecret)
    yield warning(
      `your login ${delivery.method === 'push' ? 'can' : 'may be able to'} push to ${hostOf(registry)}, ` +
        'and the controller and every speaker can read it in the Secret. ' +
        'A Secret of your own in imagePullSecrets, with a login that can only pull, is safer',
    )
  else if (lacksSecret && trial.registryNeedsLogin)
    yield warning(`${registry} wants a login: add --pull-secret, unless the nodes have their own`)
}

export interface PullTest {
  readonly node: string
  /** The temporary Pod gets their pull secrets and tolerations. */
  readonly speakers: Workload
}

/** A dry run cannot show whether a registry has the images, and a speaker is stopped before its successor pulls. */
export function pullTestFor({ situation, trial }: Observation, { images, installed }: Delivery): PullTest | undefined {
  const { running, state } = situation
  const areInstalled = installed !== undefined && areSameImages(installed, images)
  if (running === undefined || images.registry === undefined || areInstalled) return undefined
  const ready = new Set(state.nodes.filter(isReady).map(({ metadata }) => metadata.name))
  const node = state.pods.find(pod => belongsTo(pod, running.main) && ready.has(pod.spec?.nodeName ?? ''))?.spec
    ?.nodeName
  const speakers = trial.objects.filter(isWorkload).find(workload => isComponent(workload, 'speaker')) ?? running.main
  return node === undefined ? undefined : { node, speakers }
}

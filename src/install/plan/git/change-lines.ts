/** The change that moves an installation to our chart or manifests, or to their new version. */
import { isFields } from '../../../core/collections/fields.ts'
import { containerOf } from '../../../inspect/source/index.ts'
import { type DeployedImages, IMAGES, NO_REGISTRY } from '../../images.ts'
import type { Request } from '../../request.ts'
import { isComponent, isWorkload, podOf } from '../../running.ts'
import { type Setting, type Values, withSettings } from '../../values.ts'
import type { HelmProposal } from '../helm-change.ts'
import { AGENT } from '../high-availability.ts'
import type { ManifestProposal } from '../manifest-change.ts'
import { hasValuesOfRelease, type Manager, type Observation } from '../observation.ts'
import { kustomizationLines } from './kustomization.ts'
import { TALOS_ENTRY } from './only-images.ts'
import { chartLines } from './tools.ts'

/** Where a tool gets the chart and the images. */
export interface Source {
  readonly registry: string
  /** The registry that the release's chart and files name, if the one above is a mirror of it. */
  readonly original: string | undefined
}

export function sourceOf({ product }: Request, { registry }: DeployedImages): Source {
  return { registry: registry!, original: product.registry === registry ? undefined : product.registry }
}

interface ChangeForTool<Change> {
  readonly manager: Manager
  readonly change: Change
  readonly source: Source
}

/** Paragraphs: a sentence, the YAML, and what to remove. */
export function changeLines(
  observation: Observation,
  request: Request,
  input: ChangeForTool<HelmProposal | ManifestProposal>,
) {
  const { manager, change } = input
  const what = change.way === 'helm' ? 'our chart' : 'our manifests'
  const withWhat = change.values.highAvailability ? 'with' : 'without'
  const goal =
    change.verb === 'take over'
      ? `To switch to ${what}, ${withWhat} high availability`
      : `To run version ${request.product.version} of ${what}`
  const [yaml, removals] =
    change.way === 'helm'
      ? forChart(observation, request, { ...input, change })
      : forManifests(observation, request, { ...input, change })
  const talos = manager.tool === 'Talos' ? ['---', ...TALOS_ENTRY] : []
  return [[`${goal}, merge these lines into your files:`], [...yaml, ...talos], removals]
}

function forChart(
  observation: Observation,
  request: Request,
  { manager, change, source }: ChangeForTool<HelmProposal>,
) {
  const { running, typedValues } = observation.situation
  const isSwitch = change.verb === 'take over'
  const values = withSettings(withoutPasswords(typedValues), [
    ...change.settings,
    ...(isSwitch ? settingsOfSwitch(observation, manager, source) : []),
  ])
  const yaml = chartLines(manager, running!, {
    repository: isSwitch ? `${source.registry}/charts` : undefined,
    version: request.product.version,
    values,
    isPlainHttp: request.options.isPlainHttp,
  })
  return [yaml, imageValuesToRemove(observation, isSwitch, source)] as const
}

/** What this command has no need to set, because it runs Helm itself. */
function* settingsOfSwitch({ situation, trial }: Observation, { tool }: Manager, source: Source): Iterable<Setting> {
  if (source.original) for (const name of IMAGES) yield [`${name}.image.repository`, `${source.registry}/${name}`]

  // A chart that sees the cluster adds the requests that fit. The trial has seen it for a tool that does not.
  const seesCluster = situation.release !== undefined || tool === 'Flux'
  const ours = trial.objects
    .filter(isWorkload)
    .filter(workload => (['controller', 'speaker', AGENT] as const).some(name => isComponent(workload, name)))
  if (seesCluster || ours.length === 0 || situation.values.speaker?.prioritize !== undefined) return
  const haveRequests = ours.every(workload => {
    const { requests, limits } = containerOf(podOf(workload))?.resources ?? {}
    return (requests?.cpu ?? limits?.cpu) !== undefined && workload.spec.template.spec.priorityClassName
  })
  yield ['speaker.prioritize', haveRequests]
}

/** The chart names the images of its own version, unless the values pin others. */
function imageValuesToRemove({ situation }: Observation, isSwitch: boolean, { original }: Source): string[] {
  const { installedValues, running } = situation
  const isImported = containerOf(podOf(running!.main))?.image?.startsWith(`${NO_REGISTRY}/`)
  const fields = ['tag']
  // The lines name a mirror themselves, and one for our own chart stays.
  if (isImported || (isSwitch && original === undefined)) fields.push('repository')
  if (isSwitch) fields.push('registry')
  if (isImported) fields.push('pullPolicy')
  if (!hasValuesOfRelease(situation))
    return [`If your values have these under controller.image and speaker.image, remove them: ${fields.join(', ')}.`]
  const paths = IMAGES.flatMap(name => {
    const image: Record<string, unknown> = installedValues[name as 'controller' | 'speaker']?.image ?? {}
    return fields.filter(field => image[field]).map(field => `${name}.image.${field}`)
  })
  return paths.length > 0 ? [`Remove these values: ${paths.join(', ')}.`] : []
}

/** The lines may end in the log of a pipeline. */
function withoutPasswords(values: Values): Values {
  const hidden = (name: string, value: unknown) => (name === 'password' && !isFields(value) ? 'PASSWORD' : value)
  return JSON.parse(JSON.stringify(values, hidden))
}

function forManifests(
  { situation }: Observation,
  { product }: Request,
  { change, source }: ChangeForTool<ManifestProposal>,
) {
  const { bgpMode, images: present } = situation.running!
  const { registry, original } = source
  const flavour = bgpMode === 'native' && change.values.highAvailability ? 'native-high-availability' : bgpMode
  const yaml = kustomizationLines(
    {
      flavour,
      base: product.manifests(flavour),
      wanted: change.objectsWith({ registry, tag: product.version }),
      images: original
        ? IMAGES.map(name => ({ name: `${original}/${name}`, newName: `${registry}/${name}` }))
        : undefined,
    },
    product.version,
  )
  const removals = present
    ? ['If the kustomization has a newTag for the controller or the speaker, remove that entry.']
    : []
  return [yaml, removals] as const
}

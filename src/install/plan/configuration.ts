/** Applies the rule against lost addresses in advance, so that the user sees it before anything is built or changed. */
import { ipAddressPools, type PodResource } from '../../api/index.ts'
import {
  beforeInstalling,
  type Decision,
  decide,
  type Entries,
  type Loss,
  type Request,
  requestOf,
  SECRET,
} from '../../control/configure/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { isFlagOn, settingOf } from '../../inspect/source/index.ts'
import type { Product } from '../request.ts'
import { isComponent, isWorkload, podOf, type Running } from '../running.ts'
import type { Situation } from './observation.ts'

interface Rendered extends KubeObject {
  spec?: { template?: Pick<PodResource, 'spec'> }
}

/** The chart makes it of the value `addresses`. */
export const DEFAULT_POOL = 'default'
const NO_ENTRIES: Entries = { wanted: [], former: [] }
const NO_EDITS: Decision = { steps: [], edits: [], accepted: [], offers: [], invalid: [] }

/** The pools, advertisements and peers, which the chart keeps in a Secret for its Job. */
export function entriesOf({ job }: Product, objects: readonly KubeObject[]): Entries {
  return job.entriesIn(objects.find(({ metadata }) => metadata.name === SECRET)!)
}

interface Preview extends Decision {
  /** The pools, advertisements and peers that the cluster has now. */
  readonly stored: readonly KubeObject[]
}

/** What installing `objects` does to the configuration. @throws LossRefused, InvalidValues */
export function previewConfiguration(
  situation: Situation,
  product: Product,
  objects: readonly Rendered[],
  { consent = '', hasAddresses = false }: { consent?: string; hasAddresses?: boolean },
): Preview {
  const job = objects.find(({ metadata }) => metadata.annotations?.['helm.sh/hook']?.includes('post-upgrade'))
  const args = job?.spec?.template?.spec?.containers?.[0]?.args
  if (args === undefined) {
    const request = requestFor(situation, product, argsOfDaemons(situation, objects), NO_ENTRIES)
    return { ...beforeInstalling({ ...request, consent }, NO_EDITS), stored: request.stored }
  }
  const request = requestFor(situation, product, args, entriesOf(product, objects))
  const decision = decide({ ...request, typed: hasAddresses ? `${ipAddressPools.kind} ${DEFAULT_POOL}` : undefined })
  return { ...beforeInstalling(request, decision), stored: request.stored }
}

/** What Services would lose if only the images were replaced. */
export function storedLosses(situation: Situation, product: Product, { workloads }: Running): Loss[] {
  const { findLosses, stored } = requestFor(situation, product, argsOfDaemons(situation, workloads), NO_ENTRIES)
  return findLosses(stored)
}

/** The flags that the Job would have beside these daemons. */
function argsOfDaemons({ place }: Situation, objects: readonly KubeObject[]): string[] {
  const [controller, speaker] = (['controller', 'speaker'] as const).map(component => {
    const workload = objects.filter(isWorkload).find(object => isComponent(object, component))
    return workload && podOf(workload)
  })
  return [
    `--namespace=${place.namespace}`,
    `--lb-class=${(controller && settingOf(controller, 'lb-class')) ?? ''}`,
    `--ignore-exclude-lb=${isFlagOn(speaker, 'ignore-exclude-lb')}`,
  ]
}

function requestFor(situation: Situation, { job }: Product, args: readonly string[], entries: Entries): Request {
  const { state, place, jobObjects } = situation
  const addressPools = state.addressPools.filter(({ metadata }) => metadata.namespace === place.namespace)
  return requestOf({ ...jobObjects, addressPools }, job.settingsOf(args), entries)
}

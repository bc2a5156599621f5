/** Applies the rule against lost addresses in advance, so that the user sees it before anything is built or changed. */
import type { PodResource } from '../../src/api/index.ts'
import { entriesIn, FLAGS, settingsOf } from '../../src/apps/configure/input.ts'
import { parseFlags } from '../../src/apps/flags.ts'
import {
  beforeInstalling,
  type ClusterObjects,
  type Decision,
  decide,
  type Entries,
  type Loss,
  type Request,
  readRequest,
  SECRET,
} from '../../src/control/configure/index.ts'
import type { KubeObject } from '../../src/core/kubernetes/object.ts'
import { isFlagOn, settingOf } from '../../src/inspect/source/index.ts'
import type { Cluster, ClusterState } from './cluster.ts'
import { isComponent, isWorkload, podOf, type Running } from './running.ts'

interface Rendered extends KubeObject {
  spec?: { template?: Pick<PodResource, 'spec'> }
}

type Reader = Pick<Cluster, 'list' | 'namespace'>
type Pools = Pick<ClusterState, 'addressPools'>

const NO_ENTRIES: Entries = { wanted: [], former: [] }
const NO_EDITS: Decision = { steps: [], edits: [], accepted: [], skipped: [] }

/** The pools, advertisements and peers, which the chart keeps in a Secret for its Job. */
export function entriesOf(objects: readonly KubeObject[]): Entries {
  return entriesIn(objects.find(({ metadata }) => metadata.name === SECRET)!)
}

/** What installing `objects` does to the configuration. Rejects if a Service loses its address without `consent`. */
export async function previewConfiguration(
  cluster: Reader,
  state: Pools,
  objects: readonly Rendered[],
  consent = '',
): Promise<Decision> {
  const job = objects.find(({ metadata }) => metadata.annotations?.['helm.sh/hook']?.includes('post-upgrade'))
  const args = job?.spec?.template?.spec?.containers?.[0]?.args
  if (args === undefined) {
    const request = await requestFor(cluster, state, argsOfDaemons(cluster, objects), NO_ENTRIES)
    return beforeInstalling({ ...request, consent }, NO_EDITS)
  }
  const request = await requestFor(cluster, state, args, entriesOf(objects))
  return beforeInstalling(request, decide(request))
}

/** What Services would lose if only the images were replaced. */
export async function storedLosses(cluster: Reader, state: Pools, { workloads }: Running): Promise<Loss[]> {
  const { findLosses, stored } = await requestFor(cluster, state, argsOfDaemons(cluster, workloads), NO_ENTRIES)
  return findLosses(stored)
}

/** The flags that the Job would have beside these daemons. */
function argsOfDaemons({ namespace }: Reader, objects: readonly KubeObject[]): string[] {
  const [controller, speaker] = (['controller', 'speaker'] as const).map(component => {
    const workload = objects.filter(isWorkload).find(object => isComponent(object, component))
    return workload && podOf(workload)
  })
  return [
    `--namespace=${namespace}`,
    `--lb-class=${(controller && settingOf(controller, 'lb-class')) ?? ''}`,
    `--ignore-exclude-lb=${isFlagOn(speaker, 'ignore-exclude-lb')}`,
  ]
}

function requestFor(cluster: Reader, state: Pools, args: readonly string[], entries: Entries): Promise<Request> {
  const parsed = parseFlags(FLAGS, args, {})
  if (parsed.kind !== 'run') throw new Error(`the values give the chart's Job an invalid flag: ${args.join(' ')}`)
  const settings = settingsOf(parsed.flags)
  const addressPools = state.addressPools.filter(({ metadata }) => metadata.namespace === cluster.namespace)
  const lossFinder = (objects: ClusterObjects) => settings.lossFinder({ ...objects, addressPools })
  return readRequest(cluster, { ...settings, lossFinder }, entries)
}

/** Applies the rule against lost addresses in advance, so that the user sees it before anything is built or changed. */
import { ipAddressPools, type PodResource } from '../../src/api/index.ts'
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

/** The chart makes it of the value `addresses`. */
const DEFAULT_POOL = 'default'
const NO_ENTRIES: Entries = { wanted: [], former: [] }
const NO_EDITS: Decision = { steps: [], edits: [], accepted: [], offers: [], invalid: [] }

/** The pools, advertisements and peers, which the chart keeps in a Secret for its Job. */
export function entriesOf(objects: readonly KubeObject[]): Entries {
  return entriesIn(objects.find(({ metadata }) => metadata.name === SECRET)!)
}

interface Preview extends Decision {
  /** The pools, advertisements and peers that the cluster has now. */
  readonly stored: readonly KubeObject[]
}

/** What installing `objects` does to the configuration. Rejects if a Service loses its address without `consent`. */
export async function previewConfiguration(
  cluster: Reader,
  state: Pools,
  objects: readonly Rendered[],
  { consent = '', hasAddresses = false }: { consent?: string; hasAddresses?: boolean },
): Promise<Preview> {
  const job = objects.find(({ metadata }) => metadata.annotations?.['helm.sh/hook']?.includes('post-upgrade'))
  const args = job?.spec?.template?.spec?.containers?.[0]?.args
  if (args === undefined) {
    const request = await requestFor(cluster, state, argsOfDaemons(cluster, objects), NO_ENTRIES)
    return { ...beforeInstalling({ ...request, consent }, NO_EDITS), stored: request.stored }
  }
  const request = await requestFor(cluster, state, args, entriesOf(objects))
  const decision = decide({ ...request, typed: hasAddresses ? `${ipAddressPools.kind} ${DEFAULT_POOL}` : undefined })
  return { ...beforeInstalling(request, decision), stored: request.stored }
}

/** The Job decides anew, and succeeds without the edit if a Service has got an address since the preview. */
export async function requireAddresses(cluster: Reader, addresses: readonly string[]): Promise<void> {
  const pools = await cluster.list(ipAddressPools, { namespace: cluster.namespace })
  const actual = pools.find(({ metadata }) => metadata.name === DEFAULT_POOL)?.spec?.addresses ?? []
  if (actual.join() === addresses.join()) return
  throw new Error(
    'the addresses were not applied, because the cluster changed during this run: ' +
      `the pool ${DEFAULT_POOL} has ${actual.join(', ') || 'no range'}`,
  )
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

/** Tries what a tool would make of the printed lines. The user gets the lines also if that fails. */
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { Interrupted } from '../../ports/index.ts'
import { Cluster } from '../cluster.ts'
import { error, warning } from '../finding.ts'
import { isSameObject } from '../objects.ts'
import { lacksPermission } from '../permissions.ts'
import type { Proposal, Situation, Trial } from '../plan/index.ts'
import type { Host } from '../request.ts'
import { withSettings } from '../values.ts'
import { renderChart } from './chart.ts'

export async function tryForGit(
  host: Host,
  situation: Situation,
  { change, delivery: { images } }: Proposal & { readonly way: 'left alone' },
): Promise<Partial<Trial>> {
  if (change === undefined) return {}
  let hasPrograms = change.way === 'manifests'
  try {
    if (change.way === 'manifests') return await tryReplacing(host, situation, change.objectsWith(images))
    await host.programs.requireHelm()
    hasPrograms = true
    const installedValues = withSettings(situation.values, change.settings)
    const { objects, ignoredValues } = await renderChart(host, { ...situation, installedValues }, [], images)
    return { ignoredValues, objects: knowsEntries(situation) ? objects : objects.filter(({ kind }) => kind !== 'Job') }
  } catch (cause) {
    if (cause instanceof Interrupted) throw cause
    const { message } = cause as Error
    if (hasPrograms && !lacksPermission(message))
      return { failure: error(`a dry run of these lines has failed: ${message}`) }
    return { failure: warning(`it is not known whether the new Pods can run: ${message}`) }
  }
}

/** If the pools of the values are only in Git, the trial's Job would take them for deleted. */
function knowsEntries(situation: Situation): boolean {
  const { addresses, configuration } = situation.values
  return situation.knowsValues || addresses !== undefined || configuration !== undefined
}

/** A tool removes what its files no longer have. Its own labels and annotations on the workloads stay. */
async function tryReplacing({ programs }: Host, { place, running }: Situation, manifests: readonly KubeObject[]) {
  const cluster = new Cluster(programs, place)
  const live = running!.workloads.filter(workload => manifests.some(object => isSameObject(object, workload)))
  // For several objects, kubectl replace prints no list.
  const tryOne = (object: KubeObject) =>
    live.some(workload => isSameObject(object, workload))
      ? cluster.withObjects(['replace', '--dry-run=server'], [object])
      : [object]
  return {
    objects: (await Promise.all(manifests.map(tryOne))).flat(),
    live: live.map(({ kind, metadata, spec }) => ({ kind, metadata: { name: metadata.name }, spec })),
  }
}

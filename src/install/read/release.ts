/** Reads the release that the cluster has from Helm's history. */
import type { Cluster } from '../cluster.ts'
import type { CommandLines } from '../command-lines.ts'
import { type DeployedImages, deployedImages } from '../images.ts'
import { parseManifests } from '../objects.ts'
import type { Installed } from '../plan/index.ts'
import type { Values } from '../values.ts'

interface Revision {
  readonly revision: number
  readonly status: string
  /** Its name and version. */
  readonly chart: string
}

/** Undefined if there is no release. */
export async function installedRelease(
  cluster: Cluster,
  lines: CommandLines,
  version: string,
): Promise<Installed | undefined> {
  const { release } = cluster
  const query = async (...args: string[]) => JSON.parse(await cluster.helm([...args, '--output=json']))
  const history: Revision[] = await query('history', release, '--max=100000').catch(error => {
    if (!error.message.includes('release: not found')) throw error
    return []
  })
  const last = history.at(-1)
  if (last === undefined || last.status === 'uninstalled') return undefined
  const deployed = history.findLast(({ status }) => status === 'deployed')
  if (last.status.startsWith('pending')) {
    const remedy = deployed ? ['rollback', release, String(deployed.revision)] : ['uninstall', release]
    const line = lines.of('helm', remedy)
    throw new Error(`the release is locked (${last.status}). If no other Helm is running, first run: ${line}`)
  }
  const valuesOf = async (revision: number, ...flags: string[]) =>
    (await query('get', 'values', release, `--revision=${revision}`, ...flags)) ?? {}
  const current = deployed ?? last
  const [found, effectiveValues, manifest, metadata, revisionBeforeSwitch] = await Promise.all([
    releaseAt(current, history, valuesOf, version),
    valuesOf(current.revision, '--all'),
    cluster.helm(['get', 'manifest', release, `--revision=${current.revision}`]),
    query('get', 'metadata', release),
    lastForeignRevision(history, valuesOf),
  ])
  return {
    ...found,
    revision: current.revision,
    effectiveValues,
    objects: parseManifests(manifest),
    hasFailed: last.status !== 'deployed',
    revisionBeforeSwitch,
    isAppliedOnServer: metadata.applyMethod === 'ssa',
    isSubchart: found.images === undefined && isSubchart(manifest),
  }
}

export const isSubchart = (manifest: string): boolean =>
  /^# Source: [^/]+\/charts\/(?!crds\/|frr-k8s\/)/m.test(manifest)

/** Undefined if this command has installed the release. A rollback to a failed revision would not work. */
async function lastForeignRevision(history: readonly Revision[], valuesOf: (revision: number) => Promise<Values>) {
  const isForeign = async ({ revision }: Revision) => imagesOfOwnRun(await valuesOf(revision)) === undefined
  if (!(await isForeign(history[0]!))) return undefined
  for (const one of history.toReversed()) if (one.status !== 'failed' && (await isForeign(one))) return one.revision
  return history[0]!.revision
}

/** The release stays this command's own until the user gives it other images, or a chart of another origin. */
export async function releaseAt(
  current: Revision,
  history: readonly Revision[],
  valuesOf: (revision: number) => Promise<Values>,
  version: string,
): Promise<Pick<Installed, 'values' | 'images' | 'droppedRevision'>> {
  const values = await valuesOf(current.revision)
  if (values.controller?.image?.repository) return { values, images: imagesOfOwnRun(values) }
  for (const { revision, chart } of history.toReversed()) {
    const images = imagesOfOwnRun(await valuesOf(revision))
    const isOurChart = [chart, `metallb-${version}`].includes(current.chart)
    if (images && isOurChart) return { values, images, droppedRevision: revision }
  }
  return { values, images: undefined }
}

/** Every run gives highAvailability a value. A user who has only put our images into upstream's chart has none. */
function imagesOfOwnRun(values: Values): DeployedImages | undefined {
  return values.highAvailability === undefined ? undefined : deployedImages(values)
}

/** Reads the release that the cluster has from Helm's history. */
import { VERSION } from '../manifests/version.ts'
import type { Cluster } from './cluster.ts'
import type { Values } from './helm.ts'
import { type DeployedImages, deployedImages } from './images.ts'

interface Revision {
  readonly revision: number
  readonly status: string
  /** Its name and version. */
  readonly chart: string
}

export interface Installed {
  readonly revision: number
  /** The values that an upgrade would reuse. */
  readonly values: Values
  /** Those of this command's last run. Undefined if the release is not its own. */
  readonly images: DeployedImages | undefined
  /** The revision with the values of that run, if a later `helm upgrade` has dropped them. */
  readonly droppedRevision?: number
}

/** Undefined if there is no release. */
export async function installedRelease(cluster: Cluster): Promise<Installed | undefined> {
  const { release } = cluster
  const query = async (...args: string[]) => JSON.parse(await cluster.helm([...args, '--output=json']))
  const history: Revision[] = await query('history', release).catch(error => {
    if (!error.message.includes('release: not found')) throw error
    return []
  })
  const last = history.at(-1)
  if (last === undefined || last.status === 'uninstalled') return undefined
  const deployed = history.findLast(({ status }) => status === 'deployed')
  if (last.status.startsWith('pending')) {
    const remedy = deployed ? ['rollback', release, String(deployed.revision)] : ['uninstall', release]
    const line = cluster.lineOf('helm', remedy)
    throw new Error(`the release is locked (${last.status}). If no other Helm is running, first run: ${line}`)
  }
  const valuesOf = async (revision: number) => (await query('get', 'values', release, `--revision=${revision}`)) ?? {}
  const current = deployed ?? last
  return { ...(await releaseAt(current, history, valuesOf)), revision: current.revision }
}

/** Our chart would then ignore the values, and Helm would delete the parent's other objects. */
export async function isSubchart(cluster: Pick<Cluster, 'helm' | 'release'>): Promise<boolean> {
  const manifest = await cluster.helm(['get', 'manifest', cluster.release])
  return /^# Source: [^/]+\/charts\/(?!crds\/|frr-k8s\/)/m.test(manifest)
}

/** The release stays this command's own until the user gives it other images, or a chart of another origin. */
export async function releaseAt(
  current: Revision,
  history: readonly Revision[],
  valuesOf: (revision: number) => Promise<Values>,
): Promise<Omit<Installed, 'revision'>> {
  const values = await valuesOf(current.revision)
  if (values.controller?.image?.repository) return { values, images: imagesOfOwnRun(values) }
  for (const { revision, chart } of history.toReversed()) {
    const images = imagesOfOwnRun(await valuesOf(revision))
    const isOurChart = [chart, `metallb-${VERSION}`].includes(current.chart)
    if (images && isOurChart) return { values, images, droppedRevision: revision }
  }
  return { values, images: undefined }
}

/** Every run gives highAvailability a value. A user who has only put our images into upstream's chart has none. */
function imagesOfOwnRun(values: Values): DeployedImages | undefined {
  return values.highAvailability === undefined ? undefined : deployedImages(values)
}

/** Renders the chart by a dry run on the server. */
import { Cluster } from '../cluster.ts'
import { type DeployedImages, imageArgs } from '../images.ts'
import { parseManifests } from '../objects.ts'
import type { Situation, Trial } from '../plan/index.ts'
import type { Host } from '../request.ts'

/** The chart sees the cluster, as it does in the upgrade. Rejects if it refuses a value. */
export async function renderChart(
  { programs }: Host,
  { place, release, manager, installedValues }: Situation,
  valueArgs: readonly string[],
  images: DeployedImages,
): Promise<Pick<Trial, 'objects' | 'ignoredValues'>> {
  // Helm refuses to install over a tool's objects. And in an upgrade, the chart would miss those of a parent chart.
  const isUpgrade = release ? !release.isSubchart : manager !== undefined
  const flags = ['--dry-run=server', `--is-upgrade=${isUpgrade}`, '--values', '-']
  const args = [
    'template',
    place.release,
    programs.chartFolder('metallb'),
    ...flags,
    ...valueArgs,
    ...imageArgs(images),
  ]
  const text = await new Cluster(programs, place).helm(args, { input: JSON.stringify(installedValues) })
  // The chart writes these as comments.
  return { objects: parseManifests(text), ignoredValues: text.match(/(?<=^# )The value .*/gm) ?? [] }
}

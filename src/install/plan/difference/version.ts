/** Which version and which images run now? */
import { compare, validateStrict } from 'compare-versions'
import { CHANGELOG, manualCommand } from '../../../core/text/manual.ts'
import { containerOf } from '../../../inspect/source/index.ts'
import { type Finding, failure, note } from '../../finding.ts'
import { type DeployedImages, NO_REGISTRY, versionOfTag } from '../../images.ts'
import { hasOurPods, podOf, type Running } from '../../running.ts'
import type { Setting } from '../../values.ts'

/** The oldest release from which this one upgrades. `npm run generate` writes it into the chart too. */
export const PREVIOUS_RELEASE = '0.9.0'

/** The images that run, whoever has made them. */
export function runningImages({ main }: Running): DeployedImages {
  const image = containerOf(podOf(main))?.image ?? ''
  const [, registry = 'docker.io', tag = 'latest'] = /^(?:(.*)\/)?[^:@]*(?::([^@]+))?/.exec(image)!
  return { registry: registry === NO_REGISTRY ? undefined : registry, tag }
}

export const runningVersion = (running: Running): string => versionOfTag(runningImages(running).tag)

/** An older chart lacks what the newer one has stored, and this metallbctl cannot know what that is. */
export function* checkDowngrade(installed: string, own: string): Iterable<Finding> {
  if (isNewer(installed, own))
    yield failure(
      'downgrade',
      `MetalLB ${installed} runs, and this would downgrade it to ${own}. ` +
        `Use the metallbctl of ${installed} or newer. To go back, use the commands that the upgrade has printed`,
    )
}

/** Our programs work only beside those of the release before, and only that release's settings are converted. */
export function* checkSkippedRelease(installed: string): Iterable<Finding> {
  if (isNewer(PREVIOUS_RELEASE, installed))
    yield failure(
      'skipped-release',
      `MetalLB ${installed} runs, and an upgrade must not skip a release. ` +
        `First upgrade to ${PREVIOUS_RELEASE}, with the metallbctl and the changelog of that release`,
    )
}

/** A clone has the file, and a release has the command. Both begin with the steps of this version. */
export function* noteUpgradeSteps(installed: string, own: string): Iterable<Finding> {
  if (installed !== own && !isNewer(installed, own))
    yield note(
      `the version changes, so first read "Before you upgrade" in ${CHANGELOG}, ` +
        `or run '${manualCommand(`${CHANGELOG}#before-you-upgrade`)}'`,
    )
}

/**
 * The chart would refuse already in the dry run, and `--skip-check` could not pass that. With this value, the check
 * above decides alone. It names the version, so it permits nothing in later upgrades.
 */
export function skippedReleaseSettings(running: Running | undefined): Setting[] {
  if (running === undefined || (running.images === undefined && !hasOurPods(running))) return []
  const installed = runningVersion(running)
  return isNewer(PREVIOUS_RELEASE, installed) ? [['allowUpgradeFrom', installed]] : []
}

/** A tag that is no version is not newer. */
function isNewer(one: string, other: string): boolean {
  return validateStrict(one) && validateStrict(other) && compare(one, other, '>')
}

/** Which version and which images run now? */
import { containerOf } from '../../../inspect/source/index.ts'
import { type Finding, failure } from '../../finding.ts'
import { type DeployedImages, NO_REGISTRY, versionOfTag } from '../../images.ts'
import { podOf, type Running } from '../../running.ts'

/** Whoever has made them. */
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

/** By semver.org, in which 1.0.0-rc.1 comes before 1.0.0. What is no version is not newer. */
function isNewer(one: string, other: string): boolean {
  const [first, second] = [one, other].map(version => /^(\d+\.\d+\.\d+)(?:-([^+]+))?/.exec(version))
  if (!first || !second) return false
  const compare = (a: string, b: string) => a.localeCompare(b, 'en', { numeric: true })
  if (first[1] !== second[1]) return compare(first[1]!, second[1]!) > 0
  return second[2] !== undefined && (first[2] === undefined || compare(first[2], second[2]) > 0)
}

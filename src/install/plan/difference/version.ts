/** Which version and which images run now? */
import { compare, validateStrict } from 'compare-versions'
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

/** A tag that is no version is not newer. */
function isNewer(one: string, other: string): boolean {
  return validateStrict(one) && validateStrict(other) && compare(one, other, '>')
}

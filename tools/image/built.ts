/** Reads the images that `npm run image` has built. */
import { OciLayout } from '../../src/adapters/install/index.ts'
import { gitSucceeds } from '../git.ts'

export const LAYOUT = 'build/images'
const NOT_IN_IMAGES = [
  'test',
  'bench',
  '*.md',
  '*.test.ts',
  'tools/deploy*',
  'src/install',
  'src/adapters/install',
  'src/apps/cli/install',
]

/** Images with uncommitted changes are never current: their label names no commit that git could compare. */
export function areImagesCurrent(architectures: readonly string[]): boolean {
  const layout = new OciLayout(LAYOUT)
  if (!layout.exists()) return false
  const labels = architectures.map(architecture => layout.labelsOf('speaker', architecture))
  if (labels.includes(undefined)) return false
  const commit = labels[0]!['org.opencontainers.image.revision']!
  return gitSucceeds('diff', '--quiet', commit, '--', ...NOT_IN_IMAGES.map(path => `:!${path}`))
}

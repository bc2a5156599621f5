/** The releases of FRR that tests run with. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { FRR_10 } from '../programs.ts'

/**
 * The name for the test, and the root directory of a Debian. With the environment variable FRR_ROOT, only that
 * directory.
 */
export const RELEASES: readonly (readonly [name: string, root: string])[] = process.env.FRR_ROOT
  ? [[process.env.FRR_ROOT, process.env.FRR_ROOT]]
  : [
      ['the installed FRR', '/'],
      ['FRR 10', FRR_10],
    ]

/**
 * The command in a mount namespace with the programs and libraries of that Debian, which do not mix with those of
 * another.
 */
export function inRelease(root: string, argv: readonly string[]): string[] {
  if (root === '/') return [...argv]
  if (!existsSync(join(root, 'usr'))) throw new Error(`no Debian in ${root}: npm run test:all installs it`)
  const script = 'mount --bind "$0/usr" /usr && exec "$@"'
  return ['unshare', '--mount', '--propagation', 'private', 'sh', '-c', script, root, ...argv]
}

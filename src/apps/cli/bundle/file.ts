/** The file that `metallbctl bundle` writes, and that `explain` and `diagnose` open: a directory in a compressed tar archive. */

import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import type { Probes } from '../../../inspect/diagnose/index.ts'
import { type Answers, type Cluster, clusterOf, NOT_ASKED } from '../../../inspect/explain/index.ts'
import { UnreadableFile } from '../../../ports/index.ts'
import { Failed } from '../failure.ts'
import { readObjectFiles } from '../files.ts'

/** The file with the facts that are not in any object. */
export const BUNDLE_FILE = 'bundle.json'
const ROOT = 'metallb-bundle'

export interface BundleFacts
  extends Partial<Pick<Cluster, 'abandonedLease' | 'lateLease' | 'otherInstallations' | 'unread'>> {
  /** Of MetalLB. */
  readonly namespace: string
  /** The Service that speakers were asked about. */
  readonly service?: string
  readonly answers?: Answers
  readonly probes?: Probes
}

/** Readable by the user alone. @throws Failed */
export function writeBundle(file: string, files: ReadonlyMap<string, string>): void {
  withDirectory(directory => {
    for (const [name, text] of files) {
      const path = join(directory, ROOT, name)
      mkdirSync(dirname(path), { recursive: true })
      writeFileSync(path, text, { mode: 0o600 })
    }
    try {
      writeFileSync(file, '', { mode: 0o600 })
    } catch (error) {
      throw new Failed(`${file} cannot be written: ${(error as Error).message}`)
    }
    const why = tar(['-czf', resolve(file), '-C', directory, ROOT])
    if (why !== undefined) throw new Failed(`${file} cannot be written: ${why}`)
  })
}

/** Undefined if the path is not a bundle. @throws UnreadableFile */
export function openBundle(
  path: string,
  key: string,
): { cluster: Cluster; answers: Answers; probes?: Probes } | undefined {
  if (existsSync(join(path, BUNDLE_FILE))) return read(path, key)
  if (!/\.(tgz|tar\.gz)$/.test(path)) return undefined
  return withDirectory(directory => {
    const why = tar(['-xzf', resolve(path), '-C', directory])
    if (why !== undefined) throw new UnreadableFile(`${path}: ${why}`)
    const inside = join(directory, ROOT)
    if (!existsSync(join(inside, BUNDLE_FILE))) throw new UnreadableFile(`${path}: not written by metallbctl bundle`)
    return read(inside, key)
  })
}

/** The bundle has the speakers' answers about one Service. For others, the decisions are calculated. */
function read(directory: string, key: string) {
  const facts = JSON.parse(readFileSync(join(directory, BUNDLE_FILE), 'utf8')) as BundleFacts
  const { namespace, service, answers = NOT_ASKED, probes, ...more } = facts
  const cluster = { ...clusterOf(readObjectFiles([join(directory, 'objects')]), namespace), ...more }
  return service === key ? { cluster, answers, ...(probes && { probes }) } : { cluster, answers: NOT_ASKED }
}

function withDirectory<T>(work: (directory: string) => T): T {
  const directory = mkdtempSync(join(tmpdir(), 'metallb-bundle-'))
  try {
    return work(directory)
  } finally {
    rmSync(directory, { recursive: true, force: true })
  }
}

/** Why it failed, if it did. */
function tar(args: readonly string[]): string | undefined {
  const { error, status, stderr } = spawnSync('tar', args, { encoding: 'utf8' })
  if (error !== undefined) return `cannot run tar: ${error.message}`
  return status === 0 ? undefined : stderr.trim()
}

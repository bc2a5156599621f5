/** The file that `metallbctl bundle` writes, and that `explain` and `diagnose` open: a directory in a compressed tar archive. */

import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { BUNDLE_FILE, type BundleFacts, recordedIn } from '../../../inspect/bundle/index.ts'
import { Failed } from '../../../inspect/failed.ts'
import { UnreadableFile } from '../../../ports/index.ts'
import { readObjectFiles } from '../files.ts'

const ROOT = 'metallb-bundle'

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
export function openBundle(path: string, key: string): ReturnType<typeof recordedIn> | undefined {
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

function read(directory: string, key: string) {
  const facts = JSON.parse(readFileSync(join(directory, BUNDLE_FILE), 'utf8')) as BundleFacts
  return recordedIn(readObjectFiles([join(directory, 'objects')]), facts, key)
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

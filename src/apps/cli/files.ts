/** Finds the files that `-f` names, and reads their objects. */
import { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { nameOf, textOf, unreadable } from '../../adapters/system/text-file.ts'
import type { KubeObject } from '../../core/object.ts'
import { type FileObject, parseObjects, usable } from '../../inspect/files/index.ts'
import { UnreadableFile } from '../../ports/index.ts'

export interface Reading {
  readonly written: readonly FileObject[]
  /** Remarks for the user. */
  readonly notes: readonly string[]
}

/**
 * Reads all objects. A directory stands for its .yaml, .yml and .json files, `-` for standard input. @throws
 * UnreadableFile
 */
export function readFiles(paths: readonly string[]): Reading {
  const written: FileObject[] = []
  const others: string[] = []
  for (const { file, listed } of paths.flatMap(namesIn).flatMap(filesOf)) {
    const text = textOf(file)
    const found = listed && isNoObject(text) ? [] : parseObjects(text, nameOf(file), listed)
    if (found.length === 0 && text.trim() !== '') others.push(file)
    written.push(...found)
  }
  return {
    written,
    notes: others.length === 0 ? [] : [`ignored, because they hold no Kubernetes objects: ${others.join(', ')}`],
  }
}

/**
 * Returns only the objects, and prints notes to standard error. @throws UnreadableFile also if there are no objects, or
 * one has a field that the API server would refuse, or a kind or version that does not exist
 */
export function readObjectFiles(paths: readonly string[]): KubeObject[] {
  const { written, notes } = readFiles(paths)
  if (paths.length > 0 && written.length === 0)
    throw new UnreadableFile([`${paths.map(nameOf).join(', ')}: no Kubernetes objects`, ...notes].join('\n'))
  return usableObjects(written, notes)
}

/** Prints the notes, and one for each field that the API server would drop. @throws UnreadableFile */
export function usableObjects(written: readonly FileObject[], notes: readonly string[] = []): KubeObject[] {
  const { objects, dropped } = usable(written)
  for (const note of [...notes, ...dropped]) process.stderr.write(`note: ${note}\n`)
  return objects
}

/** As in kubectl, names may be separated by commas. */
function namesIn(path: string): string[] {
  return path.includes(',') && !existsSync(path) ? path.split(',') : [path]
}

/** `listed`: found in a directory, which may contain files of other programs. */
function filesOf(path: string): { file: string; listed: boolean }[] {
  if (path === '-') return [{ file: path, listed: false }]
  try {
    if (!statSync(path).isDirectory()) return [{ file: path, listed: false }]
    const names = readdirSync(path, { recursive: true, encoding: 'utf8' })
    return names
      .filter(name => /\.(ya?ml|json)$/i.test(name))
      .sort()
      .map(name => ({ file: join(path, name), listed: true }))
  } catch (error) {
    throw unreadable(path, error)
  }
}

function isNoObject(text: string): boolean {
  return !/(^|[\s"'{,])kind["']?\s*:/i.test(text)
}

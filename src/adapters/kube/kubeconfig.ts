/** kubeconfig files: https://kubernetes.io/docs/concepts/configuration/organize-cluster-access-kubeconfig/ */

import { existsSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { type Fields, isFields } from '../../core/collections/fields.ts'
import { fileProblem } from '../system/text-file.ts'
import { parseYaml } from '../system/yaml.ts'
import { CredentialsError } from './access.ts'
import type { FollowedFiles } from './followed-files.ts'

/** One mapping of a file. It knows its position, so that every error names file and field. */
export class Section {
  readonly where: string
  readonly fields: Fields
  readonly #file: string
  readonly #path: string
  readonly #files: FollowedFiles

  constructor(files: FollowedFiles, file: string, path: string, fields: Fields) {
    this.where = path === '' ? `kubeconfig ${file}` : `kubeconfig ${file}: ${path}`
    this.fields = fields
    this.#file = file
    this.#path = path
    this.#files = files
  }

  /** The mapping in a field. */
  child(field: string): Section {
    const value = this.fields[field]
    return isFields(value) ? this.part(field, value) : this.fail(field, 'must be a mapping')
  }

  /** The fields below a path. */
  part(path: string, fields: Fields): Section {
    return new Section(this.#files, this.#file, this.#at(path), fields)
  }

  #at(field: string): string {
    return this.#path === '' ? field : `${this.#path}.${field}`
  }

  /** Names the field in the message. */
  fail(field: string, problem: string): never {
    throw new CredentialsError(`kubeconfig ${this.#file}: ${this.#at(field)}: ${problem}`)
  }

  has(field: string): boolean {
    return this.fields[field] !== undefined && this.fields[field] !== null && this.fields[field] !== ''
  }

  text(field: string): string | undefined {
    if (!this.has(field)) return undefined
    const value = this.fields[field]
    return typeof value === 'string' ? value : this.fail(field, 'must be a string')
  }

  flag(field: string): boolean {
    const value = this.fields[field] ?? false
    return typeof value === 'boolean' ? value : this.fail(field, 'must be true or false')
  }

  list(field: string): unknown[] {
    const value = this.fields[field] ?? []
    return Array.isArray(value) ? value : this.fail(field, 'must be a list')
  }

  texts(field: string): string[] {
    return this.list(field).map(item => (typeof item === 'string' ? item : this.fail(field, 'must hold strings only')))
  }

  /** A path in a field, relative to the directory of the file, as in kubectl. */
  path(field: string): string | undefined {
    const value = this.text(field)
    return value === undefined ? undefined : resolve(dirname(this.#file), value)
  }

  /** The content of the file that the field names. */
  file(field: string): string | undefined {
    const path = this.path(field)
    if (path === undefined) return undefined
    try {
      return this.#files.read(path)
    } catch (error) {
      return this.fail(field, `${path}: ${fileProblem(error)}`)
    }
  }

  /** PEM from `<field>-data` in base64, or else from the file in `<field>`. */
  pem(field: string): string | undefined {
    const data = this.text(`${field}-data`)
    if (data !== undefined) return decodePem(data) ?? this.fail(`${field}-data`, 'is not PEM in base64')
    return this.file(field)
  }
}

function decodePem(data: string): string | undefined {
  const text = Buffer.from(data, 'base64').toString('latin1')
  return text.includes('-----BEGIN ') ? text : undefined
}

export interface Kubeconfig {
  /** For messages. */
  readonly files: string
  readonly currentContext?: string
  readonly clusters: ReadonlyMap<string, Section>
  readonly users: ReadonlyMap<string, Section>
  readonly contexts: ReadonlyMap<string, Section>
}

/**
 * Reads and merges the files. For each entry, and for the current context, the first file counts. Missing files are
 * ignored if at least one exists.
 */
export async function readKubeconfig(paths: readonly string[], files: FollowedFiles): Promise<Kubeconfig> {
  const present = paths.filter(path => existsSync(path))
  if (present.length === 0) throw new CredentialsError(`kubeconfig ${paths.join(', ')}: no such file`)
  const roots: Section[] = []
  for (const path of present) roots.push(await readRoot(path, files))
  return {
    files: present.join(', '),
    currentContext: roots.map(root => root.text('current-context')).find(Boolean),
    clusters: merge(roots, 'clusters', 'cluster'),
    users: merge(roots, 'users', 'user'),
    contexts: merge(roots, 'contexts', 'context'),
  }
}

async function readRoot(path: string, files: FollowedFiles): Promise<Section> {
  try {
    const root = await parseYaml(files.read(path), { version: '1.1', logLevel: 'error' })
    if (isFields(root)) return new Section(files, path, '', root)
  } catch (error) {
    throw new CredentialsError(`kubeconfig ${path}: ${fileProblem(error).split('\n')[0]}`)
  }
  throw new CredentialsError(`kubeconfig ${path}: must be a mapping`)
}

function merge(roots: readonly Section[], plural: string, singular: string): Map<string, Section> {
  const merged = new Map<string, Section>()
  for (const root of roots) {
    for (const [index, entry] of root.list(plural).entries()) {
      const { name, value } = namedEntry(root, `${plural}[${index}]`, entry, singular)
      if (!merged.has(name)) merged.set(name, root.part(`${plural}[${index}].${singular}`, value))
    }
  }
  return merged
}

function namedEntry(root: Section, field: string, entry: unknown, singular: string): { name: string; value: Fields } {
  if (!isFields(entry) || typeof entry.name !== 'string') return root.fail(field, 'must be a mapping with a name')
  const value = entry[singular] ?? {}
  return isFields(value) ? { name: entry.name, value } : root.fail(`${field}.${singular}`, 'must be a mapping')
}

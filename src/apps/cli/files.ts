/** Reads Kubernetes objects from YAML and JSON files, and remembers the place of each field. */
import { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { type Document, isMap, isSeq, LineCounter, type Node, parseAllDocuments, type TagId, type Tags } from 'yaml'
import { checkSchema, isOurs, type SchemaFinding } from '../../api/index.ts'
import { type Finding, formatProblem } from '../../core/config/index.ts'
import type { KubeObject } from '../../core/object.ts'
import { nameOf, textOf, UnreadableFile, unreadable } from './file-text.ts'
import { causeIn, yamlWords } from './line-causes.ts'
import { corrected, isOfAnotherProject } from './misread.ts'
import { type Part, type Place, placeOfNode, placeOfPath, type Source } from './places.ts'

/** An object of a file. */
export interface FileObject {
  readonly object: KubeObject
  /** Fields that the API server would refuse. They are corrected in `object`. */
  readonly misread: readonly Finding[]
  /** The place of a field such as `spec.addresses[1]`, or of its parent if the field is missing. */
  place(path: string, part?: Part): Place
}

export interface Reading {
  readonly written: readonly FileObject[]
  /** Remarks for the user. */
  readonly notes: readonly string[]
}

/** Reads all objects. A directory stands for its .yaml, .yml and .json files, `-` for standard input. @throws UnreadableFile */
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
 * Returns only the objects, and prints notes to standard error. @throws UnreadableFile also if there are no objects, or one has a field
 * that the API server would refuse, or a kind or version that does not exist
 */
export function readObjectFiles(paths: readonly string[]): KubeObject[] {
  const { written, notes } = readFiles(paths)
  if (paths.length > 0 && written.length === 0)
    throw new UnreadableFile([`${paths.map(nameOf).join(', ')}: no Kubernetes objects`, ...notes].join('\n'))
  const { objects, dropped } = usable(written)
  for (const note of [...notes, ...dropped]) process.stderr.write(`note: ${note}\n`)
  return objects
}

/** The objects, and a line for each field that the API server would drop. @throws UnreadableFile as above */
export function usable(written: readonly FileObject[]): { objects: KubeObject[]; dropped: string[] } {
  const findings = written.flatMap(one => schemaFindings(one).map(finding => ({ one, finding })))
  const dropped = findings.filter(({ finding }) => finding.unknown).map(({ one, finding }) => lineFor(one, finding))
  const unknown = findings.filter(({ finding: { path } }) => path === 'kind' || path === 'apiVersion')
  const misread = [...written.flatMap(misreadLines), ...unknown.map(({ one, finding }) => lineFor(one, finding))]
  if (misread.length > 0) throw new UnreadableFile(misread.join('\n'))
  return { objects: written.map(({ object }) => object), dropped }
}

/** `$patch: delete` is an instruction for `plan --with`, not a field. */
function schemaFindings({ object }: FileObject): SchemaFinding[] {
  return isOurs(object) ? checkSchema(object).filter(({ path }) => path !== '$patch') : []
}

/** A line for each misread field. */
export function misreadLines(written: FileObject): string[] {
  return written.misread.map(finding => lineFor(written, finding))
}

function lineFor({ object: { kind = '', metadata }, place }: FileObject, finding: Finding): string {
  const { file, line, column } = place(finding.path)
  const hint = finding.hint === undefined ? '' : `: ${finding.hint}`
  return `${file}:${line}:${column}: ${formatProblem({ severity: 'error', kind, ...metadata, ...finding })}${hint}`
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

/**
 * Returns the items of a `kind: List`. Ignores empty documents, and with `lenient` those that are no Kubernetes objects.
 * @throws UnreadableFile
 */
export function parseObjects(text: string, file: string, lenient = false): FileObject[] {
  const lines = new LineCounter()
  const source = { file, text, lines }
  try {
    const documents = parseAllDocuments(text, {
      lineCounter: lines,
      version: '1.1',
      merge: true,
      customTags: goTags,
      logLevel: 'error',
    })
    return [...documents].flatMap(document => objectsIn(document, source, lenient))
  } catch (error) {
    if (error instanceof UnreadableFile) throw error
    // The text exceeds a limit of the library: too many aliases, or too deep nesting.
    throw new UnreadableFile(`${file}: ${(error as Error).message}`, { cause: error })
  }
}

/**
 * Kubernetes uses Go's YAML 1.1, which has no base-60 numbers and no timestamps: `64512:10` is a community and `2026-01-02` a label
 * value.
 */
export function goTags(tags: Tags): Tags {
  return tags.filter((tag: Tags[number] | TagId) => {
    if (typeof tag === 'string') return !['intTime', 'floatTime', 'timestamp'].includes(tag)
    return tag.tag !== 'tag:yaml.org,2002:timestamp' && !('format' in tag && tag.format === 'TIME')
  })
}

function objectsIn(document: Document.Parsed, source: Source, lenient: boolean): FileObject[] {
  const [error] = document.errors
  if (error !== undefined) {
    const { line, col } = source.lines.linePos(error.pos[0])
    throw new UnreadableFile(`${source.file}:${line}:${col}: ${causeNear(source.text, line) ?? yamlWords(error)}`)
  }
  const value: unknown = document.toJS({ maxAliasCount: 100 })
  if (value === null || value === undefined) return []
  return unpack(value, document.contents!).flatMap(([object, node]) => {
    const place = (path: string, part: Part = 'value') => placeOfPath(source, document, node, path, part)
    if (isForeign(object, lenient)) return []
    return { ...corrected(checked(object, placeOfNode(source, node)), path => textAt(place(path))), place }
  })
}

/** The cause may also be in the line before. */
function causeNear(text: string, line: number): string | undefined {
  const lines = text.split(/\r?\n/)
  for (const number of [line, line - 1]) {
    const cause = causeIn(lines[number - 1] ?? '')
    if (cause !== undefined) return number === line ? cause : `line ${number}: ${cause}`
  }
  return undefined
}

function textAt({ text, column, length }: Place): string {
  return text.slice(column - 1, column - 1 + length)
}

function unpack(value: unknown, contents: Node): [unknown, Node][] {
  const items = typeof value === 'object' && value !== null && 'items' in value ? value.items : undefined
  if (!Array.isArray(items)) return [[value, contents]]
  const list = isMap(contents) ? contents.get('items', true) : undefined
  return items.map((item, index) => [item, (isSeq(list) ? (list.items[index] as Node | null) : null) ?? contents])
}

/** Files of other programs have a kind without a name, as `kustomization.yaml`, or neither. */
function isForeign(value: unknown, lenient: boolean): boolean {
  const object = (value ?? {}) as Partial<KubeObject>
  const { apiVersion, kind, metadata } = object
  if (typeof kind !== 'string') return lenient
  if (isOfAnotherProject(object)) return true
  const group = String(apiVersion ?? '').split('/')
  return metadata?.name === undefined && group.length > 1 && group[0]!.includes('.') && group[0] !== 'metallb.io'
}

function checked(value: unknown, { file, line, column, text }: Place): KubeObject {
  const missing = missingIn(value)
  if (missing === undefined) return value as KubeObject
  throw new UnreadableFile(`${file}:${line}:${column}: not a Kubernetes object: ${causeIn(text) ?? missing}`)
}

/** The first required field that is missing, if any. */
function missingIn(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return 'there are no fields'
  const { kind, metadata } = value as Partial<KubeObject>
  if (typeof kind !== 'string') return `kind ${whyUnusable(value, 'kind')}`
  if (typeof metadata !== 'object' || metadata === null) return `metadata ${whyUnusable(value, 'metadata')}`
  if ((metadata.name ?? null) !== null) return undefined
  return `metadata.name ${whyUnusable(metadata, 'name')}`
}

function whyUnusable(fields: object, name: string): string {
  if (name in fields) return Reflect.get(fields, name) === null ? 'is empty' : 'has the wrong type'
  const found = Object.keys(fields).find(field => field.toLowerCase() === name)
  return found === undefined ? 'is missing' : `is missing: write ${name}, not ${found}`
}

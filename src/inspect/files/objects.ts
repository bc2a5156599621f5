/** Reads Kubernetes objects from YAML and JSON, and remembers the place of each field. */
import { type Document, isMap, isSeq, LineCounter, type Node } from 'yaml'
import { causeIn, parseYaml, yamlWords } from '../../api/yaml/index.ts'
import type { Finding } from '../../core/config/index.ts'
import type { KubeObject } from '../../core/object.ts'
import { UnreadableFile } from '../../ports/index.ts'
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

/**
 * Returns the items of a `kind: List`. Ignores empty documents, and with `lenient` those that are no Kubernetes
 * objects.
 * @throws UnreadableFile
 */
export function parseObjects(text: string, file: string, lenient = false): FileObject[] {
  const lines = new LineCounter()
  const source = { file, text, lines }
  try {
    return parseYaml(text, lines).flatMap(document => objectsIn(document, source, lenient))
  } catch (error) {
    if (error instanceof UnreadableFile) throw error
    // The text exceeds a limit of the library: too many aliases, or too deep nesting.
    throw new UnreadableFile(`${file}: ${(error as Error).message}`, { cause: error })
  }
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

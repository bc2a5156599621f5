/** Parses YAML and JSON, and remembers the place of each field. */
import { type Document, isMap, isScalar, YAMLError } from 'yaml'
import { causeIn, parseYaml, TOO_DEEP, valueIn, type YamlVersion, yamlWords } from '../../api/yaml/index.ts'
import { UnreadableFile } from '../../ports/index.ts'
import { isTooDeep } from './limits.ts'
import { isRead } from './misread.ts'
import type { Piece } from './pieces.ts'
import { nodeAt, type Part, type Place, Source } from './places.ts'

export interface Placed {
  readonly value: unknown
  /** The place of a field such as `spec.addresses[1]`, or of its parent if the field is missing. */
  place(path: string, part?: Part): Place
}

/** A document, or an item of a `kind: List`. */
export interface Parsed extends Placed {
  /** Parses the YAML or JSON that a field has as text. @throws UnreadableFile */
  parseField(path: string, text: string): Placed | undefined
}

/** Only the values are kept. A piece is parsed again if the place of a field in it is needed. @throws UnreadableFile */
export function parsePiece(piece: Piece, source: Source, version?: YamlVersion): Parsed[] {
  const parse = () => parseYaml(source.text.slice(piece.start, piece.end), version)
  const values = orRefusal(source, piece.start, () => jsonValues(piece, source) ?? parse().map(contentOf))
  let documents: Document.Parsed[] | undefined
  return values.flatMap((content, index) =>
    unpack(content, piece).map(([value, root]) => {
      const find = (path: string, part: Part) => {
        documents ??= parse()
        const document = documents[index]!
        const node = nodeAt(document, nodeAt(document, document.contents!, root, 'value'), path, part)
        return { node, start: piece.start + node.range![0], end: piece.start + node.range![1] }
      }
      const place = (path: string, part: Part = 'value') => {
        const { start, end } = find(path, part)
        return source.placeAt(start, end)
      }
      const parseField = (path: string, text: string) => {
        const { node, start, end } = find(path, 'value')
        // The lines after a `|` can be parsed where they stand, except for `---`, which must not be indented.
        const isInPlace = isScalar(node) && node.type === 'BLOCK_LITERAL' && node.value === text && !/^---/m.test(text)
        if (!isInPlace) return parseText(text, place(path, 'key'))
        return parsePiece({ start: source.text.indexOf('\n', start), end, kind: 'document' }, source)[0]
      }
      return { value, place, parseField }
    }),
  )
}

/** All its fields get the place of the key, without the line, which may have a password in quotes or in base64. */
function parseText(text: string, key: Place): Placed | undefined {
  const source = new Source(`${key.file}:${key.line}:${key.column}: in the text of this field`, text)
  const [parsed] = parsePiece({ start: 0, end: text.length, kind: 'document' }, source)
  return parsed && { value: parsed.value, place: () => ({ ...key, text: '' }) }
}

/** The YAML library reads JSON too, but much more slowly. Undefined if the piece is no item of a list in JSON. */
function jsonValues({ start, end, kind }: Piece, { text }: Source): unknown[] | undefined {
  if (kind !== 'flow item') return undefined
  try {
    const value: unknown = JSON.parse(text.slice(start, end))
    return isTooDeep(value) ? undefined : [value]
  } catch {
    return undefined
  }
}

function contentOf(document: Document.Parsed): unknown {
  const [error] = document.errors
  if (error !== undefined && !isHarmless(document)) throw error
  const value = valueIn(document)
  if (isTooDeep(value)) throw new Error(TOO_DEEP)
  compactStrings(value)
  return value
}

/**
 * The library adds up a quoted string character by character. V8 keeps it as a chain with 32 bytes for each, until it
 * is searched.
 */
function compactStrings(value: unknown): void {
  if (typeof value === 'string') /./.test(value)
  else if (typeof value === 'object' && value !== null) Object.values(value).forEach(compactStrings)
}

/** Charts often repeat a label, and kubectl takes the last. A repeated field at the top may begin an object. */
function isHarmless(document: Document.Parsed): boolean {
  const { contents, errors } = document
  if (!isMap(contents) || contents.has('items') || errors.some(({ code }) => code !== 'DUPLICATE_KEY')) return false
  const fields = contents.items.map(({ key }) => String(key))
  const type = { apiVersion: String(contents.get('apiVersion')), kind: String(contents.get('kind')) }
  return new Set(fields).size === fields.length && !isRead(type)
}

/** Gives an error its place. The offsets of a YAMLError count from `start`. @throws UnreadableFile */
function orRefusal<T>(source: Source, start: number, read: () => T): T {
  try {
    return read()
  } catch (error) {
    const isSyntax = error instanceof YAMLError && !['RESOURCE_EXHAUSTION', 'DUPLICATE_KEY'].includes(error.code)
    const offset = start + (error instanceof YAMLError ? error.pos[0] : 0)
    const { line, column } = source.placeAt(offset)
    const words = isSyntax ? (causeNear(source, offset) ?? yamlWords(error)) : (error as Error).message
    throw new UnreadableFile(`${source.file}:${line}:${column}: ${words}`, { cause: error })
  }
}

/** The cause may also be in the line before. */
function causeNear(source: Source, offset: number): string | undefined {
  const before = source.placeBefore(offset)
  const earlier = before && causeIn(before.text)
  return causeIn(source.placeAt(offset).text) ?? (earlier && `line ${before.line}: ${earlier}`)
}

/** The objects in a document, each with its path there. */
function unpack(value: unknown, { kind }: Piece): [object: unknown, path: string][] {
  if (value === null) return []
  if (kind === 'block item') return (value as unknown[]).map((item, index) => [item, `[${index}]`])
  const { items } = value as { items?: unknown }
  return Array.isArray(items) ? items.map((item, index) => [item, `items[${index}]`]) : [[value, '']]
}

/**
 * Cuts a text into pieces that can be parsed one at a time: its documents, and the items of a long list. The YAML
 * library needs about a hundred times the size of what it parses, so a dump of a large cluster does not fit at once.
 */
import { YAMLParseError } from 'yaml'
import { parseYaml } from '../../api/yaml/index.ts'
import { MAX_OBJECT_LENGTH, MAX_OBJECTS, MIB } from './limits.ts'

export interface Piece {
  /** Offsets in the text. */
  readonly start: number
  readonly end: number
  /** `block item`: an item of a list with its `- `. `flow item`: one of a list in brackets, as in JSON. */
  readonly kind: 'document' | 'block item' | 'flow item'
}

/** Directives such as `%YAML 1.1` belong to the document after them. Objects in JSON need no separator, as from jq. */
const DOCUMENT_START = /^(?:(?:%.*\r?\n){0,8}---(?=\s|$)|(?<=\}\r?\n)\{)/gm

/** Checks the limits before any object is parsed. @throws YAMLError, with its offset in the text */
export function piecesOf(text: string): Piece[] {
  const documents = cutAt(DOCUMENT_START, text, { start: 0, end: text.length, kind: 'document' })
  const pieces = documents.flatMap(document => (isTooLong(document) ? (itemsOf(text, document) ?? document) : document))
  requireFew(pieces)
  const long = pieces.find(isTooLong)
  if (long === undefined) return pieces
  throw refusal(long.start, `this object is longer than ${MAX_OBJECT_LENGTH / MIB} MiB, which is the limit for one`)
}

function isTooLong({ start, end }: Piece): boolean {
  return end - start > MAX_OBJECT_LENGTH
}

function requireFew(pieces: readonly Piece[]): void {
  if (pieces.length <= MAX_OBJECTS) return
  const limit = MAX_OBJECTS.toLocaleString('en')
  throw refusal(pieces[MAX_OBJECTS]!.start, `the file has more than ${limit} objects, which is the limit`)
}

function refusal(offset: number, message: string): YAMLParseError {
  return new YAMLParseError([offset, offset], 'RESOURCE_EXHAUSTION', message)
}

/** Each match begins a new piece. */
function cutAt(pattern: RegExp, text: string, whole: Piece): Piece[] {
  const pieces: Piece[] = []
  let { start } = whole
  for (const { index } of text.slice(whole.start, whole.end).matchAll(pattern)) {
    if (index === 0) continue
    pieces.push({ start, end: whole.start + index, kind: whole.kind })
    requireFew(pieces)
    start = whole.start + index
  }
  return [...pieces, { ...whole, start }]
}

/** Undefined if the document is no `kind: List`. */
export function itemsOf(text: string, document: Piece): Piece[] | undefined {
  const items = blockItems(text, document) ?? flowItems(text, document)
  if (items === undefined) return undefined
  const { end } = items.at(-1)!
  const rest = text.slice(document.start, items[0]!.start) + text.slice(end, document.end)
  if (rest.length > MAX_OBJECT_LENGTH) return undefined
  if (parseYaml(rest).every(({ errors }) => errors.length === 0)) return items
  throw refusal(end, 'the text before or after the items of this list is not valid')
}

function blockItems(text: string, { start, end }: Piece): Piece[] | undefined {
  const head = /^items:[ \t]*\r?\n(?=( *)-\s)/m.exec(text.slice(start, end))
  if (head === null) return undefined
  const first = start + head.index + head[0].length
  const nextField = text.slice(first, end).search(/^[^\s#-]/m)
  const list: Piece = { start: first, end: nextField < 0 ? end : first + nextField, kind: 'block item' }
  return cutAt(new RegExp(`^${head[1]}-\\s`, 'gm'), text, list)
}

/** How far into a document `items` is looked for. */
const HEAD_LENGTH = 1000

/** Cuts at the commas that are in neither a string nor an inner list or map. */
function flowItems(text: string, { start, end }: Piece): Piece[] | undefined {
  const head = /^(?:---)?\s*\{(?:[^{}[\]]|\{[^{}]*\})*?\bitems"?\s*:\s*\[/.exec(text.slice(start, start + HEAD_LENGTH))
  if (head === null) return undefined
  const items: Piece[] = []
  let first = start + head[0].length
  let depth = 0
  for (let at = first; at < end; at++) {
    const character = text[at]
    if (character === '"') at = endOfString(text, at)
    else if (character === '{' || character === '[') depth++
    else if (character === '}' || character === ']') depth--
    if (depth > 0 || (depth === 0 && character !== ',')) continue
    items.push({ start: first, end: at, kind: 'flow item' })
    requireFew(items)
    if (depth < 0) return items
    first = at + 1
  }
  throw refusal(end, 'the text ends in the middle of the list: the file is not complete')
}

/** The offset of the closing quote. */
function endOfString(text: string, start: number): number {
  let at = start + 1
  while (at < text.length && text[at] !== '"') at += text[at] === '\\' ? 2 : 1
  return at
}

/**
 * Cuts a text into pieces that can be parsed one at a time: its documents, and the items of a long list. The YAML
 * library needs about a hundred times the size of what it parses, so a dump of a large cluster does not fit at once.
 */
import type { YAMLError } from 'yaml'
import { beyondLimit, excessOfTokens, MAX_DEPTH, MAX_ENTRIES, parseYaml, TOO_DEEP } from '../../api/yaml/index.ts'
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

const TOO_LONG = `this object is longer than ${MAX_OBJECT_LENGTH / MIB} MiB, which is the limit for one`

/** Checks the limits before any object is parsed. @throws YAMLError, with its offset in the text */
export function piecesOf(text: string): Piece[] {
  const documents = cutAt(DOCUMENT_START, text, { start: 0, end: text.length, kind: 'document' })
  const pieces = documents.flatMap(document => piecesIn(text, document))
  requireFew(pieces.map(({ start }) => start))
  requireShallow(text, pieces)
  return pieces
}

/** A list that fits stays whole, so that its items can share anchors. */
function piecesIn(text: string, piece: Piece): Piece[] {
  const { start, end, kind } = piece
  // Most pieces are too short to be beyond a limit, and slicing them all takes a second.
  if (end - start <= MAX_ENTRIES) return [piece]
  const excess = end - start > MAX_OBJECT_LENGTH ? TOO_LONG : excessOfTokens(text.slice(start, end))
  if (excess === undefined) return [piece]
  const items = kind === 'document' ? itemsOf(text, piece) : undefined
  if (items === undefined) throw beyondLimit(start, excess)
  return items.flatMap(item => piecesIn(text, item))
}

/** A line that is far indented, or many brackets of which none is closed. */
const LOOKS_DEEP = /^[ ?:-]{100}|[[{](?:[^[\]{}]{0,15}[[{]){50}/m

/** Parses what looks deep ahead of its turn, because the pieces before it may take minutes. */
function requireShallow(text: string, pieces: readonly Piece[]): void {
  for (const { start, end, kind } of pieces) {
    // `flowItems` has measured the depth of its items.
    if (kind === 'flow item' || !LOOKS_DEEP.test(text.slice(start, end))) continue
    try {
      parseYaml(text.slice(start, end))
    } catch (error) {
      // Other errors are reported in their turn.
      const { pos, message } = error as YAMLError
      if (message === TOO_DEEP) throw beyondLimit(start + pos[0], TOO_DEEP)
    }
  }
}

function requireFew(starts: readonly number[]): void {
  if (starts.length <= MAX_OBJECTS) return
  const limit = MAX_OBJECTS.toLocaleString('en')
  throw beyondLimit(starts[MAX_OBJECTS]!, `the file has more than ${limit} objects, which is the limit`)
}

/** Each match begins a new piece. */
function cutAt(pattern: RegExp, text: string, whole: Piece): Piece[] {
  const starts = [whole.start]
  for (const { index } of text.slice(whole.start, whole.end).matchAll(pattern)) {
    if (index > 0) starts.push(whole.start + index)
    requireFew(starts)
  }
  return starts.map((start, index) => ({ start, end: starts[index + 1] ?? whole.end, kind: whole.kind }))
}

/** Undefined if the document is no `kind: List`. */
export function itemsOf(text: string, document: Piece): Piece[] | undefined {
  const items = blockItems(text, document) ?? flowItems(text, document)
  if (items === undefined) return undefined
  const { end } = items.at(-1)!
  const { start } = items[0]!
  if (start - document.start + document.end - end > MAX_OBJECT_LENGTH) return undefined
  const rest = text.slice(document.start, start) + text.slice(end, document.end)
  if (parseYaml(rest).every(({ errors }) => errors.length === 0)) return items
  throw beyondLimit(end, 'the text before or after the items of this list is not valid')
}

function blockItems(text: string, { start, end }: Piece): Piece[] | undefined {
  const head = /^items:[ \t]*\r?\n(?=( *)-\s)/m.exec(text.slice(start, end))
  if (head === null) return undefined
  const first = start + head.index + head[0].length
  const nextField = /^[^\s#-]/m.exec(text.slice(first, end))
  const list: Piece = { start: first, end: nextField === null ? end : first + nextField.index, kind: 'block item' }
  return cutAt(new RegExp(`^${head[1]}-\\s`, 'gm'), text, list)
}

/** How far into a document `items` is looked for. */
const HEAD_LENGTH = 1000

/** A string is matched as a whole, so that the brackets and commas in it do not count. */
const STRING_OR_PUNCTUATION = /"[^"\\]*(?:\\.[^"\\]*)*"?|[[\]{},]/g

/** Cuts at the commas that are in neither a string nor an inner list or map. */
function flowItems(text: string, { start, end }: Piece): Piece[] | undefined {
  const head = /^(?:---)?\s*\{(?:[^{}[\]]|\{[^{}]*\})*?\bitems"?\s*:\s*\[/.exec(text.slice(start, start + HEAD_LENGTH))
  if (head === null) return undefined
  const first = start + head[0].length
  const starts = [first]
  let depth = 0
  for (const { 0: token, index } of text.slice(first, end).matchAll(STRING_OR_PUNCTUATION)) {
    const offset = first + index
    if (token === '[' || token === '{') depth++
    if (token === ']' || token === '}') depth--
    if (depth > MAX_DEPTH) throw beyondLimit(offset, TOO_DEEP)
    if (depth < 0)
      return starts.map((start, item) => ({ start, end: (starts[item + 1] ?? offset + 1) - 1, kind: 'flow item' }))
    if (token === ',' && depth === 0) starts.push(offset + 1)
    requireFew(starts)
  }
  throw beyondLimit(end, 'the text ends in the middle of the list: the file is not complete')
}

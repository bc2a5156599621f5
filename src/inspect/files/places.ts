/** Finds the place of a field in a file. */
import { type Document, isAlias, isMap, isPair, isScalar, isSeq, LineCounter, type Node, type Pair } from 'yaml'

/** Line and column count from 1. */
export interface Place {
  readonly file: string
  readonly line: number
  readonly column: number
  /** Number of characters to mark in the line. */
  readonly length: number
  /** The line, without its line break. */
  readonly text: string
}

/** The text of a file. Its lines are counted when the first place is needed. */
export class Source {
  readonly file: string
  readonly text: string
  #lines: LineCounter | undefined

  constructor(file: string, text: string) {
    this.file = file
    this.text = text
  }

  /** The place of the characters from one offset to another, as far as they are in one line. */
  placeAt(start: number, end = start): Place {
    const { line, col } = this.#countedLines().linePos(start)
    const text = this.line(line)
    const length = Math.max(Math.min(end - start, text.length - (col - 1)), 1)
    return { file: this.file, line, column: Math.min(col, text.length + 1), length, text }
  }

  /** Without its line break. Empty if there is no such line. */
  line(number: number): string {
    const { lineStarts } = this.#countedLines()
    const start = lineStarts[number - 1]
    if (start === undefined) return ''
    const end = (lineStarts[number] ?? this.text.length + 1) - 1
    return this.text.slice(start, this.text[end - 1] === '\r' ? end - 1 : end)
  }

  #countedLines(): LineCounter {
    if (this.#lines !== undefined) return this.#lines
    this.#lines = new LineCounter()
    this.#lines.addNewLine(0)
    for (let at = this.text.indexOf('\n'); at >= 0; at = this.text.indexOf('\n', at + 1)) this.#lines.addNewLine(at + 1)
    return this.#lines
  }
}

/** Which part of a field to mark. For maps and lists it is always the key. */
export type Part = 'key' | 'value'

/** The field at a path, or its parent if it is missing. */
export function nodeAt(document: Document, root: Node, path: string, part: Part): Node {
  let found: Node = root
  let target: Node = root
  for (const name of stepsOf(path)) {
    const next = childOf(document, found, name)
    if (next === undefined) break
    found = next.value
    target = next.key !== undefined && (part === 'key' || !isScalar(found)) ? next.key : found
  }
  return target
}

/** Splits paths such as `spec.addresses[1]` and `metadata.labels[a.b/c]`. */
function stepsOf(path: string): string[] {
  return [...path.matchAll(/\[([^\]]*)\]|([^.[\]]+)/g)].map(([, index, name]) => index ?? name!)
}

function childOf(document: Document, node: Node, name: string): { key?: Node; value: Node } | undefined {
  const parent = isAlias(node) ? node.resolve(document) : node
  if (isSeq(parent)) {
    const value = parent.items[Number(name)] as Node | undefined
    return value ? { value } : undefined
  }
  if (!isMap(parent)) return undefined
  const pair = parent.items.find(({ key }) => keyText(key) === name)
  if (pair !== undefined) return { key: pair.key as Node, value: (pair.value ?? pair.key) as Node }
  return mergedInto(parent.items).flatMap(value => childOf(document, value, name) ?? [])[0]
}

/** The maps that `<<` merges into this one. */
function mergedInto(pairs: readonly Pair[]): Node[] {
  const merged = pairs.filter(pair => isPair(pair) && keyText(pair.key) === '<<').map(({ value }) => value as Node)
  return merged.flatMap(value => (isSeq(value) ? (value.items as Node[]) : [value]))
}

function keyText(key: unknown): string {
  return String(isScalar(key) ? (key.source ?? key.value) : key)
}

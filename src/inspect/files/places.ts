/** Finds the place of a field in a file. */
import { type Document, isAlias, isMap, isPair, isScalar, isSeq, type Node, type Pair } from 'yaml'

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

/** Lines are counted once for each block of this many characters. An index of all lines can be larger than the text. */
const BLOCK_LENGTH = 4096

/** The text of a file. */
export class Source {
  readonly file: string
  readonly text: string
  /** The number of the line in which each block begins, as far as places were needed. */
  readonly #firstLines = [1]

  constructor(file: string, text: string) {
    this.file = file
    this.text = text
  }

  /** The place of the characters from one offset to another, as far as they are in one line. */
  placeAt(start: number, end = start): Place {
    const lineStart = this.text.slice(0, start).lastIndexOf('\n') + 1
    const lineEnd = this.text.indexOf('\n', start)
    const line = this.text.slice(lineStart, lineEnd < 0 ? undefined : lineEnd)
    const text = line.endsWith('\r') ? line.slice(0, -1) : line
    const before = Math.min(start - lineStart, text.length)
    const length = Math.max(Math.min(end - start, text.length - before), 1)
    return { file: this.file, line: this.#lineAt(start), column: before + 1, length, text }
  }

  /** The line before the one with the offset. Undefined for the first line. */
  placeBefore(offset: number): Place | undefined {
    const lineBreak = this.text.slice(0, offset).lastIndexOf('\n')
    return lineBreak < 0 ? undefined : this.placeAt(lineBreak)
  }

  #lineAt(offset: number): number {
    const block = Math.floor(offset / BLOCK_LENGTH)
    const lines = this.#firstLines
    while (lines.length <= block) lines.push(this.#lineIn(lines.length - 1, lines.length * BLOCK_LENGTH))
    return this.#lineIn(block, offset)
  }

  #lineIn(block: number, offset: number): number {
    let line = this.#firstLines[block]!
    for (let at = block * BLOCK_LENGTH; at < offset; at++) if (this.text[at] === '\n') line++
    return line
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
export function stepsOf(path: string): string[] {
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

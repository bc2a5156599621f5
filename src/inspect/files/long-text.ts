/** No pattern looks farther around the start of its match. */
const MARGIN = 1000

/**
 * A text in the parts in which it was read. Joining them takes as much memory again, or twice as much if one character
 * is not in Latin-1. So the limits are checked on the parts.
 */
export class LongText {
  readonly length: number
  #parts: readonly string[]

  constructor(parts: readonly string[]) {
    this.#parts = parts
    this.length = parts.reduce((sum, part) => sum + part.length, 0)
  }

  get parts(): readonly string[] {
    return this.#parts
  }

  whole(): string {
    this.#parts = [this.#parts.join('')]
    return this.#parts[0]!
  }

  slice(start: number, end: number): string {
    // `join` would copy even a single part.
    return [...this.between(start, end)].reduce((text, { part }) => text + part, '')
  }

  /** The text from one offset to another, in parts, each with its offset. */
  *between(start: number, end: number): Generator<{ part: string; offset: number }> {
    let offset = 0
    for (const part of this.#parts) {
      if (offset >= end) return
      const from = Math.max(start - offset, 0)
      if (from < part.length) yield { part: part.slice(from, end - offset), offset: offset + from }
      offset += part.length
    }
  }

  /** As `matchAll` on the text from `start` to `end`. Each `index` counts from the beginning of the whole text. */
  *matches(pattern: RegExp, start = 0, end = this.length): Generator<RegExpExecArray, undefined> {
    const search = new RegExp(pattern, `${pattern.flags}g`)
    for (let next = start; next < end; ) {
      const offset = Math.max(next - MARGIN, start)
      // A window within one part needs no copy, so those that span two parts are kept short.
      const { part } = this.between(offset, end).next().value ?? { part: '' }
      const windowEnd = Math.max(offset + part.length - MARGIN, next + MARGIN)
      const window = this.slice(offset, Math.min(windowEnd + MARGIN, end))
      search.lastIndex = next - offset
      next = windowEnd
      for (const match of window.matchAll(search)) {
        match.index += offset
        if (match.index >= windowEnd) break
        next = Math.max(next, match.index + match[0].length)
        yield match
      }
    }
  }

  firstMatch(pattern: RegExp, start?: number, end?: number): RegExpExecArray | undefined {
    return this.matches(pattern, start, end).next().value
  }

  /** Both count from 1. */
  positionOf(end: number): { line: number; column: number } {
    let line = 1
    let lineStart = 0
    for (const { part, offset } of this.between(0, end))
      for (let at = part.indexOf('\n'); at >= 0; at = part.indexOf('\n', at + 1)) {
        line++
        lineStart = offset + at + 1
      }
    return { line, column: end - lineStart + 1 }
  }
}

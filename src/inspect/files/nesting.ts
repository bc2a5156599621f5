// Codes are compared several times faster than characters.
const QUOTE = 0x22
const COMMA = 0x2c
const OPEN_LIST = 0x5b
const BACKSLASH = 0x5c
const CLOSE_LIST = 0x5d
const OPEN_MAP = 0x7b
const CLOSE_MAP = 0x7d

/** Follows the strings and brackets of JSON that comes in parts. */
export class Nesting {
  /** The number of lists and maps that are open. -1 after the end of a list that began before the first part. */
  depth = 0
  deepest = 0
  #isInString = false
  #isEscaped = false

  /** Reads up to the next comma or closing bracket that is outside all lists and maps. Returns its index, or -1. */
  readItem(part: string, start: number): number {
    for (let at = start; at < part.length; at++) {
      const code = part.charCodeAt(at)
      if (this.#isEscaped) this.#isEscaped = false
      else if (code === QUOTE) this.#isInString = !this.#isInString
      else if (this.#isInString) this.#isEscaped = code === BACKSLASH
      else if (code === OPEN_MAP || code === OPEN_LIST) this.deepest = Math.max(++this.depth, this.deepest)
      else if ((code === CLOSE_MAP || code === CLOSE_LIST) && --this.depth < 0) return at
      else if (code === COMMA && this.depth === 0) return at
    }
    return -1
  }
}

import { MAX_DEPTH } from '../../api/yaml/index.ts'

/** Follows the strings and brackets of JSON that comes in parts. */
export class Nesting {
  /** The number of lists and maps that are open. -1 after the end of a list that began before the first part. */
  depth = 0
  /** The number of lists and maps that have ended. */
  closed = 0
  #isInString = false
  /** 1 if the part before ended with the backslash of an escape. */
  #skipped = 0

  /**
   * Reads up to the next comma or closing bracket that is outside all lists and maps, or to a bracket that is too deep.
   * Returns its index, or -1.
   */
  readItem(part: string, start: number): number {
    // Each character of a long file passes here. Local constants and variables save a quarter of the time.
    const QUOTE = 0x22
    const COMMA = 0x2c
    const OPEN_LIST = 0x5b
    const BACKSLASH = 0x5c
    const CLOSE_LIST = 0x5d
    const OPEN_MAP = 0x7b
    const CLOSE_MAP = 0x7d
    const { length } = part
    let { depth } = this
    let isInString = this.#isInString
    let at = start + this.#skipped
    for (; at < length; at++) {
      const code = part.charCodeAt(at)
      // Most of what kubectl prints is indentation.
      if (code < QUOTE) continue
      if (code === QUOTE) isInString = !isInString
      else if (isInString) {
        if (code === BACKSLASH) at++
      } else if (code === OPEN_MAP || code === OPEN_LIST) {
        if (++depth > MAX_DEPTH) break
      } else if (code === CLOSE_MAP || code === CLOSE_LIST) {
        this.closed++
        if (--depth < 0) break
      } else if (code === COMMA && depth === 0) break
    }
    this.depth = depth
    this.#isInString = isInString
    this.#skipped = Math.max(at - length, 0)
    return at < length ? at : -1
  }
}

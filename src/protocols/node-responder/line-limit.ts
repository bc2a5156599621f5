/** Limits the number of log lines per second, because other hosts can cause them. */
export class LineLimit {
  readonly #perSecond: number
  #second = -Infinity
  #passed = 0
  #suppressed = 0

  constructor(perSecond: number) {
    this.#perSecond = perSecond
  }

  /** Returns how many lines were dropped before this one; undefined if this one must be dropped too. */
  pass(nowMs: number): number | undefined {
    if (nowMs - this.#second >= 1000) {
      this.#second = nowMs
      this.#passed = 0
    }
    if (this.#passed >= this.#perSecond) {
      this.#suppressed++
      return undefined
    }
    this.#passed++
    const suppressed = this.#suppressed
    this.#suppressed = 0
    return suppressed
  }
}

/** The most questions at a time. */
export const MOST_AT_A_TIME = 4

/** Limits how many probes run, however many are requested. */
export class ProbeLimit<T> {
  readonly #running = new Map<string, Promise<T>>()
  #last: Promise<unknown> = Promise.resolve()

  /**
   * Runs one probe after the other. Undefined if too many wait. The same question shares a probe that has not ended,
   * but never an earlier answer: the user may have repaired something since.
   */
  run(question: string, probe: () => Promise<T>): Promise<T> | undefined {
    const shared = this.#running.get(question)
    if (shared !== undefined) return shared
    if (this.#running.size >= MOST_AT_A_TIME) return undefined
    const answer = this.#last.then(probe).finally(() => this.#running.delete(question))
    this.#last = answer.catch(() => {})
    this.#running.set(question, answer)
    return answer
  }
}

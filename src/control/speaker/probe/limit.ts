import type { Clock } from '../../../ports/index.ts'

/** How long an answer is reused for the same question. */
export const REPEAT_MS = 5000
/** The most questions at a time. */
export const MOST_AT_A_TIME = 4

/** Limits how many probes run, however many are requested. */
export class ProbeLimit<T> {
  readonly #clock: Clock
  readonly #answers = new Map<string, Promise<T>>()
  #last: Promise<unknown> = Promise.resolve()
  #running = 0

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Runs one probe after the other. Undefined if too many wait. */
  run(question: string, probe: () => Promise<T>): Promise<T> | undefined {
    const known = this.#answers.get(question)
    if (known !== undefined) return known
    if (this.#running >= MOST_AT_A_TIME) return undefined
    this.#running++
    const answer = this.#last.then(probe)
    this.#last = answer.catch(() => {})
    this.#answers.set(question, answer)
    const done = () => {
      this.#running--
      this.#clock.after(REPEAT_MS, () => this.#answers.delete(question))
    }
    answer.then(done, done)
    return answer
  }
}

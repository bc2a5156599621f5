/** Includes the probes that wait. */
export const MAX_CONCURRENT_PROBES = 4

/** Limits how many probes run, however many are requested. */
export class ProbeLimit<T> {
  readonly #running = new Map<string, Promise<T>>()
  #last: Promise<unknown> = Promise.resolve()

  /**
   * Runs one probe after the other. Undefined if too many wait. The same query shares a probe that has not ended,
   * but never an earlier answer: the user may have repaired something since.
   */
  run(query: string, probe: () => Promise<T>): Promise<T> | undefined {
    const shared = this.#running.get(query)
    if (shared !== undefined) return shared
    if (this.#running.size >= MAX_CONCURRENT_PROBES) return undefined
    const answer = this.#last.then(probe).finally(() => this.#running.delete(query))
    this.#last = answer.catch(() => {})
    this.#running.set(query, answer)
    return answer
  }
}

/** The captures or traces that run, by a name that the caller chooses. Without any, no socket or timer exists. */
export class Recordings<Subject, Recording extends { close(): Result }, Result> {
  readonly #open: (subject: Subject, expire: () => void) => Recording
  readonly #running = new Map<string, Recording>()

  constructor(open: (subject: Subject, expire: () => void) => Recording) {
    this.#open = open
  }

  /** False if too many run. @throws Error if the kernel refuses to record */
  start(id: string, subject: Subject): boolean {
    if (!this.#running.has(id) && this.#running.size >= MAX_CONCURRENT_PROBES) return false
    this.#running.getOrInsertComputed(id, () => this.#open(subject, () => this.stop(id)))
    return true
  }

  get(id: string): Recording | undefined {
    return this.#running.get(id)
  }

  /** Undefined if it does not run. */
  stop(id: string): Result | undefined {
    const recording = this.#running.get(id)
    this.#running.delete(id)
    return recording?.close()
  }
}

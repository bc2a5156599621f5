/** Finds new problems among those that last, so that each is reported only once until it ends. */
export class LastingProblems {
  readonly #known = new Map<string, readonly string[]>()

  /** `problems` are all current problems of the subject. Returns those that were not in the last call. */
  update(subject: string, problems: readonly string[]): string[] {
    const known = this.#known.get(subject) ?? []
    if (problems.length > 0) this.#known.set(subject, problems)
    else this.#known.delete(subject)
    return problems.filter(problem => !known.includes(problem))
  }
}

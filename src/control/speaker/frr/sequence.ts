/**
 * Sequence numbers of prefix lists. An entry keeps its number as long as it exists, and a new entry gets the lowest
 * free one. So a change of one route changes one line, however many there are.
 */
export class SequenceNumbers {
  readonly #lists = new Map<string, ReadonlyMap<string, number>>()

  /** The numbers of the entries. `entries` is the whole new content of the list. */
  of(list: string, entries: readonly string[]): number[] {
    const wanted = new Set(entries)
    const kept = new Map(
      this.#lists
        .get(list)
        ?.entries()
        .filter(([entry]) => wanted.has(entry)),
    )
    const taken = new Set(kept.values())
    let next = 1
    for (const entry of entries) {
      if (kept.has(entry)) continue
      while (taken.has(next)) next++
      kept.set(entry, next++)
    }
    this.#lists.set(list, kept)
    return entries.map(entry => kept.get(entry)!)
  }
}

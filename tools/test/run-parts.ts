/** Runs parts one after another, and shows the progress. */
import type { Part } from './parts.ts'
import type { Results } from './results.ts'
import { minutesOf } from './summary.ts'

export interface Options {
  readonly parts: readonly Part[]
  readonly results: Results
  /** Leaves out what has passed. */
  readonly resume: boolean
  readonly commit: string
  readonly print: (line: string) => void
}

/** True if all parts have passed. A failure does not stop the other parts. */
export async function runParts({ parts, results, resume, commit, print }: Options): Promise<boolean> {
  const due = parts.filter(part => !(resume && results.of(part)?.hasPassed))
  const showsProgress = parts.length > 1
  // After an interruption, the results of an older run must not count for this one.
  for (const part of due) results.forget(part)
  for (const [index, part] of due.entries()) {
    if (showsProgress) print(`[${index + 1}/${due.length}] ${part.name}`)
    const { hasPassed, seconds } = await results.run(part, commit)
    if (showsProgress) print(`${part.name} ${hasPassed ? 'passed' : 'FAILED'} after ${minutesOf(seconds)}`)
  }
  return parts.every(part => results.of(part)?.hasPassed)
}

/** `npm run test:release`: runs the parts whose pass is missing, and keeps the record. */
import { RECORD } from '../git.ts'
import type { Part } from './parts.ts'
import { hasCodeOf, lastCommit, readRecord, whyMissing, writeRecord } from './record.ts'
import { CLONE_LACKS } from './report.ts'
import { type Result, runParts } from './run-parts.ts'
import { refuse } from './selection.ts'
import { summaryOf } from './summary.ts'

/** The parts for the release's own code come last, because any mend makes them run again. */
export function missingOf(parts: readonly Part[]): Part[] {
  const passes = readRecord()
  const missing = parts.filter(part => whyMissing(part, passes[part.name]) !== undefined)
  return missing.sort((a, b) => Number(a.needsOwnCode) - Number(b.needsOwnCode))
}

/** Runs the parts `due`. True if the record then has a pass of `all` parts. */
export async function completeRecord(all: readonly Part[], due: readonly Part[]): Promise<boolean> {
  const commit = lastCommit()
  if (!hasCodeOf(commit)) refuse('a pass counts only for a commit: first commit what `git status` shows')
  const results: Result[] = []
  for await (const result of runParts(due, true)) {
    const { part, minutes, tests } = result
    if (!hasCodeOf(commit)) refuse(`files have changed while ${part.name} ran, so its result does not count`)
    // The part kernel/features makes up for what a kernel lacks. Nothing makes up for what a clone lacks.
    const hasPassed = result.hasPassed && !tests.skipped.some(({ reason }) => reason.includes(CLONE_LACKS))
    writeRecord(all, { ...readRecord(), [part.name]: hasPassed ? { commit, minutes } : undefined })
    results.push({ ...result, hasPassed })
  }
  if (results.length > 0) console.log(`\n${summaryOf(results)}`)
  const missing = missingOf(all).length
  console.log(`${RECORD} has a pass of ${all.length - missing} of ${all.length} parts for this release.`)
  return missing === 0
}

/** Parts and their results as tables for the terminal. */
import type { Part } from './parts.ts'
import { countsOf, notTested, sumOf } from './report.ts'
import type { Results } from './results.ts'

export const minutesOf = (seconds: number): string => `${(seconds / 60).toFixed(1)} min`

export function listOf(parts: readonly Part[]): string {
  const rows = parts.map(({ name, tier, needs = '-', minutes }) => [
    name,
    tier,
    needs,
    String(minutes ?? 'not measured'),
  ])
  return aligned([['PART', 'TIER', 'NEEDS', 'MINUTES'], ...rows]).join('\n')
}

export function summaryOf(parts: readonly Part[], results: Results): string {
  const finished = parts.flatMap(part => results.of(part) ?? [])
  const passed = finished.filter(({ hasPassed }) => hasPassed).length
  const seconds = finished.reduce((sum, result) => sum + result.seconds, 0)
  const tests = sumOf(finished.map(result => result.tests))
  const advice = passed < parts.length ? ' With --resume, only the others run.' : ''
  return [
    ...aligned(parts.map(part => [part.name, ...cellsOf(part, results)])),
    ...notTested(tests.skipped),
    // A CI system may keep only the end of a long log.
    ...tests.failed.map(failure => `Failed: ${failure}`),
    `${passed} of ${parts.length} parts have passed, in ${minutesOf(seconds)}.${advice}`,
    `Tests: ${countsOf(tests)}`,
  ].join('\n')
}

function cellsOf(part: Part, results: Results): string[] {
  const result = results.of(part)
  if (result === undefined) return ['not run']
  const { hasPassed, commit, seconds, log = '' } = result
  return [hasPassed ? 'passed' : 'FAILED', commit, minutesOf(seconds), hasPassed ? '' : log]
}

function aligned(rows: readonly (readonly string[])[]): string[] {
  const widthOf = (column: number) => Math.max(...rows.map(row => row[column]?.length ?? 0))
  const lineOf = (row: readonly string[]) => row.map((cell, column) => cell.padEnd(widthOf(column))).join('  ')
  return rows.map(row => lineOf(row).trimEnd())
}

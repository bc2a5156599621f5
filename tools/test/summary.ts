/** Parts and their results as tables for the terminal. */
import type { Part } from './parts.ts'
import { readRecord, whyMissing } from './record.ts'
import { countsOf, notTested, sumOf } from './report.ts'
import type { Result } from './run-parts.ts'

export function listOf(parts: readonly Part[]): string {
  const passes = readRecord()
  const rows = parts.map(part => {
    const pass = passes[part.name]
    const state = whyMissing(part, pass) ?? `passed at ${pass!.commit}`
    return [part.name, part.tier, part.needs ?? '-', String(pass?.minutes ?? '-'), state]
  })
  const known = parts.flatMap(({ name }) => passes[name] ?? [])
  return [
    ...aligned([['PART', 'TIER', 'NEEDS', 'MINUTES', 'RECORD'], ...rows]),
    `The record has the time of ${known.length} of ${parts.length} parts: ${timeOf(known)} in all.`,
  ].join('\n')
}

export function summaryOf(results: readonly Result[]): string {
  const passed = results.filter(({ hasPassed }) => hasPassed).length
  const tests = sumOf(results.map(result => result.tests))
  return [
    ...aligned(results.map(cellsOf)),
    ...notTested(tests.skipped),
    // A CI system may keep only the end of a long log.
    ...tests.failed.map(failure => `Failed: ${failure}`),
    `${passed} of ${results.length} parts have passed, in ${timeOf(results)}.`,
    `Tests: ${countsOf(tests)}`,
  ].join('\n')
}

function cellsOf({ part, hasPassed, minutes, log = '' }: Result): string[] {
  return [part.name, hasPassed ? 'passed' : 'FAILED', `${minutes} min`, hasPassed ? '' : log]
}

function timeOf(runs: readonly { minutes: number }[]): string {
  return `${runs.reduce((sum, { minutes }) => sum + minutes, 0).toFixed(1)} min`
}

function aligned(rows: readonly (readonly string[])[]): string[] {
  const widthOf = (column: number) => Math.max(...rows.map(row => row[column]?.length ?? 0))
  const lineOf = (row: readonly string[]) => row.map((cell, column) => cell.padEnd(widthOf(column))).join('  ')
  return rows.map(row => lineOf(row).trimEnd())
}

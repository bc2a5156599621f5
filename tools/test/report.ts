/** What a run of tests found. If TEST_REPORT names a file, each run appends its report to it as a line of JSON. */
import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { groupBy } from '../../src/core/collections/group-by.ts'

export interface Skipped {
  readonly test: string
  /** What is missing, and how to supply it. */
  readonly reason: string
}

/** These words mark the reasons to skip a test that no set-up can remove. */
export const KERNEL_LACKS = 'kernel lacks'
export const CLONE_LACKS = 'clone lacks'

export interface TestReport {
  readonly passed: number
  /** For each failed test, its name and the start of its reason. */
  readonly failed: readonly string[]
  readonly skipped: readonly Skipped[]
}

export function appendReport(report: TestReport): void {
  if (process.env.TEST_REPORT) appendFileSync(process.env.TEST_REPORT, `${JSON.stringify(report)}\n`)
}

export function readReports(file: string): TestReport[] {
  const lines = existsSync(file) ? readFileSync(file, 'utf8').trim().split('\n') : []
  return lines.map(line => JSON.parse(line))
}

export function sumOf(reports: readonly TestReport[]): TestReport {
  return {
    passed: reports.reduce((sum, { passed }) => sum + passed, 0),
    failed: reports.flatMap(({ failed }) => failed),
    skipped: reports.flatMap(({ skipped }) => skipped),
  }
}

export function countsOf({ passed, failed, skipped }: TestReport): string {
  return `${passed} passed, ${failed.length} failed, ${skipped.length} skipped`
}

/** Each reason once, with its tests below. */
export function notTested(skipped: readonly Skipped[]): string[] {
  return [...groupBy(skipped, ({ reason }) => reason)].flatMap(([reason, tests]) => [
    `Not tested: ${reason}`,
    ...tests.map(({ test }) => `  - ${test}`),
  ])
}

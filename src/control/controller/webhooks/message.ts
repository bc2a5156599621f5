import { formatWithHint, type Problem } from '../../../core/config/index.ts'

/** Formats problems for a terminal. */
const MAX_PROBLEMS = 20
const MAX_LENGTH = 1000

/** One problem is one line. Several are listed below a line with their number. `sequence` is the last line. */
export function refusalOf(problems: readonly Problem[], sequence?: string): string {
  return sequence === undefined ? listOf(problems) : `${listOf(problems)}\n${sequence}`
}

function listOf(problems: readonly Problem[]): string {
  const lines = linesOf(problems)
  const more = problems.length - lines.length
  if (lines.length === 1) return lines[0]!
  const rest = more > 0 ? [`and ${more} more`] : []
  return [`${problems.length} problems:`, ...[...lines, ...rest].map(line => `- ${line}`)].join('\n')
}

/** A line for each of the first problems. */
export function linesOf(problems: readonly Problem[]): string[] {
  return problems.slice(0, MAX_PROBLEMS).map(lineOf)
}

function lineOf(problem: Problem): string {
  const line = formatWithHint(problem)
  return line.length <= MAX_LENGTH ? line : `${line.slice(0, MAX_LENGTH)}…`
}

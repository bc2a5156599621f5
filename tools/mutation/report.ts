/** Turns Stryker's report into scores and a list of survivors. */
import { readFileSync } from 'node:fs'
import { dirname } from 'node:path'

interface Position {
  readonly line: number
  readonly column: number
}

interface ReportedMutant {
  readonly status: string
  readonly mutatorName: string
  readonly replacement: string
  readonly location: { readonly start: Position; readonly end: Position }
}

interface Report {
  readonly files: Record<string, { readonly source: string; readonly mutants: readonly ReportedMutant[] }>
}

export interface Mutant extends ReportedMutant {
  readonly file: string
  readonly original: string
}

/** The report also remembers the files of earlier runs, which are left out. */
export function readMutants(reportFile: string, files: readonly string[]): Mutant[] {
  const report: Report = JSON.parse(readFileSync(reportFile, 'utf8'))
  return files.flatMap(file => {
    const { source = '', mutants = [] } = report.files[file] ?? {}
    const lines = source.split('\n')
    return mutants
      .map(mutant => ({ ...mutant, file, original: textAt(lines, mutant.location) }))
      .sort((a, b) => a.location.start.line - b.location.start.line)
  })
}

function textAt(lines: readonly string[], { start, end }: ReportedMutant['location']): string {
  const whole = lines.slice(start.line - 1, end.line - 1)
  return [...whole, lines[end.line - 1]!.slice(0, end.column - 1)].join('\n').slice(start.column - 1)
}

/** A test that never ends has noticed the mutant. Mutants that no test reaches, or that crash the runner, survive. */
const isKilled = ({ status }: Mutant) => status === 'Killed' || status === 'Timeout'

export function percentKilled(mutants: readonly Mutant[]): number {
  return mutants.length === 0 ? 100 : (100 * mutants.filter(isKilled).length) / mutants.length
}

export function scoreLine(name: string, mutants: readonly Mutant[]): string {
  // Rounded down, so that a score below the required one never looks like it.
  const percent = (Math.floor(10 * percentKilled(mutants)) / 10).toFixed(1)
  const counts = `${mutants.filter(isKilled).length} of ${mutants.length}`
  return `${percent.padStart(5)} % ${counts.padStart(14)}  ${name}`
}

export function folderScores(mutants: readonly Mutant[]): string[] {
  const folders = [...new Set(mutants.map(({ file }) => dirname(file)))].sort()
  const inFolder = (folder: string) => mutants.filter(({ file }) => dirname(file) === folder)
  return folders.map(folder => scoreLine(folder, inFolder(folder)))
}

export function survivors(mutants: readonly Mutant[]): string[] {
  return mutants
    .filter(mutant => !isKilled(mutant))
    .map(({ file, location, mutatorName, original, replacement, status }) => {
      const remark = status === 'Survived' ? '' : ` (${status})`
      return `${file}:${location.start.line} ${mutatorName}: ${shorten(original)} → ${shorten(replacement)}${remark}`
    })
}

function shorten(code: string): string {
  const line = code.replace(/\s+/g, ' ')
  return line.length > 60 ? `${line.slice(0, 59)}…` : line
}

/** Runs parts one after another. A failure does not stop the others. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, rmSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import type { Part } from './parts.ts'
import { readReports, sumOf, type TestReport } from './report.ts'

export interface Result {
  readonly part: Part
  readonly hasPassed: boolean
  readonly minutes: number
  readonly tests: TestReport
  /** The file with its output, if that did not go to the terminal. */
  readonly log: string | undefined
}

const FOLDER = 'build/tests'

export async function* runParts(parts: readonly Part[], keepsLogs: boolean): AsyncGenerator<Result> {
  const showsProgress = parts.length > 1
  for (const [index, part] of parts.entries()) {
    if (showsProgress) console.log(`[${index + 1}/${parts.length}] ${part.name}`)
    const result = await run(part, keepsLogs ? join(FOLDER, `${part.name}.log`) : undefined)
    if (showsProgress) console.log(`${part.name} ${result.hasPassed ? 'passed' : 'FAILED'} after ${result.minutes} min`)
    yield result
  }
}

async function run(part: Part, log: string | undefined): Promise<Result> {
  const reports = resolve(FOLDER, `${part.name}.reports`)
  rmSync(reports, { force: true })
  mkdirSync(dirname(reports), { recursive: true })
  await using file = log === undefined ? undefined : await open(log, 'w')
  const output = file?.fd ?? 'inherit'
  const started = performance.now()
  const child = spawn('bash', ['-c', part.command], {
    stdio: ['ignore', output, output],
    env: { ...process.env, TEST_REPORT: reports },
  })
  const [code] = await once(child, 'exit')
  const minutes = Number(((performance.now() - started) / 60_000).toFixed(1))
  return { part, hasPassed: code === 0, minutes, tests: sumOf(readReports(reports)), log }
}

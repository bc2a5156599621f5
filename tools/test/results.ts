/** Runs parts, and keeps the latest result of each in a folder, so that a run can be resumed. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import type { Part } from './parts.ts'
import { readReports, sumOf, type TestReport } from './report.ts'

export interface Result {
  readonly hasPassed: boolean
  readonly commit: string
  readonly seconds: number
  readonly tests: TestReport
  /** The file with its output, if that did not go to the terminal. */
  readonly log?: string | undefined
}

export class Results {
  readonly #folder: string
  readonly #keepsLogs: boolean

  constructor(folder: string, { keepsLogs }: { readonly keepsLogs: boolean }) {
    this.#folder = folder
    this.#keepsLogs = keepsLogs
  }

  /** Undefined if the part has not run to its end. */
  of(part: Part): Result | undefined {
    const file = this.#file(part, 'json')
    return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined
  }

  forget(part: Part): void {
    for (const ending of ['json', 'reports', 'log']) rmSync(this.#file(part, ending), { force: true })
  }

  async run(part: Part, commit: string): Promise<Result> {
    this.forget(part)
    const reports = resolve(this.#file(part, 'reports'))
    mkdirSync(dirname(reports), { recursive: true })
    const log = this.#keepsLogs ? this.#file(part, 'log') : undefined
    const output = log === undefined ? 'inherit' : openSync(log, 'w')
    const started = performance.now()
    const child = spawn('bash', ['-c', part.command], {
      stdio: ['ignore', output, output],
      env: { ...process.env, TEST_REPORT: reports },
    })
    const [code] = await once(child, 'exit')
    if (output !== 'inherit') closeSync(output)
    const result = {
      hasPassed: code === 0,
      commit,
      seconds: Math.round((performance.now() - started) / 1000),
      tests: sumOf(readReports(reports)),
      log,
    }
    writeFileSync(this.#file(part, 'json'), JSON.stringify(result))
    return result
  }

  #file({ name }: Part, ending: string): string {
    return join(this.#folder, `${name}.${ending}`)
  }
}

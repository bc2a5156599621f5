/** Runs the programs of the build. A failure is one sentence, with the line of the output that names the cause. */
import { basename } from 'node:path'
import { type Output, run } from '../../src/lab/index.ts'

export interface ProgramOptions {
  readonly folder?: string
  readonly env?: Readonly<Record<string, string>>
  /** Returns the output whatever the exit code is. */
  readonly mayFail?: boolean
}

const TIMEOUT_MS = 600_000
/** How apt, npm, esbuild and Node.js mark that line. */
const CAUSES = [/^E: (.+)/m, /^npm (?:error|ERR!) (?!code|errno|syscall)(.+)/m, /^(.+: ERROR: .+)/m, /^(\w*Error\b.+)/m]

export async function runProgram(argv: readonly string[], options: ProgramOptions = {}): Promise<Output> {
  const { folder = '.', env, mayFail = false } = options
  // apt and elfutils translate the output that the build reads.
  const output = await run(['env', `--chdir=${folder}`, 'LC_ALL=C', ...argv], { env, timeoutMs: TIMEOUT_MS })
  if (output.code !== 0 && !mayFail) throw new Error(`${basename(argv[0]!)} failed (${causeOf(output)})`)
  return output
}

function causeOf({ code, stderr }: Output): string {
  if (code < 0) return `it was killed, or took more than ${TIMEOUT_MS / 60_000} minutes`
  const marked = CAUSES.map(pattern => pattern.exec(stderr)?.[1]).find(Boolean)
  return marked ?? (stderr.trim().split('\n').at(-1) || `exit code ${code}`)
}

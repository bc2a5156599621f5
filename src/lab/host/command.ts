/** Runs other programs and returns their output. */
import { spawn } from 'node:child_process'

export interface Output {
  /** The exit code, or -1 if a signal ended the program. */
  readonly code: number
  readonly stdout: string
  readonly stderr: string
}

export interface RunOptions {
  readonly input?: string
  readonly env?: Readonly<Record<string, string>>
  /** The program is killed after this time, and its code is -1. Default 2 minutes. */
  readonly timeoutMs?: number
}

/** A program could not be started or failed. The message has the command line and the error output. */
export class CommandError extends Error {
  override readonly name = 'CommandError'
}

/** Resolves when the program ends, also if it fails. Rejects only if it cannot be started. */
export function run([program = '', ...args]: readonly string[], options: RunOptions = {}): Promise<Output> {
  return new Promise((resolve, reject) => {
    const child = spawn(program, args, { env: { ...process.env, ...options.env }, stdio: 'pipe' })
    const out: Buffer[] = []
    const err: Buffer[] = []
    child.stdout.on('data', chunk => out.push(chunk))
    child.stderr.on('data', chunk => err.push(chunk))
    child.on('error', error => reject(new CommandError(`cannot run ${program}: ${error.message}`)))
    const timeout = setTimeout(() => child.kill('SIGKILL'), options.timeoutMs ?? 120_000)
    child.on('close', code => {
      clearTimeout(timeout)
      resolve({ code: code ?? -1, stdout: Buffer.concat(out).toString(), stderr: Buffer.concat(err).toString() })
    })
    child.stdin.on('error', () => {}) // the program may end without reading all input
    child.stdin.end(options.input ?? '')
  })
}

/** Returns the standard output. Rejects with a CommandError if the program fails. */
export async function must(argv: readonly string[], options: RunOptions = {}): Promise<string> {
  const { code, stdout, stderr } = await run(argv, options)
  if (code !== 0) throw new CommandError(`'${argv.join(' ')}' failed (${code}): ${stderr.trim() || stdout.trim()}`)
  return stdout
}

/**
 * The supervisor process keeps a lab running after the command that started it has ended, and serves later commands.
 */
import { spawn } from 'node:child_process'
import { appendFileSync, cpSync, existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { LabOptions } from '../cluster/parts.ts'
import { type Lab, startLab } from '../lab.ts'
import { onWaiting } from '../wait.ts'
import { type Request, serveRequests } from './control-socket.ts'

type Message = { readonly line: string } | { readonly done: number }

/**
 * Starts this program again as a supervisor, detached from the terminal, and prints its messages until the lab is ready
 * or the supervisor ends. Returns the exit code.
 */
export async function runSupervisor(args: readonly string[], print: (line: string) => void): Promise<number> {
  const colour = process.stdout.isTTY ? { METALLB_COLOUR: '1' } : {}
  const child = spawn(process.execPath, [...process.execArgv, process.argv[1]!, ...args], {
    detached: true,
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    env: { ...process.env, ...colour },
  })
  child.stderr!.on('data', chunk => process.stderr.write(chunk))
  // A detached process does not get Ctrl-C from the terminal.
  const pass = (signal: NodeJS.Signals) => child.kill(signal)
  for (const signal of SIGNALS) process.on(signal, pass)
  const code = await new Promise<number>(resolve => {
    child.on('message', (message: Message) => ('line' in message ? print(message.line) : resolve(message.done)))
    child.on('close', exitCode => resolve(exitCode || 1))
  })
  for (const signal of SIGNALS) process.off(signal, pass)
  if (child.connected) child.disconnect()
  child.stderr!.destroy()
  child.unref()
  return code
}

/** Prints a line. The supervisor sends it to the command that started it, as long as that runs. */
export async function report(line: string): Promise<void> {
  if (process.connected) await new Promise(sent => process.send!({ line } satisfies Message, sent))
  else console.log(line)
}

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/** What to do with a lab once it runs. */
export interface LabUse {
  readonly work: (lab: Lab) => Promise<void>
  /** Handles commands until the process gets a signal. Without it the lab is removed after `work`. */
  readonly serve?: (lab: Lab, request: Request) => Promise<string>
}

/**
 * Starts a lab, uses it, removes it, and reports each step. Rejects if the start or the work fails. A signal during the
 * work removes the lab and ends this process at once.
 */
export async function runLab(options: LabOptions, { work, serve }: LabUse): Promise<void> {
  let lab: Lab | undefined
  const onClaimed = (claimed: Lab) => {
    lab = claimed
  }
  const signal = nextSignal()
  const stopReporting = onWaiting(({ what, seconds }) => report(`  … waiting for ${what} (${seconds} s)`))
  const working = startLab({ log: report, ...options }, onClaimed)
    .then(work)
    .then(() => undefined)
  let interrupted: number | undefined
  let logs: string | undefined
  try {
    interrupted = await Promise.race([working, signal])
    stopReporting()
    if (interrupted !== undefined) report(`\nInterrupted: removing lab '${options.name}'`)
    else if (serve !== undefined) await serveUntil(signal, lab!, serve)
  } catch (error) {
    logs = lab && keepLogs(lab.dir)
    throw logs === undefined ? error : new Error(`${(error as Error).message}\nThe logs of the lab: ${logs}`)
  } finally {
    stopReporting()
    await lab?.close()
    if (lab !== undefined)
      await report(`Cleaned up: no process, no namespace, no file is left${logs ? ' but the logs' : ''}.`)
  }
  if (interrupted !== undefined) process.exit(128 + interrupted)
}

/** Copies the logs out of the lab's directory before that is removed; undefined if there are none. */
function keepLogs(dir: string): string | undefined {
  if (!existsSync(join(dir, 'logs'))) return undefined
  const kept = `${dir}.failed`
  rmSync(kept, { recursive: true, force: true })
  cpSync(join(dir, 'logs'), kept, { recursive: true })
  return kept
}

/**
 * The number of the first signal that ends the lab. Later signals are ignored, because a Ctrl-C arrives twice under
 * npm: from the terminal and from npm.
 */
function nextSignal(): Promise<number> {
  return new Promise(resolve => {
    const end = (_signal: NodeJS.Signals, number: number) => resolve(number)
    for (const signal of SIGNALS) process.on(signal, end)
  })
}

async function serveUntil(signal: Promise<number>, lab: Lab, serve: NonNullable<LabUse['serve']>): Promise<void> {
  const server = await serveRequests(lab.dir, request => serve(lab, request))
  process.on('uncaughtException', error => appendFileSync(join(lab.dir, 'logs', 'lab.log'), `${error.stack}\n`))
  if (process.connected) process.send?.({ done: 0 } satisfies Message)
  await signal
  server.close()
}

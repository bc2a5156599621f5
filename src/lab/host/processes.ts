/** Starts the processes of a lab in their namespaces, logs their output to files, and ends them. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, openSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { inside } from '../network/network.ts'
import { type ProcessRecord, recordOf } from './state.ts'

export interface ProcessSpec {
  /** Unique name, also of the log file, such as `speaker-node1`. */
  readonly name: string
  readonly netns: string
  /** The node on which the process runs. `kill` on the node ends it. */
  readonly node?: string
  readonly argv: readonly string[]
  readonly env?: Readonly<Record<string, string>>
  /** The capabilities that the process keeps, in the notation of setpriv (`+net_raw`). Default: all. */
  readonly capabilities?: readonly string[]
  /** Opens an IPC channel to the process. */
  readonly ipc?: boolean
}

interface Running {
  readonly spec: ProcessSpec
  readonly child: ChildProcess
  readonly record: ProcessRecord
}

export class Processes {
  readonly #dir: string
  readonly #changed: () => void
  readonly #log: (line: string) => void
  readonly #running = new Map<string, Running>()
  /** Processes that the lab itself is ending. */
  readonly #ending = new WeakSet<ChildProcess>()
  #refusing = false

  /**
   * `changed` is called when a process starts or ends. `log` receives a message for each process that ends
   * unexpectedly.
   */
  constructor(dir: string, changed: () => void, log: (line: string) => void) {
    this.#dir = dir
    this.#changed = changed
    this.#log = log
  }

  get records(): ProcessRecord[] {
    return [...this.#running.values()].map(({ record }) => record)
  }

  pid(name: string): number | undefined {
    return this.#running.get(name)?.record.pid
  }

  /** Makes every later `start` fail. */
  refuseStarts(): void {
    this.#refusing = true
  }

  /** Rejects if the process cannot be started. Does not wait until it is ready. */
  async start(spec: ProcessSpec): Promise<ChildProcess> {
    const { name, netns, argv, env, capabilities, ipc } = spec
    if (this.#refusing) throw new Error(`${name} is not started: the lab is shutting down`)
    if (this.#running.has(name)) throw new Error(`${name} is already running`)
    const log = openSync(this.logFile(name), 'a', 0o600)
    const [program = '', ...args] = [...inside(netns), ...privileges(capabilities), ...argv]
    const stdio = ['ignore' as const, log, log, ...(ipc ? ['ipc' as const] : [])]
    const child = spawn(program, args, { env: { ...process.env, ...env }, stdio })
    closeSync(log)
    await once(child, 'spawn')
    this.#running.set(name, { spec, child, record: recordOf(name, child.pid!) })
    child.on('exit', (code, signal) => {
      if (!this.#ending.has(child))
        this.#log(`${name} ended unexpectedly (${signal ?? `exit code ${code}`}): ${this.logFile(name)}`)
      this.#forget(name, child)
    })
    this.#changed()
    return child
  }

  /** Sends the signal to matching processes and does not wait. */
  signal(matches: (spec: ProcessSpec) => boolean, signal: NodeJS.Signals): void {
    for (const { spec, child } of this.#running.values()) {
      if (!matches(spec)) continue
      if (signal === 'SIGKILL') this.#ending.add(child)
      child.kill(signal)
    }
  }

  /** Sends SIGTERM to matching processes, then SIGKILL after `graceMs`. Resolves when they have ended. */
  async stop(matches: (spec: ProcessSpec) => boolean, graceMs = 2000): Promise<void> {
    const ending = [...this.#running.values()].filter(({ spec }) => matches(spec))
    for (const { child } of ending) this.#ending.add(child)
    await Promise.all(ending.map(({ child }) => end(child, graceMs)))
  }

  /** The output of the process since the lab started, earlier runs included. */
  log(name: string): string {
    return readFileSync(this.logFile(name), 'utf8')
  }

  logFile(name: string): string {
    return join(this.#dir, 'logs', `${name}.log`)
  }

  #forget(name: string, child: ChildProcess): void {
    if (this.#running.get(name)?.child !== child) return
    this.#running.delete(name)
    this.#changed()
  }
}

/** The command prefix that limits the capabilities, and has the process killed when its parent ends. */
function privileges(capabilities: readonly string[] | undefined): string[] {
  const bounding = capabilities === undefined ? [] : ['--bounding-set', ['-all', ...capabilities].join(',')]
  return ['setpriv', '--pdeathsig', 'KILL', ...bounding]
}

async function end(child: ChildProcess, graceMs: number): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return
  const ended = once(child, 'exit')
  child.kill('SIGCONT') // a process stopped by SIGSTOP does not handle SIGTERM
  child.kill('SIGTERM')
  const timeout = setTimeout(() => child.kill('SIGKILL'), graceMs)
  await ended
  clearTimeout(timeout)
}

/**
 * `state.json` in the directory of a lab lists its processes, so that other commands can end them, also after a crash.
 * Each has its start time, because a pid may be reused.
 */
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

export interface ProcessRecord {
  readonly name: string
  readonly pid: number
  /** Field 22 of /proc/PID/stat: the start time in clock ticks after boot. */
  readonly started: string
}

export interface LabState {
  readonly name: string
  readonly processes: readonly ProcessRecord[]
}

/**
 * The suffix of the user's files in /tmp: empty for root, and the user id for others. Inside a user namespace, where
 * the user appears as root, it is the same as outside.
 */
export function userSuffix(): string {
  const [inside = 0, outside = 0] = readFileSync('/proc/self/uid_map', 'utf8').trim().split(/\s+/).map(Number)
  const user = outside + (process.getuid?.() ?? 0) - inside
  return user === 0 ? '' : `.${user}`
}

/** Creates the directory with access for its owner only. */
export function makeDirectory(dir: string): void {
  mkdirSync(join(dir, 'logs'), { recursive: true, mode: 0o700 })
}

export function writeState(dir: string, state: LabState): void {
  const next = join(dir, 'state.json.next')
  writeFileSync(next, `${JSON.stringify(state, undefined, 2)}\n`, { mode: 0o600 })
  renameSync(next, join(dir, 'state.json'))
}

export function readState(dir: string): LabState | undefined {
  try {
    return JSON.parse(readFileSync(join(dir, 'state.json'), 'utf8')) as LabState
  } catch {
    return undefined // missing, or truncated by a crash of the machine
  }
}

export function removeDirectory(dir: string): void {
  rmSync(dir, { recursive: true, force: true })
}

export function recordOf(name: string, pid: number): ProcessRecord {
  return { name, pid, started: startTime(pid) ?? '' }
}

/** True if the process still runs. Zombies do not count. */
export function isRunning({ pid, started }: ProcessRecord): boolean {
  return startTime(pid) === started
}

function startTime(pid: number): string | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ') // from field 3, the state
    return fields[0] === 'Z' ? undefined : fields[19]
  } catch {
    return undefined
  }
}

/**
 * Ensures that only one lab of a name runs at a time. The lab's process holds a lock on a file, which the kernel
 * releases when the process ends, even after a crash. The file contains the process and the directory of the lab.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, fstatSync, ftruncateSync, openSync, readFileSync, rmSync, statSync, writeSync } from 'node:fs'
import { waitFor } from '../wait.ts'
import { isRunning, type ProcessRecord, recordOf, userSuffix } from './state.ts'

export interface Holder extends ProcessRecord {
  /** The directory of the lab. */
  readonly dir: string
}

export class LabInUse extends Error {
  override readonly name = 'LabInUse'

  constructor(lab: string, { pid, dir }: Holder) {
    super(`lab '${lab}' is running already (pid ${pid}, folder ${dir})`)
  }
}

/** File descriptors of the locks that this process holds, by the lab's name. */
const held = new Map<string, number>()

/** Rejects with LabInUse if another process has claimed the name. */
export async function claimLab(name: string, dir: string): Promise<void> {
  await waitFor(() => tryToClaim(name, dir), `the previous process of lab '${name}' to end`)
}

/** False if the lock is taken but its holder is unknown, because that process is starting or ending. */
async function tryToClaim(name: string, dir: string): Promise<boolean> {
  const file = openSync(pathOf(name), 'a', 0o600)
  const locked = await lock(file)
  if (locked && isAt(pathOf(name), file)) {
    ftruncateSync(file)
    writeSync(file, JSON.stringify({ ...recordOf(name, process.pid), dir } satisfies Holder))
    held.set(name, file)
    return true
  }
  closeSync(file)
  const holder = locked ? undefined : holderOf(name)
  if (holder !== undefined) throw new LabInUse(name, holder)
  return false
}

/** Does nothing if this process has not claimed the name. */
export function releaseLab(name: string): void {
  const file = held.get(name)
  if (file === undefined) return
  held.delete(name)
  rmSync(pathOf(name), { force: true })
  closeSync(file)
}

export function holdsLab(name: string): boolean {
  return held.has(name)
}

/** The process that has claimed the name; undefined if no such process is running. */
export function holderOf(name: string): Holder | undefined {
  try {
    const holder = JSON.parse(readFileSync(pathOf(name), 'utf8')) as Holder
    return isRunning(holder) ? holder : undefined
  } catch {
    return undefined // the file is missing or incomplete
  }
}

export function labDirectory(name: string): string {
  return holderOf(name)?.dir ?? (process.env.LAB_DIR || `/tmp/metallb-lab-${name}${userSuffix()}`)
}

function pathOf(name: string): string {
  return `/tmp/metallb-lab-${name}${userSuffix()}.lock`
}

/** Runs `flock` on the open file. The lock stays after `flock` exits, because this process still has the file open. */
async function lock(file: number): Promise<boolean> {
  const flock = spawn('flock', ['--nonblock', '3'], { stdio: ['ignore', 'ignore', 'ignore', file] })
  const [code] = (await once(flock, 'exit')) as [number | null]
  return code === 0
}

/** False if the previous holder removed the file after this process had opened it. */
function isAt(path: string, file: number): boolean {
  return statSync(path, { throwIfNoEntry: false })?.ino === fstatSync(file).ino
}

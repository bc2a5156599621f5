/** Ends processes in a lab's namespaces that the lab did not start, such as those of `metallbctl lab exec`. */
import { readdirSync, statSync } from 'node:fs'
import { namespacesLeft } from '../network/network.ts'
import { waitFor } from '../wait.ts'
import { isRunning, type ProcessRecord, recordOf } from './state.ts'

const GRACE_MS = 2000

/** Sends SIGTERM, and SIGKILL after the grace period. */
export async function endStrayProcesses(name: string): Promise<void> {
  const processes = await strayProcesses(name)
  const ended = () => !processes.some(isRunning)
  if (ended()) return
  signal(processes, 'SIGTERM')
  const pids = processes.map(({ pid }) => pid).join(', ')
  await waitFor(ended, `processes ${pids} to end`, GRACE_MS).catch(() => signal(processes, 'SIGKILL'))
  await waitFor(ended, `processes ${pids} to end`)
}

export function signal(processes: readonly ProcessRecord[], signal: NodeJS.Signals): void {
  for (const { pid } of processes.filter(isRunning)) {
    try {
      process.kill(pid, signal)
    } catch {} // the process has ended meanwhile
  }
}

async function strayProcesses(name: string): Promise<ProcessRecord[]> {
  const networks = new Set((await namespacesLeft(name)).flatMap(netns => idOf(`/run/netns/${netns}`) ?? []))
  if (networks.size === 0) return []
  const pids = readdirSync('/proc').filter(entry => /^\d+$/.test(entry) && Number(entry) !== process.pid)
  const inside = pids.filter(pid => networks.has(idOf(`/proc/${pid}/ns/net`) ?? ''))
  return inside.map(pid => recordOf(`pid ${pid}`, Number(pid)))
}

/** Identifies a namespace, whatever path leads to it; undefined if the path does not exist. */
function idOf(path: string): string | undefined {
  try {
    const { dev, ino } = statSync(path)
    return `${dev}:${ino}`
  } catch {
    return undefined
  }
}

/** Measures how long threads wait for a processor. Time in which they run or sleep is no stall. */
import { readdirSync, readFileSync } from 'node:fs'
import type { Recorder } from '../../framework/guarantees/history.ts'

/** Less than the silence after which speakers miss a node. */
const MIN_STALL_MS = 150
const TICK_MS = 50

/** `thread` is its folder in /proc. */
function waitedMs(thread: string): number {
  return Math.round(Number(readFileSync(`${thread}/schedstat`, 'utf8').split(' ')[1]) / 1e6)
}

/** By field 40 of proc_pid_stat(5), counted here from the end of field 2. */
function isRealTime(thread: string): boolean {
  return readFileSync(`${thread}/stat`, 'utf8').split(') ')[1]!.split(' ')[37] !== '0'
}

/** Returns a function that records a speaker's stall since its last call, and throws if a thread has just ended. */
export function stallMeter(node: string, record: Recorder): (pid: number) => void {
  const totals = new Map<string, number>()
  return pid => {
    const threads = readdirSync(`/proc/${pid}/task`).map(id => `/proc/${pid}/task/${id}`)
    const stalls = threads.flatMap(thread => {
      const totalMs = waitedMs(thread)
      const ms = totalMs - (totals.get(thread) ?? totalMs)
      totals.set(thread, totalMs)
      return ms < MIN_STALL_MS ? [] : { thread, ms }
    })
    if (stalls.length === 0) return
    const delaysHeartbeats = !threads.some(isRealTime) || stalls.some(({ thread }) => isRealTime(thread))
    record({ kind: 'stall', node, ms: Math.max(...stalls.map(({ ms }) => ms)), delaysHeartbeats })
  }
}

/** A timer that is late, although this thread did not wait for a processor, shows a pause of the whole machine. */
export function watchOwnStalls(record: Recorder): void {
  const read = () => ({ at: Date.now(), waitedMs: waitedMs('/proc/self') })
  let before = read()
  setInterval(() => {
    const now = read()
    const ms = now.at - before.at - TICK_MS
    const pausedMs = ms - (now.waitedMs - before.waitedMs)
    if (ms >= MIN_STALL_MS) record({ kind: 'stall', ms, delaysHeartbeats: pausedMs >= MIN_STALL_MS })
    before = now
  }, TICK_MS)
}

/** Measures how long the threads of a process wait for a processor. Time in which they run or sleep is no stall. */
import { readdirSync, readFileSync } from 'node:fs'

/** Speakers miss a node after 300 ms without a heartbeat, of which 100 ms are the regular interval. */
export const MIN_STALL_MS = 150

export class StallMeter {
  readonly #waitedMs = new Map<string, number>()

  /** The longest wait of one thread since the last call. @throws if the process or a thread ends meanwhile */
  read(pid: number): number {
    const waits = readdirSync(`/proc/${pid}/task`).map(thread => {
      const [, waitedNs] = readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8').split(' ')
      const totalMs = Math.round(Number(waitedNs) / 1e6)
      const beforeMs = this.#waitedMs.get(thread) ?? totalMs
      this.#waitedMs.set(thread, totalMs)
      return totalMs - beforeMs
    })
    return Math.max(...waits)
  }
}

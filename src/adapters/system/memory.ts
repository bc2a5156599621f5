/** Makes V8 change from starting quickly to needing little memory. docs/decisions/start-time.md has the figures. */
import { getHeapStatistics, setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { KNOWN_MEMORY_FLAGS, START_FLAGS } from './node-flags.ts'

/** By then a daemon has read its first lists, and serves. */
const STARTED_MS = 10_000
const MAX_DELAY_MS = 3_600_000
/** A process that gets less than this tenth of a core is starved. */
const TRIAL = { cpuMs: 20, withinMs: 200 }
/** A larger heap would pause the daemon for too long, and its frequent collections drop unused code anyway. */
const MAX_HEAP_BYTES = 32 * 2 ** 20

/** Without these flags V8 has helper threads, under which its settings must not change. */
const hasStartFlags = () => START_FLAGS.every(flag => process.execArgv.includes(flag))

/** The flags hold for all threads. Whatever a thread loads afterwards is compiled anew, which only costs time. */
export function setMemoryFlags(): void {
  if (hasStartFlags()) for (const flag of KNOWN_MEMORY_FLAGS) setFlagsFromString(flag)
}

/**
 * Code caches bring the bytecode of all functions, of which most never run. An idle thread collects too rarely for V8
 * to notice that, so this drops the code of the calling thread. V8 compiles a function again when it is called.
 */
export function dropLoadedCode(): void {
  if (!hasStartFlags() || getHeapStatistics().used_heap_size > MAX_HEAP_BYTES) return
  setFlagsFromString('--expose-gc')
  const collect = runInNewContext('gc')
  // With this flag a collection drops the code of each function that is not running, whatever its age.
  setFlagsFromString('--stress-flush-code')
  // Only this flavor also returns the freed pages to the kernel.
  collect({ type: 'major', execution: 'sync', flavor: 'last-resort' })
  setFlagsFromString('--no-stress-flush-code')
}

/** A starved process would take seconds for it, and lose its BGP sessions. That one tries again, ever more rarely. */
export function dropLoadedCodeAfterStart(delayMs = STARTED_MS): void {
  if (!hasStartFlags() || delayMs > MAX_DELAY_MS) return
  setTimeout(() => (isStarved() ? dropLoadedCodeAfterStart(2 * delayMs) : dropLoadedCode()), delayMs).unref()
}

/** Neither a CPU limit nor a saturated node shows until the process asks for CPU time, so this uses some. */
function isStarved(): boolean {
  const before = process.cpuUsage()
  const deadline = performance.now() + TRIAL.withinMs
  while (performance.now() < deadline) {
    const { user, system } = process.cpuUsage(before)
    if ((user + system) / 1000 >= TRIAL.cpuMs) return performance.now() >= deadline
  }
  return true
}

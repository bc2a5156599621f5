/** Runs code that a mutant may have made throw, loop or wait for ever, and survives it. */
import { AsyncLocalStorage } from 'node:async_hooks'

/** An error that nobody catches fails the test that caused it, and not the one that runs by then. */
const failTest = new AsyncLocalStorage<(error: unknown) => void>()

export function catchStrayErrors(): void {
  process.on('uncaughtException', error => failTest.getStore()?.(error))
  process.on('unhandledRejection', error => failTest.getStore()?.(error))
}

/**
 * The time that this thread has computed or waited, without the time in which other processes had the CPU. So a busy
 * machine causes no timeouts, which would count as kills.
 */
export function ownTimeMs(): number {
  const { user, system } = process.threadCpuUsage()
  return (user + system) / 1000 + performance.eventLoopUtilization().idle
}

const POLL_MS = 50
/** Reading the time is slow. */
const CALLS_BETWEEN_CHECKS = 10_000

let deadlineMs = Number.POSITIVE_INFINITY
let calls = 0

/** The mutated code calls this in every block. From the deadline on it throws, which ends an endless loop. */
export function checkDeadline(): void {
  if (++calls < CALLS_BETWEEN_CHECKS) return
  if (ownTimeMs() > deadlineMs) throw new Error('the test runs too long')
  calls = 0
}

/** Rejects if `body` fails, or takes longer than `limitMs`. */
export async function attempt(body: () => unknown, limitMs: number): Promise<void> {
  deadlineMs = ownTimeMs() + limitMs
  let watchdog: NodeJS.Timeout | undefined
  try {
    await new Promise((resolve, reject) => {
      watchdog = setInterval(() => {
        if (ownTimeMs() > deadlineMs) reject(new Error('the test waits too long'))
      }, POLL_MS)
      // Node reports unhandled rejections before it runs the next immediate.
      Promise.resolve(failTest.run(reject, body)).then(() => setImmediate(resolve), reject)
    })
  } finally {
    clearInterval(watchdog)
  }
}

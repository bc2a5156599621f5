/** Runs code that a mutant may have made throw, loop or wait for ever, and survives it. */
import { AsyncLocalStorage } from 'node:async_hooks'
import { createContext, Script } from 'node:vm'

/** An error that nobody catches fails the test that caused it, and not the one that runs by then. */
const failTest = new AsyncLocalStorage<(error: unknown) => void>()

export function catchStrayErrors(): void {
  process.on('uncaughtException', error => failTest.getStore()?.(error))
  process.on('unhandledRejection', error => failTest.getStore()?.(error))
}

/** Only a script can be stopped in an endless loop. */
const callBody = new Script('body()')
const context = createContext({})

/** A busy machine must not turn a test that passes into a timeout, which would count as a kill. */
const LOOP_MARGIN_MS = 2000
const POLL_MS = 50

const idleMs = () => performance.eventLoopUtilization().idle

/** The time that this thread has computed or waited, without the time in which other processes had the CPU. */
export function ownTimeMs(): number {
  const { user, system } = process.threadCpuUsage()
  return (user + system) / 1000 + idleMs()
}

/** Rejects if `body` fails, or takes much longer than `limitMs`. */
export async function attempt(body: () => unknown, limitMs: number): Promise<void> {
  const idleAtStart = idleMs()
  let watchdog: NodeJS.Timeout | undefined
  try {
    await new Promise((resolve, reject) => {
      watchdog = setInterval(() => {
        if (idleMs() - idleAtStart > limitMs) reject(new Error(`waited for more than ${limitMs} ms`))
      }, POLL_MS)
      context.body = body
      const timeout = Math.ceil(limitMs) + LOOP_MARGIN_MS
      const result = failTest.run(reject, () => callBody.runInContext(context, { timeout }))
      // Node reports unhandled rejections before it runs the next immediate.
      Promise.resolve(result).then(() => setImmediate(resolve), reject)
    })
  } finally {
    clearInterval(watchdog)
  }
}

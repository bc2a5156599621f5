import { channel } from 'node:diagnostics_channel'
import { setTimeout as sleep } from 'node:timers/promises'

const MAX_POLL_MS = 20
const REPORT_EVERY_MS = 10_000

/** A condition for which the lab is waiting, and since when. */
export interface Waiting {
  readonly what: string
  readonly seconds: number
}

const waiting = channel('metallb.lab.waiting')

/**
 * Calls the listener every 10 seconds while this process waits for something. Returns a function that unsubscribes it.
 */
export function onWaiting(listener: (waiting: Waiting) => void): () => void {
  const receive = (message: unknown) => listener(message as Waiting)
  waiting.subscribe(receive)
  return () => waiting.unsubscribe(receive)
}

/** Awaits the work and reports it to the listeners of `onWaiting` meanwhile. */
export async function reportWaiting<T>(what: string, work: Promise<T>): Promise<T> {
  const began = performance.now()
  const publish = () =>
    waiting.publish({ what, seconds: Math.round((performance.now() - began) / 1000) } satisfies Waiting)
  const timer = setInterval(publish, REPORT_EVERY_MS)
  try {
    return await work
  } finally {
    clearInterval(timer)
  }
}

/**
 * Polls the condition until it returns a value other than undefined and false. Rejects after the timeout. The default
 * timeout is long enough for a heavily overloaded machine. Without `what`, the error quotes the condition.
 */
export function waitFor<T>(
  condition: () => T | Promise<T>,
  what = String(condition),
  timeoutMs = 120_000,
): Promise<Exclude<T, undefined | false>> {
  return reportWaiting(what, poll(condition, what, timeoutMs))
}

async function poll<T>(condition: () => T | Promise<T>, what: string, timeoutMs: number) {
  const end = performance.now() + timeoutMs
  for (let pauseMs = 1; ; pauseMs = Math.min(pauseMs + 1, MAX_POLL_MS)) {
    const value = await condition()
    if (value !== undefined && value !== false) return value as Exclude<T, undefined | false>
    if (performance.now() > end) throw new Error(`timed out after ${timeoutMs / 1000} s waiting for ${what}`)
    await sleep(pauseMs)
  }
}

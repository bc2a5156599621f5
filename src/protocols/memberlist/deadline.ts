import type { Clock, Timer } from '../../ports/index.ts'

/** A timer that is later than this means that the thread was blocked. */
const LATE_MS = 20
const MAX_EXTENSION_MS = 1000

/**
 * Runs the callback after `ms`. If the timer fires late, the thread was blocked, and answers may wait unread. The
 * callback is then delayed once more by the same time, so that a blocked thread suspects no other node.
 */
export function deadline(clock: Clock, ms: number, callback: () => void): Timer {
  const due = clock.monotonic() + ms
  let timer = clock.after(ms, () => {
    const late = clock.monotonic() - due
    if (late > LATE_MS) timer = clock.after(Math.min(late, MAX_EXTENSION_MS), callback)
    else callback()
  })
  return { cancel: () => timer.cancel() }
}

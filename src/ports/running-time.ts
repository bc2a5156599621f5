/** Time limits for an answer from outside, which this process does not miss by being late itself. */
import type { Clock, Timer } from './clock.ts'

const STEP_MS = 100
/** On a busy node each step is a little late, and counts in full up to this time. */
const MAX_STEP_MS = 300

/**
 * Like `clock.after`, but first lets the process read its input, which may cancel the timer. After a stall, timers run
 * before sockets are read, and the awaited answer may have arrived long ago.
 */
export function afterReading(clock: Clock, ms: number, callback: () => void): Timer {
  if (clock.nextTurn === undefined) return clock.after(ms, callback)
  let isCancelled = false
  const expire = (): void => {
    if (!isCancelled) callback()
  }
  const timer = clock.after(ms, () => clock.nextTurn?.(expire))
  const cancel = (): void => {
    isCancelled = true
    timer.cancel()
  }
  return { cancel }
}

/**
 * Like `afterReading`, but leaves out the time in which this process was stalled or its node was paused. It could hear
 * nobody then, so that time says nothing about the silence of others. It wakes the process ten times a second, so
 * it does not suit a limit that runs all the time.
 */
export function afterRunningFor(clock: Clock, ms: number, callback: () => void): Timer {
  let step: Timer
  const count = (remainingMs: number): void => {
    const startMs = clock.monotonic()
    step = afterReading(clock, Math.min(STEP_MS, Math.ceil(remainingMs)), () => {
      const elapsedMs = Math.min(clock.monotonic() - startMs, MAX_STEP_MS)
      if (elapsedMs < remainingMs) count(remainingMs - elapsedMs)
      else callback()
    })
  }
  count(ms)
  return { cancel: () => step.cancel() }
}

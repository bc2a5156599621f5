/** Time limits for an answer from outside, which this process does not miss by being late itself. */
import type { Clock, Timer } from './clock.ts'

/** A limit is counted in this many steps, or in fewer of the least length. */
const STEPS = 20
const MIN_STEP_MS = 100
/** A step in which the process was stalled counts as this time. */
const STALLED_STEP_MS = 300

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
 * nobody then, so that time says nothing about the silence of others. It wakes the process up to ten times a second, so
 * it does not suit a limit that runs all the time.
 */
export function afterRunningFor(clock: Clock, ms: number, callback: () => void): Timer {
  const stepMs = Math.max(MIN_STEP_MS, ms / STEPS)
  // On a busy node each step is a little late.
  const longestStepMs = 2 * stepMs + MIN_STEP_MS
  let step: Timer
  const count = (remainingMs: number): void => {
    const startMs = clock.monotonic()
    step = afterReading(clock, Math.ceil(Math.min(stepMs, remainingMs)), () => {
      const elapsedMs = clock.monotonic() - startMs
      const countedMs = elapsedMs > longestStepMs ? STALLED_STEP_MS : elapsedMs
      if (countedMs < remainingMs) count(remainingMs - countedMs)
      else callback()
    })
  }
  count(ms)
  return { cancel: () => step.cancel() }
}

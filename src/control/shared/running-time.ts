import type { Clock, Timer } from '../../ports/index.ts'

const STEP_MS = 100
/** On a busy node each step is a little late, and counts in full up to this time. */
const MAX_STEP_MS = 300

/**
 * Like `clock.after`, but leaves out the time in which this process was stalled or its node was paused. It could hear
 * nobody then, so that time says nothing about the silence of others.
 */
export function afterRunningFor(clock: Clock, ms: number, callback: () => void): Timer {
  let step: Timer
  const count = (remainingMs: number): void => {
    const startMs = clock.monotonic()
    step = clock.after(Math.min(STEP_MS, Math.ceil(remainingMs)), () => {
      const elapsedMs = Math.min(clock.monotonic() - startMs, MAX_STEP_MS)
      if (elapsedMs < remainingMs) count(remainingMs - elapsedMs)
      else callback()
    })
  }
  count(ms)
  return { cancel: () => step.cancel() }
}

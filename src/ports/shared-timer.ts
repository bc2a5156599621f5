import type { Subscribe } from '../core/collections/listeners.ts'
import type { Clock, Timer } from './clock.ts'

interface Shared {
  readonly timer: Timer
  readonly waiting: Set<{ readonly callback: () => void }>
}

const timers = new WeakMap<Clock, Shared>()

/**
 * Calls back once, after at most a second. Regular checks share one timer in this way, because waking up costs more
 * than they do.
 */
export function withinASecond(clock: Clock, callback: () => void): Timer {
  const shared = timers.get(clock) ?? startTimer(clock)
  const entry = { callback }
  shared.waiting.add(entry)
  const cancel = (): void => {
    shared.waiting.delete(entry)
    if (shared.waiting.size > 0 || timers.get(clock) !== shared) return
    shared.timer.cancel()
    timers.delete(clock)
  }
  return { cancel }
}

/**
 * Calls back once, at the next event, so that an idle process can sleep. Without an event to wait for, it calls back
 * within a second.
 */
export function atNextEvent(subscribe: Subscribe | undefined, clock: Clock, callback: () => void): Timer {
  if (subscribe === undefined) return withinASecond(clock, callback)
  const cancel = subscribe(() => {
    cancel()
    callback()
  })
  return { cancel }
}

function startTimer(clock: Clock): Shared {
  const fire = (): void => {
    timers.delete(clock)
    for (const { callback } of shared.waiting) callback()
  }
  const shared: Shared = { timer: clock.after(1000, fire), waiting: new Set() }
  timers.set(clock, shared)
  return shared
}

/** The time. Tests pass a clock that they control. */
export interface Timer {
  /** Prevents the callback. No effect if it has already run. */
  cancel(): void
}

export interface Clock {
  /** Milliseconds since 1970. May jump, so it is only for timestamps. */
  now(): number
  /** Monotonic milliseconds, for durations and deadlines. */
  monotonic(): number
  /** Runs the callback once after `ms` milliseconds, never synchronously. */
  after(ms: number, callback: () => void): Timer
  /** Runs the callback when the event loop has read pending input. Absent in simulations, where work takes no time. */
  nextTurn?(callback: () => void): void
}

export function sleep(clock: Clock, ms: number): Promise<void> {
  return new Promise(resolve => clock.after(ms, resolve))
}

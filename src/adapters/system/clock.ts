import type { Clock } from '../../ports/index.ts'

/** Node's clocks and timers. A running timer keeps the process alive. */
export const systemClock: Clock = {
  now: () => Date.now(),
  monotonic: () => performance.now(),
  nextTurn: callback => void setImmediate(callback),
  after: (ms, callback) => {
    const timer = setTimeout(callback, Math.max(0, ms)) // Node warns about negative times
    return { cancel: () => clearTimeout(timer) }
  },
}

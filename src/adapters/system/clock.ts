import type { Clock, Timer } from '../../ports/index.ts'

/** About 25 days. Node ends a longer timer after 1 ms. */
const MAX_TIMER_MS = 2 ** 31 - 1

/** Node's clocks and timers. A running timer keeps the process alive. */
export const systemClock: Clock = {
  now: () => Date.now(),
  monotonic: () => performance.now(),
  nextTurn: callback => void setImmediate(callback),
  after: (ms, callback) => startTimer(ms, callback, 'ref'),
}

/** The same, but its timers do not keep the process alive. */
export const backgroundClock: Clock = { ...systemClock, after: (ms, callback) => startTimer(ms, callback, 'unref') }

/** Like `AbortSignal.timeout`, but for any time that a user may give. It does not keep the process alive. */
export function timeoutSignal(ms: number): AbortSignal {
  const timeout = new AbortController()
  startTimer(ms, () => timeout.abort(), 'unref')
  return timeout.signal
}

/** Waits for a long time in several parts. */
function startTimer(ms: number, callback: () => void, mode: 'ref' | 'unref'): Timer {
  let timer: NodeJS.Timeout
  function wait(leftMs: number): void {
    if (leftMs > MAX_TIMER_MS) timer = setTimeout(wait, MAX_TIMER_MS, leftMs - MAX_TIMER_MS)
    else timer = setTimeout(callback, Math.max(0, leftMs)) // Node warns about negative times
    if (mode === 'unref') timer.unref()
  }
  wait(ms)
  return { cancel: () => clearTimeout(timer) }
}

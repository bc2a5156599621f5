import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Clock } from './clock.ts'
import { afterRunningFor } from './running-time.ts'

/** Runs the limit with timers that are so late. Returns when it has expired, and after how many timers. */
function expiry(limitMs: number, lateMsOf: (timer: number) => number) {
  const due: (() => void)[] = []
  const result = { nowMs: 0, timers: 0 }
  const clock: Clock = {
    now: () => 0,
    monotonic: () => result.nowMs,
    after(ms, callback) {
      due.push(() => {
        result.nowMs += ms + lateMsOf(result.timers++)
        callback()
      })
      return { cancel() {} }
    },
  }
  afterRunningFor(clock, limitMs, () => {})
  for (const ring of due) ring()
  return result
}

test('a limit wakes the process at most ten times a second, and 20 times in all', () => {
  assert.deepEqual(
    expiry(500, () => 0),
    { nowMs: 500, timers: 5 },
  )
  assert.deepEqual(
    expiry(30_000, () => 0),
    { nowMs: 30_000, timers: 20 },
  )
})

test('timers that are a little late do not prolong a limit, and a stall does', () => {
  assert.equal(expiry(30_000, () => 500).nowMs, 30_000)
  assert.equal(expiry(30_000, timer => (timer === 3 ? 60_000 : 0)).nowMs, 91_200)
})

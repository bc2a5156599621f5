import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { systemClock, timeoutSignal } from './clock.ts'

const MONTH_MS = 720 * 3_600_000

test("times beyond the limit of Node's timers do not end at once", async t => {
  const callback = t.mock.fn()
  const timers = [MONTH_MS, Number.POSITIVE_INFINITY].map(ms => systemClock.after(ms, callback))
  const signal = timeoutSignal(MONTH_MS)
  await sleep(5)
  for (const timer of timers) timer.cancel()
  assert.deepEqual([callback.mock.callCount(), signal.aborted], [0, false])
})

test('a long timer ends in time, and can be cancelled until then', t => {
  t.mock.timers.enable({ apis: ['setTimeout'] })
  const ended: string[] = []
  systemClock.after(MONTH_MS, () => ended.push('kept'))
  const cancelled = systemClock.after(MONTH_MS, () => ended.push('cancelled'))
  const signal = timeoutSignal(MONTH_MS)
  const firstPartMs = 2 ** 31 - 1
  t.mock.timers.tick(firstPartMs)
  t.mock.timers.tick(MONTH_MS - firstPartMs - 1)
  assert.deepEqual([ended, signal.aborted], [[], false])
  cancelled.cancel()
  t.mock.timers.tick(1)
  assert.deepEqual([ended, signal.aborted], [['kept'], true])
})

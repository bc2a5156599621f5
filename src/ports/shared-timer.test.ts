import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Listeners } from '../core/collections/listeners.ts'
import { FakeClock } from '../testing/system/fake-clock.ts'
import { atNextEvent, withinASecond } from './index.ts'

test('callers share one timer, and one that asks again from its callback waits a full second', () => {
  const clock = new FakeClock()
  const calls: string[] = []
  withinASecond(clock, () => withinASecond(clock, () => calls.push('again')))
  clock.advance(600)
  withinASecond(clock, () => calls.push('later'))
  assert.equal(clock.armed, 1)
  clock.advance(400)
  assert.deepEqual(calls, ['later'])
  clock.advance(1000)
  assert.deepEqual(calls, ['later', 'again'])
})

test('the timer ends only when every caller has cancelled', () => {
  const clock = new FakeClock()
  const timers = [1, 2].map(() => withinASecond(clock, () => assert.fail('cancelled')))
  const armed = timers.map(timer => {
    timer.cancel()
    return clock.armed
  })
  assert.deepEqual(armed, [1, 0])
})

test('waiting for an event needs no timer, and ends with the first event or when it is cancelled', t => {
  const clock = new FakeClock()
  const events = new Listeners()
  const subscribe = (listener: () => void) => events.add(listener)
  const callback = t.mock.fn()
  atNextEvent(subscribe, clock, callback)
  atNextEvent(subscribe, clock, () => assert.fail('cancelled')).cancel()
  assert.equal(clock.armed, 0)
  events.notify()
  events.notify()
  assert.equal(callback.mock.callCount(), 1)
})

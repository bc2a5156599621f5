import assert from 'node:assert/strict'
import { test } from 'node:test'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { PauseDetector } from './pauses.ts'

/** Two alarms are due after 100 and 1000 ms. */
function withTwoAlarms() {
  const clock = new FakeClock()
  const pauses = new PauseDetector(clock)
  const events: string[] = []
  pauses.subscribe(ms => events.push(`pause of ${ms} ms`))
  const alarms = [100, 1000].map(ms => {
    const alarm = pauses.alarm(() => events.push(`alarm of ${ms} ms`))
    alarm.set(clock.monotonic() + ms)
    return alarm
  })
  return { clock, pauses, events, alarms }
}

test('a pause that delays two alarms is reported once, before they ring', () => {
  const { clock, events } = withTwoAlarms()
  clock.stall(3000)
  assert.deepEqual(events, ['pause of 2900 ms', 'alarm of 100 ms', 'alarm of 1000 ms'])
})

test('a pause is reported if the overdue alarm is postponed before it rings', () => {
  const { clock, events, alarms } = withTwoAlarms()
  clock.after(1, () => alarms[0]!.set(clock.monotonic() + 100))
  clock.stall(500)
  assert.deepEqual(events, ['pause of 400 ms'])
})

test('an alarm that is a little late, has rung, is cancelled or is set in the past shows no pause', () => {
  const { clock, pauses, events, alarms } = withTwoAlarms()
  alarms[1]!.set(undefined)
  clock.stall(149)
  clock.advance(5000)
  alarms[0]!.set(clock.monotonic() - 1000)
  pauses.detect()
  assert.deepEqual(events, ['alarm of 100 ms'])
})

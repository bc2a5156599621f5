import assert from 'node:assert/strict'
import { test } from 'node:test'
import { whyNoLinux } from '../../../../test/framework/skip.ts'
import { mainThreadWaitedMs, Watchdog } from './watchdog.ts'

test('a main thread is dead after ten seconds without a sign', () => {
  let pulse = 0
  const watchdog = new Watchdog(
    () => pulse,
    () => false,
  )
  const run = (fromMs: number, toMs: number) => {
    for (let now = fromMs; now <= toMs; now += 50) if (watchdog.isDead(now)) return now
    return 'alive'
  }
  assert.equal(run(100_000, 109_900), 'alive')
  pulse++
  assert.equal(run(109_950, 119_900), 'alive')
  assert.equal(run(119_950, 130_000), 119_950)
})

test('a process that was suspended for an hour is not dead', () => {
  const watchdog = new Watchdog(
    () => 0,
    () => false,
  )
  assert.equal(watchdog.isDead(0), false)
  assert.equal(watchdog.isDead(3_600_000), false)
})

test('a process that can be debugged is not dead, and is checked again after ten seconds', () => {
  let inspected = true
  let asked = 0
  const watchdog = new Watchdog(
    () => 0,
    () => {
      asked++
      return inspected
    },
  )
  for (let now = 0; now <= 35_000; now += 50) assert.equal(watchdog.isDead(now), false)
  assert.equal(asked, 3)
  inspected = false
  for (let now = 35_050; now < 40_000; now += 50) assert.equal(watchdog.isDead(now), false)
  assert.equal(watchdog.isDead(40_000), true)
})

test('time in which the main thread waits for a processor does not count', () => {
  let waitedMs = 500
  const watchdog = new Watchdog(
    () => 0,
    () => false,
    () => waitedMs,
  )
  const deadAt = (toMs: number) => {
    for (let now = 0; now <= toMs; now += 50) {
      if (watchdog.isDead(now)) return now
      if (now > 2000 && now <= 12_000) waitedMs += 40 // four fifths of the time
    }
    return undefined
  }
  const dead = deadAt(60_000) ?? 0
  assert.ok(dead >= 17_900 && dead <= 18_100, `${dead} ms`)
})

test('the kernel says how long the main thread has waited', { skip: whyNoLinux() }, () => {
  assert.ok(mainThreadWaitedMs() > 0)
})

test('the regular time between two signs does not count', () => {
  const watchdog = new Watchdog(
    () => 0,
    () => false,
    () => 0,
    4000,
  )
  for (let now = 0; now < 14_000; now += 50) assert.equal(watchdog.isDead(now), false)
  assert.equal(watchdog.isDead(14_000), true)
})

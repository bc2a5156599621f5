import assert from 'node:assert/strict'
import { test } from 'node:test'
import { FakeClock } from '../../testing/system/fake-clock.ts'
import { ServerClock } from './server-clock.ts'

const DAY_MS = 86_400_000

/** The server's clock is ahead by `aheadMs`, and its answer is read after `delayMs`. */
function answered(aheadMs: number, delayMs = 0) {
  const own = new FakeClock()
  const clock = new ServerClock(own)
  const sentMs = own.monotonic()
  const date = new Date(own.now() + aheadMs).toUTCString()
  own.advance(delayMs)
  clock.observe(date, sentMs)
  return { own, clock }
}

for (const aheadMs of [4000, -7300, DAY_MS, -DAY_MS])
  test(`it follows a server that is ahead by ${aheadMs} ms, to half a second`, () => {
    const { own, clock } = answered(aheadMs)
    own.advance(60_000)
    assert.ok(Math.abs(clock.now() - own.now() - aheadMs) <= 500)
  })

test('a right clock is used as it is, also if the answer was read late', () => {
  for (const { own, clock } of [answered(0), answered(0, 20_000)]) assert.equal(clock.now(), own.now())
})

test("a step of this machine's clock does not move it", () => {
  const { own, clock } = answered(0)
  const before = clock.now()
  own.jump(DAY_MS)
  assert.ok(Math.abs(clock.now() - before) <= 500)
})

test('an answer without a readable date changes nothing', () => {
  const own = new FakeClock()
  const clock = new ServerClock(own)
  for (const date of [undefined, 'soon']) clock.observe(date, own.monotonic())
  assert.equal(clock.now(), own.now())
})

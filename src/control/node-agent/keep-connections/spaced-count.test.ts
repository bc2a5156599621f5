import assert from 'node:assert/strict'
import { test } from 'node:test'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { type Counts, spacedByCost } from './spaced-count.ts'

const OPEN = { '192.0.2.200': 3 }

/** Asks 40 times, 2 s after each answer. Returns the seconds at which a count began. */
async function countsWhilePolled(costMs: number, counts: Counts): Promise<number[]> {
  const clock = new FakeClock()
  const starts: number[] = []
  const ask = spacedByCost(async () => {
    starts.push(clock.monotonic() / 1000)
    clock.advance(costMs)
    return counts
  }, clock)
  for (let poll = 0; poll < 40; poll++) {
    assert.deepEqual(await ask(), counts)
    clock.advance(2000)
  }
  return starts
}

test('a cheap count is made for each poll', async () => {
  assert.equal((await countsWhilePolled(100, OPEN)).length, 40)
})

test('a costly count is followed by a pause, of a minute at most', async () => {
  assert.deepEqual(await countsWhilePolled(1000, OPEN), [0, 17, 34, 51, 68])
  assert.deepEqual(await countsWhilePolled(100_000, OPEN), [0, 160])
})

test('that there are no connections is never said from memory', async () => {
  assert.equal((await countsWhilePolled(1000, {})).length, 40)
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { FakeClock } from '../../../testing/fake-clock.ts'
import { HoldDown } from './hold-down.ts'

const PERIOD_MS = 60_000

/** The node is cut off, and sees the others again. */
function disturb(holdDown: HoldDown): void {
  for (const count of [3, 1, 3]) holdDown.setSpeakerCount(count, true)
}

function subject() {
  const clock = new FakeClock()
  let changes = 0
  const holdDown = new HoldDown(PERIOD_MS, clock, () => changes++)
  const state = () =>
    Object.entries(holdDown.hold)
      .flatMap(([word, is]) => (is ? [word] : []))
      .join()
  /** For how many periods the node is held from now on. */
  const heldFor = () => {
    let periods = 0
    for (; holdDown.hold.held; periods++) clock.advance(PERIOD_MS)
    return periods
  }
  return { clock, holdDown, state, heldFor, changes: () => changes }
}

test('if all nodes start together none is held, and all are stable after the period', () => {
  const { clock, holdDown, state, changes } = subject()
  holdDown.joined(false)
  assert.equal(state(), '')
  clock.advance(PERIOD_MS - 1)
  assert.deepEqual([state(), changes()], ['', 0])
  clock.advance(1)
  assert.deepEqual([state(), changes()], ['stable', 1])
})

test('a node that joins stable ones is held for the period', () => {
  const { clock, holdDown, state, changes } = subject()
  holdDown.joined(true)
  assert.deepEqual([state(), changes()], ['held', 1])
  clock.advance(PERIOD_MS - 1)
  holdDown.joined(true) // a second join, for example after a partition, does not restart the period
  assert.equal(state(), 'held')
  clock.advance(1)
  assert.deepEqual([state(), changes()], ['stable', 2])
  holdDown.joined(true)
  assert.equal(state(), 'stable')
})

test('a disturbance soon after another one doubles the period, up to eight times', () => {
  const { holdDown, heldFor } = subject()
  holdDown.joined(true)
  heldFor()
  const times = [1, 2, 3, 4, 5].map(() => {
    disturb(holdDown)
    return heldFor()
  })
  assert.deepEqual(times, [2, 4, 8, 8, 8])
})

test('after eight stable periods a disturbance has the simple period again', () => {
  const { clock, holdDown, heldFor } = subject()
  holdDown.joined(false)
  clock.advance(9 * PERIOD_MS)
  disturb(holdDown)
  assert.equal(heldFor(), 1)
  clock.advance(7 * PERIOD_MS)
  disturb(holdDown)
  assert.equal(heldFor(), 2)
  clock.advance(9 * PERIOD_MS)
  disturb(holdDown)
  assert.equal(heldFor(), 1)
})

test('a disturbance during the hold-down restarts it with twice the period', () => {
  const { clock, holdDown, heldFor } = subject()
  holdDown.joined(true)
  clock.advance(PERIOD_MS / 2)
  disturb(holdDown)
  assert.equal(heldFor(), 2)
})

test('after stop the state does not change', () => {
  const { clock, holdDown, state, changes } = subject()
  holdDown.joined(true)
  holdDown.stop()
  clock.advance(10 * PERIOD_MS)
  assert.deepEqual([state(), changes()], ['held', 1])
})

test('disturbances are seeing other nodes again, and a lost interface that is back', () => {
  const { clock, holdDown, state } = subject()
  holdDown.joined(false)
  clock.advance(PERIOD_MS)
  for (const count of [1, 3, 2, 3]) holdDown.setSpeakerCount(count, true)
  for (const names of [['eth0'], ['eth0', 'eth1'], ['eth0']]) holdDown.setUsableInterfaces(names)
  assert.equal(state(), 'stable')
  holdDown.setUsableInterfaces(['eth0', 'eth2'])
  assert.equal(state(), 'stable')
  holdDown.setUsableInterfaces(['eth0', 'eth1', 'eth2'])
  assert.equal(state(), 'held')
  clock.advance(PERIOD_MS)
  clock.advance(PERIOD_MS)
  assert.equal(state(), 'stable')
  holdDown.setSpeakerCount(1, true)
  assert.equal(state(), '', 'a node that sees no other one is not held, and holds no other')
  holdDown.setSpeakerCount(2, true)
  assert.equal(state(), 'held')
})

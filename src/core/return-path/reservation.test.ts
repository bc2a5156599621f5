import assert from 'node:assert/strict'
import { test } from 'node:test'
import { markOf, parseReservation, slotCount, tableOf } from './index.ts'

test('each next hop has a mark within the mask, and a table', () => {
  const reservation = parseReservation('0x7C', 7900, 90)
  assert.equal(slotCount(reservation), 31)
  assert.deepEqual([markOf(reservation, 1), tableOf(reservation, 1)], [0x04, 7900])
  assert.deepEqual([markOf(reservation, 31), tableOf(reservation, 31)], [0x7c, 7930])
})

test('the lowest and the highest values are valid', () => {
  assert.equal(slotCount(parseReservation('0x1', 256, 1)), 1)
  const highest = parseReservation('0xff000000', 2 ** 31 - 256, 32764)
  assert.deepEqual([slotCount(highest), markOf(highest, 255)], [255, 0xff000000])
})

test('an invalid reservation names its flag', () => {
  for (const mask of ['', '0x0', '124', ' 0x7c', '0x5', '0x1ff', '0x100000000'])
    assert.throws(() => parseReservation(mask, 7900, 90), /--mark-mask/)
  for (const table of [254, 255, 2 ** 31 - 255])
    assert.throws(() => parseReservation('0x7c', table, 90), /--first-table/)
  for (const priority of [0, 32765]) assert.throws(() => parseReservation('0x7c', 7900, priority), /--rule-priority/)
})

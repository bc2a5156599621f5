import assert from 'node:assert/strict'
import { test } from 'node:test'
import { addressKey, filtered, sorted } from './rows.ts'

test('addresses sort by their numbers, IPv4 first, and a missing one is last in both directions', () => {
  const ascending = ['192.0.2.9', '192.0.2.10', '::1', '2001:db8::a', '2001:db8::10']
  const mixed = ['none', ...ascending.toSorted()]
  assert.deepEqual(sorted(mixed, addressKey), [...ascending, 'none'])
  assert.deepEqual(sorted(mixed, addressKey, true), [...ascending.toReversed(), 'none'])
})

test('names sort with their numbers in order', () => {
  assert.deepEqual(sorted(['node10', 'node2', 'edge'], String), ['edge', 'node2', 'node10'])
})

test('a row passes the filter if it has every word', () => {
  const rows = [
    ['shop/Web', 'n1'],
    ['shop/api', 'n1'],
    ['shop/web', undefined],
  ]
  assert.deepEqual(
    filtered(rows, row => row, ' web  N1'),
    [rows[0]],
  )
})

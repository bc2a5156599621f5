import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatSelector, type LabelSelector } from './labels.ts'
import { mayOverlap, mustOverlap } from './selector-overlap.ts'

const rack = (operator: string, ...values: string[]) => ({ matchExpressions: [{ key: 'rack', operator, values }] })
const A = { matchLabels: { rack: 'a' } }
const B = { matchLabels: { rack: 'b' } }

const CASES: [LabelSelector[], LabelSelector[], 'never' | 'perhaps' | 'always'][] = [
  [[], [], 'always'],
  [[A], [], 'always'],
  [[A], [B], 'never'],
  [[A], [B, A], 'always'],
  [[A], [{ matchLabels: { zone: 'a' } }], 'perhaps'],
  [[A], [{ matchLabels: { rack: 'a', zone: 'a' } }], 'always'],
  [[A], [rack('NotIn', 'a')], 'never'],
  [[A], [rack('NotIn', 'b')], 'always'],
  [[A], [rack('Exists')], 'always'],
  [[rack('In', 'a', 'b')], [rack('In', 'b', 'c')], 'perhaps'],
  [[rack('NotIn', 'a')], [rack('Exists')], 'perhaps'],
  [[rack('DoesNotExist')], [rack('Exists')], 'never'],
  [[{ ...A, ...rack('In', 'b') }], [], 'never'],
]
for (const [a, b, overlap] of CASES)
  test(`[${a.map(formatSelector)}] and [${b.map(formatSelector)}] ${overlap} overlap`, () => {
    const expected = [overlap !== 'never', overlap === 'always']
    assert.deepEqual([mayOverlap(a, b), mustOverlap(a, b)], expected)
    assert.deepEqual([mayOverlap(b, a), mustOverlap(b, a)], expected)
  })

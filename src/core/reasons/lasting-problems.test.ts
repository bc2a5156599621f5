import assert from 'node:assert/strict'
import { test } from 'node:test'
import { LastingProblems } from './lasting-problems.ts'

test('a problem is new once, and again after it has ended', () => {
  const problems = new LastingProblems()
  assert.deepEqual(problems.update('a', ['full']), ['full'])
  assert.deepEqual(problems.update('a', ['full', 'shared']), ['shared'])
  assert.deepEqual(problems.update('b', ['full']), ['full'])
  assert.deepEqual(problems.update('a', []), [])
  assert.deepEqual(problems.update('a', ['full']), ['full'])
})

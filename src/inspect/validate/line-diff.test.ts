import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { lineDiff } from './line-diff.ts'

test('changes have three lines of context, and `@@` between them', () => {
  const before = Array.from({ length: 20 }, (_, index) => `line ${index}`)
  const after = before.with(2, 'second').toSpliced(15, 1)
  assert.deepEqual(lineDiff(before.join('\n'), after.join('\n')), [
    ' line 0',
    ' line 1',
    '-line 2',
    '+second',
    ' line 3',
    ' line 4',
    ' line 5',
    '@@',
    ' line 12',
    ' line 13',
    ' line 14',
    '-line 15',
    ' line 16',
    ' line 17',
    ' line 18',
  ])
  assert.deepEqual(lineDiff('a\nb', 'a\nb'), [])
})

test('a diff contains both the old and the new text', async () => {
  const text = fc.array(fc.constantFrom('a', 'b', 'c'), { minLength: 1, maxLength: 3 })
  await fc.assert(
    fc.property(text, text, (before, after) => {
      const diff = lineDiff(before.join('\n'), after.join('\n'))
      const without = (sign: string) => diff.filter(line => line[0] !== sign).map(line => line.slice(1))
      if (diff.length === 0) return assert.deepEqual(before, after)
      assert.deepEqual([without('+'), without('-')], [before, after])
    }),
  )
})

test('thousands of changed lines are shown as one replacement', () => {
  const lines = (word: string) => ['same', ...Array.from({ length: 3000 }, (_, index) => `${word} ${index}`)]
  const [before, after] = [lines('old'), lines('new')]
  assert.deepEqual(lineDiff(before.join('\n'), after.join('\n')), [
    ...before.map(line => `-${line}`),
    ...after.map(line => `+${line}`),
  ])
})

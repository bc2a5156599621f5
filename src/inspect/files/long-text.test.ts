import assert from 'node:assert/strict'
import { test } from 'node:test'
import { LongText } from './long-text.ts'

test('slices and positions do not depend on the parts', () => {
  const text = new LongText(['a\nb', '', 'c', '\nde'])
  for (let start = 0; start <= 7; start++)
    for (let end = start; end <= 8; end++) assert.equal(text.slice(start, end), 'a\nbc\nde'.slice(start, end))
  assert.deepEqual(text.positionOf(3), { line: 2, column: 2 })
  assert.deepEqual(text.positionOf(5), { line: 3, column: 1 })
  assert.equal(text.whole(), 'a\nbc\nde')
})

test('a long text has the matches of the whole, wherever a window of the search ends', () => {
  const whole = '%a\n---\nb---\n----\n'.repeat(20_000)
  const text = new LongText(whole.match(/.{1,9999}/gs)!)
  for (let start = 0; start < 17; start++) {
    const expected = [...whole.slice(start, -2).matchAll(/^(%.*\n)?---$/gm)].map(({ index }) => start + index)
    const found = [...text.matches(/^(%.*\n)?---$/m, start, whole.length - 2)].map(({ index }) => index)
    assert.equal(found.join(), expected.join())
  }
})

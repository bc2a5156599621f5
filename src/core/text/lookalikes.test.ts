import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findLookalike } from './lookalikes.ts'

test('the advice names the first lookalike, its place and its code point', () => {
  assert.deepEqual(findLookalike('10.0.0.1\u2013\u00a010.0.0.9'), {
    at: 8,
    advice: 'character 9 is an en dash (U+2013): write "-"',
  })
  assert.equal(findLookalike('\u00a0')?.advice, 'character 1 is a no-break space (U+00A0): write a space')
})

test('ASCII and letters of other languages are no lookalikes', () => {
  assert.equal(findLookalike(`a-b, "c" 'd' 10.0.0.0/8: Zürich 東京`), undefined)
})

for (const [characters, kind, instead] of [
  ['\u00a0\u202f\u2007\u3000', /space/, 'a space'],
  ['\u200b\u2060\ufeff\u00ad', /zero-width|joiner|byte-order|soft/, 'nothing'],
  ['\u2010\u2011\u2012\u2013\u2014\u2212', /hyphen|dash|minus/, '"-"'],
  ['\u2018\u2019', /quote/, "' or nothing"],
  ['\u201c\u201d\u201e', /quote/, '" or nothing'],
  ['\uff0c', /comma/, '","'],
  ['\uff0e', /full stop/, '"."'],
  ['\uff0f', /slash/, '"/"'],
  ['\uff1a', /colon/, '":"'],
] as const)
  test(`lookalikes of ${instead}`, () => {
    for (const character of characters) {
      const [what, remedy] = findLookalike(character)!.advice.split(': write ')
      assert.match(what!, kind)
      assert.equal(remedy, instead)
    }
  })

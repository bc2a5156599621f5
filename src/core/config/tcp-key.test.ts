import assert from 'node:assert/strict'
import { test } from 'node:test'
import { keyProblem } from './tcp-key.ts'

for (const [name, key, problem] of [
  ['an empty key', '', 'is empty'],
  ['80 bytes', 'k'.repeat(80), undefined],
  ['81 bytes', 'k'.repeat(81), 'has 81 bytes, at most 80 are possible'],
  ['a line feed', 'key\n', 'contains a line break'],
  ['a carriage return', 'k\rey', 'contains a line break'],
] as const)
  test(`${name}: ${problem ?? 'valid'}`, () => assert.equal(keyProblem(key), problem))

test('the length is counted in bytes of UTF-8', () => {
  for (const character of ['\u007f', '\u0080', '\u07ff', '\u0800', '\uffff', '\u{10000}']) {
    const key = 'k'.repeat(80) + character
    assert.equal(keyProblem(key), `has ${Buffer.byteLength(key)} bytes, at most 80 are possible`)
  }
})

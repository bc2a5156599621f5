import assert from 'node:assert/strict'
import { test } from 'node:test'
import { excerpt, MAX_QUOTED } from './excerpt.ts'

const longest = `😀${'a'.repeat(MAX_QUOTED - 2)}`

test('a text is cut only if it is too long', () => {
  assert.equal(excerpt(longest), longest)
  assert.equal(excerpt(`${longest}b`), `${longest}…`)
})

test('a character is not cut in half', () => {
  const start = longest.slice(0, -1)
  assert.equal(excerpt(`${start}😀`), `${start}…`)
})

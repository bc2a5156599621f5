import assert from 'node:assert/strict'
import { test } from 'node:test'
import { worded, wordingOf } from './reason.ts'

test('the parts of a reason are kept beside its message, whatever punctuation they have', () => {
  const parts = { statement: 'no route', cause: 'dial: refused', fix: 'set multihop: true' }
  const reason = { code: 'any', ...worded(parts) }
  assert.equal(reason.message, 'no route: dial: refused: set multihop: true')
  assert.deepEqual(wordingOf(reason), parts)
})

test('a message without parts is a statement as a whole', () => {
  const wording = wordingOf({ code: 'any', message: 'no route: add one' })
  assert.deepEqual(wording, { statement: 'no route: add one', cause: undefined, fix: undefined })
})

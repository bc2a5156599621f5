import assert from 'node:assert/strict'
import { test } from 'node:test'
import { escapeControls } from './controls.ts'

test('by default line feeds, colours and invisible characters are escaped too', () => {
  assert.equal(escapeControls('ö\n\t\x1b[1m\u200b😀'), 'ö\\u000a\\u0009\\u001b[1m\\u200b😀')
})

test('a format character above U+FFFF becomes a surrogate pair, as in JSON', () => {
  assert.equal(escapeControls('\u{e0041}'), '\\udb40\\udc41')
})

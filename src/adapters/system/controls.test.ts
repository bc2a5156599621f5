import assert from 'node:assert/strict'
import { test } from 'node:test'
import { styleText } from 'node:util'
import { escapeControls } from './terminal.ts'

test('control characters become visible, and other text stays', () => {
  const text = '\x1b[2J\x1b]52;c;\x07\r\x00\x7f\x9b\u202e\u2066 größer\t😀\n'
  const shown = '\\u001b[2J\\u001b]52;c;\\u0007\\u000d\\u0000\\u007f\\u009b\\u202e\\u2066 größer\t😀\n'
  assert.deepEqual([escapeControls(text, true), escapeControls(text, false)], [shown, shown])
  assert.equal(JSON.parse(escapeControls(JSON.stringify(text))), text)
})

test('the own colours stay on a terminal, and no others', () => {
  for (const style of ['bold', 'dim', 'green', 'red'] as const) {
    const text = styleText(style, 'a', { validateStream: false })
    assert.equal(escapeControls(text, true), text)
    assert.doesNotMatch(escapeControls(text, false), /\p{Cc}/u)
  }
  assert.equal(escapeControls('\x1b[8m\x07[1m', true), '\\u001b[8m\\u0007[1m')
})

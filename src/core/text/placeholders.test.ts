import assert from 'node:assert/strict'
import { test } from 'node:test'
import { placeholderAdvice } from './placeholders.ts'

const braced = (name: string) => `$\{${name}}`

for (const variable of [braced('LB_RANGE'), braced('range:=192.0.2.0/24'), '$(LB_IP)', '$LB_IP1'])
  test(`${variable} is a variable`, () =>
    assert.equal(
      placeholderAdvice(`${variable}/32`),
      `${variable} is a variable: substitute it first, for instance with envsubst`,
    ))

test('text in angle brackets is a placeholder', () =>
  assert.equal(
    placeholderAdvice('<first IP>-<last IP>'),
    '<first IP> is a placeholder: write your own value in its place',
  ))

for (const text of ['192.0.2.0/24', '$patch: delete', '<<: *defaults', '$5', '<1>'])
  test(`${text} has no variable`, () => assert.equal(placeholderAdvice(text), undefined))

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { PROBLEMS, TABLE } from './table.ts'

test('each code is declared once', () => {
  const codes = Object.values(TABLE).flatMap(rows => rows.flatMap(({ code }) => code ?? []))
  assert.deepEqual(codes, [...PROBLEMS.keys()])
})

test('what a problem explains is declared, and never leads back to it', () => {
  const follow = (code: string, causes: readonly string[]) => {
    assert.ok(PROBLEMS.has(code) && !causes.includes(code), [...causes, code].join(' explains '))
    for (const effect of PROBLEMS.get(code)!.explains ?? []) follow(effect, [...causes, code])
  }
  for (const code of PROBLEMS.keys()) follow(code, [])
})

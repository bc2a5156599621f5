import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { test } from 'node:test'
import { pass } from '../finding.ts'
import { checksOf, GUIDE, type Rows } from '../problem.ts'
import { PROBLEMS, type ProblemCode, TABLE } from './table.ts'

test('each code is declared once', () => {
  const codes = Object.values(TABLE).flatMap(rows => rows.flatMap(({ code }) => code ?? []))
  assert.deepEqual(codes, [...PROBLEMS.keys()])
})

test('every anchor is used by a problem', () => {
  assert.deepEqual(new Set([...PROBLEMS.values()].map(({ anchor }) => anchor)), new Set(Object.values(GUIDE)))
})

test('a row that throws is one unknown check, and the others are made', () => {
  const rows: Rows = [
    { ...PROBLEMS.get('noSpeaker')!, cluster: () => assert.fail('unexpected: null') },
    { check: 'other', cluster: () => pass('fine') },
  ]
  assert.deepEqual(
    checksOf('installation', rows, row => row.cluster!({} as never)).map(({ status, summary }) => [status, summary]),
    [
      ['unknown', 'metallbctl failed in its check noSpeaker: unexpected, null'],
      ['pass', 'fine'],
    ],
  )
})

test('codes are a union', () => {
  // @ts-expect-error: it would compile if a row had widened its code to string
  const misspelt: ProblemCode = 'noAdress'
  assert.ok(!PROBLEMS.has(misspelt))
})

test('only the table imports problems, so they do not import each other', () => {
  const root = dirname(import.meta.dirname)
  const files = globSync('*/**/*.ts', { cwd: root }).filter(file => !file.endsWith('.test.ts'))
  const importers = files.filter(file =>
    [...readFileSync(join(root, file), 'utf8').matchAll(/from '(\..*)'/g)].some(([, target]) =>
      /^problems\/(?!table\.ts)/.test(join(dirname(file), target!)),
    ),
  )
  assert.deepEqual(importers, ['problems/table.ts'])
})

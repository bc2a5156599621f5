import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { pass } from '../finding.ts'
import { checksOf, GUIDE, type Rows } from '../problem.ts'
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

const DOCS = join(import.meta.dirname, '../../../../docs')

test('the reference lists every problem, with its evidence and what it explains', () => {
  const listed = readFileSync(join(DOCS, 'reference/problems.md'), 'utf8').match(/^\| \[.*/gm)
  const declared = [...PROBLEMS.values()].map(({ code, anchor, seen, unless, explains = [] }) => {
    const evidence = unless === undefined ? seen : `${seen}; not if ${unless}`
    const effects = explains.map(effect => `\`${effect}\``).join(', ')
    return `| [\`${code}\`](../guide/troubleshooting.md#${anchor}) | ${evidence} | ${effects} |`
  })
  assert.ok(listed?.join() === declared.join(), 'run node tools/generate-reference.ts')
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

import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { LabelSelector } from '../../kubernetes/labels.ts'
import { selectorDuplicates } from './selector-duplicates.ts'

const zoneIn = (...values: string[]) => ({ key: 'zone', operator: 'In', values })
const SSD = { key: 'ssd', operator: 'Exists' }

const cases: [name: string, selectors: LabelSelector[], findings: string[]][] = [
  ['different selectors', [{}, { matchLabels: { a: '1' } }, { matchExpressions: [SSD, zoneIn('a', 'b')] }], []],
  [
    'a value twice',
    [{ matchExpressions: [SSD, zoneIn('a', 'b', 'a')] }],
    ['[0].matchExpressions[1].values: duplicate definition of match expression value in label selector "a"'],
  ],
  [
    'an expression twice, with its values in another order',
    [{ matchExpressions: [SSD, zoneIn('b', 'a'), zoneIn('a', 'b')] }],
    ['[0].matchExpressions[1]: duplicate definition of match expressions "zone in (a,b)"'],
  ],
  [
    'a selector twice, with its labels in another order',
    [{ matchLabels: { b: '2', a: '1' } }, { matchLabels: { a: '1', b: '2' }, matchExpressions: [] }],
    ['[0]: duplicate definition of nodeSelectors "a=1,b=2"'],
  ],
]
for (const [name, selectors, expected] of cases)
  test(name, () => {
    const findings = selectorDuplicates(selectors, 'nodeSelectors').map(({ path, message }) => `${path}: ${message}`)
    assert.deepEqual(findings, expected)
  })

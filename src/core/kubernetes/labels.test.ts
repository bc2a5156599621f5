import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  anySelectorMatches,
  formatSelector,
  type LabelSelector,
  labelValue,
  selectorMatches,
  shortenName,
} from './labels.ts'

const labels = { app: 'web', zone: 'a', empty: '' }
const requirement = (key: string, operator: string, values?: string[]): LabelSelector => ({
  matchExpressions: [{ key, operator, values }],
})

const cases: [string, LabelSelector, boolean][] = [
  ['an empty selector', {}, true],
  ['all labels present', { matchLabels: { app: 'web', zone: 'a' } }, true],
  ['one label differs', { matchLabels: { app: 'web', zone: 'b' } }, false],
  ['a label of the prototype is not a label', { matchLabels: { constructor: 'Object' } }, false],
  ['In, listed', requirement('zone', 'In', ['b', 'a']), true],
  ['In, absent key', requirement('rack', 'In', ['b', 'a']), false],
  ['In, empty value', requirement('empty', 'In', ['']), true],
  ['NotIn, listed', requirement('zone', 'NotIn', ['a']), false],
  ['NotIn, absent key', requirement('rack', 'NotIn', ['a']), true],
  ['Exists', requirement('empty', 'Exists'), true],
  ['Exists, absent', requirement('rack', 'Exists'), false],
  ['DoesNotExist', requirement('rack', 'DoesNotExist'), true],
  ['DoesNotExist, present', requirement('empty', 'DoesNotExist'), false],
  ['labels hold, an expression does not', { matchLabels: { app: 'web' }, ...requirement('zone', 'In', ['b']) }, false],
]
for (const [name, selector, matches] of cases)
  test(`selector: ${name}`, () => assert.equal(selectorMatches(selector, labels), matches))

test('a list matches if one of its selectors matches, and an empty list matches nothing', () => {
  assert.equal(anySelectorMatches([{ matchLabels: { app: 'db' } }, { matchLabels: { app: 'web' } }], labels), true)
  assert.equal(anySelectorMatches([], labels), false)
})

test('a selector is printed as kubectl writes it', () => {
  const matchExpressions = [
    { key: 'zone', operator: 'In', values: ['a', 'b'] },
    { key: 'rack', operator: 'Exists' },
    { key: 'old', operator: 'DoesNotExist' },
    { key: 'size', operator: 'Gt', values: ['3'] },
  ]
  assert.equal(
    formatSelector({ matchLabels: { tier: 'gold', app: 'web' }, matchExpressions }),
    'app=web,tier=gold,zone in (a,b),rack,!old,size Gt (3)',
  )
  assert.equal(formatSelector({}), '{}')
})

test('a name of up to 63 characters is used as label value, a longer one is shortened and gets a hash', () => {
  assert.equal(labelValue('n'.repeat(63)), 'n'.repeat(63))
  const long = labelValue(`${'n'.repeat(60)}.example`)
  assert.equal(long.length, 63)
  assert.match(long, /^n{54}-[0-9a-f]{8}$/)
  assert.notEqual(long, labelValue(`${'n'.repeat(60)}.example2`))
})

test('the hash in a shortened name is FNV-1a, so that later releases find their objects again', () => {
  // From the test vectors of the reference implementation.
  assert.equal(shortenName('chongo was here!\n', 15), 'chongo-d49930d5')
})

for (const [operator, values, printed] of [
  ['NotIn', ['a'], 'zone notin (a)'],
  ['In', undefined, 'zone in ()'],
  ['Exists', ['a'], 'zone Exists (a)'],
  ['DoesNotExist', ['a'], 'zone DoesNotExist (a)'],
  ['constructor', ['a'], 'zone constructor (a)'],
] as const)
  test(`a requirement is printed as ${printed}`, () => {
    assert.equal(formatSelector({ matchExpressions: [{ key: 'zone', operator, values }] }), printed)
  })

test('every expression must hold, NotIn holds for another value, and an unknown operator never does', () => {
  const holds = (...operators: string[]) =>
    selectorMatches(
      { matchExpressions: operators.map(operator => ({ key: 'a', operator, values: ['1'] })) },
      { a: '2' },
    )
  assert.deepEqual([holds('NotIn'), holds('NotIn', 'In'), holds('Gt')], [true, false, false])
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseYaml } from '../../api/yaml/index.ts'
import { UnreadableFile } from '../../ports/index.ts'
import { parseObjects } from './index.ts'
import { MAX_OBJECT_LENGTH } from './limits.ts'
import { itemsOf, piecesOf } from './pieces.ts'

function assertRefused(text: string, message: RegExp): void {
  assert.throws(() => parseObjects(text, 'x.yaml'), { constructor: UnreadableFile, message })
}

/** The document stands between others, which must not be looked at. */
function itemsIn(document: string): string[] | undefined {
  const other = 'items:\n- other\nx: "]"\n'
  const text = other + document + other
  const items = itemsOf(text, {
    start: other.length,
    end: other.length + document.length,
    kind: 'document',
  })
  return items?.map(({ start, end, kind }) => `${kind}|${text.slice(start, end)}`)
}

const cuts: [document: string, items: string[] | undefined][] = [
  [
    'a: 1\nitems:\n- a:\n  - b\n# c\n\n- d - e\nkind: List\n',
    ['block item|- a:\n  - b\n# c\n\n', 'block item|- d - e\n'],
  ],
  ['items: \r\n  - a\r\n  -\r\n    - b\r\n', ['block item|  - a\r\n', 'block item|  -\r\n    - b\r\n']],
  [
    '{"items": [{"a": [1, 2]}, "\\"],", [3]], "kind": "List"}',
    ['flow item|{"a": [1, 2]}', 'flow item| "\\"],"', 'flow item| [3]'],
  ],
  ['--- \n{ metadata: {a: bc}, items  : [1,\n]}', ['flow item|1', 'flow item|\n']],
  ['{"items":["\\\\",""]}', ['flow item|"\\\\"', 'flow item|""']],
  ['spec:\n  items:\n  - a\n', undefined],
  ['items:\n  a: 1\n', undefined],
  ['{"spec": {"items": [1, 2]}}', undefined],
  ['a: {"items": [1, 2]}', undefined],
]
for (const [document, items] of cuts)
  test(`the items of ${JSON.stringify(document)}`, () => assert.deepEqual(itemsIn(document), items))

test('a list that is cut off, or has invalid text around it, is refused', () => {
  for (const text of ['{"items": [1, 2', '{"items": [1, "a'])
    assert.throws(() => itemsIn(text), /the text ends in the middle of the list/)
  for (const text of ['{"items": [1], "kind"', 'a: [\nitems:\n- a\n'])
    assert.throws(() => itemsIn(text), /the text before or after the items of this list is not valid/)
})

test('only a list that is longer than an object may be is cut, and no piece may be longer', () => {
  const list = 'items:\n- a\n- b'
  const kindsOf = (length: number) => piecesOf(list.padEnd(length)).map(({ kind }) => kind)
  assert.deepEqual(kindsOf(MAX_OBJECT_LENGTH), ['document'])
  assert.deepEqual(kindsOf(MAX_OBJECT_LENGTH + 1), ['block item', 'block item'])
  for (const start of [list, 'a: b', `${list}\nkind: List`])
    assert.throws(() => piecesOf(start.padEnd(MAX_OBJECT_LENGTH + 100)), /this object is longer than 4 MiB, which is/)
})

test('lines are counted in a long text, and a cause is found in the line before an error', () => {
  const comments = '# a comment\n'.repeat(1000)
  const [first, second] = parseObjects(
    `kind: A\nmetadata: {name: a}\n${comments}---\nkind: B\nmetadata: {name: b}`,
    'x',
  )
  assert.deepEqual([second!.place('kind').line, first!.place('kind').line], [1004, 1])
  assertRefused('a: [$RANGE\nb: 1\n\n', /^x.yaml:2:1: line 1: \$RANGE is a variable/)
  assertRefused('a: $RANGE\na: 1', /^x.yaml:2:1: the field a is given twice$/)
})

test('documents are cut at their separators, with their directives', () => {
  const documents = ['a: "--- b"\n---b: 1\n...\n', '%YAML 1.1\n%TAG ! x\n--- # c\n', '---']
  const text = documents.join('')
  assert.deepEqual(
    piecesOf(text).map(({ start, end }) => text.slice(start, end)),
    documents,
  )
})

const nested = (levels: number) =>
  `{"kind": "A", "metadata": {"name": "a"}, "x": ${'['.repeat(levels - 1)}1${']'.repeat(levels - 1)}}`
const TOO_DEEP = 'lists and maps are nested more than 200 levels deep, which is the limit$'

test('nesting is read up to the limit, and refused beyond it', () => {
  assert.equal(parseObjects(nested(200), 'x.yaml').length, 1)
  assertRefused(`\n${nested(201)}`, RegExp(`^x.yaml:1:1: ${TOO_DEEP}`))
  for (const text of [
    '['.repeat(10_000),
    `${'- '.repeat(10_000)}a`,
    'kind: Service\nmetadata: &itself {name: a, labels: *itself}',
  ])
    assertRefused(text, RegExp(TOO_DEEP))
})

test('aliases that multiply are refused, also those of an empty list', () => {
  const levels = Array.from({ length: 7 }, (_, level) => `a${level + 1}: &a${level + 1} [${`*a${level}, `.repeat(9)}]`)
  for (const first of ['a0: &a0 x', 'a0: &a0 []'])
    assertRefused(['# first', '---', first, ...levels].join('\n'), /^x.yaml:2:1: aliases repeat more than 4 MiB/)
})

const NAMED = 'kind: A\nmetadata: {name: a}\n'

test('an object with too many entries is refused, however they are spread', () => {
  const list = `[${'1,'.repeat(60_000)}]`
  const lines = (line: string) => `x:\n${`${line.repeat(40)}\n`.repeat(2500)}`
  for (const rest of [`x: ${list}\ny: ${list}`, lines('- '), lines(' ?'), lines(' :'), lines(' []'), lines(' {}')])
    assertRefused(NAMED + rest, /^x.yaml:1:1: this object has more than 100,000 entries .* the limit for one$/)
})

test('an object with too many tokens is refused, also if they are line breaks in a value', () => {
  for (const rest of ['#\n'.repeat(150_000), `x: |\n${' a\n'.repeat(300_000)}`])
    assertRefused(NAMED + rest, /^x.yaml:1:1: this object has more than 300,000 tokens/)
})

test('as many addresses as etcd stores in one object are within the limits', () => {
  assert.equal(piecesOf(`${NAMED}addresses:\n${'- 10.0.100.10/32\n'.repeat(90_000)}`).length, 1)
})

test('what is beyond a limit is refused before the pieces ahead of it are parsed', () => {
  const wrong = 'a: b: c'
  const padded = `#${' '.repeat(MAX_OBJECT_LENGTH / 2)}\n`
  const indented = Array.from({ length: 300 }, (_, level) => `${' '.repeat(level)}a:\n`).join('')
  const cases: [text: string, message: string][] = [
    [`${wrong}\n---\n${'['.repeat(300)}`, `3:202: ${TOO_DEEP}`],
    [`${wrong}\n---\n${'{"a": '.repeat(300)}`, `3:\\d+: ${TOO_DEEP}`],
    [`${wrong}\n---\na: "${'['.repeat(300)}"\n---\n${indented}`, `\\d+:\\d+: ${TOO_DEEP}`],
    [`items:\n- ${wrong} ${padded}- a ${padded}${'- '.repeat(300)}`, `4:\\d+: ${TOO_DEEP}`],
    [`{"items": [1,${' '.repeat(MAX_OBJECT_LENGTH - 100)}\n${'[[],'.repeat(300)}`, `2:\\d+: ${TOO_DEEP}`],
    [`${wrong}\n---\n[${'1,'.repeat(100_000)}]`, '2:1: this object has more than 100,000 entries'],
  ]
  for (const [text, message] of cases) assertRefused(text, RegExp(`^x.yaml:${message}`))
})

test('text that only looks deep is read', () => {
  assert.equal(parseObjects(`${NAMED}a: "${'['.repeat(300)}"\nb:\n${' '.repeat(300)}c: 1`, 'x.yaml').length, 1)
})

test('a list with more tokens than one object may have is read item by item', () => {
  const item = (name: string) => `- kind: A\n  metadata: {name: ${name}}${'\n'.repeat(160_000)}`
  const names = parseObjects(`items:\n${item('a')}${item('b')}`, 'x.yaml').map(({ object }) => object.metadata.name)
  assert.deepEqual(names, ['a', 'b'])
})

test('not every error of a text is kept', () => {
  const errorsIn = (text: string) => parseYaml(text).flatMap(({ errors }) => errors).length
  const texts = [`a: 1\n${']'.repeat(5000)}`, 'a:\n'.repeat(5000)]
  assert.deepEqual(texts.map(errorsIn), [1, 1])
})

test('parsing ends in a text that is full of errors, with the first of them', () => {
  const text = `a:\n  b: ["\\w${'\\q'.repeat(5000)}"]`
  assert.throws(() => parseYaml(text), { code: 'BAD_DQ_ESCAPE' })
  assertRefused(text, /^x.yaml:2:8: Invalid escape sequence \\w$/)
})

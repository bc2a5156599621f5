/** Long lists are read item by item, and texts beyond the limits are refused. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { UnreadableFile } from '../../ports/index.ts'
import { MIB, parseObjects } from './index.ts'
import { MAX_OBJECT_LENGTH, MAX_OBJECTS } from './limits.ts'
import { piecesOf } from './pieces.ts'

/** Five of them make a list longer than one object may be. */
const PADDING = ' '.repeat(MIB)
const NAMES = ['a', 'b', 'c', 'd', 'e']

const blockList = (indent: string, tail = 'kind: List\n') => {
  const item = (name: string) => `- kind: A\n  metadata:\n    name: ${name}\n  args:\n  - x #${PADDING}\n`
  return `apiVersion: v1\nitems:\n${NAMES.map(item)
    .join('')
    .replace(/^(?=.)/gm, indent)}${tail}`
}
const flowList = (
  item: (name: string) => string,
  head = '{"apiVersion": "v1", "items": [',
  tail = '], "kind": "List"}',
) => `${head}${NAMES.map(name => `\n${item(name)}${PADDING}`).join(',')}${tail}`
const jsonItem = (name: string) => JSON.stringify({ kind: 'A', metadata: { name }, args: ['"],}\\', { a: 1 }] })
const flowItem = (name: string) => `{ kind: "A", metadata: { name: "${name}", }, }`

function assertRefused(text: string, message: RegExp): void {
  assert.throws(() => parseObjects(text, 'x.yaml'), { constructor: UnreadableFile, message })
}

const lists: [name: string, text: () => string, place: string][] = [
  ['YAML', () => blockList(''), '25:11'],
  ['YAML with indented items', () => blockList('  '), '25:13'],
  ['YAML that ends with its items', () => blockList('', ''), '25:11'],
  ['YAML with the line ends of Windows', () => blockList('').replaceAll('\n', '\r\n'), '25:11'],
  ['YAML between other documents', () => `# first\n---\n${blockList('')}---\n# last\n`, '27:11'],
  ['JSON', () => flowList(jsonItem), '6:32'],
  ['JSON with its metadata first', () => flowList(jsonItem, ' {"metadata": {"a": 1}, "items" : ['), '6:32'],
  ['KYAML', () => flowList(flowItem, '--- { items: [', ',\n], kind: "List",\n}\n'), '6:32'],
]
for (const [name, text, place] of lists)
  test(`a long list in ${name} has all its objects, with their places`, () => {
    const written = parseObjects(text(), 'x.yaml')
    assert.deepEqual(
      written.map(({ object }) => object.metadata.name),
      NAMES,
    )
    const { line, column } = written[4]!.place('metadata.name')
    assert.equal(`${line}:${column}`, place)
  })

test('an error in a long list has its place', () => {
  assertRefused(blockList('').replace('name: c', 'name: c: d'), /^x.yaml:15:11: /)
  assertRefused(flowList(jsonItem).replace('"name":"c"', '"nam":"c"'), /^x.yaml:4:1: not a Kubernetes object/)
  assertRefused(flowList(jsonItem).replace('"name":"c"', '"name":"c" "d"'), /^x.yaml:4:\d+: /)
})

test('a long list that is cut off or followed by other text is refused', () => {
  assertRefused(flowList(jsonItem, undefined, ''), /^x.yaml:6:\d+: the text ends in the middle of the list/)
  assertRefused(flowList(jsonItem, undefined, ', {"kind": "A'), /the text ends in the middle of the list/)
  assertRefused(flowList(jsonItem, undefined, '], "kind"'), /^x.yaml:6:\d+: the text before or after the items/)
  assertRefused(blockList('', 'kind: [\n'), /^x.yaml:28:1: the text before or after the items/)
})

test('an object longer than the limit is refused, also in a list', () => {
  const limit = 'this object is longer than 4 MiB, which is the limit for one$'
  const object = 'kind: A\nmetadata: {name: a}\n'
  assert.equal(piecesOf(object.padEnd(MAX_OBJECT_LENGTH)).length, 1)
  assertRefused(`${object}---\n${object.padEnd(MAX_OBJECT_LENGTH - 3)}`, RegExp(`^x.yaml:3:1: ${limit}`))
  assertRefused(`items:\n- a\n- ${PADDING.repeat(4)}`, RegExp(`^x.yaml:3:1: ${limit}`))
  assertRefused(`items:\n- a\nkind: ${PADDING.repeat(4)}`, RegExp(`^x.yaml:1:1: ${limit}`))
  assertRefused(`{"spec": {"items": [1, 2]}, "a": "${PADDING.repeat(4)}"}`, RegExp(`^x.yaml:1:1: ${limit}`))
})

test('more objects than the limit are refused', () => {
  assert.equal(piecesOf('---\n'.repeat(MAX_OBJECTS)).length, MAX_OBJECTS)
  assertRefused('---\n'.repeat(MAX_OBJECTS + 1), /^x.yaml:500001:1: the file has more than 500,000 objects, which is/)
})

test('an item of a long list may not be nested too deeply either', () => {
  const item = `{"x": ${'['.repeat(100_000)}${']'.repeat(100_000)}}`
  assertRefused(
    flowList(() => item),
    /^x.yaml:2:\d+: lists and maps are nested more than 200 levels deep/,
  )
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Finding, formatReport, type Report, reportOf } from './report.ts'
import { judgeNodes } from './verdicts.ts'

const NOW = 1_000_000
const isFresh = ({ timeMs }: Finding) => timeMs === NOW

/** `count` speakers that reported these nodes `ageMs` ago. */
function reporting(count: number, nodes: readonly string[] = [], ageMs = 0): Report[] {
  return Array.from({ length: count }, () => new Map(nodes.map(node => [node, { timeMs: NOW - ageMs, request: '' }])))
}

const CASES: readonly [name: string, reports: Report[][], codes: Record<string, string>][] = [
  ['nobody reports', [reporting(3)], {}],
  ['two of three agree', [reporting(2, ['a']), reporting(1)], { a: 'nodeUnreachable' }],
  ['one of three', [reporting(1, ['a']), reporting(2)], { a: 'tooFewReports' }],
  ['one of two', [reporting(1, ['a']), reporting(1)], { a: 'tooFewReports' }],
  ['the only speaker', [reporting(1, ['a'])], { a: 'tooFewReports' }],
  ['exactly half', [reporting(3, ['a']), reporting(3)], { a: 'tooFewReports' }],
  [
    'both sides of a partition reach the API server',
    [reporting(2, ['a']), reporting(1, ['b', 'c'])],
    { a: 'nodeUnreachable', b: 'tooFewReports', c: 'tooFewReports' },
  ],
  ['two of six nodes', [reporting(4, ['a', 'b']), reporting(2)], { a: 'nodeUnreachable', b: 'nodeUnreachable' }],
  ['two of five nodes', [reporting(3, ['a', 'b']), reporting(2)], { a: 'tooManyNodes', b: 'tooManyNodes' }],
  ['old reports', [reporting(2, ['a'], 4000), reporting(1)], { a: 'staleReports' }],
  ['one report is old', [reporting(1, ['a']), reporting(1, ['a'], 4000), reporting(1)], { a: 'staleReports' }],
]

for (const [name, reports, codes] of CASES)
  test(`verdicts: ${name}`, () => {
    const verdicts = [...judgeNodes(reports.flat(), isFresh)]
    assert.deepEqual(Object.fromEntries(verdicts.map(([node, { code }]) => [node, code])), codes)
  })

test('a node whose reports wait for their confirmation counts towards the limit', () => {
  const report = new Map([
    ['earlier', { timeMs: NOW - 4000, request: '' }],
    ['later', { timeMs: NOW, request: '' }],
  ])
  assert.deepEqual(judgeNodes([report, report, report, ...reporting(2)], isFresh).get('later'), {
    code: 'tooManyNodes',
    message:
      '3 of 5 speakers get no heartbeat and no answer from node later, but 2 nodes are unreachable and the limit is 1',
  })
})

test('an invalid annotation reports nothing', () => {
  const read = (text: string) => [
    ...reportOf({ metadata: { name: 'speaker-a', annotations: { 'metallb.io/unreachable-nodes': text } } }),
  ]
  for (const text of ['', '{', 'null', '7', '"ab"', '{"b":"now"}']) assert.deepEqual(read(text), [], text)
  assert.deepEqual(read('{"b":7}'), [['b', { timeMs: 7, request: '' }]])
  assert.deepEqual(read('{"b":7,"_requests":null}'), [['b', { timeMs: 7, request: '' }]])
})

test('a report has the time of each node as a number, without which controllers skip the node', () => {
  const entries = Object.entries(JSON.parse(formatReport(new Map([['b', { timeMs: 7, request: 'r' }]]))!))
  assert.deepEqual(
    entries.filter(([, value]) => typeof value === 'number'),
    [['b', 7]],
  )
})

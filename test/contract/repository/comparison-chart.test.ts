/** The README's chart, and the summary in test/upstream/RESULTS.md, show figures from the tables of that page. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { readEvents } from '../../../tools/chart/events.ts'
import { CHART, drawChart } from '../../../tools/chart/svg.ts'
import { PAGE, readRow } from '../../../tools/chart/table.ts'
import { withSummary } from '../../../tools/chart/worse.ts'

function chartOf(cells: string): string {
  const page = `Measured on 1.2.3 with \`npm run test:upstream -- --cluster workers\`.
| A node hangs (\`hang\`) | all | ${cells} |`
  const row = readRow(page, { cluster: 'workers', event: 'hang', service: 'layer 2, Local' })
  return drawChart([{ title: 'A node hangs', setup: 'traffic policy Local', ...row }])
}

test('the chart is current', () => {
  const isCurrent = readFileSync(CHART, 'utf8') === drawChart(readEvents(readFileSync(PAGE, 'utf8')))
  assert.ok(isCurrent, `${CHART} is outdated: run node tools/generate/chart.ts`)
})

test('the summary of where ours is worse is current', () => {
  const page = readFileSync(PAGE, 'utf8')
  assert.ok(page === withSummary(page), `${PAGE} is outdated: run node tools/generate/chart.ts`)
})

test('the summary has a row for each event with a bold cell, with the harm that upstream does not do', () => {
  const tables = `
## Three nodes
| A node hangs | all | 5 s | 4 s, reset | 4 s |
| … after the repair | all | 1 s, reset | 1 s | **9 s, reset** |
| A node pauses | Local | 3 s, lost UDP flows: 2 | **1 s, reset, lost UDP flows: 9** | 1 s, stalled |
|  | Cluster | 3 s | **3 s, reset, lost affinities: 8** | 1 s |
| A node is cut off | all | 9 s, lost UDP flows: 7 | 9 s | **1 s, lost UDP flows: 7** |
`
  const summary = withSummary(`## Where ours is worse\n| old |\n${tables}`).replace(tables, '')
  assert.deepEqual(summary.trim().split('\n').slice(3), [
    '| A node hangs after the repair | not worse | has a longer outage |',
    '| A node pauses | resets connections, moves affinities | not worse |',
    '| A node is cut off | not worse | moves UDP flows, as upstream does |',
  ])
})

test('the bars of upstream and of ours with high availability are proportional to the seconds', () => {
  const chart = chartOf('10 s, reset, restarts: 1 | 20 s | **2.5 s, reset, stalled**')
  const lengths = [...chart.matchAll(/class="bar-\w+"[^>]* width="(.*?)"/g)].map(([, width]) => Number(width))
  assert.deepEqual(
    lengths.map(length => length / lengths[0]!),
    [1, 0.25],
  )
})

test('each bar has its number, and says if ours is worse, even with a shorter bar', () => {
  const labelsOf = (cells: string) => chartOf(cells).match(/(?<=>)[\d.]+ s[^<]*/g)
  assert.deepEqual(labelsOf('2 s | 0 s | **0.4 s, reset**'), ['2 s', '0.4 s, but open connections break'])
  assert.deepEqual(labelsOf('2 s, reset | 0.4 s, reset | **9 s**'), ['2 s', '9 s, worse'])
})

test('a table that cannot be read is an error', () => {
  assert.throws(() => chartOf('1 s | 2 s'), /must have the seconds/)
  assert.throws(() => chartOf('1 s | ? | 3 s'), /must have the seconds/)
  assert.throws(() => readEvents('# Performance'), /has no row/)
})

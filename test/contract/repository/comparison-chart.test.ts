/** The README's chart shows figures from the tables of test/upstream/RESULTS.md. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { readEvents } from '../../../tools/chart/events.ts'
import { CHART, drawChart } from '../../../tools/chart/svg.ts'
import { PAGE, readRow } from '../../../tools/chart/table.ts'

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

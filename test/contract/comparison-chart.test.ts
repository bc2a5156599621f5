/** The README's chart shows the table of docs/performance.md. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { CHART, drawChart } from '../../tools/chart/svg.ts'
import { PAGE, readTable } from '../../tools/chart/table.ts'

const chartOf = (cell: string) =>
  drawChart(
    readTable(`## Beside upstream in one cluster
| cluster | event | layer 2, Local |
| --- | --- | --- |
| workers | hang | ${cell} |`),
  )

test('the chart is current', () => {
  const isCurrent = readFileSync(CHART, 'utf8') === drawChart(readTable(readFileSync(PAGE, 'utf8')))
  assert.ok(isCurrent, `${CHART} is outdated: run node tools/generate-chart.ts`)
})

test('bars are proportional to the seconds', () => {
  const row = chartOf('10 R (restarts: 1) / **20 R H** / 0.5').split('>hang<')[1]!
  const lengths = [...row.matchAll(/class="bar\d"[^>]* width="(.*?)"/g)].map(([, width]) => Number(width))
  assert.deepEqual(
    lengths.map(length => length / lengths[0]!),
    [1, 2, 0.05],
  )
})

test('the chart says where ours is worse, even with a shorter bar, and what was not measured', () => {
  assert.match(chartOf('2 / **0.4 R** / 0.5'), />worse</)
  assert.doesNotMatch(chartOf('2 / 0.4 / 0.5'), />worse</)
  assert.match(chartOf('not measured'), />not measured</)
})

test('a table that cannot be read is an error', () => {
  assert.throws(() => chartOf('1 / 2'), /the cell "1 \/ 2" must have/)
  assert.throws(() => chartOf('1 / ? / 3'), /must have the seconds/)
  assert.throws(() => readTable('# Performance'), /has no table/)
})

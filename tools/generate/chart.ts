// Draws the README's chart from the tables in test/upstream/RESULTS.md. With --check it writes nothing
// and fails if the chart differs.
import { readFileSync, writeFileSync } from 'node:fs'
import { readEvents } from '../chart/events.ts'
import { CHART, drawChart } from '../chart/svg.ts'
import { PAGE } from '../chart/table.ts'

const chart = drawChart(readEvents(readFileSync(PAGE, 'utf8')))
if (!process.argv.includes('--check')) writeFileSync(CHART, chart)
else if (readFileSync(CHART, 'utf8') !== chart) {
  console.error(`${CHART} differs from ${PAGE}: run npm run generate -- chart`)
  process.exitCode = 1
}

// Draws the README's chart from the tables in test/upstream/RESULTS.md, and sums up at the top of that page where ours
// is worse. With --check it writes nothing and fails if either differs.
import { readFileSync, writeFileSync } from 'node:fs'
import { readEvents } from '../chart/events.ts'
import { CHART, drawChart } from '../chart/svg.ts'
import { PAGE } from '../chart/table.ts'
import { withSummary } from '../chart/worse.ts'

const page = readFileSync(PAGE, 'utf8')
const files = { [CHART]: drawChart(readEvents(page)), [PAGE]: withSummary(page) }
for (const [file, text] of Object.entries(files)) {
  if (!process.argv.includes('--check')) writeFileSync(file, text)
  else if (readFileSync(file, 'utf8') !== text) {
    console.error(`${file} differs from the measured tables: run npm run generate -- chart`)
    process.exitCode = 1
  }
}

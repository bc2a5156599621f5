/** Draws the README's chart from the comparison with upstream in docs/performance.md. */
import { readFileSync, writeFileSync } from 'node:fs'
import { CHART, drawChart } from './chart/svg.ts'
import { PAGE, readTable } from './chart/table.ts'

writeFileSync(CHART, drawChart(readTable(readFileSync(PAGE, 'utf8'))))

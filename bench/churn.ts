// Measures what the ordinary changes of a large cluster cost speaker and controller, ours and upstream's, on a real API
// server. Needs root. bench/README.md has the options.
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { needsUpstream } from '../test/framework/upstream-files.ts'
import { installPrograms, runInNetwork } from './churn/launch.ts'
import type { Measurement } from './churn/measure.ts'
import { type Implementation, parseOptions, resultsOf } from './churn/options.ts'
import { report } from './churn/report.ts'
import { rowsOf } from './churn/rows.ts'

const args = process.argv.slice(2)
const options = parseOptions(args)
const rows = rowsOf(options)
const { skip } = needsUpstream()
if (skip && options.implementations.includes('upstream')) {
  console.error(`metallb: ${skip}, or add --only=ours`)
  process.exit(2)
}
for (const implementation of options.implementations) {
  installPrograms(implementation)
  await runInNetwork(options.name, ['bench/churn/run.ts', implementation, ...args], resultsOf(options, implementation))
}
console.log(`\n${report(rows, lastResults('upstream'), lastResults('ours'))}`)

/** With --only, those of the other implementation are from an earlier run. */
function lastResults(implementation: Implementation): Measurement[] {
  const file = join(resultsOf(options, implementation), 'rows.json')
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : []
}

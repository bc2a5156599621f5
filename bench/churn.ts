// Measures what the ordinary changes of a large cluster cost speaker and controller, ours and upstream's, on a real API
// server. Needs root. docs/performance.md has the options.
import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { buildNetwork, inside, labDirectory, planLab, tearDown } from '../src/lab/index.ts'
import { ROOT } from '../src/lab/programs.ts'
import { PATH } from '../test/programs.ts'
import { REAL_NODES, UPSTREAM_VERSION } from './churn/cluster.ts'
import type { Measurement } from './churn/measure.ts'
import { type Implementation, parseOptions, resultsOf } from './churn/options.ts'
import { report } from './churn/report.ts'
import { rowsOf } from './churn/rows.ts'

const PREPARATION = {
  ours: 'node tools/build.ts --if-stale',
  upstream: `install_upstream ${UPSTREAM_VERSION}`,
}

const args = process.argv.slice(2)
const options = parseOptions(args)
const rows = rowsOf(options)
process.on('SIGINT', () => {}) // it ends the run, and this process removes the network
for (const implementation of options.implementations) await run(implementation)
console.log(`\n${report(rows, lastResults('upstream'), lastResults('ours'))}`)

async function run(implementation: Implementation): Promise<void> {
  const script = `source tools/setup.sh; install_kubernetes; (install_etcd); ${PREPARATION[implementation]}`
  execFileSync('bash', ['-ec', script], { cwd: ROOT, stdio: 'inherit' })
  const plan = planLab(options.name, REAL_NODES)
  await tearDown(plan.name)
  try {
    mkdirSync(labDirectory(plan.name), { mode: 0o700 })
    await buildNetwork(plan)
    const [program = '', ...rest] = [...inside(plan.control), process.execPath, join(ROOT, 'bench/churn/run.ts')]
    const { status } = spawnSync(program, [...rest, implementation, ...args], { stdio: 'inherit', env: { PATH } })
    if (status !== 0) throw new Error(`the run failed; its logs are in ${resultsOf(options, implementation)}`)
  } finally {
    await tearDown(plan.name)
  }
}

/** With --only, those of the other implementation are from an earlier run. */
function lastResults(implementation: Implementation): Measurement[] {
  const file = join(resultsOf(options, implementation), 'rows.json')
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : []
}

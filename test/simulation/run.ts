/** Simulates clusters under random faults, and checks each history against test/framework/guarantees/bounds.md. */
import { randomInt } from 'node:crypto'
import { parseArgs } from 'node:util'
import { boundMs } from '../framework/guarantees/bounds.ts'
import { check, type Result } from '../framework/guarantees/index.ts'
import { clock, report, timeline } from '../framework/guarantees/report.ts'
import { selectCombinations } from './handovers/combinations.ts'
import { problemsOf } from './handovers/judge.ts'
import { play } from './handovers/play.ts'
import { PAIRS } from './pairs.ts'
import type { Scenario } from './scenario.ts'
import { FIXED_SEEDS, optionsOf, scenarioOf } from './seeds.ts'
import { shrink } from './shrink.ts'
import { simulate } from './simulate.ts'

const USAGE = `usage: npm run simulate -- --seed N [--timeline]               one seed; a failure is shrunk
       npm run simulate -- [--seed N] --minutes M | --runs R   consecutive seeds, by default from a random one
       npm run simulate -- --ci | --release                    the fixed seeds of CI, or of a release
       npm run simulate -- --pairs                             each lasting fault with each short one
       npm run simulate -- --pair NAME [--timeline]            one of those
       npm run simulate -- --handovers sample | all            each hand-over with each second fault, at each offset
       npm run simulate -- --handovers PREFIX [--timeline]     those whose name begins so, such as flap/killed-agent`

type Run = Result & { readonly seed: number; readonly ms: number }

const values = readArguments()
const first = Number(values.seed ?? randomInt(1e9))
if (values.pairs) await runPairs()
else if (values.handovers !== undefined) await runHandovers(values.handovers, values.timeline)
else if (values.ci || values.release) await runMany(FIXED_SEEDS[values.ci ? 'ci' : 'release'])
else if (values.minutes !== undefined || values.runs !== undefined) await runMany(consecutiveSeeds())
else {
  const scenario = values.pair === undefined ? scenarioOf(first) : PAIRS.get(values.pair)!
  await (values.timeline ? printTimeline(scenario) : runOne(scenario))
}

function readArguments() {
  const text = { type: 'string' } as const
  const flag = { type: 'boolean' } as const
  try {
    const { values } = parseArgs({
      options: {
        seed: text,
        minutes: text,
        runs: text,
        pair: text,
        handovers: text,
        timeline: flag,
        ci: flag,
        release: flag,
        pairs: flag,
      },
    })
    if ((values.ci || values.release || values.pairs) && Object.keys(values).length > 1)
      throw new Error('--ci, --release and --pairs take no other flag')
    if (values.pair !== undefined && !PAIRS.has(values.pair))
      throw new Error('--pair must be a name from pairs.ts, such as cannot-send/pause/3/defaults')
    if (values.handovers !== undefined && selectCombinations(values.handovers).length === 0)
      throw new Error('--handovers must be sample, all, or the beginning of a name from handovers/combinations.ts')
    if (!/^\d{1,10}$/.test(values.seed ?? '0')) throw new Error('--seed must be a number of up to ten digits')
    for (const name of ['minutes', 'runs'] as const)
      if (!(Number(values[name] ?? 1) > 0)) throw new Error(`--${name} must be a number above 0`)
    return values
  } catch (error) {
    console.error(`metallb: ${(error as Error).message}\n${USAGE}`)
    process.exit(2)
  }
}

/** The whole history, with the daemons' logs. */
async function printTimeline(scenario: Scenario): Promise<void> {
  const logs: string[] = []
  const { events } = await simulate(scenario, (atMs, line) => logs.push(`${clock(atMs)} ${line}`))
  const timeOf = (line: string) => line.slice(0, line.indexOf(' '))
  console.log([...timeline(events), ...logs].sort((a, b) => timeOf(a).localeCompare(timeOf(b))).join('\n'))
}

async function runOne(scenario: Scenario): Promise<void> {
  let history = await simulate(scenario)
  const [violation] = check(history).violations
  if (violation !== undefined) {
    const smaller = await shrink(scenario, async candidate =>
      check(await simulate(candidate)).violations.some(({ guarantee }) => guarantee === violation.guarantee),
    )
    console.log(`shrunk from ${scenario.schedule.length} faults to ${smaller.schedule.length}`)
    history = await simulate(smaller)
    process.exitCode = 1
  }
  console.log(report(history, check(history)))
}

async function runPairs(): Promise<void> {
  const failed: Scenario[] = []
  for (const [name, scenario] of PAIRS) {
    const [violation] = check(await simulate(scenario)).violations
    if (violation === undefined) continue
    console.log(`✖ ${name}: ${violation.guarantee}: ${violation.problem}`)
    failed.push(scenario)
  }
  console.log(`${PAIRS.size} pairs, ${failed.length} failed`)
  if (failed[0] !== undefined) await runOne(failed[0])
}

async function runHandovers(selection: string, showsTimeline = false): Promise<void> {
  const combinations = selectCombinations(selection)
  let failed = 0
  for (const combination of combinations) {
    const problems = problemsOf(combination, await play(combination, showsTimeline ? console.log : undefined))
    if (problems.length === 0) continue
    console.log(`✖ ${combination.name}: ${problems.join('; ')}`)
    failed++
  }
  console.log(`${combinations.length} combinations, ${failed} failed`)
  if (failed > 0) process.exitCode = 1
}

function* consecutiveSeeds(): Iterable<number> {
  const endMs = performance.now() + 60_000 * Number(values.minutes ?? Infinity)
  for (let i = 0; i < Number(values.runs ?? Infinity) && performance.now() < endMs; i++) yield first + i
}

async function runMany(seeds: Iterable<number>): Promise<void> {
  const runs: Run[] = []
  let seed = first
  process.on('uncaughtExceptionMonitor', () => console.error(`✖ seed ${seed} threw an error`))
  for (seed of seeds) {
    const history = await simulate(scenarioOf(seed))
    const result = check(history)
    runs.push({ ...result, seed, ms: history.events.at(-1)!.at })
    const [violation] = result.violations
    if (violation !== undefined) console.log(`✖ seed ${seed}: ${violation.guarantee}: ${violation.problem}`)
  }
  printSummary(runs)
  if (runs.length < Number(values.runs ?? 0)) {
    console.log(`✖ only ${runs.length} of ${values.runs} seeds ran within ${values.minutes} minutes`)
    process.exitCode = 1
  }
  const failed = runs.find(({ violations }) => violations.length > 0)
  if (failed !== undefined) await runOne(scenarioOf(failed.seed))
}

function printSummary(runs: readonly Run[]): void {
  const totalMs = runs.reduce((sum, { ms }) => sum + ms, 0)
  for (const [i, { guarantee }] of runs[0]!.coverage.entries()) {
    const appliedMs = runs.reduce((sum, { coverage, ms }) => sum + coverage[i]!.share * ms, 0)
    console.log(`${guarantee.padEnd(18)} applied ${Math.round((100 * appliedMs) / totalMs)} % of the time`)
  }
  const bounds = runs.flatMap(({ outageBoundsMs }) => outageBoundsMs)
  console.log(
    `short bounds applied to ${bounds.filter(ms => ms < boundMs('served')).length} of ${bounds.length} outages`,
  )
  const seedsWith = (options: string) => runs.filter(({ seed }) => optionsOf(seed) === options).length
  console.log(
    `${seedsWith('defaults')} seeds had the defaults, ${seedsWith('high availability')} the set for high availability`,
  )
  const { user, system } = process.cpuUsage()
  const speed = Math.round((1000 * totalMs) / (user + system))
  const failed = runs.filter(({ violations }) => violations.length > 0).length
  console.log(`${runs.length} seeds from ${runs[0]!.seed}, ${failed} failed`)
  console.log(`${(totalMs / 3_600_000).toFixed(1)} simulated hours, ${speed} times the CPU time`)
}

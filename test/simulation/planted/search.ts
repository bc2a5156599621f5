/** A worker thread that loads the product with a planted fault, and posts the first scenario of CI that finds it. */
import { registerHooks } from 'node:module'
import { parentPort, workerData } from 'node:worker_threads'
import { check } from '../../framework/guarantees/index.ts'
import type { Scenario } from '../scenario.ts'
import { type PlantedFault, plantedSource, urlOf } from './faults.ts'

export interface Finding {
  /** Absent if a hand-over has found it. */
  readonly scenario?: Scenario
  readonly problem: string
}

const fault: PlantedFault = workerData
const source = plantedSource(fault)
registerHooks({
  load: (url, context, next) => (url === urlOf(fault).href ? { ...next(url, context), source } : next(url, context)),
})
// A static import would load the product before the hook is there.
const { FIXED_SEEDS, scenarioOf } = await import('../seeds.ts')
const { PAIRS } = await import('../pairs.ts')
const { selectCombinations } = await import('../handovers/combinations.ts')
const { problemsOf } = await import('../handovers/judge.ts')
const { play } = await import('../handovers/play.ts')
const { simulate } = await import('../simulate.ts')

parentPort!.postMessage(await search())

async function search(): Promise<Finding | undefined> {
  const handovers = selectCombinations('sample').filter(({ name }) => name.startsWith(`${fault.handovers}/`))
  for (const handover of handovers) {
    const [problem] = problemsOf(handover, await play(handover))
    if (problem !== undefined) return { problem: `--handovers ${handover.name}: ${problem}` }
  }
  const scenarios = [...FIXED_SEEDS.ci.map(scenarioOf), ...PAIRS.values()]
    .filter(({ schedule }) => schedule.some(({ kind }) => fault.during.includes(kind)))
    .filter(({ setup }) => fault.option === undefined || setup[fault.option])
    .sort((a, b) => a.schedule.length - b.schedule.length)
  for (const scenario of scenarios) {
    const violation = check(await simulate(scenario)).violations.find(({ guarantee }) => guarantee === fault.breaks)
    if (violation !== undefined) return { scenario, problem: violation.problem }
  }
  return undefined
}

/** Scenarios of a simulation: generates them from a seed, prints and runs them. */
import { FakeRandom } from '../fake-random.ts'
import { TOLERATED } from './actual-state.ts'
import { LEARNED_MS } from './bounds.ts'
import { Cluster } from './cluster.ts'
import type { Conditions } from './links.ts'
import { perform, type Step } from './step.ts'
import { StepWriter } from './step-writer.ts'

export interface Scenario {
  readonly seed: number
  readonly speakers: number
  readonly conditions: Partial<Conditions>
  readonly steps: readonly Step[]
}

export interface Outcome {
  readonly violations: readonly string[]
  /** The longest time without an owner, and with several, counted from the event that caused it. */
  readonly longest: { readonly unanswered: number; readonly several: number }
  readonly lastedMs: number
  readonly packets: number
}

/** Runs a scenario. The same scenario always has the same outcome. */
export async function play({ seed, speakers, conditions, steps }: Scenario): Promise<Outcome> {
  const cluster = new Cluster({ seed, speakers, learnedMs: LEARNED_MS.troubles })
  cluster.conditions = conditions
  await cluster.boot()
  await cluster.calm()
  cluster.invariants.longest.unanswered = 0
  for (const step of steps) {
    await perform(cluster, step)
    if (cluster.invariants.violations.length > 0) break
  }
  const { violations, longest } = cluster.invariants
  return { violations, longest, lastedMs: cluster.now, packets: cluster.network.sent }
}

/** Generates a scenario of a few faults and repairs, which may overlap. */
export function scenarioOf(seed: number, speakers?: number): Scenario {
  const random = new FakeRandom(seed)
  const count = speakers ?? 4 + Math.floor(random.next() * 8)
  const conditions = {
    loss: TOLERATED.loss * random.next(),
    delayMs: 0.1 + random.next() * 3,
    jitterMs: random.next() * 10,
    reorder: 0.05 * random.next(),
    duplicate: 0.02 * random.next(),
  }
  const writer = new StepWriter(random, count)
  for (let round = 0; round < 3; round++) {
    writer.calm()
    writer.trouble()
    writer.healthTrouble()
    if (random.next() < 0.4) writer.trouble(random.next() * 800)
    writer.steps.push({ do: 'settle' })
    writer.mend()
    writer.steps.push({ do: 'settle' }, { do: 'expectClientsServed' })
    writer.mendHealth()
  }
  return { seed, speakers: count, conditions, steps: writer.steps }
}

/**
 * The same scenario with a pause whenever the cluster has converged, so that faults and repairs meet heartbeats in the
 * ring.
 */
export function withPauses(scenario: Scenario): Scenario {
  const pause: Step = { do: 'run', ms: 7000 }
  return {
    ...scenario,
    steps: [pause, ...scenario.steps.flatMap<Step>(step => (step.do === 'settle' ? [step, pause, step] : step))],
  }
}

/** The scenario as text, with one line for each step. */
export function textOf({ seed, speakers, conditions, steps }: Scenario): string {
  const settings = Object.entries(conditions).map(([name, value]) => `${name} ${Number(value.toFixed(4))}`)
  const lines = steps.map(({ do: what, ...rest }) => `  ${what} ${Object.values(rest).join(' ')}`)
  return [`seed ${seed}, ${speakers} speakers, ${settings.join(', ')}`, ...lines].join('\n')
}

/** Makes a failing scenario smaller. */
import type { Scenario } from './scenario.ts'
import { DEFAULT_OPTIONS, type Setup } from './setup.ts'

const DEFAULTS: Partial<Setup> = { conditions: {}, closedPorts: [], apiNode: undefined, ...DEFAULT_OPTIONS }

/** Drops faults, first many at a time, and then options, as long as the scenario still fails. */
export async function shrink(scenario: Scenario, fails: (scenario: Scenario) => Promise<boolean>): Promise<Scenario> {
  let { setup, schedule } = scenario
  for (let size = Math.ceil(schedule.length / 2); size >= 1; size = Math.floor(size / 2))
    for (let end = schedule.length; end > 0; end -= size) {
      const fewer = schedule.filter((_, i) => i < end - size || i >= end)
      if (await fails({ setup, schedule: fewer })) schedule = fewer
    }
  for (const [name, value] of Object.entries(DEFAULTS)) {
    const plainer = { ...setup, [name]: value }
    const isSet = JSON.stringify(setup[name as keyof Setup] ?? value) !== JSON.stringify(value)
    if (isSet && (await fails({ setup: plainer, schedule }))) setup = plainer
  }
  return { ...scenario, setup, schedule }
}

import { OVERLOAD_KINDS } from '../framework/faults/kinds.ts'
import { Dice, type ScheduledFault } from '../framework/faults/scenario.ts'
import { lastChangeMs, type Scenario } from './scenario.ts'

const OVERLOAD_STREAM = 0x27d4eb2f
/** Each kind is in this share of the scenarios. */
const SHARE = 0.25

/** Slows speakers down or lets API requests fail, during the faults and the recovery. The rest stays as it is. */
export function withOverload({ setup, schedule }: Scenario): Scenario {
  const dice = new Dice(setup.seed ^ OVERLOAD_STREAM)
  const slowNodes = dice.chance(0.5) ? setup.nodes : [dice.pick(setup.nodes)]
  const overload = dice.some(OVERLOAD_KINDS, SHARE).map(
    (kind, i): ScheduledFault => ({
      id: schedule.length + 1 + i,
      kind,
      on: kind === 'speaker-slow' ? slowNodes : [],
      beginMs: 0,
      endMs: lastChangeMs(schedule) + dice.milliseconds(1, 10),
    }),
  )
  return { setup, schedule: [...schedule, ...overload] }
}

/** What each seed stands for, and which seeds CI and a release run. */
import { INCIDENTS, oneIncident } from './incidents.ts'
import { withLostDirections } from './one-way.ts'
import { withOverload } from './overload.ts'
import { overlappingFaults, type Scenario } from './scenario.ts'
import { DEFAULT_OPTIONS, HIGH_AVAILABILITY } from './setup.ts'

const OPTIONS = { defaults: DEFAULT_OPTIONS, 'high availability': HIGH_AVAILABILITY, random: undefined }

/** Seeds take these turns, beginning with seed 1. Half of them have the options that most users have. */
const TURNS = [
  { faults: 'one incident', options: ['defaults'] },
  { faults: 'overlapping', options: ['random'] },
  { faults: 'one incident', options: ['high availability'] },
  { faults: 'overlapping', options: ['random'] },
  { faults: 'overlapping', options: ['defaults', 'high availability'] },
  { faults: 'overlapping', options: ['random'] },
] as const

/** In so many seeds, each incident happens once with the defaults, and once with high availability. */
const SEEDS_PER_PASS = TURNS.length * INCIDENTS.length

/** Each of these once found a fault. When a search with fresh seeds finds another, add its seed. */
const FOUND_FAULTS = [514, 622, 1546, 261_922_249, 400_844_111, 400_844_514, 969_540_204, 969_540_212]

const pass = (index: number) => Array.from({ length: SEEDS_PER_PASS }, (_, i) => index * SEEDS_PER_PASS + i + 1)

/** Incidents are long in the first pass, and short in the second. */
export const FIXED_SEEDS = { ci: pass(0), release: [...pass(1), ...FOUND_FAULTS] }

const turnOf = (seed: number) => TURNS.at((seed - 1) % TURNS.length)!
const roundOf = (seed: number) => Math.floor(Math.max(0, seed - 1) / TURNS.length)

export function optionsOf(seed: number): keyof typeof OPTIONS {
  const { options } = turnOf(seed)
  return options[roundOf(seed) % options.length]!
}

export function scenarioOf(seed: number): Scenario {
  const options = OPTIONS[optionsOf(seed)]
  if (turnOf(seed).faults === 'overlapping') return withOverload(withLostDirections(overlappingFaults(seed, options)))
  const round = roundOf(seed)
  const isEvenPass = Math.floor(round / INCIDENTS.length) % 2 === 0
  return oneIncident(seed, INCIDENTS[round % INCIDENTS.length]!, options, isEvenPass)
}

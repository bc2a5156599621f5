/**
 * Runs many scenarios (`node src/testing/cluster/campaign.ts --runs 1000 --from 1`) or repeats one (`--seed 7`). Prints
 * scenarios that violate an invariant, and exits with 1 if there are any. `--speakers 100` sets the size of the
 * clusters. `--pauses` lets the heartbeats return to the ring before each fault.
 */
import { parseArgs } from 'node:util'
import { play, scenarioOf, textOf, withPauses } from './scenario.ts'

const { values } = parseArgs({
  options: {
    seed: { type: 'string' },
    from: { type: 'string', default: '1' },
    runs: { type: 'string', default: '100' },
    pauses: { type: 'boolean' },
    speakers: { type: 'string' },
  },
})
const first = Number(values.seed ?? values.from)
const runs = values.seed === undefined ? Number(values.runs) : 1
const speakers = values.speakers === undefined ? undefined : Number(values.speakers)

let failed = 0
const longest = { unanswered: 0, several: 0 }
for (let seed = first; seed < first + runs; seed++) {
  const scenario = values.pauses ? withPauses(scenarioOf(seed, speakers)) : scenarioOf(seed, speakers)
  const outcome = await play(scenario)
  longest.unanswered = Math.max(longest.unanswered, outcome.longest.unanswered)
  longest.several = Math.max(longest.several, outcome.longest.several)
  if (outcome.violations.length === 0 && values.seed === undefined) continue
  if (outcome.violations.length > 0) failed++
  console.log(`${textOf(scenario)}\n${outcome.violations.map(text => `✖ ${text}`).join('\n')}\n`)
}
const times =
  `longest time without an owner ${Math.round(longest.unanswered)} ms, ` +
  `with several owners ${Math.round(longest.several)} ms`
console.log(`${runs} scenarios, ${failed} failed; ${times}`)
process.exitCode = failed > 0 ? 1 : 0

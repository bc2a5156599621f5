/** Whether every process uses the newest configuration. */
import { formatProblem } from '../../core/config/index.ts'
import { type Check, checksOf } from './check.ts'
import type { Facts } from './facts.ts'

const { pass, warn, fail, unknown } = checksOf('configuration')

const FIX = 'metallbctl validate --live shows what is wrong, and where'

export function checkConfiguration(facts: Facts): Check[] {
  const refused = [...invalid(facts), ...refusals(facts)]
  const found = refused.length > 0 ? refused : pending(facts)
  if (found.length === 0 && facts.cluster.unread?.includes('ipaddresspools'))
    return [unknown('configuration', 'you may not read the configuration')]
  return found.length > 0 ? found : [pass('configuration', 'the newest configuration is valid')]
}

function invalid({ explanation }: Facts): Check[] {
  if (explanation.kind !== 'invalid configuration') return []
  const [first, ...others] = explanation.problems.map(formatProblem)
  const summary = `the configuration is not valid, so the last valid one stays in force: ${first}`
  return [fail('valid', { summary, ...(others.length > 0 && { evidence: others }), fix: FIX })]
}

/** Processes with the same complaint are one check. */
function refusals({ explanation: { stale }, answers: { views } }: Facts): Check[] {
  const complaints = new Map<string, string[]>()
  const add = (process: string, refused: string) =>
    void complaints.set(refused, [...(complaints.get(refused) ?? []), process])
  for (const { node, configuration } of views) if (configuration.refused) add(`speaker-${node}`, configuration.refused)
  for (const { process, refused } of stale) add(process, refused)
  return [...complaints].map(([refused, processes]) => {
    const summary = `${processes.join(', ')}: the newest configuration is refused, and an older one in force: ${refused}`
    return fail('in-force', { summary, fix: FIX })
  })
}

function pending({ answers: { views } }: Facts): Check[] {
  return views.flatMap(({ node, configuration: { differs } }) =>
    differs.length === 0
      ? []
      : warn('in-force', {
          node,
          summary: `the speaker on ${node} does not use the newest configuration yet`,
          evidence: differs,
        }),
  )
}

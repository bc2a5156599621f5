/** Whether the configuration is valid, and every process uses the newest one. */
import { lintConfig, parseConfig } from '../../api/index.ts'
import { formatProblem } from '../../core/config/index.ts'
import { groupBy } from '../../core/sets.ts'
import type { ConfigStatus } from '../../speaker-api/index.ts'
import type { Cluster } from '../explain/index.ts'
import { type Finding, fail, orElse, pass, unknown, warn } from './check.ts'
import type { PhaseChecks, ServiceSubject } from './facts.ts'

const VALIDATE = 'metallbctl validate --live shows what is wrong, and where'
const CORRECT = 'correct the objects above'

export const configurationChecks: PhaseChecks = {
  service(subject) {
    const refused = [...checkValid(subject), ...checkRefusals(subject)]
    if (refused.length > 0) return refused
    return orElse(
      checkPending(subject),
      subject.cluster.unread?.includes('ipaddresspools')
        ? unknown('configuration', 'you may not read the configuration')
        : pass('configuration', 'the newest configuration is valid'),
    )
  },

  node({ state }) {
    if (state === undefined || state instanceof Error) return []
    const { refused, differs } = state.configuration
    if (refused !== undefined)
      return fail('in-force', `it refuses the newest configuration: ${refused}`, { fix: 'metallbctl diagnose config' })
    return differs.length > 0
      ? warn('in-force', 'it does not use the newest configuration yet', { evidence: differs })
      : pass('in-force', 'it uses the newest configuration')
  },

  config({ cluster, speakers }) {
    const parsed = parseConfig(cluster.snapshot)
    const errors = 'problems' in parsed ? parsed.problems : []
    return [
      ...errors.map(problem => fail('valid', formatProblem(problem), { fix: problem.hint })),
      ...lintConfig(cluster.snapshot).map(problem => warn('probably-meant', formatProblem(problem))),
      ...speakers.map(({ node, status }) => checkProcess(`speaker-${node}`, status)),
      ...checkStates(cluster, new Set(speakers.map(({ node }) => `speaker-${node}`))),
    ]
  },
}

function checkValid({ explanation }: ServiceSubject): Finding[] {
  if (explanation.kind !== 'invalid configuration') return []
  const [first, ...evidence] = explanation.problems.map(formatProblem)
  const summary = `the configuration is not valid, so the last valid one stays in force: ${first}`
  return [fail('valid', summary, { evidence, fix: VALIDATE })]
}

/** Processes with the same complaint are one check. */
function checkRefusals({ explanation: { stale }, answers: { views } }: ServiceSubject): Finding[] {
  const speakers = views.flatMap(({ node, configuration: { refused } }) =>
    refused ? { process: `speaker-${node}`, refused } : [],
  )
  return [...groupBy([...speakers, ...stale], ({ refused }) => refused)].map(([refused, group]) => {
    const who = group.map(({ process }) => process).join(', ')
    const summary = `${who}: the newest configuration is refused, and an older one in force: ${refused}`
    return fail('in-force', summary, { fix: VALIDATE })
  })
}

function checkPending({ answers: { views } }: ServiceSubject): Finding[] {
  return views.flatMap(({ node, configuration: { differs: evidence } }) =>
    evidence.length === 0
      ? []
      : warn('in-force', `the speaker on ${node} does not use the newest configuration yet`, { node, evidence }),
  )
}

function checkProcess(process: string, status: ConfigStatus | Error): Finding {
  if (status instanceof Error) return unknown('in-force', `${process} cannot be asked: ${status.message}`)
  const { since, refused, differs } = status
  if (refused !== undefined)
    return fail('in-force', `${process} refuses the newest one: ${refused}`, {
      evidence: [`in force is ${since === undefined ? 'none' : `that of ${since}`}`, ...differs],
      fix: CORRECT,
    })
  if (differs.length > 0) return warn('in-force', `${process} does not use the newest one yet`, { evidence: differs })
  if (since === undefined) return warn('in-force', `${process} has no configuration yet`)
  return pass('in-force', `${process} uses the newest one, since ${since}`)
}

/** Of processes that were not asked, as the controller. */
function checkStates({ configurationStates = [] }: Cluster, asked: ReadonlySet<string>): Finding[] {
  return configurationStates
    .filter(({ metadata }) => !asked.has(metadata.name))
    .map(({ metadata: { name }, status: { result = 'Valid', errorSummary } = {} }) =>
      result === 'Valid'
        ? pass('in-force', `${name} uses the newest one, as its ConfigurationState says`)
        : fail('in-force', `${name} refuses the newest one: ${errorSummary}`, { fix: CORRECT }),
    )
}

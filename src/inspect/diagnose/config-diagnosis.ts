/** `metallbctl diagnose config`: what is wrong with the configuration, and which process uses an older one. */

import { lintConfig, parseConfig } from '../../api/index.ts'
import { formatProblem } from '../../core/config/index.ts'
import type { ConfigStatus } from '../../speaker-api/index.ts'
import type { Cluster } from '../explain/index.ts'
import { type Check, checksOf } from './check.ts'
import { type Diagnosis, diagnosisOf } from './diagnose.ts'

const { pass, warn, fail, unknown } = checksOf('configuration')

export interface ConfigSubject {
  readonly cluster: Cluster
  readonly speakers: readonly { readonly node: string; readonly status: ConfigStatus | Error }[]
}

export function diagnoseConfig({ cluster, speakers }: ConfigSubject): Diagnosis {
  const parsed = parseConfig(cluster.snapshot)
  const errors = 'problems' in parsed ? parsed.problems : []
  const checks: Check[] = [
    ...errors.map(problem =>
      fail('valid', { summary: formatProblem(problem), ...(problem.hint && { fix: problem.hint }) }),
    ),
    ...lintConfig(cluster.snapshot).map(problem => warn('probably-meant', formatProblem(problem))),
    ...speakers.map(({ node, status }) => checkProcess(`speaker-${node}`, status)),
    ...checkStates(cluster, new Set(speakers.map(({ node }) => `speaker-${node}`))),
  ]
  return diagnosisOf('Configuration', checks, cluster.unread)
}

function checkProcess(process: string, status: ConfigStatus | Error): Check {
  if (status instanceof Error) return unknown('in-force', `${process} cannot be asked: ${status.message}`)
  const { since, refused, differs } = status
  const from = since === undefined ? 'none' : `that of ${since}`
  if (refused !== undefined)
    return fail('in-force', {
      summary: `${process} refuses the newest one: ${refused}`,
      evidence: [`in force is ${from}`, ...differs],
      fix: 'correct the objects above',
    })
  if (differs.length > 0)
    return warn('in-force', { summary: `${process} does not use the newest one yet`, evidence: differs })
  return pass('in-force', `${process} uses the newest one, since ${since}`)
}

/** Of processes that were not asked, as the controller. */
function checkStates({ configurationStates = [] }: Cluster, asked: ReadonlySet<string>): Check[] {
  return configurationStates
    .filter(({ metadata }) => !asked.has(metadata.name))
    .map(({ metadata: { name }, status: { result = 'Valid', errorSummary } = {} }) =>
      result === 'Valid'
        ? pass('in-force', `${name} uses the newest one, as its ConfigurationState says`)
        : fail('in-force', {
            summary: `${name} refuses the newest one: ${errorSummary}`,
            fix: 'correct the objects above',
          }),
    )
}

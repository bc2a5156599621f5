import { parseArgs } from 'node:util'
import { parseOptions as parseClusterOptions, positive, resultsOf } from '../churn/options.ts'

export const CLUSTER_OPTIONS = parseClusterOptions(['--services=10', '--name=benchstart'])
export const RESULTS = resultsOf(CLUSTER_OPTIONS, 'ours')

/** The two other speakers run already, start at the same time, or do not exist. */
const CASES = ['peers', 'together', 'alone'] as const
export type Case = (typeof CASES)[number]

export function parseOptions(args: string[]) {
  const { values } = parseArgs({
    args,
    options: {
      runs: { type: 'string', default: '5' },
      cases: { type: 'string', default: CASES.join() },
      millicores: { type: 'string', default: '2000,250' },
      program: { type: 'string', multiple: true, default: [] },
    },
  })
  const wanted = values.cases.split(',')
  const cases = CASES.filter(name => wanted.includes(name))
  if (cases.length !== wanted.length) throw new Error(`--cases must be some of ${CASES.join()}, not '${values.cases}'`)
  return {
    runs: positive('runs', values.runs),
    cases,
    millicores: values.millicores.split(',').map(text => positive('millicores', text)),
    furtherPrograms: values.program,
  }
}

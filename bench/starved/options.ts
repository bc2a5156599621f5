import { parseArgs } from 'node:util'
import { parseOptions as parseClusterOptions, positive, resultsOf } from '../churn/options.ts'
import type { Shortage } from './shortage.ts'

export const CLUSTER_OPTIONS = parseClusterOptions(['--services=20', '--bgp', '--name=benchstarved'])
export const RESULTS = resultsOf(CLUSTER_OPTIONS, 'ours')

export function parseOptions(args: string[]) {
  const { values } = parseArgs({
    args,
    options: {
      seconds: { type: 'string', default: '90' },
      cases: { type: 'string', default: 'limit:25,limit:10,limit:8,limit:6,request:25,request:0' },
      program: { type: 'string' },
    },
  })
  return {
    seconds: positive('seconds', values.seconds),
    shortages: values.cases.split(',').map(parseShortage),
    otherProgram: values.program,
  }
}

function parseShortage(text: string): Shortage {
  const [, kind, millicores] = /^(limit|request):(\d+)$/.exec(text) ?? []
  if (kind !== 'limit' && kind !== 'request')
    throw new Error(`--cases must be like limit:25 or request:0, not '${text}'`)
  return { kind, millicores: Number(millicores) }
}

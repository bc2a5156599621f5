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
      cases: { type: 'string', default: 'limit:4,limit:3,limit:2,limit:1.5,limit:1,request:0,outage' },
      program: { type: 'string' },
    },
  })
  const cases = values.cases.split(',')
  return {
    seconds: positive('seconds', values.seconds),
    shortages: cases.filter(text => text !== 'outage').map(parseShortage),
    outages: cases.filter(text => text === 'outage').length,
    otherProgram: values.program,
  }
}

function parseShortage(text: string): Shortage {
  const [, kind, millicores] = /^(limit|request):(\d+(?:\.\d+)?)$/.exec(text) ?? []
  if (kind !== 'limit' && kind !== 'request')
    throw new Error(`--cases must be like limit:25, request:0 or outage, not '${text}'`)
  return { kind, millicores: Number(millicores) }
}

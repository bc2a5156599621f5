import { parseArgs } from 'node:util'

export type Implementation = 'ours' | 'upstream'

/** bench/README.md explains them. */
export function parseOptions(args: string[]) {
  const { values } = parseArgs({
    args,
    options: {
      services: { type: 'string', default: '1000' },
      nodes: { type: 'string', default: '300' },
      present: { type: 'string' },
      rows: { type: 'string', default: 'join,label,pools,cluster-ips,their-endpoints,endpoints,node-status' },
      idle: { type: 'string', default: '1200' },
      only: { type: 'string' },
      bgp: { type: 'boolean', default: false },
      balanced: { type: 'boolean', default: false },
      simulate: { type: 'boolean', default: false },
      crash: { type: 'boolean', default: false },
      profile: { type: 'boolean', default: false },
      'node-flags': { type: 'string', multiple: true, default: [] },
      name: { type: 'string', default: 'benchchurn' },
    },
  })
  if (values.crash && (values.bgp || values.simulate))
    throw new Error('--crash waits for gratuitous ARP, which --bgp and --simulate do not send')
  const implementations = (['upstream', 'ours'] as const).filter(name => (values.only ?? name) === name)
  if (implementations.length === 0) throw new Error('--only must be ours or upstream')
  return {
    ...values,
    implementations,
    services: positive('services', values.services),
    nodes: positive('nodes', values.nodes),
    present: values.present === undefined ? 0 : positive('present', values.present),
    idle: positive('idle', values.idle),
    rows: values.rows.split(',').filter(Boolean),
  }
}

export type Options = ReturnType<typeof parseOptions>

export function positive(option: string, text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new Error(`--${option} must be a positive number, not '${text}'`)
  return Number(text)
}

/** The folder with figures, logs and profiles. Upstream has no balanced placement, so one run of it serves both. */
export function resultsOf(options: Options, implementation: Implementation): string {
  const variants = (['bgp', 'simulate', 'crash', 'balanced'] as const).filter(
    variant => options[variant] && (variant !== 'balanced' || implementation === 'ours'),
  )
  const name = [implementation, options.services, options.present + options.nodes, ...variants].join('-')
  return new URL(`../results/${options.name}/${name}`, import.meta.url).pathname
}

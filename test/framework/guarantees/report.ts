/** Prints the result of a check, with a timeline for each violation. Times are in UTC, as in the daemons' logs. */
import { describeFault } from '../faults/kinds.ts'
import type { Event, History, Path } from './history.ts'
import type { Result, Violation } from './index.ts'

const BEFORE_MS = { causes: 30_000, effects: 2000 }
const AFTER_MS = 1000
const MAX_TIMELINE_LINES = 40

export const clock = (at: number) => new Date(at).toISOString().slice(11, 23)
const seconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`

export function report(history: History, { violations, coverage, stalledMs }: Result): string {
  const incidents = incidentsOf(violations)
  const verdict = incidents.length === 0 ? 'no guarantee broken' : `FAILED, ${incidents.length} incidents`
  return [
    ...incidents.flatMap(incident => describeIncident(history, incident)),
    `options: ${JSON.stringify(history.options)}`,
    ...coverage.map(
      ({ guarantee, share, longestMs }) =>
        `${guarantee.padEnd(18)} applied ${Math.round(100 * share)} % of the time, longest fault ${seconds(longestMs)}`,
    ),
    `stalls: ${seconds(stalledMs)}`,
    `${verdict}: npm run ${history.simulated ? 'simulate' : 'test:robustness'} -- ${history.command}`,
  ].join('\n')
}

/** One cause usually hits many addresses at the same time. */
function incidentsOf(violations: readonly Violation[]): Violation[][] {
  const incidents: Violation[][] = []
  for (const violation of violations) {
    const incident = incidents.find(known =>
      known.some(({ guarantee, to }) => guarantee === violation.guarantee && violation.from <= to + BEFORE_MS.effects),
    )
    if (incident === undefined) incidents.push([violation])
    else incident.push(violation)
  }
  return incidents
}

function describeIncident({ events, services }: History, incident: readonly Violation[]): string[] {
  const { guarantee, address, problem, from, to } = incident[0]!
  const service = services.find(({ addresses }) => addresses.includes(address ?? ''))?.name
  const others = new Set(incident.flatMap(other => (other.address === address ? [] : [other.address])))
  const since = from - BEFORE_MS.causes
  const longAgo = events.flatMap(event => (event.kind === 'repair' && event.at < since ? event.fault.id : []))
  const isRelevant = (event: Event) => {
    if ('fault' in event) return !longAgo.includes(event.fault.id)
    if (event.kind === 'announcers' || event.kind === 'paths') return event.address === address && event.at >= since
    if ('address' in event) return event.address === address && Math.abs(event.at - from) <= BEFORE_MS.effects
    if ('service' in event) return (event.service === service || guarantee === 'stable-address') && event.at >= since
    return event.at >= (event.kind === 'stall' ? from - BEFORE_MS.effects : since)
  }
  const lines = timeline(events.filter(event => event.at <= to + AFTER_MS && isRelevant(event)))
  const subject = address === undefined ? '' : `${address} (${service}): `
  return [
    `✖ ${guarantee} at ${clock(from)} for ${seconds(to - from)}: ${subject}${problem}`,
    ...(others.size === 0 ? [] : [`  also ${[...others].join(', ')}`]),
    ...lines.slice(0, MAX_TIMELINE_LINES).map(line => `  ${line}`),
    '',
  ]
}

/** Repetitions are left out. */
export function timeline(events: readonly Event[]): string[] {
  const texts = events.map(describe)
  return events.flatMap(({ at }, i) => (texts[i] === texts[i - 1] ? [] : `${clock(at)} ${texts[i]}`))
}

function describe(event: Event): string {
  switch (event.kind) {
    case 'fault':
    case 'repair':
      return `${event.kind.toUpperCase()} ${describeFault(event.fault)}`
    case 'speaker':
      return `speaker of ${event.node} ${event.state}`
    case 'watches-reopened':
      return `speaker of ${event.node} reopens its watches`
    case 'announcers':
      return `${event.address} is announced by [${event.nodes}]`
    case 'gratuitous':
      return `${event.address} gratuitous from ${event.node}`
    case 'connects':
      return `${event.address} new connections ${event.succeeds ? 'succeed' : 'fail'}`
    case 'paths':
      return `${event.address} ${describePaths(event.paths)}`
    case 'reset':
      return `${event.address} open connection broke`
    case 'assigned':
      return `${event.service} has [${event.addresses}]`
    case 'deleted':
      return `${event.service} is deleted`
    case 'endpoints':
      return `${event.service} has endpoints on [${event.nodes}]`
    case 'stall':
      return `${event.node ?? 'client'}: stall of ${event.ms} ms${event.delaysHeartbeats ? ', of heartbeats too' : ''}`
    case 'error':
      return 'uncaught error'
    case 'status':
      return `status is ${event.isClean ? 'clean' : 'not clean'}`
    case 'end':
      return 'end'
  }
}

function describePaths(paths: readonly Path[]): string {
  const failing = paths.filter(({ works }) => !works).map(({ via, pod = 'no Pod' }) => `${via} to ${pod}`)
  const hops = new Set(paths.map(({ via }) => via))
  const summary = `by [${[...hops]}], ${failing.length} of ${paths.length} paths fail`
  return failing.length === 0 ? summary : `${summary}: ${failing.join(', ')}`
}

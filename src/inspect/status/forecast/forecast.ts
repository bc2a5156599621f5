/** For each Service: which node's loss of power costs it most, and how much. */
import { groupBy } from '../../../core/collections/group-by.ts'
import { counted } from '../../../core/text/words.ts'
import { CONFIGURATION_KINDS } from '../../diagnose/index.ts'
import { clusterStateOf, type ExplainOptions, withViews } from '../../explain/index.ts'
import { areUnread, parsedConfig } from '../../source/index.ts'
import { isControllerOnly } from '../controller-only.ts'
import type { Observed, Rows } from '../observed.ts'
import { areAnnouncersKnown, parsedService, type ServiceRow } from '../services.ts'
import { routersOf } from './dead-node-routes.ts'
import { type Facts, factsOf } from './facts.ts'
import type { Outage } from './outages.ts'
import { Services } from './service-facts.ts'
import { adviceFor, type Worst, worstOf } from './worst.ts'

export const NOT_COVERED = 'applications behind an ingress are not covered'
const ONE_NODE = 'the cluster has only one node, so all Services fail until it returns'
const NOT_KNOWN = 'not known'
const ENDLESS = 'until the node returns'
/** The summary names so many different times. */
const MAX_TIMES = 3

export interface FailoverRow {
  /** `namespace/name` of the Service. */
  readonly id: string
  /** The node whose death costs most. Absent, like `fails`, if there is no forecast for the Service. */
  readonly node?: string
  /** Of the new connections. */
  readonly fails?: Outage['fails']
  /** For how long, in words: `about 50 s`, `at least 50 s`, `until the node returns`, `not known`. */
  readonly outage: string
  /** The same as a number. Absent if the outage has no end, or is not known. */
  readonly seconds?: number
  /** The time is not known, or only its lower bound. */
  readonly isUnknown?: true
  /** That lower bound. */
  readonly minSeconds?: number
  /** What decides the time, and then what is not known. */
  readonly cause: string
  /** The changes that shorten it, with their prices. */
  readonly fix?: string
  /** Why its layer 2 address has the longer failover time, even if another outage is longer still. */
  readonly whyAddressWaits?: string
}

export interface Forecast {
  /** One sentence, which continues "If a node dies". It has neither a capital letter nor a full stop. */
  readonly summary: string
  /** In the order of the Services. Empty for a cluster of one node. */
  readonly services: readonly FailoverRow[]
}

type Input = [observed: Observed, rows: Pick<Rows, 'services' | 'sessions'>, options: ExplainOptions]

/** `rows` are those of `rowsOf` or `statusOf`. */
export function forecastOf(...input: Input): Forecast {
  return forecastWith(adviceFor, ...input)
}

/** The same summary sooner, because no advice is tried. */
export function forecastSummaryOf(...input: Input): string {
  return forecastWith(() => undefined, ...input).summary
}

function forecastWith(advise: typeof adviceFor, ...[observed, rows, options]: Input): Forecast {
  if (observed.cluster.snapshot.nodes?.length === 1) return { summary: ONE_NODE, services: [] }
  const model = modelOf(observed, rows.sessions, options)
  const services = rows.services.map(row =>
    typeof model === 'string' ? unknown(row, model) : rowOf(row, model, advise),
  )
  const isUnread = services.length === 0 && areUnread(observed.cluster, 'services')
  return { summary: isUnread ? NOT_KNOWN : summaryOf(services), services }
}

interface Model {
  readonly facts: Facts
  readonly services: Services
}

/** A text says why there is none. */
function modelOf(observed: Observed, sessions: Rows['sessions'], options: ExplainOptions): Model | string {
  const { cluster, answers } = observed
  if (areUnread(cluster, ...CONFIGURATION_KINDS)) return 'the configuration was not read'
  if (isControllerOnly(observed)) return 'MetalLB has no speakers, and only assigns the address'
  if (!cluster.snapshot.nodes?.length) return 'the Nodes were not read'
  const parsed = parsedConfig(cluster.snapshot)
  if ('problems' in parsed) return 'the configuration is not valid'
  // Who may announce does not depend on endpoints here, and parsing those would take long.
  const withoutEndpoints = { ...cluster, endpointSlices: [] }
  const listed = clusterStateOf(withoutEndpoints, parsed.config, cluster.services.map(parsedService), options)
  const state = withViews(listed, answers?.views ?? [])
  return { facts: factsOf(observed, state), services: new Services(observed, state, routersOf(observed, sessions)) }
}

function rowOf(row: ServiceRow, { facts, services }: Model, advise: typeof adviceFor): FailoverRow {
  const { cluster } = services.observed
  const mayMissProtocol = !areAnnouncersKnown(cluster) && Boolean(cluster.snapshot.peers?.length)
  if (row.isUnknown || mayMissProtocol) return unknown(row, 'the statuses that say who announces it were not read')
  const service = row.layer2.length + row.bgp.length > 0 ? services.about(row.id, row) : undefined
  if (service === undefined)
    return { id: row.id, outage: 'not announced', cause: row.problem ?? 'no pool has its address' }
  if (service.endpoints.size === 0) return unknown(row, 'no EndpointSlice that was read has a ready Pod of it')

  const worst = worstOf(service, facts)
  return {
    id: row.id,
    node: worst.outage.node,
    fails: worst.outage.fails,
    ...timeOf(worst),
    fix: advise(service, facts, worst),
    whyAddressWaits: worst.wait?.message,
  }
}

function unknown({ id }: ServiceRow, cause: string): FailoverRow {
  return { id, outage: NOT_KNOWN, isUnknown: true, cause }
}

type Time = Pick<FailoverRow, 'outage' | 'seconds' | 'isUnknown' | 'minSeconds' | 'cause'>

function timeOf({ outage: { awaitsPod, cause }, seconds, unknowns }: Worst): Time {
  // Nothing that is unknown can make this longer.
  if (seconds === Infinity) return { outage: ENDLESS, cause }
  const prefix = awaitsPod ? 'until its Pod runs elsewhere, ' : ''
  if (unknowns.length === 0) return { outage: `${prefix}about ${duration(seconds)}`, seconds, cause }
  const uncertain = { isUnknown: true, cause: `${cause}; ${NOT_KNOWN}: ${unknowns.join(', and ')}` } as const
  // One second also stands for all shorter times, so it is no lower bound.
  if (seconds <= 1) return { outage: NOT_KNOWN, ...uncertain }
  return { outage: `${prefix}at least ${duration(seconds)}`, minSeconds: seconds, ...uncertain }
}

function duration(seconds: number): string {
  return seconds < 120 ? `${seconds} s` : `${seconds / 60} min`
}

/** For example: `2 Services lose new connections until the node returns, 3 for about 50 s; …`. */
function summaryOf(rows: readonly FailoverRow[]): string {
  const secondsOf = ({ seconds, minSeconds }: FailoverRow) => seconds ?? minSeconds ?? Number.MAX_VALUE
  const timed = rows.filter(({ node, isUnknown, minSeconds }) => node !== undefined && (!isUnknown || minSeconds))
  const longestFirst = timed.sort((a, b) => secondsOf(b) - secondsOf(a))
  const named = [...groupBy(longestFirst, summaryTime)].slice(0, MAX_TIMES)
  const clauses = named.map(([time, { length }], index) => {
    const subject = index > 0 ? length : `${counted(length, 'Service loses', 'Services lose')} new connections`
    return `${subject} ${time}`
  })
  const namedRows = new Set(named.flatMap(([, group]) => group))
  const others = rows.filter(row => !namedRows.has(row))
  const shorter = others.filter(({ seconds }) => seconds !== undefined).length
  if (shorter > 0) clauses.push(`${shorter} for less`)
  const unknowns = others.filter(({ isUnknown }) => isUnknown).length
  const parts = [clauses.join(', '), unknowns > 0 && `${NOT_KNOWN} for ${counted(unknowns, 'Service')}`]
  const times = parts.filter(Boolean).join('; ')
  return times === '' ? 'no Service is announced' : `${times}; ${NOT_COVERED} (details: metallbctl get failover)`
}

function summaryTime({ seconds, minSeconds }: FailoverRow): string {
  if (seconds !== undefined) return `for about ${duration(seconds)}`
  return minSeconds === undefined ? ENDLESS : `for at least ${duration(minSeconds)}`
}

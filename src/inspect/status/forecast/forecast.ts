/** For each Service: which node's loss of power costs it most, and how much. */
import { groupBy } from '../../../core/collections/sets.ts'
import { counted } from '../../../core/text/words.ts'
import { CONFIGURATION_KINDS } from '../../diagnose/index.ts'
import type { ExplainOptions } from '../../explain/index.ts'
import { areUnread, parsedConfig } from '../../source/index.ts'
import { isControllerOnly } from '../controller-only.ts'
import type { Observed, Rows } from '../observed.ts'
import { areAnnouncersKnown, type ServiceRow } from '../services.ts'
import { Facts } from './facts.ts'
import { type Outage, outagesOf } from './outages.ts'

export const NOT_COVERED = 'applications behind an ingress are not covered'
const ONE_NODE = 'the cluster has only one node, so all Services fail until it returns'
const NOT_KNOWN = 'not known'
/** The summary names so many different times. */
const MAX_TIMES = 3

export interface FailoverRow {
  /** `namespace/name` of the Service. */
  readonly id: string
  /** The node whose death costs most. Absent, like `fails`, if there is no forecast for the Service. */
  readonly node?: string
  /** Of the new connections. */
  readonly fails?: Outage['fails']
  /** For how long, in words: `about 50 s`, `until the node returns`, `not known`. */
  readonly outage: string
  /** The same as a number. Absent if the outage has no end, or is not known. */
  readonly seconds?: number
  readonly isUnknown?: true
  readonly cause: string
  /** The change that shortens it. */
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

/** `rows` are those of `rowsOf` or `statusOf`. */
export function forecastOf(
  observed: Observed,
  rows: Pick<Rows, 'services' | 'sessions'>,
  options: ExplainOptions,
): Forecast {
  if (observed.cluster.snapshot.nodes?.length === 1) return { summary: ONE_NODE, services: [] }
  const facts = factsOf(observed, rows.sessions, options)
  const services = rows.services.map(row => (typeof facts === 'string' ? unknown(row, facts) : rowOf(row, facts)))
  const isUnread = services.length === 0 && areUnread(observed.cluster, 'services')
  return { summary: isUnread ? NOT_KNOWN : summaryOf(services), services }
}

/** A text says why there are none. */
function factsOf(observed: Observed, sessions: Rows['sessions'], options: ExplainOptions): Facts | string {
  const { cluster } = observed
  if (areUnread(cluster, ...CONFIGURATION_KINDS)) return 'the configuration was not read'
  if (isControllerOnly(observed)) return 'MetalLB has no speakers, and only assigns the address'
  if (!cluster.snapshot.nodes?.length) return 'the Nodes were not read'
  const parsed = parsedConfig(cluster.snapshot)
  return 'config' in parsed ? new Facts(observed, parsed.config, sessions, options) : 'the configuration is not valid'
}

function rowOf(row: ServiceRow, facts: Facts): FailoverRow {
  const { cluster } = facts.observed
  const mayMissProtocol = !areAnnouncersKnown(cluster) && Boolean(cluster.snapshot.peers?.length)
  if (row.isUnknown || mayMissProtocol) return unknown(row, 'the statuses that say who announces it were not read')
  const service = row.layer2.length + row.bgp.length > 0 ? facts.about(row.id) : undefined
  if (service === undefined)
    return { id: row.id, outage: 'not announced', cause: row.problem ?? 'no pool has its address' }
  if (service.endpoints.size === 0) return unknown(row, 'no EndpointSlice that was read has a ready Pod of it')

  const outages = outagesOf(row, service, facts)
  const worst = outages.reduce((a, b) => (isWorse(b, a) ? b : a))
  const { node, fails, ms, isUnknown, cause, fix } = worst
  const seconds = isUnknown || ms === Infinity ? undefined : roundedSeconds(ms)
  return {
    id: row.id,
    node,
    fails,
    outage: outageText(worst),
    seconds,
    isUnknown: isUnknown || undefined,
    cause,
    fix,
    whyAddressWaits: outages.find(({ wait }) => wait)?.wait?.message,
  }
}

function unknown({ id }: ServiceRow, cause: string): FailoverRow {
  return { id, outage: NOT_KNOWN, isUnknown: true, cause }
}

/** The time counts first. Among equal outages the name decides, so that the result does not vary between calls. */
function isWorse(a: Outage, b: Outage): boolean {
  const [secondsOfA, secondsOfB] = [roundedSeconds(a.ms), roundedSeconds(b.ms)]
  if (secondsOfA !== secondsOfB) return secondsOfA > secondsOfB
  return a.fails === b.fails ? a.node < b.node : a.fails === 'all'
}

/** As a person would: to seconds, then to five seconds, and then to minutes. */
function roundedSeconds(ms: number): number {
  const seconds = ms / 1000
  const step = seconds < 10 ? 1 : seconds < 120 ? 5 : 60
  return Math.max(1, Math.round(seconds / step) * step)
}

function about(seconds: number): string {
  return seconds < 120 ? `about ${seconds} s` : `about ${seconds / 60} min`
}

function outageText({ ms, awaitsPod, isUnknown }: Outage): string {
  if (ms === Infinity) return isUnknown ? NOT_KNOWN : 'until the node returns'
  const time = isUnknown ? NOT_KNOWN : about(roundedSeconds(ms))
  return awaitsPod ? `until its Pod runs elsewhere, ${time}` : time
}

/** For example: `2 Services lose new connections until the node returns, 3 for about 50 s; …`. */
function summaryOf(rows: readonly FailoverRow[]): string {
  const known = rows.filter(({ node, isUnknown }) => node !== undefined && !isUnknown)
  const groups = [...groupBy(known, ({ seconds }) => seconds ?? Infinity)].sort(([a], [b]) => b - a)
  const clauses = groups.slice(0, MAX_TIMES).map(([seconds, { length }], index) => {
    const subject = index > 0 ? length : `${counted(length, 'Service loses', 'Services lose')} new connections`
    return `${subject} ${seconds === Infinity ? 'until the node returns' : `for ${about(seconds)}`}`
  })
  const shorter = groups.slice(MAX_TIMES).flatMap(([, group]) => group).length
  if (shorter > 0) clauses.push(`${shorter} for less`)
  const unknowns = rows.filter(({ isUnknown }) => isUnknown).length
  const parts = [clauses.join(', '), unknowns > 0 && `${NOT_KNOWN} for ${counted(unknowns, 'Service')}`]
  const times = parts.filter(Boolean).join('; ')
  return times === '' ? 'no Service is announced' : `${times}; ${NOT_COVERED} (details: metallbctl get failover)`
}

/**
 * What the page needs to draw the addresses of pools. It counts and groups them itself, because only a part of a large
 * pool fits on it.
 */

import { type IPAddressPoolResource, parseConfig } from '../../api/index.ts'
import { usedRanges } from '../../control/shared/cluster-use/index.ts'
import { formatProblem, type Pool, type Problem } from '../../core/config/index.ts'
import { excerpt } from '../../core/excerpt.ts'
import { formatAddress, parseAddressEntry, type Range, rangeContains } from '../../core/ip/index.ts'
import type { Cluster } from '../source/index.ts'

/** Both ends belong to it. */
export interface Span {
  readonly from: string
  readonly to: string
}

/** Addresses that Services cannot get, or only one of them. */
export interface Kept extends Span {
  readonly why: string
}

export interface PoolRow {
  readonly id: string
  readonly ranges: readonly Span[]
  /** Services get addresses from it without asking for it. */
  readonly isAutomatic: boolean
  /** Reservations, and addresses of nodes and pods. */
  readonly kept: readonly Kept[]
  readonly problems: readonly string[]
}

export function poolRows(cluster: Cluster): PoolRow[] {
  const parsed = parseConfig(cluster.snapshot)
  const pools = 'config' in parsed ? parsed.config.pools : []
  const problems = 'config' in parsed ? parsed.warnings : parsed.problems
  const used = usedRanges({ nodes: cluster.snapshot.nodes })
  return (cluster.snapshot.pools ?? []).map(resource => {
    const { name } = resource.metadata
    const ranges = rangesOf(resource)
    const isInside = ({ range }: { range: Range }) =>
      ranges.some(({ family, first, last }) => family === range.family && first <= range.last && range.first <= last)
    return {
      id: name,
      ranges: ranges.map(spanOf),
      isAutomatic: resource.spec?.autoAssign !== false,
      kept: [
        ...reservedIn(pools.find(pool => pool.name === name)),
        ...used.filter(isInside).map(({ range, by }) => ({ ...spanOf(range), why: by })),
      ],
      problems: problems.filter(problem => isAbout(problem, name)).map(formatProblem),
    }
  })
}

function rangesOf({ spec }: IPAddressPoolResource): Range[] {
  return (spec?.addresses ?? []).flatMap(text => {
    const entry = parseAddressEntry(String(text))
    return 'range' in entry ? entry.range : []
  })
}

function spanOf({ family, first, last }: Range): Span {
  return { from: formatAddress({ family, value: first }), to: formatAddress({ family, value: last }) }
}

function reservedIn(pool: Pool | undefined): Kept[] {
  return (pool?.reservations ?? []).map(({ range, owner, note }) => {
    const whom = owner === undefined ? 'reserved' : `reserved for ${owner}`
    return { ...spanOf(range), why: note === '' ? whom : `${whom}: ${excerpt(note)}` }
  })
}

function isAbout({ kind, name }: Problem, pool: string): boolean {
  return kind === 'IPAddressPool' && name === pool
}

/** An address that a Service gave back, while no other Service can get it. */
export interface QuarantinedRow {
  /** The address. */
  readonly id: string
  readonly by: string
  /** In milliseconds since 1970. */
  readonly until: number
}

interface Holder {
  readonly id: string
  readonly addresses: readonly string[]
}

/**
 * Addresses in quarantine, as far as their release was seen: only the controller knows those of before. `now` is in
 * milliseconds since 1970.
 */
export class Quarantine {
  #quarantined: readonly QuarantinedRow[] = []

  update(
    before: readonly Holder[],
    after: readonly Holder[],
    { snapshot }: Cluster,
    now: number,
  ): readonly QuarantinedRow[] {
    const held = new Set(after.flatMap(({ addresses }) => addresses))
    const released = before.flatMap(({ id: by, addresses }) =>
      addresses.filter(address => !held.has(address)).map(id => ({ id, by })),
    )
    const fresh = released.length === 0 ? [] : quarantinedOf(released, snapshot, now)
    const known = new Set(fresh.map(({ id }) => id))
    const others = this.#quarantined.filter(({ id, until }) => until > now && !held.has(id) && !known.has(id))
    this.#quarantined = [...others, ...fresh]
    return this.#quarantined
  }
}

function quarantinedOf(
  released: readonly { id: string; by: string }[],
  snapshot: Cluster['snapshot'],
  now: number,
): QuarantinedRow[] {
  const parsed = parseConfig(snapshot)
  if (!('config' in parsed)) return []
  return released.flatMap(({ id, by }) => {
    const entry = parseAddressEntry(`${id}-${id}`)
    if (!('range' in entry)) return []
    const { family, first: value } = entry.range
    const pool = parsed.config.pools.find(({ ranges }) => ranges.some(range => rangeContains(range, { family, value })))
    return pool?.quarantineMs === undefined ? [] : { id, by, until: now + pool.quarantineMs }
  })
}

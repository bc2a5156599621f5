/**
 * Addresses in pools that the cluster itself uses. A Service with such an address shares it with a node, a pod or a
 * cluster IP.
 */
import type { Pool, Problem } from '../config/index.ts'
import { type Address, type Family, formatAddress, type Range, rangeContains } from '../ip/index.ts'
import type { Reason } from '../reason.ts'
import { shortList } from '../words.ts'

/** A range of node, pod or cluster IP addresses. */
export interface UsedRange {
  readonly range: Range
  /** The user in readable form: `node worker-1`. */
  readonly by: string
}

/** The part of a pool entry that the cluster uses. */
export interface UsedPart extends UsedRange {
  /** Index in `spec.addresses`. */
  readonly entry: number
}

/** A warning for each pool entry with such addresses. */
export function clusterUseProblems(pools: readonly Pool[], used: readonly UsedRange[]): Problem[] {
  const parts = clusterUseOf(pools, used)
  return pools.flatMap(pool =>
    pool.entries.flatMap((_, index): Problem[] => {
      const users = (parts.get(pool) ?? []).filter(({ entry }) => entry === index)
      return users.length === 0 ? [] : [problemOf(pool, index, users)]
    }),
  )
}

function problemOf({ namespace, name, entries }: Pool, index: number, users: readonly UsedRange[]): Problem {
  const named = shortList(users.map(({ range, by }) => `${formatRange(range)} (${by})`))
  const message = `${entries[index]} has addresses that the cluster uses itself: ${named}`
  const hint = 'remove them from the pool: Services get them only on request, and then two hosts answer'
  const path = `spec.addresses[${index}]`
  return { kind: 'IPAddressPool', namespace, name, path, message, hint, severity: 'warning' }
}

/** The parts of each pool that the cluster uses, in the given order. Pools without such addresses are left out. */
export function clusterUseOf(pools: readonly Pool[], used: readonly UsedRange[]): Map<Pool, UsedPart[]> {
  const found = new Map<Pool, UsedPart[]>()
  if (used.length === 0) return found
  const entries = { ipv4: entriesOf(pools, 'ipv4'), ipv6: entriesOf(pools, 'ipv6') }
  for (const { range, by } of used) {
    const sorted = entries[range.family]
    for (let at = firstEndingAtOrAfter(sorted, range.first); at < sorted.length; at++) {
      const { pool, entry, range: own } = sorted[at]!
      if (own.first > range.last) break
      const parts = found.get(pool) ?? []
      parts.push({ range: commonRange(own, range), by, entry })
      found.set(pool, parts)
    }
  }
  return found
}

interface Entry {
  readonly pool: Pool
  readonly entry: number
  readonly range: Range
}

/** Sorted by address. Entries never overlap. */
function entriesOf(pools: readonly Pool[], family: Family): Entry[] {
  const entries = pools.flatMap(pool => pool.ranges.map((range, entry) => ({ pool, entry, range })))
  return entries.filter(({ range }) => range.family === family).sort((a, b) => (a.range.first < b.range.first ? -1 : 1))
}

function firstEndingAtOrAfter(entries: readonly Entry[], value: bigint): number {
  let low = 0
  for (let high = entries.length; low < high; ) {
    const middle = (low + high) >> 1
    if (entries[middle]!.range.last < value) low = middle + 1
    else high = middle
  }
  return low
}

function commonRange(a: Range, b: Range): Range {
  const first = a.first > b.first ? a.first : b.first
  return { family: a.family, first, last: a.last < b.last ? a.last : b.last }
}

function formatRange({ family, first, last }: Range): string {
  const start = formatAddress({ family, value: first })
  return first === last ? start : `${start}-${formatAddress({ family, value: last })}`
}

/** What in the cluster uses the address. */
export function userOf(address: Address, used: readonly UsedRange[]): string | undefined {
  return used.find(({ range }) => rangeContains(range, address))?.by
}

/** The reason shown for a Service that has such an address anyway. */
export function usedByCluster(address: Address, user: string): Reason {
  const text = formatAddress(address)
  const message = `${text} is also used by the cluster itself (${user}), and two hosts may answer for it: name another address, or take this one out of the pool`
  return { code: 'usedByCluster', message }
}

/** Decides which prefix of its link a pool has. */
import type { LinkPrefix, Pool } from '../config/index.ts'
import { formatPrefix, parsePrefix, prefixRange, type Range } from '../ip/index.ts'
import type { Reason } from '../reasons/reason.ts'
import { shortList } from '../text/words.ts'
import { followsLink, rangesInUse, rangeUnder } from './addresses.ts'
import { endOf, type LinkReport, type PrefixInUse, type PrefixStatus } from './model.ts'
import { Votes } from './votes.ts'

/** Each old prefix is one more address in the status of every Service. */
const MAX_OLD_PREFIXES = 3

export interface PrefixInput {
  readonly pool: Pool
  readonly link: LinkPrefix
  /** All pools in force. */
  readonly pools: readonly Pool[]
  /** Absent until the pool has a prefix. */
  readonly status: PrefixStatus | undefined
  /** By node, of the speakers that run. */
  readonly reports: ReadonlyMap<string, LinkReport>
}

/** Why the pool does not take a prefix that a node hears. */
export type ObjectionCode = 'prefixNotAllowed' | 'prefixOverlapsPool' | 'prefixDisputed' | 'otherRouter' | 'notNewer'

export interface PrefixChoice {
  readonly votes: Votes
  /** The prefix that becomes the current one; absent if nothing changes. */
  readonly next?: string
  /** One for each other prefix that a node hears. */
  readonly objections: readonly Reason<ObjectionCode>[]
}

export function choosePrefix(input: PrefixInput): PrefixChoice {
  const { status, reports } = input
  const votes = new Votes(reports, status?.current)
  const others = votes.heard.filter(prefix => prefix !== status?.current.prefix)
  const objections = others.map(
    prefix => unusable(prefix, input) ?? disputed(prefix, votes) ?? notBetter(prefix, input, votes),
  )
  const next = others.find((_, index) => objections[index] === undefined)
  return { votes, ...(next !== undefined && { next }), objections: objections.filter(one => one !== undefined) }
}

function unusable(prefix: string, { pool, link, pools }: PrefixInput): Reason<ObjectionCode> | undefined {
  const parsed = parsePrefix(prefix)!
  if (!link.within.some(allowed => overlap(prefixRange(allowed), prefixRange(parsed)))) {
    const message = `${prefix} is not within ${link.within.map(formatPrefix).join(', ')}`
    return { code: 'prefixNotAllowed', message }
  }
  const own = pool.ranges.filter(range => followsLink(pool, range)).map(range => rangeUnder(parsed.network, range))
  const other = pools.find(
    one => one.name !== pool.name && rangesInUse(one).some(theirs => own.some(range => overlap(range, theirs))),
  )
  return other && { code: 'prefixOverlapsPool', message: `${prefix} would give addresses of pool ${other.name}` }
}

function overlap(a: Range, b: Range): boolean {
  return a.family === b.family && a.first <= b.last && b.first <= a.last
}

function disputed(prefix: string, votes: Votes): Reason<ObjectionCode> | undefined {
  if (votes.isAdvertised(prefix)) return undefined
  const nodes = votes.nodesHearing(prefix)
  const message = `only ${nodes.length} of ${votes.voters.length} nodes hear ${prefix}: ${shortList(nodes)}`
  return { code: 'prefixDisputed', message }
}

/**
 * Many routers go on advertising a prefix that the provider has taken back, so a new prefix replaces one that is still
 * advertised. Only the same router may do that, or every device that shares its connection would renumber the cluster.
 */
function notBetter(prefix: string, input: PrefixInput, votes: Votes): Reason<ObjectionCode> | undefined {
  const { status } = input
  if (status === undefined) return undefined
  const current = status.current.prefix
  if (votes.isWithdrawn(current) || unusable(current, input) !== undefined) return undefined
  const routers = votes.routersOf(prefix)
  if (!routers.some(router => status.routers.includes(router))) {
    const from = routers.length === 0 ? '' : ` (${shortList(routers)})`
    return { code: 'otherRouter', message: `${prefix} is from another router${from} than ${current}` }
  }
  if (!status.passedOver.includes(prefix)) return undefined
  return { code: 'notNewer', message: `${prefix} was already advertised when ${current} was chosen` }
}

/** The status after the choice. A pool keeps its current prefix until there is another one. */
export function nextStatus(
  { status, link }: PrefixInput,
  { votes, next }: PrefixChoice,
  nowMs: number,
): PrefixStatus | undefined {
  const chosen = next === undefined ? status : withNewPrefix(status, next, votes, nowMs)
  if (chosen === undefined) return undefined
  const { current, old, passedOver } = chosen
  const renewed = (one: PrefixInUse) => ({ ...one, validUntilMs: votes.validUntil(one.prefix) ?? one.validUntilMs })
  const routers = votes.routersOf(current.prefix)
  // While the router is unreachable, all its prefixes are missing. They must not count as new when it is back.
  const isGone = (prefix: string) => votes.isAdvertised(current.prefix) && votes.isWithdrawn(prefix)
  return {
    current: renewed(current),
    routers: routers.length > 0 ? routers : chosen.routers,
    old: old.map(renewed).filter(one => endOf(one, link.keepOldMs) > nowMs),
    passedOver: passedOver.filter(prefix => !isGone(prefix)),
  }
}

function withNewPrefix(before: PrefixStatus | undefined, prefix: string, votes: Votes, nowMs: number): PrefixStatus {
  const old = before === undefined ? [] : [{ ...before.current, sinceMs: nowMs }, ...before.old]
  // Also those that only some nodes have confirmed so far.
  const known = new Set([...votes.heard, ...old.map(one => one.prefix)])
  return {
    current: { prefix, sinceMs: nowMs, validUntilMs: nowMs },
    routers: [],
    old: old.filter(one => one.prefix !== prefix).slice(0, MAX_OLD_PREFIXES),
    passedOver: [...known].filter(one => one !== prefix).sort(),
  }
}

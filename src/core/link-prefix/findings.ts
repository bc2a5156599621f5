/** What an administrator should know about the prefix of a pool. Events and `metallbctl diagnose` print it. */
import type { LinkPrefix } from '../config/index.ts'
import { formatTimestamp } from '../kubernetes/timestamp.ts'
import type { Reason } from '../reasons/reason.ts'
import { shortList } from '../text/words.ts'
import { formatNetwork } from './addresses.ts'
import type { ObjectionCode, PrefixChoice, PrefixInput } from './choice.ts'

/** `the prefix 2001:db8:2::/64 of eth0, and 2001:db8:1::/64 until 2026-01-01T12:00:00Z` */
export function describePrefixes({ interface: name, current, old }: LinkPrefix): string {
  if (current === undefined) return `no prefix from ${name} yet`
  const kept = old.map(({ network, untilMs }) => `${formatNetwork(network)} until ${formatTimestamp(untilMs)}`)
  return [`the prefix ${formatNetwork(current)} of ${name}`, ...kept].join(', and ')
}

export type MissingPrefixCode = 'noReports' | 'noListener' | 'listening' | 'noPrefix' | 'prefixWithdrawn'

/** Why the pool has no prefix that is advertised. Undefined if it has one, or if nothing speaks against its own. */
export function missingPrefix(
  { link, status, reports }: PrefixInput,
  { votes, next, objections }: PrefixChoice,
): Reason<MissingPrefixCode> | undefined {
  if (next !== undefined) return undefined
  if (reports.size === 0) return { code: 'noReports', message: `no ready speaker reports on ${link.interface}` }
  if (votes.voters.length === 0) {
    const problems = [...reports].map(([node, { problem }]) => `${node}: ${problem}`).sort()
    return { code: 'noListener', message: `no node can listen for routers: ${shortList(problems, '; ')}` }
  }
  const refused = objections.map(({ message }) => message)
  const details = refused.length === 0 ? '' : ` (${shortList(refused, '; ')})`
  if (status !== undefined) {
    const { prefix } = status.current
    const message = `${prefix} is no longer advertised on ${link.interface}, and no other prefix can be used${details}`
    return votes.isWithdrawn(prefix) ? { code: 'prefixWithdrawn', message } : undefined
  }
  return votes.isComplete
    ? { code: 'noPrefix', message: `no router advertises a /64 on ${link.interface} that can be used${details}` }
    : { code: 'listening', message: `the speakers still wait for the routers on ${link.interface}` }
}

/** A unique local prefix beside the global one is normal, and so is an old one that the router has not withdrawn. */
const SUSPICIOUS: readonly ObjectionCode[] = ['prefixDisputed', 'otherRouter', 'prefixOverlapsPool']

/** Prefixes that point to a false router or a mistake, although they change nothing. */
export function ignoredPrefixes({ objections }: PrefixChoice): Reason<ObjectionCode>[] {
  return objections.filter(({ code }) => SUSPICIOUS.includes(code))
}

/** How prefixes of links are stored: in the status of a pool, and in the report of a speaker. */
import { formatPrefix, parsePrefix } from '../core/ip/index.ts'
import type { KubeObject } from '../core/kubernetes/object.ts'
import { formatTimestamp, parseTimestamp } from '../core/kubernetes/timestamp.ts'
import {
  type HeardPrefix,
  type LinkReport,
  PREFIX_LENGTH,
  type PrefixInUse,
  type PrefixStatus,
} from '../core/link-prefix/index.ts'
import { list, record, text, texts } from './schema.ts'

/** Annotation of a speaker's ConfigurationState: by interface, the prefixes that routers advertise there. */
export const LINK_PREFIXES_ANNOTATION = 'metallb.io/link-prefixes'

interface PrefixResource {
  prefix: string
  since: string
  validUntil: string
}

export interface LinkPrefixResource {
  current: PrefixResource
  routers?: string[]
  old?: PrefixResource[]
  passedOver?: string[]
}

const prefixSchema = (description: string, since: string) =>
  record(
    {
      prefix: text('A /64.'),
      since: text(since, { format: 'date-time' }),
      validUntil: text('Its valid lifetime lasts at least until then.', { format: 'date-time' }),
    },
    description,
    { required: ['prefix', 'since', 'validUntil'] },
  )

export const linkPrefixSchema = record(
  {
    current: prefixSchema('The prefix that Services get.', 'When it was chosen.'),
    old: list(prefixSchema('An old prefix.', 'When it was replaced.'), 'Prefixes that Services still have.'),
    passedOver: texts('Prefixes that were already advertised when the current one was chosen.'),
    routers: texts('Link-local addresses of the routers that advertise the current prefix.'),
  },
  'Only with the annotation metallb.io/prefix-from-interface.',
  { required: ['current'] },
)

export function formatPrefixStatus({ current, routers, old, passedOver }: PrefixStatus): LinkPrefixResource {
  const format = ({ prefix, sinceMs, validUntilMs }: PrefixInUse) => ({
    prefix,
    since: formatTimestamp(sinceMs),
    validUntil: formatTimestamp(validUntilMs),
  })
  return { current: format(current), routers: [...routers], old: old.map(format), passedOver: [...passedOver] }
}

/** Undefined if the pool has no prefix. A malformed prefix or time counts as absent. */
export function prefixStatusOf({ status }: { status?: { linkPrefix?: LinkPrefixResource } }): PrefixStatus | undefined {
  const stored = status?.linkPrefix
  const [current] = readPrefix(stored?.current)
  if (stored === undefined || current === undefined) return undefined
  return {
    current,
    routers: stored.routers ?? [],
    old: stored.old?.flatMap(readPrefix) ?? [],
    passedOver: stored.passedOver ?? [],
  }
}

function readPrefix(stored: PrefixResource | undefined): PrefixInUse[] {
  if (!stored || !isLinkPrefix(stored.prefix)) return []
  const [sinceMs, validUntilMs] = [parseTimestamp(stored.since), parseTimestamp(stored.validUntil)]
  return sinceMs === undefined || validUntilMs === undefined ? [] : [{ prefix: stored.prefix, sinceMs, validUntilMs }]
}

/** Undefined if there is nothing to report. */
export function formatLinkReports(reports: ReadonlyMap<string, LinkReport>): string | undefined {
  return reports.size === 0 ? undefined : JSON.stringify(Object.fromEntries(reports))
}

/** What a speaker says about the interface. Malformed text says nothing. */
export function linkReportOf({ metadata }: KubeObject, interfaceName: string): LinkReport | undefined {
  try {
    const { atMs, prefixes, isComplete, problem } = JSON.parse(metadata.annotations![LINK_PREFIXES_ANNOTATION]!)[
      interfaceName
    ] as LinkReport
    if (!isTime(atMs) || !prefixes.every(isHeardPrefix)) return undefined
    return { atMs, prefixes, isComplete: isComplete === true, ...(typeof problem === 'string' && { problem }) }
  } catch {
    return undefined
  }
}

function isHeardPrefix({ prefix, router, sinceMs, validUntilMs }: HeardPrefix): boolean {
  return isLinkPrefix(prefix) && typeof router === 'string' && isTime(sinceMs) && isTime(validUntilMs)
}

/** The year 9999, the last that the API can store. */
const LAST_TIME_MS = 253_370_764_800_000

function isTime(ms: unknown): boolean {
  return typeof ms === 'number' && ms >= 0 && ms <= LAST_TIME_MS
}

function isLinkPrefix(value: unknown): boolean {
  const prefix = typeof value === 'string' ? parsePrefix(value) : undefined
  return prefix?.family === 'ipv6' && prefix.length === PREFIX_LENGTH && formatPrefix(prefix) === value
}

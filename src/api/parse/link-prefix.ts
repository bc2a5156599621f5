/** The options of a pool that takes its IPv6 prefix from a link, and the prefixes in its status. */
import { type LinkPrefix, parseDuration } from '../../core/config/index.ts'
import type { PoolEntry } from '../../core/config/rules/index.ts'
import { type Prefix, parsePrefix } from '../../core/ip/index.ts'
import { endOf, LAST_HOST_PART, PREFIX_LENGTH } from '../../core/link-prefix/index.ts'
import { excerpt } from '../../core/text/excerpt.ts'
import type { IPAddressPoolResource } from '../ip-address-pool.ts'
import { prefixStatusOf } from '../link-prefix.ts'
import type { ObjectReport } from './objects.ts'

export const PREFIX_FROM_INTERFACE = 'metallb.io/prefix-from-interface'
const WITHIN = 'metallb.io/prefix-within'
const KEEP_OLD = 'metallb.io/keep-old-prefix'

/** Global unicast addresses (RFC 3587 section 3). */
const DEFAULT_WITHIN = '2000::/3'
const DEFAULT_KEEP_OLD = '10m'
const MAX_KEEP_MS = 168 * 3_600_000

const pathOf = (annotation: string) => `metadata.annotations[${annotation}]`
const quoted = (text: string) => JSON.stringify(excerpt(text))

/** Undefined for a pool without the option. */
export function parseLinkPrefix(
  resource: IPAddressPoolResource,
  entries: readonly PoolEntry[],
  on: ObjectReport,
): LinkPrefix | undefined {
  const { annotations = {} } = resource.metadata
  const name = annotations[PREFIX_FROM_INTERFACE]
  const ipv6 = entries.filter(({ range }) => range.family === 'ipv6')
  if (name === undefined) {
    for (const annotation of [WITHIN, KEEP_OLD].filter(one => annotations[one] !== undefined))
      on.warning({ path: pathOf(annotation), message: `${annotation} has no effect without ${PREFIX_FROM_INTERFACE}` })
    return undefined
  }
  if (!/^[^\s/:]{1,15}$/.test(name))
    on.error({
      path: pathOf(PREFIX_FROM_INTERFACE),
      message: `invalid interface name ${quoted(name)}`,
      hint: 'write eth0',
    })
  checkHostParts(ipv6, on)
  const within = parseWithin(annotations[WITHIN] ?? DEFAULT_WITHIN, on)
  const keepOldMs = parseKeepOld(annotations[KEEP_OLD] ?? DEFAULT_KEEP_OLD, on)
  const status = prefixStatusOf(resource)
  const networkIn = ({ prefix }: { prefix: string }) => parsePrefix(prefix)!.network
  return {
    interface: name,
    within,
    keepOldMs,
    ...(status && { current: networkIn(status.current) }),
    old: status?.old.map(one => ({ network: networkIn(one), untilMs: endOf(one, keepOldMs) })) ?? [],
  }
}

function checkHostParts(ipv6: readonly PoolEntry[], on: ObjectReport): void {
  const hint = 'write host parts such as ::1000-::1fff'
  if (ipv6.length === 0)
    on.error({ path: 'spec.addresses', message: `a pool with ${PREFIX_FROM_INTERFACE} needs IPv6 host parts`, hint })
  for (const { index, text, range } of ipv6) {
    const path = `spec.addresses[${index}]`
    if (range.last > LAST_HOST_PART)
      on.error({ path, message: `${excerpt(text)} has a prefix, but the pool takes that from the link`, hint })
    else if (range.first === 0n)
      // RFC 4291 section 2.6.1
      on.error({ path, message: `${excerpt(text)} has the host part 0, which belongs to the routers of a link`, hint })
  }
}

function parseWithin(text: string, on: ObjectReport): Prefix[] {
  return text.split(',').flatMap(part => {
    const prefix = parsePrefix(part.trim())
    if (prefix?.family === 'ipv6' && prefix.length <= PREFIX_LENGTH) return prefix
    const message = `invalid prefix ${quoted(part.trim())}, must be IPv6 with a length of at most ${PREFIX_LENGTH}`
    on.error({ path: pathOf(WITHIN), message, hint: 'write 2001:db8::/32, or several with commas' })
    return []
  })
}

function parseKeepOld(text: string, on: ObjectReport): number {
  const duration = parseDuration(text.trim())
  const ms = duration === undefined ? -1 : Number(duration / 1_000_000n)
  if (ms >= 0 && ms <= MAX_KEEP_MS) return ms
  const message = `invalid duration ${quoted(text)}, must be from 0 to 168h`
  on.error({ path: pathOf(KEEP_OLD), message, hint: 'write 10m or 1h30m' })
  return 0
}

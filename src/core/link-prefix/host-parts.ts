/**
 * For a pool that takes its prefix from a link, the allocator holds only host parts, such as `::1000`. So a new prefix
 * changes no allocation. This mapping converts what goes into the allocator and what comes out.
 */
import { type AddressMapping, type PoolAt, poolReason, type UsedRange } from '../allocator/index.ts'
import type { LinkPrefix, Pool } from '../config/index.ts'
import { type Address, formatAddress, type Range, sameAddress } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import { recordOf } from '../kubernetes/service-records.ts'
import { formatTimestamp } from '../kubernetes/timestamp.ts'
import { followsLink, hostPartOf, networkOf, poolHas, withNetwork } from './addresses.ts'
import { describePrefixes } from './findings.ts'

export const HOST_PARTS: AddressMapping = {
  listedAs(address, poolAt, service) {
    if (address.family !== 'ipv6' || poolAt(address) !== undefined) return undefined
    const hostPart = hostPartOf(address)
    const pool = poolAt(hostPart)
    if (pool?.linkPrefix === undefined) return undefined
    return service === undefined || poolHas(pool, address, recordOf(service, 'pool')) ? hostPart : undefined
  },

  /** Host parts get the current prefix. Addresses with an old prefix follow, if the status has them already. */
  shownAs(held, poolAt, service) {
    const current: Address[] = []
    const old: Address[] = []
    for (const address of held) {
      const link = linkOf(address, poolAt)
      if (link === undefined) {
        current.push(address)
        continue
      }
      const shown = shownWith(address, service)
      if (link.current === undefined) current.push(...shown)
      else current.push(withNetwork(link.current, address))
      old.push(...link.old.flatMap(({ network }) => shown.filter(one => networkOf(one) === network)))
    }
    return [...current, ...old]
  },

  changes(held, poolAt, service) {
    const messages = held.flatMap(address => prefixChange(address, linkOf(address, poolAt), service) ?? [])
    return messages.map(message => ({ eventReason: 'PrefixChanged', logEvent: 'prefixChanged', message }))
  },

  usedIn: (pool, used) => used.flatMap(one => usedHostParts(pool, one)),

  whyUnmapped(pool, family) {
    if (!followsLink(pool, { family }) || pool.linkPrefix?.current !== undefined) return undefined
    return poolReason(pool, 'prefixUnknown', `has ${describePrefixes(pool.linkPrefix!)}`)
  },

  describe: ({ linkPrefix }) => linkPrefix && describePrefixes(linkPrefix),

  adviceToRequest: listed => `to get it with the prefix of the link, request its host part ${formatAddress(listed)}`,
}

function linkOf(held: Address, poolAt: PoolAt): LinkPrefix | undefined {
  return held.family === 'ipv6' ? poolAt(held)?.linkPrefix : undefined
}

/** The addresses in the Service's status that have this host part. */
function shownWith(hostPart: Address, { ingress }: Service): Address[] {
  const shown = ingress.flatMap(({ address }) => address ?? [])
  return shown.filter(address => address.family === 'ipv6' && sameAddress(hostPartOf(address), hostPart))
}

function prefixChange(hostPart: Address, link: LinkPrefix | undefined, service: Service): string | undefined {
  if (link?.current === undefined) return undefined
  const [before] = shownWith(hostPart, service)
  if (before === undefined || networkOf(before) === link.current) return undefined
  const change = `${formatAddress(withNetwork(link.current, hostPart))} replaces ${formatAddress(before)}`
  const kept = link.old.find(({ network }) => network === networkOf(before))
  return kept === undefined ? change : `${change}, which is answered until ${formatTimestamp(kept.untilMs)} at most`
}

/** The host parts of the pool that lie in the used range when they have the current prefix. */
function usedHostParts({ linkPrefix, ranges }: Pool, used: UsedRange): UsedRange[] {
  const network = linkPrefix?.current
  if (network === undefined || used.range.family !== 'ipv6') return []
  const withoutPrefix = { first: used.range.first - network, last: used.range.last - network }
  const overlaps = ranges.filter(({ family }) => family === 'ipv6').map(range => clipped(range, withoutPrefix))
  return overlaps.filter(({ first, last }) => first <= last).map(range => ({ ...used, range }))
}

function clipped({ family, first, last }: Range, to: Pick<Range, 'first' | 'last'>): Range {
  return { family, first: first > to.first ? first : to.first, last: last < to.last ? last : to.last }
}

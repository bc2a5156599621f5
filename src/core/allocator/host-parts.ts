/**
 * For a pool that takes its prefix from a link, the allocator holds only host parts, such as `::1000`. So a new prefix
 * changes nothing in it. These functions convert what goes in and what comes out.
 */
import type { Pool } from '../config/index.ts'
import { type Address, type Family, formatAddress, sameAddress } from '../ip/index.ts'
import type { Ingress, Service } from '../kubernetes/service.ts'
import { recordOf } from '../kubernetes/service-records.ts'
import { formatTimestamp } from '../kubernetes/timestamp.ts'
import {
  describePrefixes,
  followsLink,
  hostPartOf,
  LAST_HOST_PART,
  networkOf,
  poolHas,
  withNetwork,
} from '../link-prefix/index.ts'
import type { Reason } from '../reasons/reason.ts'
import type { UsedRange } from './cluster-use.ts'
import { shownIngress } from './ingress.ts'
import { poolReason } from './refusal.ts'

interface Pools {
  poolAt(address: Address): Pool | undefined
}

/** The Service with host parts in its status, each of them once. */
export function withHostParts(pools: Pools, service: Service): Service {
  const ingress: Ingress[] = []
  for (const entry of service.ingress) {
    const hostPart = entry.address && heldAs(pools, entry.address, service)
    if (hostPart === undefined) ingress.push(entry)
    else if (!ingress.some(({ address }) => address !== undefined && sameAddress(address, hostPart)))
      ingress.push({ text: formatAddress(hostPart), address: hostPart })
  }
  return ingress.every((entry, index) => entry === service.ingress[index]) && ingress.length === service.ingress.length
    ? service
    : { ...service, ingress }
}

/** The host part of an address that the Service has with a prefix from a link; undefined for other addresses. */
export function heldAs(pools: Pools, address: Address, service: Service): Address | undefined {
  if (address.family !== 'ipv6' || pools.poolAt(address) !== undefined) return undefined
  const pool = pools.poolAt(hostPartOf(address))
  const isOfPool = pool?.linkPrefix !== undefined && poolHas(pool, address, recordOf(service, 'pool'))
  return isOfPool ? hostPartOf(address) : undefined
}

/** What the status of the Service should show for what it holds: host parts get the current prefix, old ones follow. */
export function withPrefixes(pools: Pools, service: Service, held: readonly Address[]): readonly Address[] {
  const current: Address[] = []
  const old: Address[] = []
  for (const address of held) {
    const link = address.family === 'ipv6' ? pools.poolAt(address)?.linkPrefix : undefined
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
}

function shownWith(hostPart: Address, service: Service): Address[] {
  const shown = shownIngress(service).filter(address => address !== undefined)
  return shown.filter(address => address.family === 'ipv6' && sameAddress(hostPartOf(address), hostPart))
}

/** One sentence for each host part whose prefix changes now. */
export function prefixChanges(pools: Pools, service: Service, held: readonly Address[]): string[] {
  return held.flatMap(address => {
    const link = address.family === 'ipv6' ? pools.poolAt(address)?.linkPrefix : undefined
    if (link?.current === undefined) return []
    const [before] = shownWith(address, service)
    if (before === undefined || networkOf(before) === link.current) return []
    const change = `${formatAddress(withNetwork(link.current, address))} replaces ${formatAddress(before)}`
    const kept = link.old.find(({ network }) => network === networkOf(before))
    return kept === undefined ? change : `${change}, which is answered until ${formatTimestamp(kept.untilMs)} at most`
  })
}

/** Adds the host parts of the addresses that the cluster itself uses under the current prefixes. */
export function withUsedHostParts(pools: readonly Pool[], used: readonly UsedRange[]): readonly UsedRange[] {
  const parts = pools.flatMap(({ linkPrefix, ranges }) => {
    const network = linkPrefix?.current
    if (network === undefined) return []
    return used.flatMap(({ range, ...user }) =>
      ranges.flatMap(own => {
        if (range.family !== 'ipv6' || own.family !== 'ipv6' || range.first > (network | LAST_HOST_PART)) return []
        const first = range.first - network > own.first ? range.first - network : own.first
        const last = range.last - network < own.last ? range.last - network : own.last
        return first > last ? [] : { ...user, range: { ...own, first, last } }
      }),
    )
  })
  return parts.length === 0 ? used : [...used, ...parts]
}

/** Why the pool gives no address of the family yet; undefined if it does. */
export function unknownPrefix(pool: Pool, family: Family): Reason | undefined {
  if (!followsLink(pool, { family }) || pool.linkPrefix?.current !== undefined) return undefined
  return poolReason(pool, 'prefixUnknown', `has ${describePrefixes(pool.linkPrefix!)}`)
}

/** Converts between the host parts of a pool and the addresses that they have on the link. */
import type { Config, Pool } from '../config/index.ts'
import { type Address, formatPrefix, type Range, rangeContains } from '../ip/index.ts'

/** Hosts configure addresses only from prefixes of this length (RFC 4291 section 2.5.1, RFC 4862 section 5.5.3). */
export const PREFIX_LENGTH = 64
export const LAST_HOST_PART = 0xffff_ffff_ffff_ffffn

export function networkOf({ value }: Address): bigint {
  return value & ~LAST_HOST_PART
}

export function hostPartOf({ value }: Address): Address {
  return { family: 'ipv6', value: value & LAST_HOST_PART }
}

export function withNetwork(network: bigint, { value }: Address): Address {
  return { family: 'ipv6', value: network | value }
}

export function formatNetwork(network: bigint): string {
  return formatPrefix({ family: 'ipv6', network, length: PREFIX_LENGTH })
}

/** Whether an address or a range of the pool takes its prefix from a link. */
export function followsLink({ linkPrefix }: Pool, { family }: Pick<Address, 'family'>): boolean {
  return linkPrefix !== undefined && family === 'ipv6'
}

/** The current prefix of the pool, then the old ones. */
export function networksOf({ linkPrefix }: Pool): bigint[] {
  return linkPrefix?.current === undefined ? [] : [linkPrefix.current, ...linkPrefix.old.map(({ network }) => network)]
}

/** A range of host parts under the prefix. */
export function rangeUnder(network: bigint, { family, first, last }: Range): Range {
  return { family, first: network | first, last: network | last }
}

/** A range or a reservation of the pool with the current prefix. Without one, host parts stay as they are. */
export function withCurrentPrefix(pool: Pool, range: Range): Range {
  return followsLink(pool, range) ? rangeUnder(pool.linkPrefix?.current ?? 0n, range) : range
}

/** The ranges of a pool as clients see them. */
export function rangesInUse(pool: Pool): readonly Range[] {
  if (pool.linkPrefix === undefined) return pool.ranges
  return pool.ranges.flatMap(range =>
    followsLink(pool, range) ? networksOf(pool).map(network => rangeUnder(network, range)) : range,
  )
}

/**
 * Whether the address is one of the pool. `allocatedFrom` names the pool from which a Service has the address. Then any
 * prefix counts, because the status of the Service may be ahead of that of the pool, or behind it.
 */
export function poolHas(pool: Pool, address: Address, allocatedFrom?: string): boolean {
  const isWritten = (one: Address) => pool.ranges.some(range => rangeContains(range, one))
  if (!followsLink(pool, address)) return isWritten(address)
  const network = networkOf(address)
  const hasPrefix = network !== 0n && (pool.name === allocatedFrom || networksOf(pool).includes(network))
  return hasPrefix && isWritten(hostPartOf(address))
}

/** Leaves out the addresses with a prefix that has ended, unless the Service still waits for the current prefix. */
export function addressesToAnnounce(pool: Pool, addresses: readonly Address[]): readonly Address[] {
  const networks = networksOf(pool)
  if (!addresses.some(address => followsLink(pool, address) && networkOf(address) === networks[0])) return addresses
  return addresses.filter(address => !followsLink(pool, address) || networks.includes(networkOf(address)))
}

/** When the next old prefix ends; undefined if there is none. */
export function nextEnd({ pools }: Pick<Config, 'pools'>): number | undefined {
  const ends = pools.flatMap(({ linkPrefix }) => linkPrefix?.old.map(({ untilMs }) => untilMs) ?? [])
  return ends.length === 0 ? undefined : Math.min(...ends)
}

export function withoutEndedPrefixes(config: Config, nowMs: number): Config {
  if (nextEnd(config) === undefined) return config
  const pools = config.pools.map(pool => {
    const { linkPrefix } = pool
    if (linkPrefix === undefined) return pool
    return { ...pool, linkPrefix: { ...linkPrefix, old: linkPrefix.old.filter(({ untilMs }) => untilMs > nowMs) } }
  })
  return { ...config, pools }
}

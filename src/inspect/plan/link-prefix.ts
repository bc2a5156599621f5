/** A pool that takes its prefix from a link has none until it is applied. A plan assumes one. */
import type { Config, Pool, Problem } from '../../core/config/index.ts'
import type { Service } from '../../core/kubernetes/service.ts'
import { recordOf } from '../../core/kubernetes/service-records.ts'
import { formatNetwork, networkOf, poolHas } from '../../core/link-prefix/index.ts'

/** 2001:db8::/64, which is reserved for documentation (RFC 3849). */
const EXAMPLE = 0x2001_0db8n << 96n

/** `warnings` has one for each assumed prefix. */
export function withAssumedPrefixes(
  config: Config,
  services: readonly Service[],
): { config: Config; warnings: Problem[] } {
  const warnings: Problem[] = []
  const pools = config.pools.map(pool => {
    const { linkPrefix, namespace, name } = pool
    if (linkPrefix === undefined || linkPrefix.current !== undefined) return pool
    const current = prefixInUse(pool, services) ?? EXAMPLE
    const assumed = formatNetwork(current)
    const message = `the prefix of ${linkPrefix.interface} is not known yet, so the plan assumes ${assumed}`
    warnings.push({ kind: 'IPAddressPool', namespace, name, path: 'status.linkPrefix', message, severity: 'warning' })
    return { ...pool, linkPrefix: { ...linkPrefix, current } }
  })
  return { config: { ...config, pools }, warnings }
}

/** The prefix that Services have from the pool, if it was a pool of whole addresses so far. */
function prefixInUse(pool: Pool, services: readonly Service[]): bigint | undefined {
  for (const service of services)
    for (const { address } of service.ingress)
      if (address?.family === 'ipv6' && poolHas(pool, address, recordOf(service, 'pool'))) return networkOf(address)
  return undefined
}

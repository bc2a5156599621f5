import type { Config, Pool } from '../config/index.ts'
import { handlesClass, type Service } from '../kubernetes/service.ts'
import { admit, poolOf } from './admission.ts'
import type { AnnouncementOptions } from './cluster-state.ts'

export interface Stranded {
  readonly service: Service
  readonly pool: Pool
}

/** Services whose addresses have a pool in the configuration in force, and none in the next one. */
export function strandedBy(
  next: Config,
  before: Config,
  services: Iterable<Service>,
  { lbClass }: Pick<AnnouncementOptions, 'lbClass'>,
): Stranded[] {
  return [...services].flatMap(service => {
    const admission = handlesClass(service, lbClass) ? admit(service, before) : undefined
    if (admission === undefined || 'reasons' in admission) return []
    return poolOf(admission.addresses, next, service) === undefined ? [{ service, pool: admission.pool }] : []
  })
}

/**
 * The next configuration plus some pools of the one before. If a pool with the same name still exists, its new
 * advertisements apply; else the pool keeps its old ones.
 */
export function keepPools(next: Config, before: Config, pools: ReadonlySet<Pool>): Config {
  if (pools.size === 0) return next
  const gone = [...pools].map(({ name }) => name).filter(name => !next.pools.some(pool => pool.name === name))
  const keep = <Advertisement extends { pools: ReadonlySet<string> }>(ads: readonly Advertisement[] = []) =>
    ads
      .map(ad => ({ ...ad, pools: new Set(gone.filter(name => ad.pools.has(name))) }))
      .filter(({ pools }) => pools.size > 0)
  const advertisements = [...(next.bgp?.advertisements ?? []), ...keep(before.bgp?.advertisements)]
  return {
    pools: [...next.pools, ...pools],
    l2Advertisements: [...next.l2Advertisements, ...keep(before.l2Advertisements)],
    ...(next.bgp && { bgp: { ...next.bgp, advertisements } }),
  }
}

import { parseConfig } from '../../api/index.ts'
import { parseAddressEntry, rangeContains } from '../../core/ip/index.ts'
import { withCurrentPrefix } from '../../core/link-prefix/index.ts'
import type { Cluster } from '../source/index.ts'

/** An address that a Service gave back, while no other Service can get it. */
export interface QuarantinedRow {
  /** The address. */
  readonly id: string
  readonly by: string
  /** In milliseconds since 1970. */
  readonly until: number
}

interface Holder {
  readonly id: string
  readonly addresses: readonly string[]
}

/**
 * Addresses in quarantine, as far as their release was seen: only the controller knows those of before. `now` is in
 * milliseconds since 1970.
 */
export class Quarantine {
  #quarantined: readonly QuarantinedRow[] = []

  update(
    before: readonly Holder[],
    after: readonly Holder[],
    { snapshot }: Cluster,
    now: number,
  ): readonly QuarantinedRow[] {
    const held = new Set(after.flatMap(({ addresses }) => addresses))
    const released = before.flatMap(({ id: by, addresses }) =>
      addresses.filter(address => !held.has(address)).map(id => ({ id, by })),
    )
    const fresh = released.length === 0 ? [] : quarantinedOf(released, snapshot, now)
    const known = new Set(fresh.map(({ id }) => id))
    const others = this.#quarantined.filter(({ id, until }) => until > now && !held.has(id) && !known.has(id))
    this.#quarantined = [...others, ...fresh]
    return this.#quarantined
  }
}

function quarantinedOf(
  released: readonly { id: string; by: string }[],
  snapshot: Cluster['snapshot'],
  now: number,
): QuarantinedRow[] {
  const parsed = parseConfig(snapshot)
  if (!('config' in parsed)) return []
  return released.flatMap(({ id, by }) => {
    const entry = parseAddressEntry(`${id}-${id}`)
    if (!('range' in entry)) return []
    const { family, first: value } = entry.range
    const pool = parsed.config.pools.find(one =>
      one.ranges.some(range => rangeContains(withCurrentPrefix(one, range), { family, value })),
    )
    return pool?.quarantineMs === undefined ? [] : { id, by, until: now + pool.quarantineMs }
  })
}

import type { Pool } from './model.ts'

/** Whether two pools are the same for allocation. The notation of their entries does not matter. */
export function samePool(a: Pool, b: Pool): boolean {
  return poolText(a) === poolText(b)
}

function poolText(pool: Pool): string {
  const { namespace, ranges, autoAssign, avoidBuggyIPs, allocation, ...limits } = pool
  const scope = allocation && [
    allocation.priority,
    allocation.namespaces && [...allocation.namespaces].sort(),
    allocation.serviceSelectors,
  ]
  const spans = ranges.map(({ family, first, last }) => `${family} ${first}-${last}`)
  const reserved = limits.reservations?.map(({ range, owner, note }) => [`${range.first}-${range.last}`, owner, note])
  const kept = [limits.quarantineMs, reserved, limits.quotas && [...limits.quotas].sort()]
  const flags = [limits.exclusive, limits.shareWithinNamespace, limits.shareLocalServices, limits.dhcp]
  const link = limits.linkPrefix
  const prefixes = link && `${link.interface} ${link.current} ${link.old.map(({ network }) => network)}`
  return JSON.stringify([namespace, spans, autoAssign, avoidBuggyIPs, scope, kept, prefixes, flags])
}

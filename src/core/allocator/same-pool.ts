import type { Pool } from '../config/index.ts'
import { networksOf } from '../link-prefix/index.ts'
import type { UsedPart } from './cluster-use.ts'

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
  const prefixes = limits.linkPrefix && [limits.linkPrefix.interface, networksOf(pool).join()]
  return JSON.stringify([namespace, spans, autoAssign, avoidBuggyIPs, scope, kept, prefixes, flags])
}

/** Whether Services that had an address in the first pool must be checked again in the second. */
export function mayRefuseHolders(before: Pool, after: Pool): boolean {
  if (before.shareLocalServices && !after.shareLocalServices) return true
  return after.shareWithinNamespace === true || after.dhcp !== undefined
}

export function sameUse(a: readonly UsedPart[], b: readonly UsedPart[]): boolean {
  return a === b || (a.length === b.length && useText(a) === useText(b))
}

function useText(use: readonly UsedPart[]): string {
  return JSON.stringify(
    use.map(({ range: { family, first, last }, by, external }) => [`${family} ${first}-${last}`, by, external]),
  )
}

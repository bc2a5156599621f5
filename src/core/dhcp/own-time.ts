/**
 * A stored binding has the times of the node that renewed it, whose wall clock may be wrong or may have been set since.
 * Only their differences are reliable, so each process moves them to its own monotonic clock.
 */
import type { Binding } from './lease.ts'

/** The same binding, as if it had been renewed at this time. */
export function withRenewalAt(binding: Binding, renewedAt: number): Binding {
  const shiftMs = renewedAt - binding.renewedAt
  return {
    ...binding,
    renewedAt,
    renewAt: binding.renewAt + shiftMs,
    rebindAt: binding.rebindAt + shiftMs,
    expiresAt: binding.expiresAt + shiftMs,
  }
}

/** Whether two stored bindings come from the same answer of the server. */
export function isSameRenewal(a: Binding | undefined, b: Binding | undefined): boolean {
  return a?.renewedAt === b?.renewedAt && a?.address.value === b?.address.value
}

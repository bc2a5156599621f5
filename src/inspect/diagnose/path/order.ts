/** Which of two findings on the path explains the other. Their hops decide. */
import type { Finding } from '../finding.ts'
import { indexOf } from './model.ts'

/** Both findings have `breaks`. `comesFirst`: the cause is earlier in the table, which decides within a hop. */
export function explainsOnPath(cause: Finding, effect: Finding, comesFirst: boolean): boolean {
  const [a, b] = [cause.breaks!, effect.breaks!]
  if (a.isExternal && !b.isExternal) return false
  if (a.isLoss) return b.isLoss === true && cause.status === 'fail' && indexOf(a.last) < indexOf(b.last)
  const overlaps = indexOf(a.first) <= indexOf(b.last) && indexOf(b.first) <= indexOf(a.last)
  const isEarlier = a.first === b.first ? comesFirst : indexOf(a.first) < indexOf(b.first)
  // A setting that is only a warning by itself is the cause if packets do end at its hops.
  if (b.isLoss) return overlaps || (cause.status === 'fail' && isEarlier)
  return overlaps && isEarlier && (cause.status === 'fail' || effect.status !== 'fail')
}

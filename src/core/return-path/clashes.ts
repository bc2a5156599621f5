import type { ReturnPathProblem } from './model.ts'
import { type Reservation, slotCount, tableOf } from './reservation.ts'

/** What a rule or route of another program uses. */
export interface ForeignUse {
  /** Tells an administrator where to find it, e.g. `nftables chain ip mangle PREROUTING`. */
  readonly name: string
  readonly markBits?: number
  readonly table?: number
  readonly priority?: number
}

/**
 * For a rule that writes a mark. A program that sets the whole mark has reserved no bits, so only the bits of its value
 * count.
 */
export function writtenBits(value: number, mask: number): number {
  return (~mask === 0 ? value : value | mask) >>> 0
}

/**
 * For a rule that only compares a mark. Its mask reserves nothing: Cilium compares all bits but one. The bits of its
 * value count, because some program sets them. A comparison with 0 asks whether any bit of the mask is set, so all of
 * these count.
 */
export function comparedBits(value: number, mask: number): number {
  return value === 0 ? writtenBits(value, mask) : value >>> 0
}

export function findClashes(reservation: Reservation, uses: readonly ForeignUse[]): ReturnPathProblem[] {
  const lastTable = tableOf(reservation, slotCount(reservation))
  const messages = new Set<string>()
  for (const { name, markBits = 0, table = 0, priority } of uses) {
    if ((markBits & reservation.mask) !== 0)
      messages.add(`${name} uses the mark bits 0x${markBits.toString(16)}: choose another --mark-mask`)
    if (table >= reservation.firstTable && table <= lastTable)
      messages.add(`${name} uses routing table ${table}: choose another --first-table`)
    if (priority === reservation.priority || priority === reservation.priority + 1)
      messages.add(`${name} uses priority ${priority}: choose another --rule-priority`)
  }
  return [...messages].map(message => ({ code: 'clash', message }))
}

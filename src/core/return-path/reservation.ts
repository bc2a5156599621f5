/** The mark bits, routing tables and rule priorities that the return path uses on a node. */
export interface Reservation {
  /** Adjacent bits of the packet mark and the conntrack mark. */
  readonly mask: number
  readonly firstTable: number
  /** Rules have this priority and the next. */
  readonly priority: number
}

const MAX_SLOTS = 255
/** Tables 253 to 255 belong to the kernel. */
const MIN_TABLE = 256
const MAX_TABLE = 2 ** 31 - 1 - MAX_SLOTS
/** Both priorities must come before the rule of the main table, 32766. */
const MAX_PRIORITY = 32764

/** @throws RangeError that names the flag */
export function parseReservation(maskText: string, firstTable: number, priority: number): Reservation {
  const mask = /^0x[0-9a-f]{1,8}$/i.test(maskText) ? Number(maskText) : 0
  if (!/^1{1,8}0*$/.test(mask.toString(2)))
    throw new RangeError(`--mark-mask must be 1 to 8 adjacent bits in hexadecimal, such as 0x7c, not "${maskText}"`)
  if (firstTable < MIN_TABLE || firstTable > MAX_TABLE)
    throw new RangeError(`--first-table must be from ${MIN_TABLE} to ${MAX_TABLE}, not ${firstTable}`)
  if (priority < 1 || priority > MAX_PRIORITY)
    throw new RangeError(`--rule-priority must be from 1 to ${MAX_PRIORITY}, not ${priority}`)
  return { mask, firstTable, priority }
}

export function markOf({ mask }: Reservation, slot: number): number {
  return slot * ((mask & -mask) >>> 0)
}

export function tableOf({ firstTable }: Reservation, slot: number): number {
  return firstTable + slot - 1
}

/** How many next hops each family can have. */
export function slotCount(reservation: Reservation): number {
  return reservation.mask / markOf(reservation, 1)
}

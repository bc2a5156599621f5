/** The order in which Services came to an address. `conflictsAt` says when the earlier one keeps it. */
import type { Address, Family } from '../ip/index.ts'
import { byAge, type Service } from '../kubernetes/service.ts'
import { firstOfEachFamily } from './request.ts'
import type { Holding, Turns, Use } from './space.ts'

/** The turn of a Service that comes to the address now. */
export function nextTurn({ holders }: Use, family: Family): number {
  let last = 0
  for (const { turns } of holders.values()) last = Math.max(last, turns?.[family] ?? 0)
  return last + 1
}

/** The addresses that another Service had first. Only the first address of a family is ever joined. */
export function joinedAmong(addresses: readonly Address[], turns: Turns | undefined): Address[] {
  return firstOfEachFamily(addresses, 1).filter(({ family }) => turns?.[family] !== undefined)
}

/** The holders of the address, the earliest first. Age decides where the order is not known. */
export function inTurn({ holders }: Use, family: Family): Holding[] {
  const turnOf = ({ turns }: Holding) => turns?.[family] ?? 0
  return [...holders.values()].sort((a, b) => turnOf(a) - turnOf(b) || byAge(a, b))
}

/**
 * The order in which Services get their addresses back after a start: those that had them first, then those that
 * joined.
 */
export function byArrival(a: Arrived, b: Arrived): number {
  return lastJoined(a) - lastJoined(b) || byAge(a, b)
}

type Arrived = Pick<Service, 'created' | 'key' | 'joined'>

function lastJoined({ joined }: Arrived): number {
  return Math.max(joined?.ipv4 ?? 0, joined?.ipv6 ?? 0)
}

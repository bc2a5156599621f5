/** Well-known BGP communities by which a router keeps the Service's route to itself, or drops its packets. */

import type { ServiceSubject } from '../facts.ts'
import type { Candidate } from '../finding.ts'
import { bgpAdvertisementsOf } from './advertisements.ts'

/** RFC 1997. */
const NOT_PASSED_ON: Readonly<Record<string, string>> = {
  '65535:65281': 'NO_EXPORT',
  '65535:65282': 'NO_ADVERTISE',
  '65535:65283': 'NO_EXPORT_SUBCONFED',
}
/** RFC 7999. */
const BLACKHOLE = '65535:666'

/** A host route often has such a community on purpose, beside an aggregate that has none. */
export function notPassedOn(subject: ServiceSubject): Candidate[] {
  const all = bgpAdvertisementsOf(subject)
  const limits = all.flatMap(({ communities }) => communities.find(one => one in NOT_PASSED_ON) ?? [])
  const [community] = limits
  if (community === undefined || limits.length < all.length) return []
  const named = `${NOT_PASSED_ON[community]} (${community})`
  const cause = `the community ${named} of ${all[0]!.name} keeps the route from other routers`
  return [{ cause, test: "the nodes' BGP peer has the route, and the client's router does not" }]
}

export function blackhole(subject: ServiceSubject): Candidate[] {
  const found = bgpAdvertisementsOf(subject).find(({ communities }) => communities.includes(BLACKHOLE))
  if (found === undefined) return []
  const cause = `it obeys the community BLACKHOLE (${BLACKHOLE}) of ${found.name}`
  return [{ cause, test: 'the router drops routes with it, or discards their packets' }]
}

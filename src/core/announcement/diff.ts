/** The steps from what one protocol announces for a Service to what it should announce. */
import { type Address, sameAddress } from '../ip/index.ts'
import type { Reason, ReasonCode } from '../reasons/reason.ts'
import { routeKey, type ServiceRoute } from './bgp.ts'
import type { Dependency } from './dependency.ts'

export interface AnnouncedAs {
  readonly address: Address
  readonly interfaces: ReadonlySet<string> | 'all'
  /** Why the address is not announced although this node should. */
  readonly failure?: Reason
  /** After a failure: names of all interfaces of the node. */
  readonly localInterfaces?: readonly string[]
}

export interface Announcement {
  readonly pool: string
  readonly addresses: readonly AnnouncedAs[]
  /** BGP only. */
  readonly routes?: readonly ServiceRoute[]
  /** What the user should know although the Service is announced. */
  readonly warnings?: readonly Reason[]
  /** Default 'all'. */
  readonly dependsOn?: Dependency
}

/** Why a Service is not announced. */
export interface NotAnnounced {
  /** For logs and events: the code of the first reason. */
  readonly code: ReasonCode
  readonly reasons: () => readonly [Reason, ...Reason[]]
  /**
   * For metrics: the code of the most specific reason, without computing all reasons. `notAdvertised`: no advertisement
   * selects it.
   */
  readonly cause: () => ReasonCode
  /** If this node is the next in the election. */
  readonly standby?: Standby
  /** Default 'all'. */
  readonly dependsOn?: Dependency
}

export interface Standby {
  readonly owner: string
  /** If the owner falls silent, it keeps the address until a pause is ruled out. */
  readonly waitsOutPause: boolean
  /** What this node announces when the owner is gone, if nothing else changes. */
  readonly announcement: Announcement
}

export type Step =
  | { readonly kind: 'start'; readonly announcement: Announcement }
  | { readonly kind: 'change'; readonly announcement: Announcement; readonly before: Announcement }
  | { readonly kind: 'stop'; readonly before: Announcement; readonly reason: Reason }
  /** An address that should be announced cannot be. Comes once, not on every pass. */
  | { readonly kind: 'fail'; readonly address: AnnouncedAs; readonly reason: Reason }

/** The addresses that are really announced. */
export function liveAddresses(announcement: Announcement | undefined): AnnouncedAs[] {
  return (announcement?.addresses ?? []).filter(({ failure }) => failure === undefined)
}

/** No steps if nothing changed. */
export function diffAnnouncement(current: Announcement | undefined, desired: Announcement | NotAnnounced): Step[] {
  const before = liveAddresses(current)
  if (!('addresses' in desired))
    return before.length === 0 ? [] : [{ kind: 'stop', before: current!, reason: desired.reasons()[0] }]
  const after = liveAddresses(desired)
  const steps: Step[] = newFailures(current, desired)
  if (before.length === 0) return after.length === 0 ? steps : [...steps, { kind: 'start', announcement: desired }]
  if (after.length === 0) return [...steps, { kind: 'stop', before: current!, reason: desired.addresses[0]!.failure! }]
  const isSame = current!.pool === desired.pool && sameAnnounced(before, after) && sameRoutes(current!, desired)
  if (!isSame || hasNewWarning(current!, desired))
    steps.push({ kind: 'change', announcement: desired, before: current! })
  return steps
}

function newFailures(current: Announcement | undefined, desired: Announcement): Step[] {
  const steps: Step[] = []
  for (const address of desired.addresses) {
    const reason = address.failure
    const known = current?.addresses.find(other => sameAddress(other.address, address.address))?.failure
    if (reason !== undefined && reason.message !== known?.message) steps.push({ kind: 'fail', address, reason })
  }
  return steps
}

function sameAnnounced(a: readonly AnnouncedAs[], b: readonly AnnouncedAs[]): boolean {
  return (
    a.length === b.length &&
    a.every(one =>
      b.some(other => sameAddress(one.address, other.address) && sameNames(one.interfaces, other.interfaces)),
    )
  )
}

function sameRoutes({ routes: a = [] }: Announcement, { routes: b = [] }: Announcement): boolean {
  if (a.length !== b.length) return false
  const known = new Set(a.map(routeKey))
  return b.every(route => known.has(routeKey(route)))
}

function hasNewWarning({ warnings: before = [] }: Announcement, { warnings: after = [] }: Announcement): boolean {
  return after.some(({ code }) => !before.some(known => known.code === code))
}

function sameNames(a: ReadonlySet<string> | 'all', b: ReadonlySet<string> | 'all'): boolean {
  if (a === 'all' || b === 'all') return a === b
  return a.size === b.size && [...a].every(name => b.has(name))
}

/** The default routes of the node. Nothing here changes them. */
import type { Address, Family } from '../core/ip/index.ts'

export interface DefaultNextHop {
  /** Of the route. An IPv4 route may have an IPv6 gateway (RFC 8950). */
  readonly family: Family
  readonly gateway: Address
  readonly interfaceIndex: number
  readonly isInMainTable: boolean
}

export interface DefaultRoutes {
  /**
   * The next hops of all default routes, of any metric, also on links without carrier. Cheap while no default route
   * changes. @throws Error if the kernel does not answer
   */
  nextHops(): readonly DefaultNextHop[]
  close(): void
}

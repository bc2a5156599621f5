/** Follows the default routes by routing netlink (rtnetlink(7)), which needs no privilege. */
import type { Address } from '../../../core/ip/index.ts'
import type { DefaultNextHop, DefaultRoutes } from '../../../ports/index.ts'
import { NexthopObjects, nexthopIdOf } from './nexthop-objects.ts'
import { NETLINK_ROUTE, NetlinkClient, readUint32 } from './request.ts'
import { listDefaultNextHops, listGateways } from './routing-messages.ts'
import { GROUP, type NetlinkSocket, RoutingNetlink } from './socket.ts'

/** Room for about a thousand notifications. If more come, the routes are listed again. */
const RECEIVE_BUFFER = 1 << 20
/** For changes that `#matters` does not see, such as a blackhole nexthop object that gets a gateway. */
const RELIST_MS = 60_000
const HEADER = 16
/** RTM_NEWROUTE, RTM_DELROUTE. */
const ROUTE_MESSAGES = [24, 25]
/** RTM_NEWNEXTHOP, RTM_DELNEXTHOP. */
const NEXTHOP_MESSAGES = [104, 105]

/** A node may have very many routes, so they are listed only after a notification that concerns a default route. */
export class LinuxDefaultRoutes implements DefaultRoutes {
  readonly #changes: NetlinkSocket = new RoutingNetlink(RECEIVE_BUFFER).subscribe(GROUP.interfaces | GROUP.routes)
  #known: readonly DefaultNextHop[] = []
  #nexthopIds: ReadonlySet<number> = new Set()
  #relistAt = 0

  nextHops(): readonly DefaultNextHop[] {
    for (let message = this.#changes.receive(); message !== 'none'; message = this.#changes.receive())
      if (message === 'lost' || this.#matters(message)) this.#relistAt = 0
    if (performance.now() < this.#relistAt) return this.#known
    const netlink = new NetlinkClient(NETLINK_ROUTE)
    try {
      const objects = new NexthopObjects(netlink)
      this.#known = listDefaultNextHops(netlink, objects)
      this.#nexthopIds = objects.used
    } finally {
      netlink.close()
    }
    this.#relistAt = performance.now() + RELIST_MS
    return this.#known
  }

  close(): void {
    this.#changes.close()
  }

  /** IPv4 routes also vanish without a notification, with their link, its address or their nexthop object. */
  #matters(message: Uint8Array): boolean {
    const [type = 0] = new Uint16Array(Uint8Array.from(message.subarray(4, 6)).buffer)
    if (ROUTE_MESSAGES.includes(type)) return message[HEADER + 1] === 0 // the prefix length of struct rtmsg
    if (NEXTHOP_MESSAGES.includes(type)) return this.#nexthopIds.has(nexthopIdOf(message.subarray(HEADER)))
    const index = readUint32(message, HEADER + 4) // in struct ifinfomsg and ifaddrmsg alike
    return this.#known.some(({ interfaceIndex }) => interfaceIndex === index)
  }
}

/**
 * The gateways of the default routes. It reads a limited number of routes, because a full Internet table would block
 * the thread for seconds. The kernel lists the default routes of an IPv4 table first, and those of an IPv6 table last.
 * @throws SystemError
 */
export function readGateways(maxRoutes = 20_000): Address[] {
  return (['ipv4', 'ipv6'] as const).flatMap(family => {
    const routes = new NetlinkClient(NETLINK_ROUTE)
    const nexthops = new NetlinkClient(NETLINK_ROUTE)
    try {
      return listGateways(routes, new NexthopObjects(nexthops), family, maxRoutes)
    } finally {
      routes.close()
      nexthops.close()
    }
  })
}

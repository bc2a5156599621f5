/** Reads and encodes policy rules, routes and neighbors (rtnetlink(7)). */
import {
  type Address,
  addressBytes,
  addressFromBytes,
  type Family,
  macBytes,
  macFromBytes,
} from '../../../core/ip/index.ts'
import type { Neighbor } from '../../../core/return-path/index.ts'
import type { DefaultNextHop } from '../../../ports/index.ts'
import { AF_INET, AF_INET6 } from '../ffi.ts'
import { domainOf } from '../sockets/socket-options.ts'
import { type NextHop, NexthopObjects } from './nexthop-objects.ts'
import {
  type Attribute,
  attributesOf,
  encodeRequest,
  type NetlinkClient,
  NLM_F_CREATE,
  NLM_F_REPLACE,
  readText,
  readUint32,
  recordsOf,
  uint32,
} from './request.ts'

/** The `proto` of every entry of the return path. A later process finds them by it, whatever its flags are. */
export const OWN_PROTOCOL = 109
export const MAIN_TABLE = 254

export interface Rule {
  readonly family: Family
  readonly priority: number
  readonly mark: number
  readonly mask: number
  /** 0 for a rule that looks up no table. */
  readonly table: number
  /** Empty for any interface. */
  readonly iif: string
  /** `suppress_prefixlength 0`. Only written. */
  readonly skipsDefault?: boolean
}

export interface KernelRoute {
  readonly family: Family
  readonly table: number
  readonly via: readonly NextHop[]
}

/** An entry as the kernel lists it. `body` also serves to delete it. */
export type Listed<T> = T & { readonly protocol: number; readonly body: Uint8Array }

const TYPES = {
  route: { add: 24, delete: 25, list: 26 },
  neighbor: { add: 28, delete: 29, list: 30 },
  rule: { add: 32, delete: 33, list: 34 },
} as const
export type Kind = keyof typeof TYPES

/** struct rtmsg, ndmsg and fib_rule_hdr have the same size. */
const HEADER = 12
const FRA = { iifname: 3, priority: 6, fwmark: 10, suppressPrefixlen: 14, table: 15, fwmask: 16, protocol: 21 } as const
const RTA = { oif: 4, gateway: 5, priority: 6, multipath: 9, table: 15, via: 18, nexthopId: 30 } as const
const NDA = { dst: 1, lladdr: 2, protocol: 12 } as const
const FR_ACT_TO_TBL = 1
const FR_ACT_NOP = 3
const RTN_UNICAST = 1
const RTNH_F_ONLINK = 4
const NUD_PERMANENT = 0x80

function* list(netlink: NetlinkClient, kind: Kind): Generator<[Family, Uint8Array, Map<number, Uint8Array>]> {
  for (const body of netlink.dump(`list ${kind}s`, TYPES[kind].list, new Uint8Array(HEADER)))
    if (body[0] === AF_INET || body[0] === AF_INET6)
      yield [body[0] === AF_INET ? 'ipv4' : 'ipv6', body, attributesOf(body, HEADER)]
}

export function listRules(netlink: NetlinkClient): Listed<Rule>[] {
  return Array.from(list(netlink, 'rule'), ([family, body, values]) => ({
    family,
    priority: readUint32(values.get(FRA.priority)),
    mark: readUint32(values.get(FRA.fwmark)),
    mask: readUint32(values.get(FRA.fwmask)),
    table: readUint32(values.get(FRA.table)),
    iif: readText(values.get(FRA.iifname)),
    protocol: values.get(FRA.protocol)?.[0] ?? 0,
    body,
  }))
}

export type ListedRoute = Listed<KernelRoute> & { readonly isDefault: boolean; readonly metric: number }

/** Leaves out the specific routes of the main table, which may be very many, and gateways of the other family. */
export function listRoutes(netlink: NetlinkClient): ListedRoute[] {
  const routes = routesWhere(
    netlink,
    new NexthopObjects(netlink),
    (isDefault, table) => isDefault || table !== MAIN_TABLE,
  )
  return routes.map(route => ({
    ...route,
    via: route.via.map(hop => (hop.gateway?.family === route.family ? hop : { index: hop.index })),
  }))
}

/** Those without a gateway, as on a point-to-point link, are left out. */
export function listDefaultNextHops(netlink: NetlinkClient, objects: NexthopObjects): DefaultNextHop[] {
  const hops: DefaultNextHop[] = []
  for (const { family, table, via } of routesWhere(netlink, objects, isDefault => isDefault))
    for (const { index, gateway } of via)
      if (gateway !== undefined)
        hops.push({ family, gateway, interfaceIndex: index, isInMainTable: table === MAIN_TABLE })
  return hops
}

/** The gateways of the default routes among the first routes of the family. `objects` needs another client. */
export function listGateways(
  netlink: NetlinkClient,
  objects: NexthopObjects,
  family: Family,
  maxRoutes: number,
): Address[] {
  const header = new Uint8Array(HEADER)
  header[0] = family === 'ipv4' ? AF_INET : AF_INET6
  const hops: NextHop[] = []
  let count = 0
  for (const body of netlink.dump('list routes', TYPES.route.list, header)) {
    if (++count > maxRoutes) break
    const isDefault = body[0] === header[0] && body[1] === 0
    if (isDefault) hops.push(...nextHopsOf(attributesOf(body, HEADER), objects))
  }
  return hops.flatMap(({ gateway }) => gateway ?? [])
}

type Attributes = ReadonlyMap<number, Uint8Array>

function routesWhere(
  netlink: NetlinkClient,
  objects: NexthopObjects,
  isWanted: (isDefault: boolean, table: number) => boolean,
): ListedRoute[] {
  const found: [Omit<ListedRoute, 'via'>, Attributes][] = []
  for (const [family, body, values] of list(netlink, 'route')) {
    const [, prefixLength, , , , protocol = 0, , type] = body
    const table = readUint32(values.get(RTA.table))
    const isDefault = prefixLength === 0 && type === RTN_UNICAST
    if (!isWanted(isDefault, table)) continue
    const metric = readUint32(values.get(RTA.priority))
    found.push([{ family, table, isDefault, metric, protocol, body }, values])
  }
  return found.map(([route, values]) => ({ ...route, via: nextHopsOf(values, objects) }))
}

function nextHopsOf(route: Attributes, objects: NexthopObjects): NextHop[] {
  if (route.has(RTA.nexthopId)) return objects.resolve(readUint32(route.get(RTA.nexthopId)))
  if (!route.has(RTA.multipath)) return [nextHop(readUint32(route.get(RTA.oif)), route)]
  // struct rtnexthop {u16 length; u8 flags; u8 hops; int index}, then attributes
  return recordsOf(route.get(RTA.multipath)).map(one => nextHop(readUint32(one, 4), attributesOf(one, 8)))
}

function nextHop(index: number, values: Attributes): NextHop {
  // struct rtvia {u16 family; u8 address[]}
  const gateway = values.get(RTA.gateway) ?? values.get(RTA.via)?.subarray(2)
  return { index, gateway: gateway && addressFromBytes(gateway) }
}

export function listNeighbors(netlink: NetlinkClient): Listed<Neighbor>[] {
  return [...list(netlink, 'neighbor')].flatMap(([, body, values]) => {
    const address = addressFromBytes(values.get(NDA.dst)!)
    const mac = values.get(NDA.lladdr)
    if (address === undefined || mac?.length !== 6 || (mac[0]! & 1) === 1) return [] // unresolved, or multicast
    const protocol = values.get(NDA.protocol)?.[0] ?? 0
    return { index: readUint32(body, 4), address, mac: macFromBytes(mac), protocol, body }
  })
}

export function addRule({ family, priority, mark, mask, table, iif, skipsDefault }: Rule): Buffer {
  const header = Uint8Array.of(
    domainOf(family),
    0,
    0,
    0,
    0,
    0,
    0,
    table === 0 ? FR_ACT_NOP : FR_ACT_TO_TBL,
    ...uint32(0),
  )
  const attributes: Attribute[] = [
    [FRA.priority, uint32(priority)],
    [FRA.fwmark, uint32(mark)],
    [FRA.fwmask, uint32(mask)],
    [FRA.table, uint32(table)],
    [FRA.protocol, Uint8Array.of(OWN_PROTOCOL)],
  ]
  if (iif !== '') attributes.push([FRA.iifname, iif])
  if (skipsDefault) attributes.push([FRA.suppressPrefixlen, uint32(0)])
  return encodeRequest(TYPES.rule.add, header, attributes, NLM_F_CREATE)
}

/**
 * A default route with one gateway. It is `onlink`, because the interface need not have an address in the gateway's
 * subnet.
 */
export function addRoute({ family, table, via: [hop] }: KernelRoute): Buffer {
  const header = Uint8Array.of(domainOf(family), 0, 0, 0, 0, OWN_PROTOCOL, 0, RTN_UNICAST, ...uint32(RTNH_F_ONLINK))
  const attributes: Attribute[] = [
    [RTA.table, uint32(table)],
    [RTA.oif, uint32(hop!.index)],
    [RTA.gateway, addressBytes(hop!.gateway!)],
  ]
  return encodeRequest(TYPES.route.add, header, attributes, NLM_F_CREATE)
}

export function addNeighbor({ index, address, mac }: Neighbor): Buffer {
  const state = new Uint8Array(Uint16Array.of(NUD_PERMANENT).buffer)
  const header = Uint8Array.of(domainOf(address.family), 0, 0, 0, ...uint32(index), ...state, 0, 0)
  const attributes: Attribute[] = [
    [NDA.dst, addressBytes(address)],
    [NDA.lladdr, macBytes(mac)],
    [NDA.protocol, Uint8Array.of(OWN_PROTOCOL)],
  ]
  return encodeRequest(TYPES.neighbor.add, header, attributes, NLM_F_CREATE | NLM_F_REPLACE)
}

export function deletion(kind: Kind, { body }: Listed<unknown>): Buffer {
  return encodeRequest(TYPES[kind].delete, body, [])
}

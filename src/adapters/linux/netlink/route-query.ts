/**
 * Reads single routes, links and neighbors from routing netlink (rtnetlink(7)), without listing all of them.
 * `NetlinkReader` reads all.
 */

import { endianness } from 'node:os'
import { type Address, addressBytes, addressFromBytes, type Mac, macFromBytes } from '../../../core/ip/index.ts'
import type { ForwardRoute } from '../../../ports/index.ts'
import type { LinkRecord } from '../../../protocols/node-responder/index.ts'
import { AF_NETLINK, close, errno, MSG_DONTWAIT, recv, SOCK_RAW, SystemError, send, socket } from '../ffi.ts'
import { domainOf } from '../sockets/socket-options.ts'
import { parseAttributes, parseNetlink } from './message.ts'
import { attributesOf, encodeRequest, NETLINK_ROUTE, readText, uint32 } from './request.ts'

const NLMSG_ERROR = 2
const RTM_GETLINK = 18
const RTM_GETROUTE = 26
const RTM_GETNEIGH = 30

const HEADER = 16
const LINK_HEADER = 16
const ROUTE_HEADER = 12
const NEIGHBOR_HEADER = 12
const IFLA_IFNAME = 3
const IFLA_MTU = 4
const IFLA_LINKINFO = 18
const IFLA_INFO_KIND = 1
export const IFF_PROMISC = 0x100
const RTA_DST = 1
const RTA_SRC = 2
const RTA_IIF = 3
const RTA_OIF = 4
const RTA_GATEWAY = 5
const RTA_PREFSRC = 7
const RTA_METRICS = 8
const RTAX_MTU = 2
/** A next hop of the other family (RFC 8950). */
const RTA_VIA = 18
const NDA_DST = 1
const NDA_LLADDR = 2

const LITTLE = endianness() === 'LE'
/** All queries share it. A buffer for each would cause most of an idle daemon's garbage collections. */
const ANSWER = Buffer.allocUnsafeSlow(65536)

/** The route to an address. */
export interface RouteLookup {
  /** The index of the interface. */
  readonly index: number
  /** The source address if the sender does not choose one. */
  readonly source: Address
  /** Whether the route uses a router. */
  readonly hasGateway: boolean
}

interface LinkDetails {
  readonly mtu: number
  /** As `bridge`. Empty for hardware. */
  readonly kind: string
  readonly isPromiscuous: boolean
}

export class RouteQuery {
  readonly #fd = socket(AF_NETLINK, SOCK_RAW, NETLINK_ROUTE)

  /**
   * The route for a socket with this source and device. @throws SystemError ENETUNREACH, also if the source is not an
   * address of this host
   */
  route(to: Address, { source, device }: { source?: Address; device?: number } = {}): RouteLookup {
    const attributes = this.#routeAttributes(to, source, device)
    const index = readUint32(attributes.get(RTA_OIF)!)
    const chosen = attributes.get(RTA_PREFSRC)
    return { index, source: source ?? addressFromBytes(chosen!)!, hasGateway: attributes.has(RTA_GATEWAY) }
  }

  /**
   * The source address of the route. Undefined if there is none yet, as during duplicate address detection. @throws
   * SystemError
   */
  source(to: Address, device?: number): Address | undefined {
    const chosen = this.#routeAttributes(to, undefined, device).get(RTA_PREFSRC)
    return chosen && addressFromBytes(chosen)
  }

  /** Undefined if the route uses no router. @throws SystemError */
  gateway(to: Address): Address | undefined {
    const gateway = this.#routeAttributes(to, undefined, undefined).get(RTA_GATEWAY)
    return gateway && addressFromBytes(gateway)
  }

  /** The MTU of the route, also one that ICMP has taught the kernel, or else of its interface. @throws SystemError */
  mtu(to: Address): number {
    const attributes = this.#routeAttributes(to, undefined, undefined)
    const metric = attributesOf(attributes.get(RTA_METRICS)).get(RTAX_MTU)
    // It is read before the next request overwrites the answer.
    const ofRoute = metric ? readUint32(metric) : Infinity
    return Math.min(ofRoute, this.link(readUint32(attributes.get(RTA_OIF)!)).mtu)
  }

  /** Whether packets go to the address itself, without a router. @throws SystemError if there is no route */
  isDirect(to: Address): boolean {
    const attributes = this.#routeAttributes(to, undefined, undefined)
    return !attributes.has(RTA_GATEWAY) && !attributes.has(RTA_VIA)
  }

  /**
   * Whether the kernel takes a packet from one address to an own one that arrives on the interface: ip_route_input() of
   * Linux decides.
   */
  accepts(from: Address, own: Address, arrivesOn: number): boolean {
    try {
      this.forwardRoute(from, own, arrivesOn)
      return true
    } catch (error) {
      // Reverse-path filtering: EXDEV, and since Linux 6.14 EINVAL, as for every packet that the kernel drops here.
      if (error instanceof SystemError && (error.code === 'EXDEV' || error.code === 'EINVAL')) return false
      throw error
    }
  }

  /** The route of a packet that arrives on the interface. @throws SystemError if the kernel would drop it */
  forwardRoute(from: Address, to: Address, arrivesOn: number): ForwardRoute {
    const header = new Uint8Array(ROUTE_HEADER)
    header.set([domainOf(to.family), bits(to), bits(from)])
    const places = [[RTA_DST, addressBytes(to)] as const, [RTA_SRC, addressBytes(from)] as const]
    const answer = this.#request(RTM_GETROUTE, header, [...places, [RTA_IIF, uint32(arrivesOn)]])
    const attributes = parseAttributes(answer, ROUTE_HEADER, LITTLE)
    const [index, gateway] = [attributes.get(RTA_OIF), attributes.get(RTA_GATEWAY)]
    return { interfaceIndex: index ? readUint32(index) : 0, nextHop: (gateway && addressFromBytes(gateway)) ?? to }
  }

  /** By index or by name. @throws SystemError ENODEV */
  link(which: number | string): LinkRecord & LinkDetails {
    const header = new DataView(new ArrayBuffer(LINK_HEADER))
    if (typeof which === 'number') header.setInt32(4, which, LITTLE)
    const name = typeof which === 'string' ? [[IFLA_IFNAME, new TextEncoder().encode(`${which}\0`)] as const] : []
    const answer = this.#request(RTM_GETLINK, new Uint8Array(header.buffer), name)
    const whole = new Uint8Array(answer.buffer, answer.byteOffset - HEADER, answer.byteLength + HEADER)
    const [message] = parseNetlink(whole, LITTLE)
    if (message?.kind !== 'link') throw new Error(`netlink: no link in the answer about ${which}`)
    const attributes = parseAttributes(answer, LINK_HEADER, LITTLE)
    return {
      ...message.link,
      mtu: readUint32(attributes.get(IFLA_MTU)!),
      kind: readText(attributesOf(attributes.get(IFLA_LINKINFO)).get(IFLA_INFO_KIND)),
      isPromiscuous: (answer.getUint32(8, LITTLE) & IFF_PROMISC) !== 0,
    }
  }

  /** The neighbor's MAC; undefined if the kernel has not resolved it. */
  neighborMac(index: number, address: Address): Mac | undefined {
    const header = new DataView(new ArrayBuffer(NEIGHBOR_HEADER))
    header.setUint8(0, domainOf(address.family))
    header.setInt32(4, index, LITTLE)
    try {
      const answer = this.#request(RTM_GETNEIGH, new Uint8Array(header.buffer), [[NDA_DST, addressBytes(address)]])
      const mac = parseAttributes(answer, NEIGHBOR_HEADER, LITTLE).get(NDA_LLADDR)
      return mac?.length === 6 ? macFromBytes(mac) : undefined
    } catch (error) {
      if (error instanceof SystemError && error.code === 'ENOENT') return undefined
      throw error
    }
  }

  close(): void {
    close(this.#fd)
  }

  #routeAttributes(to: Address, source: Address | undefined, device: number | undefined) {
    const header = new Uint8Array(ROUTE_HEADER)
    header.set([domainOf(to.family), bits(to), source === undefined ? 0 : bits(source)])
    const answer = this.#request(RTM_GETROUTE, header, [
      [RTA_DST, addressBytes(to)],
      ...(source === undefined ? [] : [[RTA_SRC, addressBytes(source)] as const]),
      ...(device === undefined ? [] : [[RTA_OIF, uint32(device)] as const]),
    ])
    return parseAttributes(answer, ROUTE_HEADER, LITTLE)
  }

  /**
   * Returns the body of the answer, valid until the next request. The kernel writes the answer before `send` returns.
   */
  #request(
    type: number,
    header: Uint8Array,
    attributes: readonly (readonly [type: number, value: Uint8Array])[],
  ): DataView {
    const request = encodeRequest(type, header, attributes)
    if (send(this.#fd, request, request.length, 0) < 0) throw new SystemError('netlink send', errno())
    const length = recv(this.#fd, ANSWER, ANSWER.length, MSG_DONTWAIT)
    if (length < HEADER) throw new SystemError('netlink recv', errno())
    const { buffer, byteOffset } = ANSWER
    const message = new DataView(buffer, byteOffset, length)
    const body = new DataView(buffer, byteOffset + HEADER, message.getUint32(0, LITTLE) - HEADER)
    if (message.getUint16(4, LITTLE) === NLMSG_ERROR) throw new SystemError('netlink', -body.getInt32(0, LITTLE))
    return body
  }
}

/** Undefined if the kernel has no answer. */
export function queryKernel<T>(read: (query: RouteQuery) => T): T | undefined {
  const query = new RouteQuery()
  try {
    return read(query)
  } catch (error) {
    if (error instanceof SystemError) return undefined
    throw error
  } finally {
    query.close()
  }
}

/**
 * Undefined if there is no such interface. For an unknown name, if_nametoindex(3) would make a process with NET_ADMIN
 * wait while the kernel runs the node's modprobe.
 */
export function interfaceIndex(name: string): number | undefined {
  return queryKernel(query => query.link(name).index)
}

function readUint32(bytes: Uint8Array): number {
  return new DataView(bytes.buffer, bytes.byteOffset).getUint32(0, LITTLE)
}

function bits({ family }: Address): number {
  return family === 'ipv4' ? 32 : 128
}

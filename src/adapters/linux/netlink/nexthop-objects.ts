/** Nexthop objects (ip-nexthop(8)). With `net.ipv4.nexthop_compat_mode=0` a route names only the ID of its object. */
import { type Address, addressFromBytes } from '../../../core/ip/index.ts'
import { attributesOf, type NetlinkClient, readUint32 } from './request.ts'

export interface NextHop {
  /** Of the interface. */
  readonly index: number
  readonly gateway?: Address
}

const RTM_GETNEXTHOP = 106
/** struct nhmsg */
const HEADER = 8
const NHA = { id: 1, group: 2, oif: 5, gateway: 6 } as const
/** struct nexthop_grp {u32 id; u8 weight; u8 more[3]} */
const MEMBER_BYTES = 8

export function nexthopIdOf(body: Uint8Array): number {
  return readUint32(attributesOf(body, HEADER).get(NHA.id))
}

/** Lists the objects at the first use, because kernels before 5.3 refuse the request. */
export class NexthopObjects {
  /** The IDs that were resolved, with the members of groups. */
  readonly used = new Set<number>()
  readonly #netlink: NetlinkClient
  #bodies: ReadonlyMap<number, Uint8Array> | undefined

  constructor(netlink: NetlinkClient) {
    this.#netlink = netlink
  }

  /** No other dump of the client may be under way. */
  resolve(id: number): NextHop[] {
    this.used.add(id)
    this.#bodies ??= this.#list()
    const body = this.#bodies.get(id)
    if (body === undefined) return [] // deleted since its route was listed
    const values = attributesOf(body, HEADER)
    const group = values.get(NHA.group)
    if (group !== undefined) return membersOf(group).flatMap(member => this.resolve(member))
    const gateway = values.get(NHA.gateway)
    return [{ index: readUint32(values.get(NHA.oif)), gateway: gateway && addressFromBytes(gateway) }]
  }

  #list(): Map<number, Uint8Array> {
    const bodies = this.#netlink.dump('list nexthops', RTM_GETNEXTHOP, new Uint8Array(HEADER))
    return new Map(Array.from(bodies, body => [nexthopIdOf(body), body]))
  }
}

function membersOf(group: Uint8Array): number[] {
  return Array.from({ length: group.length / MEMBER_BYTES }, (_, place) => readUint32(group, place * MEMBER_BYTES))
}

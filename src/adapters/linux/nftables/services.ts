/** Keys and statements for the addresses and ports of Services. Each statement has its `nft` syntax in the comment. */
import { type Address, addressBytes, BITS, type Family } from '../../../core/ip/index.ts'
import type { Frontend } from '../../../ports/index.ts'
import { type Attribute, uint32 } from '../netlink/request.ts'
import { domainOf } from '../sockets/socket-options.ts'
import {
  addressField,
  compare,
  data,
  expression,
  loadTrackedDestination,
  netmask,
  REGISTER,
  type Statement,
} from './expressions.ts'
import { NFT_META_L4PROTO, PROTOCOLS, read, transport } from './packets.ts'
import { concatenation, type SetType, TYPES } from './table.ts'

const NFT_REG32_00 = 8
const NFT_NAT_DNAT = 1
const NFT_NG_RANDOM = 1
const NFT_FIB_RESULT_ADDRTYPE = 3
const NFTA_FIB_F_DADDR = 2
const RTN_LOCAL = 2

/** A value of the packet, which can be part of a key. */
export interface Selector {
  readonly type: SetType
  load(dreg: number): Attribute[]
}

export interface Key {
  readonly type: SetType
  readonly load: Statement
}

/** `ip daddr`, or with a prefix length `ip daddr & MASK` */
export function address(family: Family, which: 'saddr' | 'daddr', length = BITS[family]): Selector {
  const mask = netmask(family, length)
  const masking = { length: mask.length, mask: data(mask), xor: data(new Uint8Array(mask.length)) }
  return {
    type: TYPES[family],
    load: dreg => [
      read(addressField(family, which), dreg),
      ...(length === BITS[family] ? [] : [expression('bitwise', { sreg: dreg, dreg, ...masking })]),
    ],
  }
}

/** `ct original ip daddr` */
export function originalDestination(family: Family): Selector {
  return {
    type: TYPES[family],
    load: dreg => [loadTrackedDestination(family, 'original', dreg)],
  }
}

/** `ip daddr . meta l4proto . th dport` */
export function destination(family: Family): Selector[] {
  return [
    address(family, 'daddr'),
    { type: TYPES.protocol, load: dreg => [expression('meta', { dreg, key: NFT_META_L4PROTO })] },
    { type: TYPES.port, load: dreg => [read(transport(2, 2), dreg)] },
  ]
}

/** `SELECTOR . SELECTOR …` */
export function keyOf(...selectors: Selector[]): Key {
  const typeOf = (some: Selector[]) => concatenation(...some.map(({ type }) => type))
  return {
    type: typeOf(selectors),
    load: selectors.flatMap((selector, at) => selector.load(NFT_REG32_00 + typeOf(selectors.slice(0, at)).length / 4)),
  }
}

/** An element for the key `destination`. */
export function destinationBytes({ address, protocol, port }: Frontend): Uint8Array {
  return followedBy(address, [PROTOCOLS[protocol], 0, 0, 0, port >> 8, port & 0xff, 0, 0])
}

/** A value of a map for `dnatByMap`. */
export const targetBytes = (to: Address, port: number): Uint8Array => followedBy(to, [port >> 8, port & 0xff, 0, 0])
export const targetType = (family: Family): SetType => concatenation(TYPES[family], TYPES.port)

export function followedBy(first: Address, rest: ArrayLike<number>): Uint8Array {
  const start = addressBytes(first)
  const bytes = new Uint8Array(start.length + rest.length)
  bytes.set(start)
  bytes.set(rest, start.length)
  return bytes
}

/** `dnat to KEY map @MAP` */
export function dnatByMap(family: Family, key: Key, map: string): Statement {
  const port = NFT_REG32_00 + TYPES[family].length / 4
  return [
    ...key.load,
    expression('lookup', { set: map, sreg: REGISTER, dreg: REGISTER }),
    expression('nat', { type: NFT_NAT_DNAT, family: domainOf(family), address: REGISTER, port }),
  ]
}

/** `dnat to ADDRESS` */
export function dnat(to: Address): Statement {
  const translation = expression('nat', { type: NFT_NAT_DNAT, family: domainOf(to.family), address: REGISTER })
  return [read(addressBytes(to)), translation]
}

/** `redirect` */
export const redirect: Statement = [expression('redir', {})]

/** `masquerade` */
export const masquerade: Statement = [expression('masq', {})]

/** `numgen random mod COUNT 0` */
export function oneIn(count: number): Statement {
  return [expression('numgen', { dreg: REGISTER, modulus: count, type: NFT_NG_RANDOM }), compare('==', uint32(0))]
}

/** `fib daddr type local` */
export const toLocalAddress: Statement = [
  expression('fib', { dreg: REGISTER, result: NFT_FIB_RESULT_ADDRTYPE, flags: NFTA_FIB_F_DADDR }),
  compare('==', uint32(RTN_LOCAL)),
]

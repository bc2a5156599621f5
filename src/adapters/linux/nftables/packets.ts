/** Statements that read, change, copy and refuse packets. Each export has its `nft` syntax in the comment. */
import type { Family } from '../../../core/ip/index.ts'
import { type Attribute, uint32 } from '../netlink/request.ts'
import {
  addressField,
  be32,
  bitwise,
  compare,
  type Direction,
  data,
  direction,
  expression,
  type Field,
  load,
  loadTrackedDestination,
  NFT_DYNSET_OPS,
  NFT_META_IIF,
  NFT_META_IIFNAME,
  NFT_PAYLOAD_NETWORK_HEADER,
  type Operator,
  REGISTER,
  SECOND_REGISTER,
  type Statement,
} from './expressions.ts'

const NFT_META_PROTOCOL = 1
const NFT_META_OIF = 5
const NFT_META_OIFNAME = 7
export const NFT_META_L4PROTO = 16
const NFT_CT_STATE = 0
const NFT_CT_STATUS = 2
const NFT_CT_EXPIRATION = 5
const NFT_BYTEORDER_HTON = 1
const NFT_PAYLOAD_TRANSPORT_HEADER = 2
const NFT_PAYLOAD_CSUM_INET = 1
const NFT_PAYLOAD_L4CSUM_PSEUDOHDR = 1
const NFT_LOOKUP_F_INV = 1
const NFT_REJECT_ICMP_UNREACH = 0
const NFT_REJECT_TCP_RST = 1
export const IPS_DST_NAT = 0x20
const NEXT_HOP_REGISTER = 3

export const UDP_HEADER = 8
export const PROTOCOLS = { icmp: 1, tcp: 6, udp: 17, icmpv6: 58, sctp: 132 } as const
/** RFC 792, RFC 4443 section 3.1 */
const UNREACHABLE = { ipv4: { host: 1, port: 3 }, ipv6: { host: 3, port: 4 } } as const
const STATES = { invalid: 1, established: 2, related: 4, new: 8 } as const
const IPV4_CHECKSUM = { checksumType: NFT_PAYLOAD_CSUM_INET, checksumOffset: 10 }
const UDP_CHECKSUM = { checksumType: NFT_PAYLOAD_CSUM_INET, checksumOffset: 6 }

/** `@th,OFFSET,LENGTH`, but in bytes. */
export const transport = (offset: number, length: number): Field => ({
  base: NFT_PAYLOAD_TRANSPORT_HEADER,
  offset,
  length,
})

function ttlField(family: Family): Field {
  return { base: NFT_PAYLOAD_NETWORK_HEADER, offset: family === 'ipv4' ? 8 : 7, length: 1 }
}

export function read(source: Field | Uint8Array, dreg = REGISTER): Attribute {
  return source instanceof Uint8Array
    ? expression('immediate', { dreg, data: data(source) })
    : expression('payload', { dreg, ...source })
}

/** `FIELD OPERATOR BYTES` */
export const field = (which: Field, operator: Operator, bytes: Uint8Array): Statement => [
  read(which),
  compare(operator, bytes),
]

/** `meta l4proto NAME` */
export function protocol(name: keyof typeof PROTOCOLS): Statement {
  return [load('meta', NFT_META_L4PROTO), compare('==', Uint8Array.of(PROTOCOLS[name]))]
}

/** `NAME dport PORT` */
export function toPort(name: 'tcp' | 'udp', port: number): Statement {
  return [...protocol(name), ...field(transport(2, 2), '==', Uint8Array.of(port >> 8, port & 0xff))]
}

/** `th sport PORT` */
export function fromPort(port: number): Statement {
  return field(transport(0, 2), '==', Uint8Array.of(port >> 8, port & 0xff))
}

/** `tcp flags & MASK OPERATOR VALUE` */
export function tcpFlags(mask: number, operator: Operator, value: number): Statement {
  return [
    ...protocol('tcp'),
    read(transport(13, 1)),
    bitwise(Uint8Array.of(mask)),
    compare(operator, Uint8Array.of(value)),
  ]
}

/** `@th,OFFSET,LENGTH set @th,OFFSET,LENGTH ^ BITS`, but in bytes. It does not update the checksum. */
export function flipBits(offset: number, bits: Uint8Array): Statement {
  const bytes = transport(offset, bits.length)
  return [
    read(bytes),
    bitwise(new Uint8Array(bits.length).fill(0xff), bits),
    expression('payload', { sreg: REGISTER, ...bytes }),
  ]
}

/** `ip ttl MIN-MAX`, or `ip6 hoplimit MIN-MAX` */
export function ttl(family: Family, min: number, max: number): Statement {
  return [...field(ttlField(family), '>=', Uint8Array.of(min)), compare('<=', Uint8Array.of(max))]
}

const anyBit = (key: number, bits: number): Statement => [
  load('ct', key),
  bitwise(uint32(bits)),
  compare('!=', uint32(0)),
]

/** `ct state NAMES` */
export function state(...names: (keyof typeof STATES)[]): Statement {
  const bits = names.reduce((sum, name) => sum | STATES[name], 0)
  return anyBit(NFT_CT_STATE, bits)
}

/** `ct status dnat` */
export const translated: Statement = anyBit(NFT_CT_STATUS, IPS_DST_NAT)

/** `ct expiration <= TIME` */
export const expiresWithin = (ms: number): Statement => [
  load('ct', NFT_CT_EXPIRATION),
  expression('byteorder', { sreg: REGISTER, dreg: REGISTER, op: NFT_BYTEORDER_HTON, length: 4, size: 4 }),
  compare('<=', be32(ms)),
]

/** Keys for sets: `iifname`, `oifname`, `meta protocol`, `iifname . ip daddr` */
export const KEYS = {
  interface: [load('meta', NFT_META_IIFNAME)],
  outputInterface: [load('meta', NFT_META_OIFNAME)],
  etherType: [load('meta', NFT_META_PROTOCOL)],
  interfaceAndDestination: (family: Family): Statement => [
    load('meta', NFT_META_IIFNAME),
    read(addressField(family, 'daddr'), SECOND_REGISTER),
  ],
}

/** `KEY @SET` */
export const isIn = (key: Statement, set: string): Statement => [...key, expression('lookup', { set, sreg: REGISTER })]

/** `KEY != @SET` */
export function isNotIn(key: Statement, set: string): Statement {
  return [...key, expression('lookup', { set, sreg: REGISTER, flags: NFT_LOOKUP_F_INV })]
}

/** `OPERATION @SET { KEY }` */
export function store(operation: keyof typeof NFT_DYNSET_OPS, set: string, key: Statement): Statement {
  return [...key, expression('dynset', { set, op: NFT_DYNSET_OPS[operation], sreg: REGISTER })]
}

/** `ip ttl set VALUE`, or `ip6 hoplimit set VALUE` */
export function setTtl(family: Family, value: number): Statement {
  if (family === 'ipv6')
    return [read(Uint8Array.of(value)), expression('payload', { sreg: REGISTER, ...ttlField(family) })]
  // The checksum is updated in words of 16 bits (RFC 1624).
  const word = { ...ttlField(family), length: 2 }
  return [
    read(word),
    bitwise(Uint8Array.of(0, 0xff), Uint8Array.of(value, 0)),
    expression('payload', { sreg: REGISTER, ...word, ...IPV4_CHECKSUM }),
  ]
}

/** `ip saddr set SOURCE` */
export function setAddress(family: Family, which: 'saddr' | 'daddr', source: Field | Uint8Array): Statement {
  return [read(source), writeAddresses(family, addressField(family, which))]
}

/**
 * `ct direction WAY @nh,96,64 set @nh,START,64 ip saddr set ct WAY ip daddr`: the packet's destination becomes its
 * source, and the address at `offset` after the IP header becomes its destination.
 *
 * The plain form, `ip daddr set @th,OFFSET,32`, would be refused by nft 1.1 when a saved firewall is loaded, because it
 * assigns a number to an address. Newer kernels skip a write that begins in the middle of an address. So one write
 * covers both addresses, and conntrack then supplies the former destination.
 */
export function turnAround(family: Family, way: Direction, offset: number): Statement {
  const [source, destination] = [addressField(family, 'saddr'), addressField(family, 'daddr')]
  const both = { ...source, length: source.length + destination.length }
  return [
    ...direction(way),
    // The destination is the header's last field, so these bytes end with the wanted address.
    read({ ...both, offset: destination.offset + offset }),
    writeAddresses(family, both),
    loadTrackedDestination(family, way),
    writeAddresses(family, source),
  ]
}

/** Writes the register to one address or to both, and updates the checksums. */
function writeAddresses(family: Family, target: Field): Attribute {
  return expression('payload', {
    sreg: REGISTER,
    ...target,
    ...(family === 'ipv4' && IPV4_CHECKSUM),
    checksumFlags: NFT_PAYLOAD_L4CSUM_PSEUDOHDR,
  })
}

/** `udp dport set udp sport` */
export const toSourcePort: Statement = [
  read(transport(0, 2)),
  expression('payload', { sreg: REGISTER, ...transport(2, 2), ...UDP_CHECKSUM }),
]

/**
 * `dup to iifname . ip daddr map @MAP device iif`, or without a map `dup to ip daddr device iif`.
 * Lowers the TTL by 1.
 */
export function duplicate(family: Family, map?: string): Statement {
  const nextHop =
    map === undefined
      ? [read(addressField(family, 'daddr'), NEXT_HOP_REGISTER)]
      : [
          ...KEYS.interfaceAndDestination(family),
          expression('lookup', { set: map, sreg: REGISTER, dreg: NEXT_HOP_REGISTER }),
        ]
  return [...nextHop, load('meta', NFT_META_IIF), expression('dup', { address: NEXT_HOP_REGISTER, device: REGISTER })]
}

/** `dup to ip saddr device oif` */
export function duplicateToSource(family: Family): Statement {
  return [
    read(addressField(family, 'saddr'), NEXT_HOP_REGISTER),
    load('meta', NFT_META_OIF),
    expression('dup', { address: NEXT_HOP_REGISTER, device: REGISTER }),
  ]
}

/** `counter` */
export const counter: Statement = [expression('counter', {})]

/** `log prefix PREFIX group GROUP queue-threshold 1`. The kernel would otherwise collect packets for a second. */
export function log(group: number, prefix: string): Statement {
  const be16 = (value: number) => Uint8Array.of(value >> 8, value & 0xff)
  return [expression('log', { group: be16(group), prefix, queueThreshold: be16(1) })]
}

/** `reject with tcp reset` */
export const reset: Statement = [...protocol('tcp'), expression('reject', { type: NFT_REJECT_TCP_RST })]

/** `reject with icmp WHAT-unreachable` */
export function unreachable(family: Family, what: 'host' | 'port'): Statement {
  return [expression('reject', { type: NFT_REJECT_ICMP_UNREACH, code: Uint8Array.of(UNREACHABLE[family][what]) })]
}

/**
 * Expressions of nftables rules, as in linux/netfilter/nf_tables.h. Each export has its `nft` syntax in the comment.
 */
import { addressBytes, BITS, type Family, type Mac, macBytes, type Prefix } from '../../../core/ip/index.ts'
import { type Attribute, uint32 } from '../netlink/request.ts'

/** A match or an action: one or more expressions of the kernel. */
export type Statement = readonly Attribute[]

export const NFTA_LIST_ELEM = 1
export const NFTA_DATA_VALUE = 1
const NFTA_DATA_VERDICT = 2

/** The attribute numbers of each expression. */
export const FIELDS = {
  meta: { dreg: 1, key: 2, sreg: 3 },
  ct: { dreg: 1, key: 2, direction: 3, sreg: 4 },
  payload: { dreg: 1, base: 2, offset: 3, length: 4, sreg: 5, checksumType: 6, checksumOffset: 7, checksumFlags: 8 },
  cmp: { sreg: 1, op: 2, data: 3 },
  bitwise: { sreg: 1, dreg: 2, length: 3, mask: 4, xor: 5 },
  byteorder: { sreg: 1, dreg: 2, op: 3, length: 4, size: 5 },
  immediate: { dreg: 1, data: 2 },
  lookup: { set: 1, sreg: 2, dreg: 3, flags: 5 },
  dynset: { set: 1, op: 3, sreg: 4 },
  fib: { dreg: 1, result: 2, flags: 3 },
  dup: { address: 1, device: 2 },
  reject: { type: 1, code: 2 },
  nat: { type: 1, family: 2, address: 3, port: 5 },
  masq: {},
  redir: {},
  numgen: { dreg: 1, modulus: 2, type: 3 },
  counter: {},
  log: { group: 1, prefix: 2, queueThreshold: 4 },
} as const

/** NFT_META_MARK and NFT_CT_MARK have the same number. */
export const KEY_MARK = 3
export const NFT_META_IIF = 4
export const NFT_META_IIFNAME = 6
const NFT_META_IIFTYPE = 8
const NFT_CT_DIRECTION = 1
const NFT_CT_DESTINATION = { ipv4: 20, ipv6: 22 } as const
const DIRECTIONS = { original: 0, reply: 1 } as const
const NFT_PAYLOAD_LL_HEADER = 0
export const NFT_PAYLOAD_NETWORK_HEADER = 1
export const NFT_DYNSET_OPS = { add: 0, update: 1 } as const
const NFT_FIB_RESULT_OIF = 1
const FIB_SADDR_IIF = 0x1 | 0x8
const NF_DROP = 0
const NF_ACCEPT = 1
const NFT_GOTO = -4
const ARPHRD_ETHER = 1
const VERDICT_REGISTER = 0
export const REGISTER = 1
/** The name of an interface fills REGISTER, so the second part of such a concatenation goes here. */
export const SECOND_REGISTER = 2
const OPERATORS = { '==': 0, '!=': 1, '<=': 3, '>=': 5 } as const
const OFFSETS = { ipv4: { saddr: 12, daddr: 16 }, ipv6: { saddr: 8, daddr: 24 } } as const

/** The index of `lo` in every network namespace. */
export const LOOPBACK = 1

/** A part of a packet, in bytes from the start of a header. */
export interface Field {
  readonly base: number
  readonly offset: number
  readonly length: number
}

export type Operator = keyof typeof OPERATORS
export type Direction = keyof typeof DIRECTIONS
type MarkKind = 'meta' | 'ct'

/** Numbers in nftables attributes are big-endian. Marks and interface indexes in registers are not. */
export function be32(value: number): Buffer {
  const bytes = Buffer.alloc(4)
  bytes.writeUInt32BE(value >>> 0)
  return bytes
}

export const data = (bytes: Uint8Array): Attribute[] => [[NFTA_DATA_VALUE, bytes]]

/** Attributes from their names, without those that are undefined. */
export function fields<Name extends string>(
  numbers: Readonly<Record<Name, number>>,
  values: Partial<Record<NoInfer<Name>, number | Attribute[1]>>,
): Attribute[] {
  const entries = Object.entries(values).filter(([, value]) => value !== undefined) as [Name, number | Attribute[1]][]
  return entries.map(([name, value]) => [numbers[name], typeof value === 'number' ? be32(value) : value])
}

export const EXPRESSION = { name: 1, data: 2 } as const

export function expression<Name extends keyof typeof FIELDS>(
  name: Name,
  values: Partial<Record<keyof (typeof FIELDS)[Name], number | Attribute[1]>>,
): Attribute {
  return [NFTA_LIST_ELEM, fields(EXPRESSION, { name, data: fields<string>(FIELDS[name], values) })]
}

export const load = (kind: MarkKind, key: number): Attribute => expression(kind, { dreg: REGISTER, key })

const loadMac = (dreg: number): Attribute =>
  expression('payload', { dreg, base: NFT_PAYLOAD_LL_HEADER, offset: 6, length: 6 })

export function addressField(family: Family, which: 'saddr' | 'daddr'): Field {
  return { base: NFT_PAYLOAD_NETWORK_HEADER, offset: OFFSETS[family][which], length: BITS[family] / 8 }
}

function loadAddress(family: Family, which: 'saddr' | 'daddr'): Attribute {
  return expression('payload', { dreg: REGISTER, ...addressField(family, which) })
}

export function compare(operator: Operator, bytes: Uint8Array): Attribute {
  return expression('cmp', { sreg: REGISTER, op: OPERATORS[operator], data: data(bytes) })
}

export function bitwise(mask: Uint8Array, xor: Uint8Array = new Uint8Array(mask.length)): Attribute {
  return expression('bitwise', {
    sreg: REGISTER,
    dreg: REGISTER,
    length: mask.length,
    mask: data(mask),
    xor: data(xor),
  })
}

function verdict(values: { code: number; chain?: string }): Statement {
  const value: Attribute = [NFTA_DATA_VERDICT, fields({ code: 1, chain: 2 }, values)]
  return [expression('immediate', { dreg: VERDICT_REGISTER, data: [value] })]
}

/** `accept`. The packet still passes the chains of other tables. */
export const accept: Statement = verdict({ code: NF_ACCEPT })

/** `drop` */
export const drop: Statement = verdict({ code: NF_DROP })

/** `goto CHAIN` */
export const goto = (chain: string): Statement => verdict({ code: NFT_GOTO, chain })

/** `iif lo`. Other interfaces may be missing when saved rules are loaded, and so are matched by name. */
export const iif = (operator: Operator, index: typeof LOOPBACK): Statement => [
  load('meta', NFT_META_IIF),
  compare(operator, uint32(index)),
]

/** `meta iiftype ether` */
export function ethernet(operator: Operator): Statement {
  return [load('meta', NFT_META_IIFTYPE), compare(operator, new Uint8Array(Uint16Array.of(ARPHRD_ETHER).buffer))]
}

/** `ether saddr MAC` */
export const sourceMac = (mac: Mac): Statement => [...ethernet('=='), loadMac(REGISTER), compare('==', macBytes(mac))]

/** `ct direction WHICH` */
export function direction(which: Direction): Statement {
  return [load('ct', NFT_CT_DIRECTION), compare('==', Uint8Array.of(DIRECTIONS[which]))]
}

/** `ct WHICH ip daddr` */
export function loadTrackedDestination(family: Family, which: Direction, dreg = REGISTER): Attribute {
  return expression('ct', { dreg, key: NFT_CT_DESTINATION[family], direction: Uint8Array.of(DIRECTIONS[which]) })
}

/** `ip daddr @SET` */
export function destinationIn(family: Family, set: string): Statement {
  return [loadAddress(family, 'daddr'), expression('lookup', { set, sreg: REGISTER })]
}

export function netmask(family: Family, length: number): Uint8Array {
  return addressBytes({ family, value: BigInt.asUintN(BITS[family], -1n << BigInt(BITS[family] - length)) })
}

/** `ip saddr PREFIX` */
export function sourceIn({ family, network, length }: Prefix): Statement {
  return [
    loadAddress(family, 'saddr'),
    bitwise(netmask(family, length)),
    compare('==', addressBytes({ family, value: network })),
  ]
}

/** `fib saddr . iif oif 0`: the route to the source does not use the interface on which the packet arrived. */
export const asymmetric: Statement = [
  expression('fib', { dreg: REGISTER, result: NFT_FIB_RESULT_OIF, flags: FIB_SADDR_IIF }),
  compare('==', uint32(0)),
]

/** `KIND mark & MASK == VALUE` */
export function mark(kind: MarkKind, mask: number, operator: Operator, value: number): Statement {
  return [load(kind, KEY_MARK), bitwise(uint32(mask)), compare(operator, uint32(value))]
}

/** `KIND mark set KIND mark & ~MASK | VALUE` */
export function setMark(kind: MarkKind, mask: number, value: number): Statement {
  return [
    load(kind, KEY_MARK),
    bitwise(uint32(~mask), uint32(value)),
    expression(kind, { key: KEY_MARK, sreg: REGISTER }),
  ]
}

/** `update @SET { iifname }`, or `update @SET { iifname . ether saddr }` */
export function record(set: string, key: 'iifname' | 'iifname . ether saddr'): Statement {
  const update = expression('dynset', { set, op: NFT_DYNSET_OPS.update, sreg: REGISTER })
  return [load('meta', NFT_META_IIFNAME), ...(key === 'iifname' ? [] : [loadMac(SECOND_REGISTER)]), update]
}

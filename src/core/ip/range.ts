/** Address ranges and prefixes. Both ends belong to a range. */
import { excerpt } from '../text/excerpt.ts'
import { type Address, BITS, type Family, formatAddress, parseAddress } from './address.ts'

export interface Range {
  readonly family: Family
  readonly first: bigint
  readonly last: bigint
}

export interface Prefix {
  readonly family: Family
  /** The network address, with host bits 0. */
  readonly network: bigint
  /** 0 to 32 or 0 to 128. */
  readonly length: number
}

/** Parses `<ip>/<length>` and clears the host bits. An IPv4-mapped network of /96 or longer becomes IPv4. */
export function parsePrefix(text: string): Prefix | undefined {
  const slash = text.indexOf('/')
  if (slash < 0) return undefined
  const address = parseAddress(text.slice(0, slash))
  const digits = text.slice(slash + 1)
  if (address === undefined || !/^[0-9]{1,10}$/.test(digits)) return undefined
  const written = Number(digits)
  const mapped = address.family === 'ipv4' && text.includes(':')
  const length = mapped ? written - 96 : written
  if (length < 0 || length > BITS[address.family]) return undefined
  return prefixOf(address, length)
}

/** The prefix of the given length that contains the address. */
export function prefixOf(address: Address, length: number): Prefix {
  const hostBits = BigInt(BITS[address.family] - length)
  return { family: address.family, network: (address.value >> hostBits) << hostBits, length }
}

export function formatPrefix(prefix: Prefix): string {
  return `${formatAddress({ family: prefix.family, value: prefix.network })}/${prefix.length}`
}

export function prefixRange(prefix: Prefix): Range {
  const size = 1n << BigInt(BITS[prefix.family] - prefix.length)
  return { family: prefix.family, first: prefix.network, last: prefix.network + size - 1n }
}

/** The smallest list of aligned blocks that make up the range, in ascending order. */
export function rangePrefixes(range: Range): Prefix[] {
  const bits = BITS[range.family]
  const blocks: Prefix[] = []
  let next = range.first
  while (next <= range.last) {
    let hostBits = trailingZeros(next, bits)
    while (next + (1n << BigInt(hostBits)) - 1n > range.last) hostBits--
    blocks.push({ family: range.family, network: next, length: bits - hostBits })
    next += 1n << BigInt(hostBits)
  }
  return blocks
}

function trailingZeros(value: bigint, bits: number): number {
  let count = 0
  while (count < bits && ((value >> BigInt(count)) & 1n) === 0n) count++
  return count
}

export function rangeSize(range: Range): bigint {
  return range.last - range.first + 1n
}

export function rangeContains(range: Range, address: Address): boolean {
  return range.family === address.family && range.first <= address.value && address.value <= range.last
}

/** A parsed entry of `IPAddressPool.spec.addresses`, or an error. */
export type ParsedEntry = { range: Range } | { error: string }

/** Parses a CIDR, or a range if the text contains `-`. */
export function parseAddressEntry(text: string): ParsedEntry {
  const dash = text.indexOf('-')
  if (dash < 0) {
    const prefix = parsePrefix(text)
    return prefix === undefined ? { error: `invalid CIDR "${excerpt(text)}"` } : { range: prefixRange(prefix) }
  }
  const startText = text.slice(0, dash)
  const endText = text.slice(dash + 1)
  const start = parseAddress(startText.trim())
  if (start === undefined)
    return { error: `invalid IP range "${excerpt(text)}": invalid start IP "${excerpt(startText)}"` }
  const end = parseAddress(endText.trim())
  if (end === undefined) return { error: `invalid IP range "${excerpt(text)}": invalid end IP "${excerpt(endText)}"` }
  if (start.family !== end.family)
    return { error: `invalid IP range "${excerpt(text)}": start IP is ${start.family} and end IP is ${end.family}` }
  if (start.value > end.value) {
    const ends = `start IP "${formatAddress(start)}" is after the end IP "${formatAddress(end)}"`
    return { error: `invalid IP range "${excerpt(text)}": ${ends}` }
  }
  return { range: { family: start.family, first: start.value, last: end.value } }
}

/** Whether the address is in a subnet of the interface. */
export function isOnLink(
  address: Address,
  { addresses }: { readonly addresses: readonly { readonly address: Address; readonly length: number }[] },
): boolean {
  return addresses.some(
    ({ address: own, length }) =>
      own.family === address.family && rangeContains(prefixRange(prefixOf(own, length)), address),
  )
}

/** As `isOnLink`, but a host address does not count: kube-proxy puts the address of every Service on kube-ipvs0. */
export function isInSubnet(address: Address, { addresses }: Parameters<typeof isOnLink>[1]): boolean {
  return isOnLink(address, { addresses: addresses.filter(({ length }) => length < BITS[address.family]) })
}

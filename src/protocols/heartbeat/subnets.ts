/**
 * A node's subnets as entries of its health. A subnet is `+` for IPv4 or `*` for IPv6, and a hexadecimal number: a 1
 * bit, then the bits of the prefix. So 192.0.2.0/24 is `+1c00002`. An entry has at most 15 characters, so the text of
 * all subnets is cut into numbered pieces: `:=0+1c00002+1c6`, `:=13364`. No subnet is `:=0`, and unknown ones have no
 * entry. A node's addresses are written in the same way, as prefixes of full length, with the mark `:@`.
 */
import type { NodeReport } from '../../core/announcement/index.ts'
import {
  BITS,
  formatAddress,
  formatPrefix,
  type Prefix,
  parseAddress,
  parsePrefix,
  prefixOf,
} from '../../core/ip/index.ts'

const MARKS = { subnets: ':=', addresses: ':@' } as const
const PIECE = /.{1,12}/g
/** The number of a piece is one digit of this base. */
const MAX_PIECES = 36
const SUBNET = /[+*][1-9a-f][0-9a-f]*/g

type List = NodeReport['subnets' | 'addresses']

export function encodeSubnets(subnets: List): string[] {
  return encodeList(MARKS.subnets, subnets, parsePrefix)
}

export function decodeSubnets(entries: readonly string[]): List {
  return decodeList(MARKS.subnets, entries, formatPrefix)
}

export function encodeAddresses(addresses: List): string[] {
  return encodeList(MARKS.addresses, addresses, text => {
    const address = parseAddress(text)
    return address && prefixOf(address, BITS[address.family])
  })
}

export function decodeAddresses(entries: readonly string[]): List {
  return decodeList(MARKS.addresses, entries, ({ family, network }) => formatAddress({ family, value: network }))
}

function encodeList(mark: string, list: List, parse: (text: string) => Prefix | undefined): string[] {
  if (list === undefined || list === 'unknown') return []
  const prefixes = list.flatMap(text => parse(text) ?? [])
  const pieces = prefixes.map(encodePrefix).join('').match(PIECE) ?? ['']
  return pieces.length > MAX_PIECES ? [] : pieces.map((piece, index) => headOf(mark, index) + piece)
}

/** A list that cannot be read counts as unknown, so that its node is not passed over. */
function decodeList(mark: string, entries: readonly string[], format: (prefix: Prefix) => string): List {
  const pieces = entries.filter(entry => entry.startsWith(mark)).sort()
  if (pieces.length === 0) return 'unknown'
  if (!pieces.every((piece, index) => piece.startsWith(headOf(mark, index)))) return 'unknown'
  const text = pieces.map(piece => piece.slice(mark.length + 1)).join('')
  const words = text.match(SUBNET) ?? []
  const prefixes = words.flatMap(word => decodePrefix(word) ?? [])
  return words.join('') === text && prefixes.length === words.length ? prefixes.map(format) : 'unknown'
}

function headOf(mark: string, index: number): string {
  return mark + index.toString(MAX_PIECES)
}

function encodePrefix({ family, network, length }: Prefix): string {
  const bits = (1n << BigInt(length)) | (network >> BigInt(BITS[family] - length))
  return (family === 'ipv4' ? '+' : '*') + bits.toString(16)
}

function decodePrefix(word: string): Prefix | undefined {
  const family = word.startsWith('+') ? 'ipv4' : 'ipv6'
  const bits = BigInt(`0x${word.slice(1)}`)
  const length = bits.toString(2).length - 1
  if (length > BITS[family]) return undefined
  return { family, network: BigInt.asUintN(length, bits) << BigInt(BITS[family] - length), length }
}

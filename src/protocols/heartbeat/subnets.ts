/**
 * A node's subnets as entries of its health. A subnet is `+` for IPv4 or `*` for IPv6, and a hexadecimal number: a 1
 * bit, then the bits of the prefix. So 192.0.2.0/24 is `+1c00002`. An entry has at most 15 characters, so the text of
 * all subnets is cut into numbered pieces: `:=0+1c00002+1c6`, `:=13364`. No subnet is `:=0`, and unknown ones `:=?`.
 */
import type { NodeReport } from '../../core/announcement/index.ts'
import { BITS, formatPrefix, type Prefix, parsePrefix } from '../../core/ip/index.ts'

const MARK = ':='
const UNKNOWN = `${MARK}?`
const PIECE = /.{1,12}/g
/** The number of a piece is one digit of this base. */
const MAX_PIECES = 36
const SUBNET = /[+*][1-9a-f][0-9a-f]*/g

export function encodeSubnets(subnets: NodeReport['subnets']): string[] {
  if (subnets === undefined) return []
  if (subnets === 'unknown') return [UNKNOWN]
  const prefixes = subnets.flatMap(text => parsePrefix(text) ?? [])
  const pieces = prefixes.map(encodePrefix).join('').match(PIECE) ?? ['']
  return pieces.length > MAX_PIECES ? [UNKNOWN] : pieces.map((piece, index) => headOf(index) + piece)
}

/** A list that cannot be read counts as unknown, so that its node is not passed over. */
export function decodeSubnets(entries: readonly string[]): NodeReport['subnets'] {
  const pieces = entries.filter(entry => entry.startsWith(MARK)).sort()
  if (pieces.length === 0) return undefined
  if (!pieces.every((piece, index) => piece.startsWith(headOf(index)))) return 'unknown'
  const text = pieces.map(piece => piece.slice(MARK.length + 1)).join('')
  const words = text.match(SUBNET) ?? []
  const prefixes = words.flatMap(word => decodePrefix(word) ?? [])
  return words.join('') === text && prefixes.length === words.length ? prefixes.map(formatPrefix) : 'unknown'
}

function headOf(index: number): string {
  return MARK + index.toString(MAX_PIECES)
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

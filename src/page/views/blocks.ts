/** Divides a pool into blocks of 256 addresses, of which the page shows one at a time. */
import { type Address, BITS, formatAddress, type Range, rangeContains, rangeSize } from '../../core/ip/index.ts'

const BLOCK = 256n
/** Of a larger range only the blocks with a marked address are offered: a /64 has 2⁵⁶ blocks. */
const SMALL_RANGE = 4n * BLOCK

/** In the order of the ranges, and ascending in each. `marked` are the addresses that the user may want to see. */
export function blocksOf(ranges: readonly Range[], marked: readonly Address[]): Range[] {
  return ranges.flatMap(range => {
    const { family, first, last } = range
    const inside = marked.filter(address => rangeContains(range, address))
    const starts = new Set([first, ...inside.map(({ value }) => value)].map(startOf))
    if (rangeSize(range) <= SMALL_RANGE)
      for (let start = startOf(first); start <= last; start += BLOCK) starts.add(start)
    return [...starts]
      .sort((a, b) => (a < b ? -1 : 1))
      .map(start => ({
        family,
        first: start < first ? first : start,
        last: start + BLOCK > last ? last : start + BLOCK - 1n,
      }))
  })
}

function startOf(value: bigint): bigint {
  return value - (value % BLOCK)
}

export function addressesIn(block: Range): Address[] {
  const { family, first } = block
  return Array.from({ length: Number(rangeSize(block)) }, (_, index) => ({ family, value: first + BigInt(index) }))
}

/** `192.0.2.0/24` where it is one, else `192.0.2.5–192.0.2.9`. */
export function rangeText({ family, first, last }: Range): string {
  const start = formatAddress({ family, value: first })
  if (first === last) return start
  const size = last - first + 1n
  const isPrefix = (size & (size - 1n)) === 0n && first % size === 0n
  if (isPrefix) return `${start}/${BITS[family] - (size.toString(2).length - 1)}`
  return `${start}–${formatAddress({ family, value: last })}`
}

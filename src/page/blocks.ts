/** Divides a range of addresses into cells that fit on the page: single addresses, or blocks of equal size. */
import { type Address, BITS, formatAddress, type Range, rangeContains, rangeSize } from '../core/ip/index.ts'

export const MOST_CELLS = 256n

/** An address that a Service has. */
export interface Held extends Address {
  readonly by: string
}

export interface Cell {
  readonly range: Range
  readonly held: readonly Held[]
}

export function cellsOf(range: Range, held: readonly Held[]): Cell[] {
  const size = cellSize(range)
  const start = range.first - (range.first % size)
  const cells: { range: Range; held: Held[] }[] = []
  for (let first = start; first <= range.last; first += size) {
    const [from, to] = [first < range.first ? range.first : first, first + size - 1n]
    cells.push({ range: { family: range.family, first: from, last: to > range.last ? range.last : to }, held: [] })
  }
  for (const one of held) if (rangeContains(range, one)) cells[Number((one.value - start) / size)]!.held.push(one)
  return cells
}

/** The smallest power of two that leaves few enough cells. */
export function cellSize(range: Range): bigint {
  let size = 1n
  while (rangeSize(range) > size * MOST_CELLS) size *= 2n
  return size
}

/** The parts of `others` that lie in the range. */
export function partsIn({ family, first, last }: Range, others: readonly Range[]): Range[] {
  return others
    .filter(other => other.family === family && other.first <= last && other.last >= first)
    .map(other => ({
      family,
      first: other.first > first ? other.first : first,
      last: other.last < last ? other.last : last,
    }))
}

/**
 * What to show of a block: the smallest part that has every held and marked address. A /64 has 56 bits more than fit on
 * the page.
 */
export function closerLook({ range, held }: Cell, marked: readonly Range[] = []): Range {
  const values = [...held.map(({ value }) => value), ...marked.flatMap(({ first, last }) => [first, last])]
  if (values.length === 0) return range
  const [least, most] = [values.reduce((a, b) => (a < b ? a : b)), values.reduce((a, b) => (a > b ? a : b))]
  let size = MOST_CELLS
  while (least / size !== most / size) size *= 2n
  const start = least - (least % size)
  const end = start + size - 1n
  return {
    family: range.family,
    first: start < range.first ? range.first : start,
    last: end > range.last ? range.last : end,
  }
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

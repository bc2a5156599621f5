/** Filters and sorts the rows of tables. */
import { parseAddress } from '../../core/ip/index.ts'

/** Undefined comes last in both directions. */
export type SortKey = string | number | bigint | undefined

/** With numbers in their order: node2 before node10. */
export const { compare: byName } = new Intl.Collator('en', { numeric: true })

/** IPv4 before IPv6, each in the order of its numbers. */
export function addressKey(text: string | undefined): SortKey {
  const address = text === undefined ? undefined : parseAddress(text)
  return address && address.value + (text!.includes(':') ? 1n << 32n : 0n)
}

/** Rows with the same key keep their order. */
export function sorted<R>(rows: readonly R[], keyOf: (row: R) => SortKey, isDescending = false): R[] {
  const direction = isDescending ? -1 : 1
  const compare = (a: SortKey, b: SortKey) => {
    if (a === undefined || b === undefined) return Number(a === undefined) - Number(b === undefined)
    return (
      direction *
      (typeof a === 'string' || typeof b === 'string' ? byName(String(a), String(b)) : a < b ? -1 : Number(a > b))
    )
  }
  return rows
    .map(row => ({ row, key: keyOf(row) }))
    .sort((a, b) => compare(a.key, b.key))
    .map(({ row }) => row)
}

/** The rows whose texts contain every word of the filter, in upper or lower case. */
export function filtered<R>(
  rows: readonly R[],
  textsOf: (row: R) => readonly (string | undefined)[],
  filter: string,
): readonly R[] {
  const words = filter.toLowerCase().split(/\s+/).filter(Boolean)
  if (words.length === 0) return rows
  return rows.filter(row => {
    const text = textsOf(row).join(' ').toLowerCase()
    return words.every(word => text.includes(word))
  })
}

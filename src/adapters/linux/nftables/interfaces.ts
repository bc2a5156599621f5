/**
 * Rules and sets have the names of interfaces, and not their indexes. Administrators save their firewall with
 * `nft list ruleset`, and `nft` refuses the whole file if it cannot find the index of an interface, as at boot.
 */
import { interfaceIndex, queryKernel } from '../netlink/route-query.ts'
import { compare, load, NFT_META_IIFNAME, type Statement } from './expressions.ts'
import { type Element, type NftTable, TYPES } from './table.ts'

/** An element whose key begins with an interface. */
export interface InterfaceElement {
  readonly index: number
  readonly restOfKey?: Uint8Array
  readonly value?: Uint8Array
}

const NAME_BYTES = TYPES.interface.length

/** The name of a set that the next process takes over. It may be of another release, so the name is fixed. */
export const byName = (set: string): string => `${set}_by_name`

/** `iifname NAME` */
export const arrivesOn = (index: number): Statement => [load('meta', NFT_META_IIFNAME), compare('==', nameOf(index))]

export function encodeInterfaces(elements: readonly InterfaceElement[]): Element[] {
  const cachedName = cached(nameOf)
  return elements.map(({ index, restOfKey = [], value }) => ({
    key: Uint8Array.of(...cachedName(index), ...restOfKey),
    value,
  }))
}

/** Leaves out the elements of interfaces that are gone. */
export function decodeInterfaces(elements: readonly Element[]): InterfaceElement[] {
  const indexOf = cached(interfaceIndex)
  return elements.flatMap(({ key, value }) => {
    const index = indexOf(Buffer.from(key.subarray(0, key.indexOf(0))).toString())
    return index === undefined ? [] : { index, restOfKey: key.subarray(NAME_BYTES), value }
  })
}

/** Reads `byName(set)`. Undefined if that set does not exist. */
export function readInterfaceSet(table: NftTable, set: string): InterfaceElement[] | undefined {
  const elements = table.elementsOf(byName(set))
  return elements && decodeInterfaces(elements)
}

/** An interface that has just gone gets a name that matches nothing: Linux allows no slash in one. */
function nameOf(index: number): Uint8Array {
  const bytes = Buffer.alloc(NAME_BYTES)
  bytes.write(queryKernel(query => query.link(index).name) ?? `gone/${index}`)
  return bytes
}

/** Thousands of elements share a few interfaces. */
function cached<Key, Value>(lookUp: (key: Key) => Value): (key: Key) => Value {
  const known = new Map<Key, Value>()
  return key => {
    if (!known.has(key)) known.set(key, lookUp(key))
    return known.get(key)!
  }
}

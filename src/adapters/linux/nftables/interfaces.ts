/**
 * Rules and sets have the names of interfaces, and not their indexes. Administrators save their firewall with
 * `nft list ruleset`, and `nft` refuses the whole file if it cannot find the index of an interface, as at boot.
 */
import { interfaceIndex } from '../ffi.ts'
import { readUint32, uint32 } from '../netlink/request.ts'
import { queryKernel } from '../netlink/route-query.ts'
import { compare, load, NFT_META_IIFNAME, type Statement } from './expressions.ts'
import { type Element, type NftTable, TYPES } from './table.ts'

/** An element whose key begins with an interface. */
export interface InterfaceElement {
  readonly index: number
  readonly restOfKey?: Uint8Array
  readonly value?: Uint8Array
}

const NAME_BYTES = TYPES.interface.length
const INDEX_BYTES = 4

/**
 * The name of a set that the next process takes over. Up to 0.3.0 it had indexes and no suffix, and after a rollback
 * those releases must not find other keys there.
 */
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

/** As releases up to 0.3.0 read them. */
export function encodeIndexes(elements: readonly InterfaceElement[]): Element[] {
  return elements.map(({ index, restOfKey = [], value }) => ({
    key: Uint8Array.of(...uint32(index), ...restOfKey),
    value,
  }))
}

/** Leaves out the elements of interfaces that are gone. */
export function decodeInterfaces(elements: readonly Element[]): InterfaceElement[] {
  const indexOf = cached(interfaceIndex)
  return elements.flatMap(({ key, value }) => {
    const index = indexOf(Buffer.from(key.subarray(0, key.indexOf(0))).toString())
    return index === 0 ? [] : { index, restOfKey: key.subarray(NAME_BYTES), value }
  })
}

/** Reads `byName(set)`, or else the set of an earlier release. Undefined if neither exists. */
export function readInterfaceSet(table: NftTable, set: string): InterfaceElement[] | undefined {
  const named = table.elementsOf(byName(set))
  if (named !== undefined) return decodeInterfaces(named)
  return table
    .elementsOf(set)
    ?.map(({ key, value }) => ({ index: readUint32(key), restOfKey: key.subarray(INDEX_BYTES), value }))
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

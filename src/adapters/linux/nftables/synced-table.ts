/** Keeps a table as wanted, and writes only what differs. Each change is one transaction. */
import { isDeepStrictEqual } from 'node:util'
import { NETLINK_NETFILTER, NetlinkClient } from '../netlink/request.ts'
import type { TableName } from './known-tables.ts'
import { type Chain, type Element, type NftSet, NftTable } from './table.ts'

export interface FilledSet extends NftSet {
  /** Absent for a set that the rules fill from packets. */
  readonly elements?: readonly Element[]
}

export interface Ruleset {
  readonly sets: readonly FilledSet[]
  readonly chains: readonly Chain[]
}

/** The elements of a set, by their key. */
type Contents = ReadonlyMap<string, Element>

export class SyncedTable extends NftTable {
  /** Undefined until this process has written the table, and after a failure. */
  #written: { readonly chains: readonly Chain[]; readonly contents: ReadonlyMap<string, Contents> } | undefined

  /**
   * Writes the changed elements, or the whole table if its rules differ, as after a flush by another program.
   * `atCreation` returns further netlink messages for that case.
   */
  write({ sets, chains }: Ruleset, atCreation: () => Buffer[] = () => []): void {
    const isIntact = isDeepStrictEqual(chains, this.#written?.chains) && this.isIntact()
    const contents = new Map(sets.map(({ name, elements = [] }) => [name, contentsOf(elements)]))
    const changes = [...contents].flatMap(([set, after]) => {
      const before: Contents = isIntact ? this.#written!.contents.get(set)! : new Map()
      return [...this.removals(set, missingIn(after, before)), ...this.additions(set, missingIn(before, after))]
    })
    this.#written = undefined
    this.commit([...(isIntact ? [] : [...this.replacement(sets, chains), ...atCreation()]), ...changes])
    this.#written = { chains, contents }
  }

  /** Whether the kernel still has the rules that this process wrote last. */
  isIntact(): boolean {
    return this.#written !== undefined && this.hasRulesOf(this.#written.chains)
  }

  override remove(): void {
    this.#written = undefined
    super.remove()
  }
}

/** One for each IP family. */
export function tablesNamed(name: TableName): SyncedTable[] {
  const netlink = new NetlinkClient(NETLINK_NETFILTER)
  return [new SyncedTable(netlink, 'ipv4', name), new SyncedTable(netlink, 'ipv6', name)]
}

function contentsOf(elements: readonly Element[]): Contents {
  return new Map(elements.map(element => [Reflect.apply(String.fromCharCode, undefined, element.key), element]))
}

function missingIn(one: Contents, other: Contents): Element[] {
  const missing: Element[] = []
  for (const [key, element] of other)
    if (!one.has(key) || !isDeepStrictEqual(one.get(key)!.value, element.value)) missing.push(element)
  return missing
}

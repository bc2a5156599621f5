/** The nftables table of one IP family. Each change is one transaction. */
import { addressBytes, addressFromBytes, type Family } from '../../../core/ip/index.ts'
import type { LinkAddress, PassingRoute, PassingRules } from '../../../ports/index.ts'
import { type NetlinkClient, readUint32, uint32 } from '../netlink/request.ts'
import { type Chain, type Element, NftTable } from '../nftables/table.ts'
import { chainsOf, setsOf } from './ruleset.ts'

const TABLE = 'metallb-keep-connections'
/** The next Pod may have to pull its image. */
const HANDOVER_MS = 60_000

/** The elements of a set, by their bytes. */
type Contents = ReadonlyMap<string, Element>

export class PassingTable {
  readonly #family: Family
  readonly #table: NftTable
  readonly #chains: readonly Chain[]
  /** By set. Empty until this process has written the table, and after a failure. */
  #written = new Map<string, Contents>()
  /** Outlasts a flush by another program. */
  #held: readonly Element[] = []

  constructor(netlink: NetlinkClient, family: Family, port: number) {
    this.#family = family
    this.#table = new NftTable(netlink, family, TABLE)
    this.#chains = chainsOf(family, port)
  }

  leasedRoutes(): PassingRoute[] | undefined {
    if (this.#elementsOf('lease').length === 0) return undefined
    const next = new Map(this.#elementsOf('next_hop').map(({ key, value }) => [key.join(), addressFromBytes(value!)]))
    return this.#elementsOf('first_hop').map(element => ({
      ...linkAddressOf(element),
      first: addressFromBytes(element.value!)!,
      next: next.get(element.key.join()),
    }))
  }

  install(rules: PassingRules): void {
    const table = this.#table
    const isIntact = this.#written.size > 0 && table.hasRulesOf(this.#chains)
    const wanted = this.#contentsOf(rules)
    const changes = [...wanted].flatMap(([set, after]) => {
      const before: Contents = isIntact ? this.#written.get(set)! : new Map()
      return [...table.removals(set, missingIn(after, before)), ...table.additions(set, missingIn(before, after))]
    })
    this.#written = new Map()
    table.commit([...(isIntact ? [] : this.#creation()), ...changes])
    this.#written = wanted
  }

  held(): LinkAddress[] {
    return this.#readHeld().map(linkAddressOf)
  }

  changeHeld(add: readonly LinkAddress[], remove: readonly LinkAddress[]): void {
    const table = this.#table
    const elements = (all: readonly LinkAddress[]) => this.#ofFamily(all).map(one => ({ key: keyOf(one) }))
    table.commit([...table.removals('held', elements(remove)), ...table.additions('held', elements(add))])
  }

  extendLease(): void {
    const table = this.#table
    const extended = this.#elementsOf('lease').map(({ key }) => ({ key, timeoutMs: HANDOVER_MS }))
    if (extended.length > 0) table.commit([table.flush('lease'), ...table.additions('lease', extended)])
  }

  remove(): void {
    this.#written = new Map()
    this.#table.commit(this.#table.deletion())
  }

  #creation(): Buffer[] {
    return [
      ...this.#table.replacement(setsOf(this.#family), this.#chains),
      ...this.#table.additions('held', this.#readHeld()),
      ...this.#table.additions('lease', this.#elementsOf('lease')),
    ]
  }

  #contentsOf({ addresses, links, routes }: PassingRules): Map<string, Contents> {
    const hops = (which: 'first' | 'next'): Element[] =>
      this.#ofFamily(routes).flatMap(route =>
        route[which] ? { key: keyOf(route), value: addressBytes(route[which]) } : [],
      )
    const sets: Record<string, Element[]> = {
      addresses: addresses.filter(({ family }) => family === this.#family).map(one => ({ key: addressBytes(one) })),
      links: links.map(index => ({ key: uint32(index) })),
      first_hop: hops('first'),
      next_hop: hops('next'),
    }
    const byBytes = (elements: Element[]): Contents => new Map(elements.map(one => [`${one.key} ${one.value}`, one]))
    return new Map(Object.entries(sets).map(([set, elements]) => [set, byBytes(elements)]))
  }

  #readHeld(): readonly Element[] {
    this.#held = this.#table.elementsOf('held') ?? this.#held
    return this.#held
  }

  #elementsOf(set: string): Element[] {
    return this.#table.elementsOf(set) ?? []
  }

  #ofFamily<T extends LinkAddress>(all: readonly T[]): T[] {
    return all.filter(({ address }) => address.family === this.#family)
  }
}

function missingIn(one: Contents, other: Contents): Element[] {
  return [...other].flatMap(([bytes, element]) => (one.has(bytes) ? [] : element))
}

const keyOf = ({ index, address }: LinkAddress): Uint8Array => Uint8Array.of(...uint32(index), ...addressBytes(address))

function linkAddressOf({ key }: Element): LinkAddress {
  return { index: readUint32(key), address: addressFromBytes(key.subarray(4))! }
}

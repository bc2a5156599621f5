/** The nftables table of one IP family. Each change is one transaction. */
import { addressBytes, addressFromBytes, type Family } from '../../../core/ip/index.ts'
import type { LinkAddress, OutputTest, PassingEvent, PassingRoute, PassingRules } from '../../../ports/index.ts'
import {
  byName,
  decodeInterfaces,
  encodeInterfaces,
  type InterfaceElement,
  readInterfaceSet,
} from '../nftables/interfaces.ts'
import { LEASE } from '../nftables/lease.ts'
import type { SyncedTable } from '../nftables/synced-table.ts'
import type { Element } from '../nftables/table.ts'
import { chainsOf, setsOf } from './ruleset.ts'

export class PassingTable {
  readonly #family: Family
  readonly #table: SyncedTable
  readonly #port: number
  /** A copy of the set `held`, from which it is restored if another program flushes the ruleset. */
  #held: readonly InterfaceElement[] = []
  readonly #hasHeldChanged: () => boolean
  #hasAddresses = false

  constructor(table: SyncedTable, port: number) {
    this.#family = table.family
    this.#table = table
    this.#port = port
    this.#hasHeldChanged = table.changeCheckOf(byName('held'))
  }

  test(logsEvents: boolean): void {
    const chains = chainsOf(this.#family, { port: this.#port, resetsUnknown: true, logsEvents })
    this.#table.test({ sets: setsOf(this.#family), chains })
  }

  leasedRoutes(): PassingRoute[] | undefined {
    if (this.#elementsOf(LEASE).length === 0) return undefined
    const hops = (map: string) => readInterfaceSet(this.#table, map) ?? []
    const keyOf = ({ index, restOfKey }: InterfaceElement) => `${index} ${restOfKey}`
    const next = new Map(hops('next_hop').map(element => [keyOf(element), addressFromBytes(element.value!)]))
    return hops('first_hop').map(element => ({
      ...linkAddressOf(element),
      first: addressFromBytes(element.value!)!,
      next: next.get(keyOf(element)),
    }))
  }

  install(rules: PassingRules, logsEvents: boolean): void {
    const table = this.#table
    const contents = this.#contentsOf(rules)
    this.#hasAddresses = contents.addresses!.length > 0
    const sets = setsOf(this.#family).map(set => ({ ...set, elements: contents[set.name] }))
    const chains = chainsOf(this.#family, { port: this.#port, resetsUnknown: rules.resetsUnknown, logsEvents })
    table.write({ sets, chains }, () => [
      ...table.additions(byName('held'), encodeInterfaces(this.#readHeld())),
      ...table.additions(LEASE, this.#elementsOf(LEASE)),
    ])
  }

  isIntact(): boolean {
    return this.#table.isIntact()
  }

  *pollEvents(): Iterable<PassingEvent> {
    // Most clusters use only one IP family.
    if (!this.#hasAddresses) return
    if (this.#hasHeldChanged()) yield 'held'
    if (this.#elementsOf('passing').length > 0) yield 'passed'
  }

  outputTests(): OutputTest[] {
    const open = this.#linksIn('output_open') // first, because its elements expire last
    return this.#linksIn('output_tested').map(index => ({ index, family: this.#family, isOpen: open.includes(index) }))
  }

  linksWithClients(): number[] {
    return this.#linksIn('with_clients')
  }

  held(): LinkAddress[] {
    return this.#readHeld().map(linkAddressOf)
  }

  changeHeld(add: readonly LinkAddress[], remove: readonly LinkAddress[]): void {
    const table = this.#table
    const elements = (all: readonly LinkAddress[]) => encodeInterfaces(this.#ofFamily(all).map(elementOf))
    table.commit([
      ...table.removals(byName('held'), elements(remove)),
      ...table.additions(byName('held'), elements(add)),
    ])
  }

  remove(): void {
    this.#table.remove()
  }

  #contentsOf({ addresses, links, routes }: PassingRules): Record<string, Element[]> {
    const hops = (which: 'first' | 'next'): InterfaceElement[] =>
      this.#ofFamily(routes).flatMap(route =>
        route[which] ? { ...elementOf(route), value: addressBytes(route[which]) } : [],
      )
    const firstHops = encodeInterfaces(hops('first'))
    return {
      addresses: addresses.filter(({ family }) => family === this.#family).map(one => ({ key: addressBytes(one) })),
      links: encodeInterfaces(links.map(index => ({ index }))),
      moved: firstHops.map(({ key }) => ({ key })),
      [byName('first_hop')]: firstHops,
      [byName('next_hop')]: encodeInterfaces(hops('next')),
    }
  }

  #readHeld(): readonly InterfaceElement[] {
    this.#held = readInterfaceSet(this.#table, 'held') ?? this.#held
    return this.#held
  }

  #linksIn(set: string): number[] {
    return decodeInterfaces(this.#elementsOf(set)).map(({ index }) => index)
  }

  #elementsOf(set: string): Element[] {
    return this.#table.elementsOf(set) ?? []
  }

  #ofFamily<T extends LinkAddress>(all: readonly T[]): T[] {
    return all.filter(({ address }) => address.family === this.#family)
  }
}

const elementOf = ({ index, address }: LinkAddress): InterfaceElement => ({ index, restOfKey: addressBytes(address) })

function linkAddressOf({ index, restOfKey }: InterfaceElement): LinkAddress {
  return { index, address: addressFromBytes(restOfKey!)! }
}

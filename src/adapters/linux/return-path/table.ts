/** The return path's nftables table of one IP family. Each change is one transaction. */
import { isDeepStrictEqual } from 'node:util'
import { type Address, addressBytes, type Family, macFromBytes } from '../../../core/ip/index.ts'
import type { Sender } from '../../../core/return-path/index.ts'
import type { NetlinkClient } from '../netlink/request.ts'
import { byName, encodeInterfaces, type InterfaceElement, readInterfaceSet } from '../nftables/interfaces.ts'
import type { TableName } from '../nftables/known-tables.ts'
import { type Chain, concatenation, NftTable, TYPES } from '../nftables/table.ts'
import { ADDRESSES, ROUTERS, TUNNELS } from './ruleset.ts'

export const TABLE: TableName = 'metallb-return-path'

/** A router is forgotten after a day without requests. */
const SENDERS = { timeoutMs: 24 * 3_600_000, dynamicSize: 1024 }

export class ReturnPathTable {
  readonly family: Family
  readonly #table: NftTable
  /** Undefined until this process has written the table, and after a failure. */
  #chains: readonly Chain[] | undefined
  #addresses: ReadonlySet<bigint> = new Set()

  constructor(netlink: NetlinkClient, family: Family) {
    this.family = family
    this.#table = new NftTable(netlink, family, TABLE)
  }

  /** Undefined if the table does not exist. */
  senders(): Sender[] | undefined {
    const [routers, tunnels] = [ROUTERS, TUNNELS].map(set => readInterfaceSet(this.#table, set))
    if (routers === undefined || tunnels === undefined) return undefined
    const sender = ({ index }: InterfaceElement): Sender => ({ family: this.family, index })
    return [...routers.map(one => ({ ...sender(one), mac: macFromBytes(one.restOfKey!, 0) })), ...tunnels.map(sender)]
  }

  install(chains: readonly Chain[], addresses: readonly Address[]): void {
    if (this.#chains === undefined || !this.#table.hasRulesOf(this.#chains)) {
      this.#addresses = new Set()
      this.#write(this.#creation(chains), addresses)
    } else if (isDeepStrictEqual(chains, this.#chains)) this.#write([], addresses)
    else this.#write(this.#table.ruleReplacement(chains), addresses)
    this.#chains = chains
  }

  setAddresses(addresses: readonly Address[]): void {
    this.#write([], addresses)
  }

  remove(): void {
    this.#chains = undefined
    this.#table.remove()
  }

  #write(messages: readonly Buffer[], addresses: readonly Address[]): void {
    const { family } = this
    const wanted = new Set(addresses.filter(address => address.family === family).map(({ value }) => value))
    const elements = (of: ReadonlySet<bigint>, without: ReadonlySet<bigint>) =>
      [...of].filter(value => !without.has(value)).map(value => ({ key: addressBytes({ family, value }) }))
    try {
      this.#table.commit([
        ...messages,
        ...this.#table.removals(ADDRESSES, elements(this.#addresses, wanted)),
        ...this.#table.additions(ADDRESSES, elements(wanted, this.#addresses)),
      ])
    } catch (error) {
      this.#chains = undefined
      throw error
    }
    this.#addresses = wanted
  }

  /** The new table takes over the senders of the old one, so that their replies keep their path. */
  #creation(chains: readonly Chain[]): Buffer[] {
    const table = this.#table
    const sets = [
      { name: ADDRESSES, key: TYPES[this.family] },
      { name: byName(ROUTERS), key: concatenation(TYPES.interface, TYPES.mac), ...SENDERS },
      { name: byName(TUNNELS), key: TYPES.interface, ...SENDERS },
    ]
    return [
      ...table.replacement(sets, chains),
      ...[ROUTERS, TUNNELS].flatMap(set =>
        table.additions(byName(set), encodeInterfaces(readInterfaceSet(table, set) ?? [])),
      ),
    ]
  }
}

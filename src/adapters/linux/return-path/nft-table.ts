/**
 * The nftables table of one IP family, written by netlink because the images have no `nft`. Each change is one
 * transaction.
 */
import { isDeepStrictEqual } from 'node:util'
import { type Address, addressBytes, BITS, type Family, macFromBytes } from '../../../core/ip/index.ts'
import type { Sender } from '../../../core/return-path/index.ts'
import { SystemError } from '../ffi.ts'
import {
  type Attribute,
  attributesOf,
  encodeRequest,
  type NetlinkClient,
  NLM_F_APPEND,
  NLM_F_CREATE,
  readUint32,
  recordsOf,
  uint32,
} from '../netlink/request.ts'
import { domainOf } from '../sockets/socket-options.ts'
import { be32, data, fields, NFTA_DATA_VALUE, NFTA_LIST_ELEM } from './nft-expressions.ts'
import { ADDRESSES, type Chain, ROUTERS, TUNNELS } from './ruleset.ts'

export const TABLE = 'metallb-return-path'

const NFNL_SUBSYS_NFTABLES = 10
const BATCH_BEGIN = 16
const BATCH_END = 17
const NEWTABLE = 0xa00
const DELTABLE = 0xa02
const NEWCHAIN = 0xa03
const NEWRULE = 0xa06
export const GETRULE = 0xa07
const DELRULE = 0xa08
const NEWSET = 0xa09
const NEWSETELEM = 0xa0c
const GETSETELEM = 0xa0d
const DELSETELEM = 0xa0e

/** The table is attribute 1 in every message. */
const IN_TABLE: Attribute = [1, TABLE]
export const RULE = { table: 1, chain: 2, expressions: 4 } as const
const CHAIN = { name: 3, hook: 4, type: 7 } as const
const HOOK = { number: 1, priority: 2 } as const
const SET = { name: 2, flags: 3, keyType: 4, keyLength: 5, description: 9, id: 10, timeout: 11, userData: 13 } as const
const ELEMENTS = { set: 2, list: 3 } as const
const NFTA_SET_ELEM_KEY = 1
const SET_TIMEOUT_EVAL = 0x10 | 0x20
/** Only `nft list` reads key types and the note on the byte order. A concatenation has six bits for each part. */
const KEY_TYPES = { ipv4: 7, ipv6: 8, interface: 20, interfaceAndMac: (20 << 6) | 9 } as const
const HOST_BYTE_ORDER = Uint8Array.of(0, 4, ...uint32(1))

/** A router is forgotten after a day without requests. */
const SENDER_TIMEOUT_MS = 24 * 3_600_000
const MAX_SENDERS = 1024
/** An attribute holds at most 64 KiB. */
const ELEMENTS_PER_MESSAGE = 2000

export class NftTable {
  readonly family: Family
  readonly #netlink: NetlinkClient
  /** struct nfgenmsg */
  readonly #header: Uint8Array
  /** Undefined until this process has written the table, and after a failure. */
  #chains: readonly Chain[] | undefined
  #addresses: ReadonlySet<bigint> = new Set()

  constructor(netlink: NetlinkClient, family: Family) {
    this.family = family
    this.#netlink = netlink
    this.#header = Uint8Array.of(domainOf(family), 0, 0, 0)
  }

  /** Undefined if the table does not exist. */
  senders(): Sender[] | undefined {
    const [routers, tunnels] = [this.#keysOf(ROUTERS), this.#keysOf(TUNNELS)]
    if (routers === undefined || tunnels === undefined) return undefined
    const sender = (key: Uint8Array): Sender => ({ family: this.family, index: readUint32(key) })
    return [...routers.map(key => ({ ...sender(key), mac: macFromBytes(key, 4) })), ...tunnels.map(sender)]
  }

  install(chains: readonly Chain[], addresses: readonly Address[]): void {
    if (!this.#isIntact()) {
      this.#addresses = new Set()
      this.#write([...this.#deletion(), ...this.#creation(chains), ...this.#rules(chains)], addresses)
    } else if (isDeepStrictEqual(chains, this.#chains)) this.#write([], addresses)
    else this.#write([this.#message(DELRULE), ...this.#rules(chains)], addresses)
    this.#chains = chains
  }

  setAddresses(addresses: readonly Address[]): void {
    this.#write([], addresses)
  }

  remove(): void {
    this.#chains = undefined
    this.#commit(this.#deletion())
  }

  /** A firewall that reloads may flush every table. */
  #isIntact(): boolean {
    const present = [...this.#netlink.dump('list nftables rules', GETRULE, this.#header, [IN_TABLE])]
    return present.length === this.#chains?.flatMap(({ rules }) => rules).length
  }

  #write(messages: readonly Buffer[], addresses: readonly Address[]): void {
    const { family } = this
    const wanted = new Set(addresses.filter(address => address.family === family).map(({ value }) => value))
    const keys = (of: ReadonlySet<bigint>, without: ReadonlySet<bigint>) =>
      [...of].filter(value => !without.has(value)).map(value => addressBytes({ family, value }))
    this.#commit([
      ...messages,
      ...this.#elements(DELSETELEM, ADDRESSES, keys(this.#addresses, wanted)),
      ...this.#elements(NEWSETELEM, ADDRESSES, keys(wanted, this.#addresses)),
    ])
    this.#addresses = wanted
  }

  /** Creates the table first, because deleting a missing table would fail the transaction. */
  #deletion(): Buffer[] {
    return [this.#message(NEWTABLE), this.#message(DELTABLE)]
  }

  /** The new table takes over the senders of the old one, so that their replies keep their path. */
  #creation(chains: readonly Chain[]): Buffer[] {
    const timeout = Buffer.concat([be32(0), be32(SENDER_TIMEOUT_MS)])
    const dynamic = { flags: SET_TIMEOUT_EVAL, timeout, description: fields({ size: 1 }, { size: MAX_SENDERS }) }
    const sets = [
      { name: ADDRESSES, keyType: KEY_TYPES[this.family], keyLength: BITS[this.family] / 8 },
      { name: ROUTERS, keyType: KEY_TYPES.interfaceAndMac, keyLength: 12, ...dynamic },
      { name: TUNNELS, keyType: KEY_TYPES.interface, keyLength: 4, userData: HOST_BYTE_ORDER, ...dynamic },
    ]
    return [
      this.#message(NEWTABLE),
      ...sets.map((set, id) => this.#message(NEWSET, fields(SET, { ...set, id }), NLM_F_CREATE)),
      ...[ROUTERS, TUNNELS].flatMap(set => this.#elements(NEWSETELEM, set, this.#keysOf(set) ?? [])),
      ...chains.map(({ name, hook }) => {
        const base = hook && { type: hook.type, hook: fields(HOOK, { number: hook.number, priority: hook.priority }) }
        return this.#message(NEWCHAIN, fields(CHAIN, { name, ...base }))
      }),
    ]
  }

  #rules(chains: readonly Chain[]): Buffer[] {
    const flags = NLM_F_CREATE | NLM_F_APPEND
    return chains.flatMap(({ name, rules }) =>
      rules.map(rule => this.#message(NEWRULE, fields(RULE, { chain: name, expressions: rule.flat() }), flags)),
    )
  }

  #elements(type: number, set: string, keys: readonly Uint8Array[]): Buffer[] {
    const all = keys.map((key): Attribute => [NFTA_LIST_ELEM, [[NFTA_SET_ELEM_KEY, data(key)]]])
    const messages: Buffer[] = []
    for (let at = 0; at < all.length; at += ELEMENTS_PER_MESSAGE)
      messages.push(this.#message(type, fields(ELEMENTS, { set, list: all.slice(at, at + ELEMENTS_PER_MESSAGE) })))
    return messages
  }

  #keysOf(set: string): Uint8Array[] | undefined {
    try {
      const bodies = this.#netlink.dump('list an nftables set', GETSETELEM, this.#header, [
        IN_TABLE,
        [ELEMENTS.set, set],
      ])
      return [...bodies]
        .flatMap(body => recordsOf(attributesOf(body, 4).get(ELEMENTS.list)))
        .map(element => attributesOf(attributesOf(element, 4).get(NFTA_SET_ELEM_KEY)).get(NFTA_DATA_VALUE)!)
        .sort(Buffer.compare)
    } catch (error) {
      if (error instanceof SystemError && error.code === 'ENOENT') return undefined
      throw error
    }
  }

  #message(type: number, attributes: readonly Attribute[] = [], flags = 0): Buffer {
    return encodeRequest(type, this.#header, [IN_TABLE, ...attributes], flags)
  }

  #commit(messages: readonly Buffer[]): void {
    if (messages.length === 0) return
    const batch = (type: number) => encodeRequest(type, be32(NFNL_SUBSYS_NFTABLES), [])
    try {
      this.#netlink.change(
        `write the nftables table ${TABLE}`,
        Buffer.concat([batch(BATCH_BEGIN), ...messages, batch(BATCH_END)]),
      )
    } catch (error) {
      this.#chains = undefined
      throw error
    }
  }
}

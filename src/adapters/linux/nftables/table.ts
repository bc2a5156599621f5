/** Netlink requests for one nftables table, because the images have no `nft`. */
import { release } from 'node:os'
import type { Family } from '../../../core/ip/index.ts'
import { SystemError } from '../ffi.ts'
import {
  type Attribute,
  attributesOf,
  encodeRequest,
  type NetlinkClient,
  NLM_F_APPEND,
  NLM_F_CREATE,
  NLM_F_DUMP,
  readText,
  recordsOf,
  uint32,
} from '../netlink/request.ts'
import { domainOf } from '../sockets/socket-options.ts'
import { isInUserNamespace } from '../user-namespace.ts'
import { be32, data, fields, NFTA_DATA_VALUE, NFTA_LIST_ELEM, type Statement } from './expressions.ts'
import { RulesRefused, whyRefused } from './refusal.ts'

export interface Chain {
  readonly name: string
  readonly hook?: { readonly type: 'filter' | 'nat' | 'route'; readonly number: number; readonly priority: number }
  readonly rules: readonly (readonly Statement[])[]
}

export const HOOKS = { prerouting: 0, forward: 2, output: 3, postrouting: 4 } as const

export interface SetType {
  /** Only `nft list` reads it. */
  readonly id: number
  readonly length: number
}

export interface NftSet {
  readonly name: string
  readonly key: SetType
  /** Makes it a map. */
  readonly value?: SetType
  /** Lets rules add elements, up to this number. */
  readonly dynamicSize?: number
  readonly timeoutMs?: number
}

export interface Element {
  readonly key: Uint8Array
  readonly value?: Uint8Array
}

export const TYPES = {
  etherType: { id: 10, length: 2 },
  ipv4: { id: 7, length: 4 },
  ipv6: { id: 8, length: 16 },
  mac: { id: 9, length: 6 },
  protocol: { id: 12, length: 1 },
  port: { id: 13, length: 2 },
  mark: { id: 19, length: 4 },
  /** Its name. */
  interface: { id: 41, length: 16 },
} as const satisfies Record<string, SetType>

/** `TYPE . TYPE …`. Each part has six bits of the id, and a multiple of four bytes. */
export function concatenation(...parts: SetType[]): SetType {
  return {
    id: parts.reduce((all, { id }) => (all << 6) | id, 0),
    length: parts.reduce((sum, { length }) => sum + 4 * Math.ceil(length / 4), 0),
  }
}

const NFNL_SUBSYS_NFTABLES = 10
const BATCH_BEGIN = 16
const BATCH_END = 17
const NEWTABLE = 0xa00
const GETTABLE = 0xa01
const DELTABLE = 0xa02
const NEWCHAIN = 0xa03
const NEWRULE = 0xa06
export const GETRULE = 0xa07
const DELRULE = 0xa08
const NEWSET = 0xa09
const NEWSETELEM = 0xa0c
const GETSETELEM = 0xa0d
const DELSETELEM = 0xa0e

const TABLE = { name: 1, flags: 2, handle: 4, userData: 6 } as const
/** The chains of such a table see no packet. */
const NFT_TABLE_F_DORMANT = 1
export const RULE = { table: 1, chain: 2, expressions: 4 } as const
const CHAIN = { name: 3, hook: 4, type: 7 } as const
const HOOK = { number: 1, priority: 2 } as const
const SET = {
  name: 2,
  flags: 3,
  keyType: 4,
  keyLength: 5,
  valueType: 6,
  valueLength: 7,
  description: 9,
  id: 10,
  timeout: 11,
  userData: 13,
} as const
const ELEMENTS = { set: 2, list: 3 } as const
const ELEMENT = { key: 1, value: 2 } as const
const NFT_SET_MAP = 0x8
const NFT_SET_TIMEOUT = 0x10
const NFT_SET_EVAL = 0x20
/** A note for `nft list`. */
const HOST_BYTE_ORDER = Uint8Array.of(0, 4, ...uint32(1))
/** Every release recognizes the agent's tables by this comment, so it must not change. Linux stores it since 5.10. */
const OWNER = Buffer.from('MetalLB node agent\0')
const OWNER_COMMENT = Buffer.of(0, OWNER.length, ...OWNER)
/** An attribute holds at most 64 KiB. */
const ELEMENTS_PER_MESSAGE = 1000

interface ListedTable {
  readonly family: Family
  readonly name: string
  /** A table that is created again gets another. */
  readonly handle: string | undefined
  readonly isOwn: boolean
}

export function listTables(netlink: NetlinkClient, family: Family): ListedTable[] {
  return (unlessMissing(() => dumpTables(netlink, family)) ?? []).map(body => {
    const table = attributesOf(body, 4)
    return {
      family,
      name: readText(table.get(TABLE.name)),
      handle: table.get(TABLE.handle)?.join(),
      isOwn: Buffer.from(table.get(TABLE.userData) ?? []).includes(OWNER_COMMENT),
    }
  })
}

function dumpTables(netlink: NetlinkClient, family: Family): Uint8Array[] {
  return [...netlink.dump('list nftables tables', GETTABLE, headerOf(family))]
}

/** struct nfgenmsg */
const headerOf = (family: Family): Uint8Array => Uint8Array.of(domainOf(family), 0, 0, 0)

/** The methods that return messages change nothing: `commit` sends those as one transaction. */
export class NftTable {
  readonly family: Family
  readonly #netlink: NetlinkClient
  readonly #name: string
  readonly #header: Uint8Array
  readonly #creation: Buffer
  /** Of the table that this process has created. */
  #handle: string | undefined

  constructor(netlink: NetlinkClient, family: Family, name: string, flags = 0) {
    this.family = family
    this.#netlink = netlink
    this.#name = name
    this.#header = headerOf(family)
    this.#creation = this.#message(NEWTABLE, fields(TABLE, { flags, userData: OWNER_COMMENT }))
  }

  /**
   * Tries the rules in a dormant copy of the table. The copy is deleted in a second transaction, because the kernel
   * checks only at the end of the first whether each statement is allowed in its hook. @throws RulesRefused
   */
  test({ sets, chains }: { readonly sets: readonly NftSet[]; readonly chains: readonly Chain[] }): void {
    const copy = new NftTable(this.#netlink, this.family, `${this.#name}-test`, NFT_TABLE_F_DORMANT)
    this.#create(copy.replacement(sets, chains))
    copy.remove()
  }

  /** A firewall that reloads may flush every table, and may load an outdated copy of this one. */
  hasRulesOf(chains: readonly Chain[]): boolean {
    if (this.#listed()?.handle !== this.#handle) return false
    const present = [...this.#dump('list nftables rules', GETRULE)]
    return present.length === chains.flatMap(({ rules }) => rules).length
  }

  /** Sorted by key. Undefined if the set does not exist. */
  elementsOf(set: string): Element[] | undefined {
    const bytesOf = (nested: Uint8Array | undefined) => nested && attributesOf(nested).get(NFTA_DATA_VALUE)
    return unlessMissing(() => [...this.#dump('list an nftables set', GETSETELEM, [[ELEMENTS.set, set]])])
      ?.flatMap(body => recordsOf(attributesOf(body, 4).get(ELEMENTS.list)))
      .map(record => attributesOf(record, 4))
      .map(parts => ({ key: bytesOf(parts.get(ELEMENT.key))!, value: bytesOf(parts.get(ELEMENT.value)) }))
      .sort((a, b) => Buffer.compare(a.key, b.key))
  }

  /** The returned function says whether the set may have changed since its last call. It decodes no element. */
  changeCheckOf(set: string): () => boolean {
    const request = this.#message(GETSETELEM, [[ELEMENTS.set, set]], NLM_F_DUMP)
    let known: Uint8Array[] | undefined
    return () => {
      const before = known
      known = unlessMissing(() => this.#netlink.answersTo('list an nftables set', request))
      if (known === undefined || known.length !== before?.length) return true
      return known.some((answer, at) => Buffer.compare(answer, before[at]!) !== 0)
    }
  }

  /** Also succeeds if the kernel cannot have such a table. */
  remove(): void {
    if (this.#listed() !== undefined) this.#send(this.#deletion())
  }

  /** Replaces the whole table. The sets are empty. */
  replacement(sets: readonly NftSet[], chains: readonly Chain[]): Buffer[] {
    return [
      ...this.#deletion(),
      this.#creation,
      ...sets.map((set, id) => this.#message(NEWSET, setFields(set, id), NLM_F_CREATE)),
      ...chains.map(({ name, hook }) => {
        const base = hook && { type: hook.type, hook: fields(HOOK, { number: hook.number, priority: hook.priority }) }
        return this.#message(NEWCHAIN, fields(CHAIN, { name, ...base }))
      }),
      ...this.ruleReplacement(chains),
    ]
  }

  ruleReplacement(chains: readonly Chain[]): Buffer[] {
    const flags = NLM_F_CREATE | NLM_F_APPEND
    const additions = chains.flatMap(({ name, rules }) =>
      rules.map(rule => this.#message(NEWRULE, fields(RULE, { chain: name, expressions: rule.flat() }), flags)),
    )
    return [this.#message(DELRULE), ...additions]
  }

  additions(set: string, elements: readonly Element[]): Buffer[] {
    return this.#elements(NEWSETELEM, set, elements)
  }

  removals(set: string, elements: readonly Element[]): Buffer[] {
    const keys = elements.map(({ key }) => ({ key }))
    return this.#elements(DELSETELEM, set, keys)
  }

  /** @throws RulesRefused if the messages replace the table, and SystemError otherwise */
  commit(messages: readonly Buffer[]): void {
    if (messages.includes(this.#creation)) {
      this.#create(messages)
      this.#handle = this.#listed()?.handle
    } else if (messages.length > 0) this.#send(messages)
  }

  /** These messages depend on nothing that another program may have changed, so a failure is the kernel's refusal. */
  #create(messages: readonly Buffer[]): void {
    try {
      this.#send(messages)
    } catch (error) {
      if (!(error instanceof SystemError)) throw error
      const kernel = {
        release: release(),
        hasNftables: unlessMissing(() => dumpTables(this.#netlink, this.family)) !== undefined,
        inUserNamespace: isInUserNamespace(),
      }
      throw new RulesRefused(whyRefused(this.#name, error.code, kernel))
    }
  }

  #send(messages: readonly Buffer[]): void {
    const batch = (type: number) => encodeRequest(type, be32(NFNL_SUBSYS_NFTABLES), [])
    const requests = Buffer.concat([batch(BATCH_BEGIN), ...messages, batch(BATCH_END)])
    this.#netlink.change(`write the nftables table ${this.#name}`, requests)
  }

  #listed(): ListedTable | undefined {
    return listTables(this.#netlink, this.family).find(({ name }) => name === this.#name)
  }

  /** Creates the table first, because deleting a missing table would fail the transaction. */
  #deletion(): Buffer[] {
    return [this.#message(NEWTABLE), this.#message(DELTABLE)]
  }

  #elements(type: number, set: string, elements: readonly Element[]): Buffer[] {
    const all = elements.map(({ key, value }): Attribute => {
      const parts: Attribute[] = [[ELEMENT.key, data(key)]]
      if (value !== undefined) parts.push([ELEMENT.value, data(value)])
      return [NFTA_LIST_ELEM, parts]
    })
    const messages: Buffer[] = []
    for (let at = 0; at < all.length; at += ELEMENTS_PER_MESSAGE)
      messages.push(this.#message(type, fields(ELEMENTS, { set, list: all.slice(at, at + ELEMENTS_PER_MESSAGE) })))
    return messages
  }

  /** The table is attribute 1 in every message. */
  #message(type: number, attributes: readonly Attribute[] = [], flags = 0): Buffer {
    return encodeRequest(type, this.#header, [[1, this.#name], ...attributes], flags)
  }

  #dump(what: string, type: number, attributes: readonly Attribute[] = []): Iterable<Uint8Array> {
    return this.#netlink.dump(what, type, this.#header, [[1, this.#name], ...attributes])
  }
}

/** Undefined if what is read does not exist. A kernel without nftables answers every query with EINVAL. */
export function unlessMissing<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch (error) {
    if (error instanceof SystemError && ['ENOENT', 'EINVAL'].includes(error.code)) return undefined
    throw error
  }
}

function setFields({ name, key, value, dynamicSize, timeoutMs }: NftSet, id: number): Attribute[] {
  return fields(SET, {
    name,
    id,
    flags: (value ? NFT_SET_MAP : 0) | (timeoutMs ? NFT_SET_TIMEOUT : 0) | (dynamicSize ? NFT_SET_EVAL : 0),
    keyType: key.id,
    keyLength: key.length,
    valueType: value?.id,
    valueLength: value?.length,
    description: dynamicSize && fields({ size: 1 }, { size: dynamicSize }),
    timeout: timeoutOf(timeoutMs),
    userData: key === TYPES.interface ? HOST_BYTE_ORDER : undefined,
  })
}

function timeoutOf(ms: number | undefined): Buffer | undefined {
  return ms === undefined ? undefined : Buffer.concat([be32(0), be32(ms)])
}

/**
 * The main thread's copy of the table that the layer 2 thread has. It finds what changed, and gives each address a slot
 * for its counters.
 */
import { type Address, formatAddress, type Mac } from '../../core/ip/index.ts'
import type { AnnouncedAddress, PreviousOwner } from '../../ports/index.ts'
import type { AnnouncedOn } from '../ethernet/index.ts'
import { isIPv4, type Key, type TableChange } from './messages.ts'

/** Shared memory is reserved for the counters of all slots; pages that are never used cost nothing. */
export const MAX_ADDRESSES = 1 << 20

/** The most changes in one message: the thread answers requests between two messages. */
const PART = 500

export interface Difference {
  readonly parts: readonly TableChange[]
  /** Slots to `release` once the thread has confirmed the change. Until then it still counts in them. */
  readonly freed: readonly number[]
}

export class Layer2Table {
  readonly #rows = new Map<Key, AnnouncedOn>()
  /** Addresses as text, by slot. A free slot still has its last address. */
  readonly texts: string[] = []
  readonly #free: number[] = []
  #previousOwners: TableChange['previousOwners'] = []
  #handedOver: ReadonlySet<Key> = new Set()

  /** One row for each address. @throws RangeError for more than MAX_ADDRESSES addresses */
  replace(
    rows: readonly AnnouncedAddress[],
    previousOwners: readonly PreviousOwner[] = [],
    handedOver: readonly Address[] = [],
  ): Difference {
    const desired = new Map(rows.map(row => [keyOf(row.address), row]))
    if (desired.size > MAX_ADDRESSES) throw new RangeError(`more than ${MAX_ADDRESSES} addresses to announce`)
    this.#previousOwners = previousOwners.map(({ node, addresses }) => [node, addresses.map(keyOf)])
    this.#handedOver = new Set(handedOver.map(keyOf))
    const removed = [...this.#rows.keys()].filter(key => !desired.has(key))
    const freed = removed.map(key => this.#rows.get(key)!.slot)
    for (const key of removed) this.#rows.delete(key)
    const set: Key[] = []
    for (const [key, row] of desired) {
      const before = this.#rows.get(key)
      if (before !== undefined && sameRow(before, row)) continue
      const { address: _, ...announcedOn } = row
      this.#rows.set(key, { ...announcedOn, slot: before?.slot ?? this.#takeSlot(key) })
      set.push(key)
    }
    return { parts: this.#parts(set, removed), freed }
  }

  /** For a thread that has just started. */
  everything(): readonly TableChange[] {
    return this.#parts([...this.#rows.keys()], [])
  }

  slotOf(address: Address): number | undefined {
    return this.#rows.get(keyOf(address))?.slot
  }

  release(slots: readonly number[]): void {
    this.#free.push(...slots)
  }

  #takeSlot(key: Key): number {
    const slot = this.#free.pop() ?? this.texts.length
    this.texts[slot] = formatAddress(addressOf(key))
    return slot
  }

  /** At least one part, so that the thread has something to confirm. */
  #parts(set: readonly Key[], removed: readonly Key[]): TableChange[] {
    const parts: TableChange[] = []
    for (let at = 0; at === 0 || at < Math.max(set.length, removed.length); at += PART)
      parts.push(this.#part(set.slice(at, at + PART), removed.slice(at, at + PART)))
    return parts
  }

  #part(set: readonly Key[], removed: readonly Key[]): TableChange {
    const rows = set.map(key => this.#rows.get(key)!)
    const interfaceSets = new Distinct<AnnouncedOn['interfaces']>(interfaces =>
      interfaces === 'all' ? '' : JSON.stringify([...interfaces].sort()),
    )
    const pausedLists = new Distinct<readonly string[]>(names => names.join('/'))
    const previousOwnerLists = new Distinct<readonly string[]>(nodes => nodes.join()) // the order matters
    const previousMacLists = new Distinct<readonly Mac[]>(macs => macs.join())
    return {
      set,
      slots: rows.map(({ slot }) => slot),
      interfacesOf: rows.map(({ interfaces }) => interfaceSets.of(interfaces)),
      interfaceSets: interfaceSets.all,
      pausedOf: rows.map(({ pausedOn = [] }) => pausedLists.of(pausedOn)),
      pausedLists: pausedLists.all,
      previousOwnersOf: rows.map(({ previousOwners = [] }) => previousOwnerLists.of(previousOwners)),
      previousOwnerLists: previousOwnerLists.all,
      previousMacsOf: rows.map(({ previousMacs = [] }) => previousMacLists.of(previousMacs)),
      previousMacLists: previousMacLists.all,
      removed,
      handedOver: removed.filter(key => this.#handedOver.has(key)),
      previousOwners: this.#previousOwners,
    }
  }
}

/** A list of distinct values. */
class Distinct<T> {
  readonly all: T[] = []
  readonly #indexes = new Map<string, number>()
  readonly #nameOf: (value: T) => string

  constructor(nameOf: (value: T) => string) {
    this.#nameOf = nameOf
  }

  of(value: T): number {
    const name = this.#nameOf(value)
    if (!this.#indexes.has(name)) this.#indexes.set(name, this.all.push(value) - 1)
    return this.#indexes.get(name)!
  }
}

export function keyOf({ family, value }: Address): Key {
  return family === 'ipv4' ? Number(value) | 0 : value
}

export function addressOf(key: Key): Address {
  return isIPv4(key) ? { family: 'ipv4', value: BigInt(key >>> 0) } : { family: 'ipv6', value: key }
}

function sameRow(a: AnnouncedOn, b: AnnouncedAddress): boolean {
  return (
    sameSet(a.interfaces, b.interfaces) &&
    sameList(a.pausedOn, b.pausedOn) &&
    sameList(a.previousOwners, b.previousOwners) &&
    sameList(a.previousMacs, b.previousMacs)
  )
}

function sameList(a: readonly string[] = [], b: readonly string[] = []): boolean {
  return a.join() === b.join()
}

function sameSet(a: AnnouncedOn['interfaces'], b: AnnouncedOn['interfaces']): boolean {
  if (a === b) return true
  return a !== 'all' && b !== 'all' && a.size === b.size && [...a].every(name => b.has(name))
}

/**
 * The main thread's copy of the table that the layer 2 thread has. It finds what changed, and gives each address a slot
 * for its counters.
 */
import { type Address, formatAddress } from '../../core/ip/index.ts'
import type { AnnouncedAddress, PreviousOwner } from '../../ports/index.ts'
import type { AnnouncedOn } from '../ethernet/index.ts'
import { isIPv4, type Key, type TableChange, type Variant } from './messages.ts'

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
    const handedOverBefore = this.#handedOver
    this.#handedOver = new Set(handedOver.map(keyOf))
    const ended = [...handedOverBefore.difference(this.#handedOver)].filter(key => !desired.has(key))
    const removed = [...this.#rows.keys()].filter(key => !desired.has(key))
    const freed = removed.map(key => this.#rows.get(key)!.slot)
    for (const key of removed) this.#rows.delete(key)
    const set: Key[] = []
    for (const [key, row] of desired) {
      const before = this.#rows.get(key)
      if (before !== undefined && nameOf(before) === nameOf(row)) continue
      const { address: _, ...announcedOn } = row
      this.#rows.set(key, { ...announcedOn, slot: before?.slot ?? this.#takeSlot(key) })
      set.push(key)
    }
    return { parts: this.#parts(set, [...removed, ...ended]), freed }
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
    const variants: Variant[] = []
    const indexes = new Map<string, number>()
    const indexOf = (row: Variant) => indexes.getOrInsertComputed(nameOf(row), () => variants.push(row) - 1)
    return {
      set,
      slots: rows.map(({ slot }) => slot),
      variantOf: rows.map(indexOf),
      variants,
      removed,
      handedOver: removed.filter(key => this.#handedOver.has(key)),
      previousOwners: this.#previousOwners,
    }
  }
}

export function keyOf({ family, value }: Address): Key {
  return family === 'ipv4' ? Number(value) | 0 : value
}

export function addressOf(key: Key): Address {
  return isIPv4(key) ? { family: 'ipv4', value: BigInt(key >>> 0) } : { family: 'ipv6', value: key }
}

/** The same text for rows that are answered in the same way. The order of the previous owners matters. */
function nameOf({ interfaces, pausedOn = [], previousOwners = [], previousMacs = [] }: Variant): string {
  // No name of an interface has a slash, a colon or a space.
  const names = interfaces === 'all' ? ':all' : [...interfaces].sort().join('/')
  return `${names} ${pausedOn.join('/')} ${previousOwners.join()} ${previousMacs.join()}`
}

/** Messages between the main thread and the layer 2 thread. */
import type { Family } from '../../core/ip/index.ts'
import type { AddressClaim, LinkScan, LogFields, NewOwner, ScanMode, ScanResult } from '../../ports/index.ts'
import type { AnnouncedOn } from '../ethernet/index.ts'
import type { Ignored } from '../responder/index.ts'
import type { InterfaceChange } from './interface-table.ts'

/** When a responder sends frames that nobody has asked for. */
export interface AnnouncementTiming {
  /** Milliseconds between refreshing announcements. 0, the default, for none. */
  readonly refreshMs?: number
  /**
   * The most ARP frames that are not replies, on one interface in a second; 0 for any number. By default the first
   * gratuitous packets leave at once, and a node with few addresses stays below the limit of ARP inspection.
   */
  readonly arpFramesPerSecond?: number | undefined
}

export type ToWorker =
  /** With an id on the last part of an update, which is then confirmed. */
  | { readonly kind: 'change'; readonly change: TableChange; readonly id?: number }
  | { readonly kind: 'reannounce'; readonly key: Key }
  | { readonly kind: 'repeat'; readonly keys: readonly Key[] }
  | { readonly kind: 'probe'; readonly family: Family; readonly link: number; readonly frame: Uint8Array }
  | {
      readonly kind: 'scan'
      readonly id: number
      readonly link: number
      readonly keys: readonly Key[]
      readonly mode: ScanMode
    }
  | { readonly kind: 'release' }

export type FromWorker =
  /** Changes of interfaces; the first time, all interfaces. They are complete with the last part. */
  | { readonly kind: 'interfaces'; readonly changes: readonly InterfaceChange[]; readonly isLast: boolean }
  | { readonly kind: 'applied'; readonly id: number }
  | { readonly kind: 'log'; readonly level: 'debug' | 'info' | 'warn' | 'error'; readonly fields: LogFields }
  | { readonly kind: 'claim'; readonly claim: AddressClaim }
  | { readonly kind: 'previousOwnerLost'; readonly node: string }
  | { readonly kind: 'newOwners'; readonly heard: readonly NewOwner<Key>[] }
  | { readonly kind: 'linkScanned'; readonly scan: LinkScan<Key> }
  | { readonly kind: 'scanned'; readonly id: number; readonly result: ScanResult }
  /** One for each probe, in their order within a family. */
  | { readonly kind: 'probed'; readonly family: Family; readonly isSent: boolean }
  /** The shared counters may have changed too. */
  | { readonly kind: 'counted'; readonly ignored: readonly Ignored[] }
  /** Addresses are released to new owners from now on; later, that each was released. */
  | { readonly kind: 'releasing' | 'released' }

/** An IPv4 address as a signed 32-bit number, an IPv6 address as a bigint: the two never meet. */
export type Key = number | bigint

export type Row = readonly [key: Key, address: AnnouncedOn]

export type Variant = Omit<AnnouncedOn, 'slot'>

/** Part of a change of the table, in few objects: copying it between threads costs microseconds. */
export interface TableChange {
  /** Addresses that are new or answered on other interfaces than before. */
  readonly set: readonly Key[]
  /** For each of them its slot, and its index in `variants`. */
  readonly slots: readonly number[]
  readonly variantOf: readonly number[]
  /** Most addresses are answered in the same way, so they share one of these. */
  readonly variants: readonly Variant[]
  /** Addresses no longer announced. */
  readonly removed: readonly Key[]
  /** Those of them that another node has won. */
  readonly handedOver: readonly Key[]
  /** Own addresses of all previous owners in the whole table. */
  readonly previousOwners: readonly (readonly [node: string, addresses: readonly Key[]])[]
}

export function announcedAddressesOf({ set, slots, variantOf, variants }: TableChange): Row[] {
  return set.map((key, index) => [key, { ...variants[variantOf[index]!]!, slot: slots[index]! }])
}

export const isIPv4 = (key: Key): key is number => typeof key === 'number'
export const isIPv6 = (key: Key): key is bigint => typeof key === 'bigint'

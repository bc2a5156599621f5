/**
 * Rules that would do harm when they are outdated apply only while the process renews their lease. A packet renews it,
 * because each transaction makes `nft` and `iptables-restore` read all rules again.
 */
import type { Family } from '../../../core/ip/index.ts'
import type { Statement } from './expressions.ts'
import { isIn, KEYS, store } from './packets.ts'
import { type Element, type NftSet, TYPES } from './table.ts'

export const LEASE = 'lease'

/** The key is the same for all packets of a table. */
export const isLeased: Statement = isIn(KEYS.etherType, LEASE)
export const renewLease: Statement = store('update', LEASE, KEYS.etherType)
export const LEASE_ELEMENTS: Readonly<Record<Family, Element>> = {
  ipv4: { key: Uint8Array.of(0x08, 0x00) },
  ipv6: { key: Uint8Array.of(0x86, 0xdd) },
}

export function leaseSet(timeoutMs: number): NftSet {
  // An element that has expired counts until the kernel collects it.
  return { name: LEASE, key: TYPES.etherType, dynamicSize: 8, timeoutMs }
}

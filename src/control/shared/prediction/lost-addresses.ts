/** What counts as the loss of an address. All addresses here are in the form that `formatAddress` gives. */
import { type Family, formatAddress } from '../../../core/ip/index.ts'
import type { Service } from '../../../core/kubernetes/service.ts'

interface LostAddress {
  readonly address: string
  /** The address that the Service gets instead. Absent if it gets none. */
  readonly replacement?: string
}

/** The addresses in the status. */
export function addressesOf({ ingress }: Service): string[] {
  return ingress.flatMap(({ address }) => (address ? formatAddress(address) : []))
}

export function familyOf(address: string): Family {
  return address.includes(':') ? 'ipv6' : 'ipv4'
}

/** An address is lost even if a new one of its family replaces it, because clients know only the old one. */
export function lostAddresses(before: readonly string[], after: readonly string[]): LostAddress[] {
  const gained = after.filter(address => !before.includes(address))
  return before
    .filter(address => !after.includes(address))
    .map(address => {
      const index = gained.findIndex(other => familyOf(other) === familyOf(address))
      return index < 0 ? { address } : { address, replacement: gained.splice(index, 1)[0]! }
    })
}

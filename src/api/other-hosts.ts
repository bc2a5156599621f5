/** What a speaker reports in its ConfigurationState about addresses that belong to hosts. */

import {
  type Address,
  formatAddress,
  formatPrefix,
  type Mac,
  type Prefix,
  parseAddress,
  parseMac,
  parsePrefix,
} from '../core/ip/index.ts'
import type { KubeObject } from '../core/kubernetes/object.ts'
import { fieldsOf, jsonIn, textOf } from './json-annotation.ts'

export const HOST_ADDRESSES_ANNOTATION = 'metallb.io/host-addresses'
export const ADDRESS_CONFLICTS_ANNOTATION = 'metallb.io/address-conflicts'

/** Limits each list, and so the size of the object. */
const MAX_ENTRIES = 256

export interface HostAddresses {
  /** Of the node's default routes. */
  readonly gateways: readonly Address[]
  /** On the node's LAN interfaces. */
  readonly addresses: readonly Address[]
  /** The subnets of these addresses. Empty in an annotation that 0.4.0 or earlier has stored. */
  readonly subnets: readonly Prefix[]
}

/** Another host answers for an address that the node announces. */
export interface AddressConflict {
  readonly ip: string
  readonly mac: Mac
  readonly interface: string
}

/** Sorted, so that the same addresses cause no write. */
export function formatHostAddresses({ gateways, addresses, subnets }: HostAddresses): string {
  const listOf = (texts: readonly string[]) => [...new Set(texts)].sort().slice(0, MAX_ENTRIES)
  return JSON.stringify({
    gateways: listOf(gateways.map(formatAddress)),
    addresses: listOf(addresses.map(formatAddress)),
    subnets: listOf(subnets.map(formatPrefix)),
  })
}

/** Entries that cannot be read are left out. */
export function hostAddressesOf(state: KubeObject): HostAddresses {
  const { gateways, addresses, subnets } = fieldsOf(jsonIn(state, HOST_ADDRESSES_ANNOTATION))
  const parse = (list: unknown) => entriesOf(list).flatMap(text => parseAddress(textOf(text)) ?? [])
  return {
    gateways: parse(gateways),
    addresses: parse(addresses),
    subnets: entriesOf(subnets).flatMap(text => parsePrefix(textOf(text)) ?? []),
  }
}

export function formatAddressConflicts(conflicts: readonly AddressConflict[]): string | undefined {
  return conflicts.length === 0 ? undefined : JSON.stringify(conflicts.slice(0, MAX_ENTRIES))
}

/** Entries that cannot be read are left out. */
export function addressConflictsOf(state: KubeObject): AddressConflict[] {
  return entriesOf(jsonIn(state, ADDRESS_CONFLICTS_ANNOTATION)).flatMap(entry => {
    const fields = fieldsOf(entry)
    const address = parseAddress(textOf(fields.ip))
    const mac = parseMac(textOf(fields.mac))
    return address && mac ? { ip: formatAddress(address), mac, interface: textOf(fields.interface) } : []
  })
}

const entriesOf = (value: unknown): unknown[] => (Array.isArray(value) ? value.slice(0, MAX_ENTRIES) : [])

import type { Address } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import type { AddressMapping } from './address-sources.ts'
import { formerAddresses, lastAddresses } from './last-addresses.ts'
import { type PoolState, PoolTable } from './table.ts'

/**
 * The former addresses of all Services, and the last addresses of those that have none now. A pool gives them to other
 * Services last.
 */
export class RememberedAddresses {
  readonly #byService = new Map<string, readonly Address[]>()
  readonly #mapping: AddressMapping | undefined
  #table = new PoolTable([])

  constructor(mapping: AddressMapping | undefined) {
    this.#mapping = mapping
  }

  /** The last addresses of any Service, as the allocator holds them. */
  lastOf(service: Service): Address[] {
    return lastAddresses(service).map(address => this.asHeld(address))
  }

  /** The last addresses of any Service and then its former ones, as the allocator holds them. */
  preferredBy(service: Service): Address[] {
    return lastAndFormer(service).map(address => this.asHeld(address))
  }

  /** For a Service that holds no address. */
  add(service: Service): void {
    this.set(service.key, lastAndFormer(service))
  }

  set(key: string, addresses: readonly Address[]): void {
    this.forget(key)
    if (addresses.length > 0) this.#byService.set(key, addresses)
    this.#count(addresses, 1)
  }

  /** The Services that remember an address of one of these pools. */
  servicesIn(states: readonly PoolState[]): string[] {
    const isInPools = (address: Address) => {
      const place = this.#table.find(this.asHeld(address))
      return place !== undefined && states.includes(place.state)
    }
    return [...this.#byService].filter(([, addresses]) => addresses.some(isInPools)).map(([key]) => key)
  }

  forget(key: string): void {
    this.#count(this.#byService.get(key) ?? [], -1)
    this.#byService.delete(key)
  }

  setPools(table: PoolTable): void {
    const all = [...this.#byService.values()].flat()
    this.#count(all, -1)
    this.#table = table
    this.#count(all, 1)
  }

  #count(addresses: readonly Address[], by: 1 | -1): void {
    for (const address of addresses) {
      const place = this.#table.find(this.asHeld(address))
      place?.state.spaces[place.family].countRemembered(place.rank, by)
    }
  }

  /** Any mapping counts, because the pool's may have changed since the address was recorded. */
  asHeld(address: Address): Address {
    return this.#mapping?.listedAs(address, this.#table.poolAt) ?? address
  }
}

function lastAndFormer(service: Service): Address[] {
  return [...lastAddresses(service), ...formerAddresses(service)]
}

import type { Address } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import { hostPartOf } from '../link-prefix/index.ts'
import { lastAddresses } from './last-addresses.ts'
import { PoolTable } from './table.ts'

/** The last addresses of Services that have none now. A pool gives them to other Services last. */
export class RememberedAddresses {
  readonly #byService = new Map<string, readonly Address[]>()
  #table = new PoolTable([])

  /** The last addresses of any Service, as the allocator holds them. */
  of(service: Service): Address[] {
    return lastAddresses(service).map(address => this.#asHeld(address))
  }

  add(service: Service): void {
    this.forget(service.key)
    const addresses = lastAddresses(service)
    if (addresses.length > 0) this.#byService.set(service.key, addresses)
    this.#count(addresses, 1)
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
      const place = this.#table.find(this.#asHeld(address))
      place?.state.spaces[place.family].countRemembered(place.rank, by)
    }
  }

  /** The prefix of a link may have changed since the address was recorded. */
  #asHeld(address: Address): Address {
    if (address.family !== 'ipv6' || this.#table.find(address) !== undefined) return address
    const hostPart = hostPartOf(address)
    return this.#table.find(hostPart)?.state.pool.linkPrefix === undefined ? address : hostPart
  }
}

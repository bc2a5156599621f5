import type { Address } from '../ip/index.ts'

/** What the allocator needs to know of a lease. */
export interface KnownLease {
  /** The key of the Service that it was made for. */
  readonly service: string
  /** Absent while the server has granted none. */
  readonly address?: Address | undefined
  /** Why there is no address, if that is known. */
  readonly problem?: string | undefined
}

/** The DHCP leases, by address and by Service. */
export class KnownLeases {
  /** Undefined until the leases are read. Services keep their addresses meanwhile, and get no new ones. */
  #byAddress: Map<bigint, KnownLease> | undefined
  #byService = new Map<string, KnownLease[]>()

  set(leases: readonly KnownLease[]): void {
    this.#byAddress = new Map()
    this.#byService = new Map()
    for (const lease of leases) {
      if (lease.address !== undefined) this.#byAddress.set(lease.address.value, lease)
      this.#byService.set(lease.service, [...this.of(lease.service), lease])
    }
  }

  of(service: string): readonly KnownLease[] {
    return this.#byService.get(service) ?? []
  }

  at(value: bigint): KnownLease | undefined {
    return this.#byAddress?.get(value)
  }

  isMissing(value: bigint): boolean {
    return this.#byAddress?.has(value) === false
  }
}

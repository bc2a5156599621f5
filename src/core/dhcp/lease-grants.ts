/** Tells the allocator that the IPv4 addresses of a pool with DHCP need a lease, and which have one. */
import { type Grants, type MissingGrant, poolReason } from '../allocator/index.ts'
import type { Pool } from '../config/index.ts'
import type { Address, Family } from '../ip/index.ts'
import type { KnownLease } from './lease.ts'

export class LeaseGrants implements Grants {
  readonly name = 'DHCP lease'
  readonly #areRead: boolean
  readonly #byAddress = new Map<bigint, KnownLease>()
  readonly #byService = new Map<string, KnownLease[]>()

  /** Until the leases are read, Services keep their addresses and get no new ones. */
  constructor(leases?: readonly KnownLease[]) {
    this.#areRead = leases !== undefined
    for (const lease of leases ?? []) {
      if (lease.address !== undefined) this.#byAddress.set(lease.address.value, lease)
      this.#byService.set(lease.service, [...(this.#byService.get(lease.service) ?? []), lease])
    }
  }

  areNeeded({ dhcp }: Pool, family: Family): boolean {
    return dhcp !== undefined && family === 'ipv4'
  }

  addressesOf(serviceKey: string): Address[] {
    return this.#byService.get(serviceKey)?.flatMap(({ address }) => address ?? []) ?? []
  }

  isRevoked({ value }: Address): boolean {
    return this.#areRead && !this.#byAddress.has(value)
  }

  objection(serviceKey: string, pool: Pool, address: Address, isInUse: boolean): MissingGrant | undefined {
    const mayHold = isInUse ? !this.isRevoked(address) : this.#byAddress.get(address.value)?.service === serviceKey
    if (mayHold) return undefined
    const message = `waiting for a lease from the DHCP server on ${pool.dhcp!.interface}`
    const problem = this.#byService.get(serviceKey)?.find(lease => lease.problem !== undefined)?.problem
    if (problem !== undefined) return { message, reason: poolReason(pool, 'noLease', problem) }
    // Every new address begins with this wait, so it is no failure.
    const reason = poolReason(pool, 'waitingForLease', 'assigns only leased addresses')
    return { message, reason, waitReason: 'WaitingForLease' }
  }

  /** kube-vip takes the unspecified address as a request for DHCP. */
  meaningOf({ value }: Address) {
    return value === 0n ? { meaning: 'DHCP', fix: 'for DHCP use a pool with metallb.io/dhcp-interface' } : undefined
  }
}

import type { Pool } from '../../../core/config/index.ts'
import { formatAddress } from '../../../core/ip/index.ts'
import { poolHas } from '../../../core/link-prefix/index.ts'
import type { Interfaces, Task } from '../../../ports/index.ts'
import { type Excludes, lanAddresses } from './links.ts'

export interface PoolAddressesOptions {
  readonly interfaces: Interfaces
  readonly excludes: Excludes
  readonly publish: (addresses: readonly string[]) => void
}

/**
 * Tells the other speakers which addresses of pools are on this node's LAN interfaces, so that they elect this node for
 * them. Other addresses are left out, because every heartbeat carries the list.
 */
export class PoolAddresses implements Task {
  readonly name = 'own addresses in pools'
  readonly #options: PoolAddressesOptions
  #pools: readonly Pool[] = []
  #unsubscribe = () => {}

  constructor(options: PoolAddressesOptions) {
    this.#options = options
  }

  start(): void {
    this.#unsubscribe = this.#options.interfaces.subscribe(() => this.#publish())
  }

  stop(): void {
    this.#unsubscribe()
  }

  setPools(pools: readonly Pool[]): void {
    this.#pools = pools
    this.#publish()
  }

  #publish(): void {
    const { interfaces, excludes, publish } = this.#options
    const addresses = interfaces.current().flatMap(link => lanAddresses(link, excludes).map(({ address }) => address))
    const inPools = addresses.filter(address => this.#pools.some(pool => poolHas(pool, address)))
    publish([...new Set(inPools.map(formatAddress))].sort())
  }
}

/** The state of each address, and which Services have it. */
import type { Address } from '../../../../core/ip/index.ts'
import { keyOf } from '../../../../protocols/node-responder/index.ts'
import { type Query, STANDBY, type State } from './state.ts'

export interface Entry {
  readonly address: Address
  state: State
  /** The Services with this address that this node can serve, and the interfaces that they select. */
  services: readonly string[]
  interfaces: ReadonlySet<string> | 'all'
  /** How many Services have the address. */
  users: number
  sentQuery: Query | undefined
}

export class Entries {
  readonly #byAddress = new Map<number | bigint, Entry>()
  readonly #byService = new Map<string, readonly Entry[]>()

  all(): Iterable<Entry> {
    return this.#byAddress.values()
  }

  get(address: Address): Entry | undefined {
    return this.#byAddress.get(keyOf(address))
  }

  of(service: string): readonly Entry[] {
    return this.#byService.get(service) ?? []
  }

  /** Gives the Service these addresses. Returns the entries of those that it has lost. */
  assign(service: string, addresses: readonly Address[]): Entry[] {
    const before = this.of(service)
    const after = addresses.map(address => this.#byAddress.getOrInsertComputed(keyOf(address), () => newEntry(address)))
    if (after.length === 0) this.#byService.delete(service)
    else this.#byService.set(service, after)
    for (const entry of after) entry.users++
    for (const entry of before) if (--entry.users === 0) this.#byAddress.delete(keyOf(entry.address))
    return before.filter(entry => !after.includes(entry))
  }
}

function newEntry(address: Address): Entry {
  return { address, state: STANDBY, services: [], interfaces: 'all', users: 0, sentQuery: undefined }
}

/**
 * The ARP tables of clients. There is one client beside each node, on its side of a partition, and it uses every
 * address.
 */
import type { NodeHealth } from './node-health.ts'
import type { Ownership } from './ownership.ts'
import type { Scheduler } from './scheduler.ts'

/**
 * Linux checks an entry that is in use after 15 to 45 s, and routers much later. The longer it lasts, the more depends
 * on announcements.
 */
export const ENTRY_MS = 60_000
/** A client without an entry asks this often. */
const RETRY_MS = 1000

interface Entry {
  readonly node: string
  readonly expiresMs: number
}

export interface ClientsOptions {
  readonly names: readonly string[]
  readonly scheduler: Scheduler
  readonly ownership: Ownership
  readonly hears: (receiver: string, sender: string) => boolean
}

export class Clients {
  readonly #options: ClientsOptions
  /** By the node beside the client, and by address. */
  readonly #tables: ReadonlyMap<string, Map<string, Entry>>

  constructor(options: ClientsOptions) {
    this.#options = options
    this.#tables = new Map(options.names.map(name => [name, new Map()]))
    options.scheduler.after(RETRY_MS, () => this.#resolveAll())
  }

  /** The node to which the client sends traffic for the address; undefined if no node has answered. */
  entryOf(client: string, address: string): string | undefined {
    return this.#tables.get(client)!.get(address)?.node
  }

  /** Gratuitous ARP changes an entry, but creates none (RFC 826, "Packet Reception"). */
  announced(node: string, address: string): void {
    for (const [client, table] of this.#tables)
      if (table.has(address) && this.#options.hears(client, node)) table.set(address, this.#entryFor(node))
  }

  /**
   * The first entry that leads nowhere although a node can serve, or to a drained node that has given the address up.
   * Undefined if there is none. For a network without cuts.
   */
  misled(health: NodeHealth, candidates: readonly string[]): string | undefined {
    if (!candidates.some(node => health.canServe(node))) return undefined
    const { ownership } = this.#options
    for (const client of this.#tables.keys())
      for (const address of ownership.addresses) {
        const node = this.entryOf(client, address)
        const sends = `the client beside ${client} sends ${address} to`
        if (node === undefined) return `${sends} no node`
        if (!health.canServe(node)) return `${sends} ${node}, which cannot serve`
        if (health.isDrained(node) && !ownership.heldBy(node).includes(address))
          return `${sends} ${node}, which is drained`
      }
    return undefined
  }

  #resolveAll(): void {
    const { scheduler, ownership } = this.#options
    for (const [client, table] of this.#tables)
      for (const address of ownership.addresses)
        if ((table.get(address)?.expiresMs ?? 0) <= scheduler.now) this.#resolve(client, table, address)
    scheduler.after(RETRY_MS, () => this.#resolveAll())
  }

  /** A client asks the node that it knows first, and then all (RFC 1122 section 2.3.2.1). */
  #resolve(client: string, table: Map<string, Entry>, address: string): void {
    const { ownership, hears } = this.#options
    const answering = ownership.answering(address).filter(node => hears(client, node) && hears(node, client))
    const node = answering.find(one => one === table.get(address)?.node) ?? answering[0]
    if (node === undefined) table.delete(address)
    else table.set(address, this.#entryFor(node))
  }

  #entryFor(node: string): Entry {
    return { node, expiresMs: this.#options.scheduler.now + ENTRY_MS }
  }
}

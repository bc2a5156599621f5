/** The client's ARP and NDP cache (RFC 1122 section 2.3.2.1, RFC 4861 section 7.3). */
import type { Mac } from '../../../src/core/ip/index.ts'
import { NeighborHost } from '../network/neighbor-host.ts'
import { isToAll } from '../network/segment.ts'
import type { World } from '../world.ts'

/** Linux checks an entry after 15 to 45 s. The longer it lasts, the more depends on gratuitous packets. */
const ENTRY_MS = 60_000
const RETRY_MS = 1000
/** A reply replaces an entry only this long after its last change (arp(7)). So of two replies, the first counts. */
const LOCK_MS = 1000
/** An expired entry is used while its node is asked this often. Then everybody is. */
const UNICAST_PROBES = 3

interface Entry {
  readonly mac: Mac
  readonly changedMs: number
  readonly expiresMs: number
}

export class NeighborCache {
  readonly #world: World
  readonly #host: NeighborHost
  readonly #entries = new Map<string, Entry>()

  constructor(world: World, addresses: readonly string[]) {
    this.#world = world
    this.#host = new NeighborHost('client', world.segment, addresses)
    world.segment.attach('client', frame => {
      const reply = this.#host.read(frame) ?? this.#host.readGratuitousArp(frame)
      if (reply !== undefined && (isToAll(frame) || !this.#isLocked(reply.address))) this.#learn(reply)
    })
    world.every(RETRY_MS, () => {
      for (const address of addresses) if (this.#isExpired(address)) this.#resolve(address)
    })
  }

  /** The node to which the client sends packets for the address. */
  nodeOf(address: string): string | undefined {
    return this.#world.machineAt(this.#entries.get(address)?.mac ?? '')
  }

  /** Asks all hosts for the address, as after a flush of the cache. */
  ask(address: string): void {
    this.#host.request(address)
  }

  #learn({ address, mac }: { address: string; mac: Mac }): void {
    const { now } = this.#world
    const before = this.#entries.get(address)
    const isSame = before?.mac === mac && !this.#isExpired(address)
    this.#entries.set(address, { mac, changedMs: isSame ? before.changedMs : now, expiresMs: now + ENTRY_MS })
  }

  #isLocked(address: string): boolean {
    return this.#world.now < (this.#entries.get(address)?.changedMs ?? -Infinity) + LOCK_MS
  }

  #isExpired(address: string): boolean {
    return this.#world.now >= (this.#entries.get(address)?.expiresMs ?? 0)
  }

  #resolve(address: string): void {
    const expiredMs = this.#world.now - (this.#entries.get(address)?.expiresMs ?? 0)
    if (expiredMs >= UNICAST_PROBES * RETRY_MS) this.#entries.delete(address)
    this.#host.request(address, this.#entries.get(address)?.mac)
  }
}

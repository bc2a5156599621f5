import { formatAddress, type Mac } from '../../core/ip/index.ts'
import { Listeners } from '../../core/listeners.ts'
import type { AddressClaim, AddressClaims, Timer } from '../../ports/index.ts'
import { ROUNDS_MS } from '../../protocols/responder/index.ts'
import { Clients } from './clients.ts'
import type { Links } from './links.ts'
import { addressOf } from './objects.ts'
import type { Ownership } from './ownership.ts'
import type { Process } from './process.ts'
import type { Scheduler } from './scheduler.ts'

const ANSWER_MS = 150
const SILENCE_MS = 450

interface Neighbor {
  readonly process: Process
  readonly claims: Listeners<AddressClaim>
}

/** ARP on the network: gratuitous announcements, replies to the requests of speakers, and the tables of clients. */
export class Neighbors {
  /** How often a speaker announced an address that it had already. */
  reannounced = 0
  readonly clients: Clients
  /** By node and address: the next repetition of an announcement. */
  readonly #repetitions = new Map<string, Timer>()
  readonly #names: readonly string[]
  readonly #ownership: Ownership
  readonly #links: Links
  readonly #neighbors = new Map<string, Neighbor>()

  /**
   * `isDivided`: whether the cuts are a partition or a node's link. A cut between just two nodes does not affect
   * clients.
   */
  constructor(
    names: readonly string[],
    ownership: Ownership,
    links: Links,
    scheduler: Scheduler,
    isDivided: () => boolean,
  ) {
    this.#names = names
    this.#ownership = ownership
    this.#links = links
    const hears = (receiver: string, sender: string) => !isDivided() || this.#hears(receiver, sender)
    this.clients = new Clients({ names, scheduler, ownership, hears })
  }

  macOf(node: string): Mac {
    const n = this.#names.indexOf(node)
    return `02:00:00:00:01:${n.toString(16).padStart(2, '0')}` as Mac
  }

  join(node: string, process: Process): AddressClaims {
    const claims = new Listeners<AddressClaim>()
    this.#neighbors.set(node, { process, claims })
    return {
      onClaim: listener => claims.add(listener),
      reannounce: address => {
        this.reannounced++
        this.announce(node, formatAddress(address))
      },
      whoHas: async address => {
        const macs = this.#othersWith(node, formatAddress(address)).map(other => this.macOf(other))
        await new Promise<void>(resolve => process.after(macs.length > 0 ? ANSWER_MS : SILENCE_MS, resolve))
        return macs
      },
    }
  }

  /** Sends gratuitous ARP now, and repeats it as the responder does while the node has the address. */
  announce(node: string, ip: string, round = 0): void {
    const key = `${node} ${ip}`
    this.#repetitions.get(key)?.cancel()
    if (!this.#ownership.heldBy(node).includes(ip)) return
    this.#claim(node, ip)
    const nextMs = ROUNDS_MS[round + 1]
    if (nextMs === undefined) return
    const { process } = this.#neighbors.get(node)!
    const timer = process.after(nextMs - ROUNDS_MS[round]!, () => this.announce(node, ip, round + 1))
    this.#repetitions.set(key, timer)
  }

  /** Delivers a gratuitous ARP packet of the node to clients, and to other speakers that announce the address too. */
  #claim(node: string, ip: string): void {
    this.clients.announced(node, ip)
    for (const other of this.#othersWith(node, ip)) {
      const { process, claims } = this.#neighbors.get(other)!
      process.arrive(() => claims.notify({ ip, mac: this.macOf(node), interface: 'eth0', count: 1 }))
    }
  }

  #othersWith(node: string, ip: string): string[] {
    return this.#names.filter(other => {
      const process = this.#neighbors.get(other)?.process
      if (other === node || !process?.alive || process.frozen) return false
      return this.#ownership.heldBy(other).includes(ip) && this.#hears(node, other) && this.#hears(other, node)
    })
  }

  #hears(receiver: string, sender: string): boolean {
    return !this.#links.isCut(addressOf(this.#names.indexOf(sender)), addressOf(this.#names.indexOf(receiver)))
  }
}

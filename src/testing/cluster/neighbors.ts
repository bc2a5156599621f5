import { formatAddress, type Mac } from '../../core/ip/index.ts'
import { Listeners } from '../../core/listeners.ts'
import type { AddressClaim, AddressClaims } from '../../ports/index.ts'
import type { Links } from './links.ts'
import { addressOf } from './objects.ts'
import type { Ownership } from './ownership.ts'
import type { Process } from './process.ts'

const ANSWER_MS = 150
const SILENCE_MS = 450

interface Neighbor {
  readonly process: Process
  readonly claims: Listeners<AddressClaim>
}

/** ARP between the speakers: gratuitous announcements, and replies to requests. */
export class Neighbors {
  /** How often a speaker announced an address that it had already. */
  reannounced = 0
  /** By node and address: whose announcement a client beside that node heard last. */
  readonly #lastHeard = new Map<string, string>()
  readonly #names: readonly string[]
  readonly #ownership: Ownership
  readonly #links: Links
  readonly #neighbors = new Map<string, Neighbor>()

  constructor(names: readonly string[], ownership: Ownership, links: Links) {
    this.#names = names
    this.#ownership = ownership
    this.#links = links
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
        this.claim(node, formatAddress(address))
      },
      whoHas: async address => {
        const macs = this.#othersWith(node, formatAddress(address)).map(other => this.macOf(other))
        await new Promise<void>(resolve => process.after(macs.length > 0 ? ANSWER_MS : SILENCE_MS, resolve))
        return macs
      },
    }
  }

  /** The node to which a client beside `observer` sends traffic for the address. */
  lastHeard(observer: string, ip: string): string | undefined {
    return this.#lastHeard.get(`${observer} ${ip}`)
  }

  /** Delivers a gratuitous ARP packet of the node to clients, and to other speakers that announce the address too. */
  claim(node: string, ip: string): void {
    for (const observer of this.#names) if (this.#hears(observer, node)) this.#lastHeard.set(`${observer} ${ip}`, node)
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

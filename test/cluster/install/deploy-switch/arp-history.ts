/** Follows the client's ARP table, to tell when an address has moved to another node. */
import { readFileSync } from 'node:fs'

const LOOK_MS = 50

export class ArpHistory {
  readonly #looks = [look()]
  readonly #timer = setInterval(() => this.#looks.push(look()), LOOK_MS)

  stop(): void {
    clearInterval(this.#timer)
    this.#looks.push(look())
  }

  hasMoved(address: string, from: number, to: number): boolean {
    const before = this.#looks.findLast(({ at }) => at <= from)!
    const after = this.#looks.find(({ at }) => at >= to)!
    return before.macs.get(address) !== after.macs.get(address)
  }
}

function look(): { at: number; macs: Map<string, string> } {
  const entries = readFileSync('/proc/net/arp', 'utf8').matchAll(/^(\S+) +\S+ +\S+ +(\S+)/gm)
  return { at: Date.now(), macs: new Map(entries.map(([, address, mac]) => [address!, mac!])) }
}

/**
 * Linux empties its neighbor cache when a link loses its carrier, and then asks for each host once a second. After a
 * flap, heartbeats would wait for the next of these requests, and use up a second of the time for which the others
 * wait. So the speaker asks at once, and the kernel learns from the replies.
 */
import { type Address, isInSubnet } from '../../../core/ip/index.ts'
import type { AddressScans, Interfaces, NetworkInterface, Task } from '../../../ports/index.ts'

export interface NeighborRefreshOptions {
  readonly links: Interfaces & Pick<AddressScans, 'findUnanswered'>
  /** The addresses of the speakers that are silent, and may only be pausing. */
  readonly silent: () => readonly Address[]
}

/** A scan takes 0.1 s. The switch port may begin to forward a little after the carrier is back. */
const MAX_SCANS = 4

export class NeighborRefresh implements Task {
  readonly name = 'neighbor entries of other speakers'
  readonly #options: NeighborRefreshOptions
  /** By index. */
  #withoutCarrier: ReadonlySet<number> = new Set()
  #unsubscribe = () => {}

  constructor(options: NeighborRefreshOptions) {
    this.#options = options
  }

  start(): void {
    this.#unsubscribe = this.#options.links.subscribe(() => this.#followLinks())
  }

  stop(): void {
    this.#unsubscribe()
  }

  #followLinks(): void {
    const links = this.#options.links.current()
    for (const link of links) if (link.carrier && this.#withoutCarrier.has(link.index)) void this.#ask(link)
    this.#withoutCarrier = new Set(links.flatMap(({ index, carrier }) => (carrier ? [] : index)))
  }

  async #ask(link: NetworkInterface): Promise<void> {
    const { links, silent } = this.#options
    let unanswered: readonly Address[] = silent().filter(address => isInSubnet(address, link))
    for (let count = 0; count < MAX_SCANS && unanswered.length > 0; count++)
      unanswered = await links.findUnanswered(unanswered, link.index)
  }
}

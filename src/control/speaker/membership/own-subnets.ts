/** Publishes the subnets in which this node has a working link. */
import { type Address, formatPrefix, hasSubnet, prefixOf, sameAddress } from '../../../core/ip/index.ts'
import type { Interfaces, NetworkInterface, Task } from '../../../ports/index.ts'
import { arpIneligible } from '../../../protocols/ethernet/index.ts'

export interface OwnSubnetsOptions {
  /** Of memberlist and heartbeats. */
  readonly address: Address
  readonly interfaces: Interfaces
  /** Interfaces on which nothing is announced (`excludel2.yaml`). */
  readonly excludes: (name: string) => boolean
  readonly publish: (subnets: readonly string[]) => void
}

/**
 * The list does not depend on the pools. Otherwise each speaker would learn of a new pool before it has the others'
 * lists, and take itself for the only node in its subnet.
 */
export class OwnSubnets implements Task {
  readonly name = 'subnets'
  readonly #options: OwnSubnetsOptions
  #published: readonly string[] | undefined
  #unsubscribe = () => {}

  constructor(options: OwnSubnetsOptions) {
    this.#options = options
  }

  start(): void {
    this.#update()
    this.#unsubscribe = this.#options.interfaces.subscribe(() => this.#update())
  }

  stop(): void {
    this.#unsubscribe()
  }

  #update(): void {
    const links = this.#options.interfaces.current()
    // A change that the others cannot hear would make this speaker give up addresses that none of them takes.
    if (this.#published !== undefined && !links.some(link => this.#reachesSpeakers(link))) return
    const subnets = [...new Set(links.flatMap(link => this.#workingSubnets(link)))].sort()
    if (subnets.join() === this.#published?.join()) return
    this.#published = subnets
    this.#options.publish(subnets)
  }

  #reachesSpeakers({ carrier, addresses }: NetworkInterface): boolean {
    return carrier && addresses.some(({ address }) => sameAddress(address, this.#options.address))
  }

  /** A link that has heard no host since its carrier came back attracts no address, but keeps those that it has. */
  #workingSubnets(link: NetworkInterface): string[] {
    const subnets = link.addresses.filter(hasSubnet).map(one => formatPrefix(prefixOf(one.address, one.length)))
    if (subnets.length === 0 || !link.carrier || arpIneligible(link, this.#options.excludes) !== undefined) return []
    return link.isSilent ? subnets.filter(subnet => this.#published?.includes(subnet)) : subnets
  }
}

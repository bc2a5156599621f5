/**
 * Publishes the subnets in which this node has a working link, and the links on which it cannot do NDP.
 *
 * There is room for about 18 IPv4 or 5 dual-stack networks. A node with more publishes none, and is never passed over
 * for its subnets.
 */
import { UNNAMED_LINKS } from '../../../core/announcement/index.ts'
import { type Address, formatPrefix, hasSubnet, prefixOf, sameAddress } from '../../../core/ip/index.ts'
import type { Interfaces, NetworkInterface, Task } from '../../../ports/index.ts'
import { arpIneligible, linkLocal } from '../../../protocols/ethernet/index.ts'

export interface OwnSubnetsOptions {
  /** Of memberlist and heartbeats. */
  readonly address: Address
  readonly interfaces: Interfaces
  /** Interfaces on which nothing is announced (`excludel2.yaml`). */
  readonly excludes: (name: string) => boolean
  readonly publish: (subnets: readonly string[], withoutNdp: readonly string[]) => void
}

/**
 * The list does not depend on the pools. Otherwise each speaker would learn of a new pool before it has the others'
 * lists, and take itself for the only node in its subnet.
 */
export class OwnSubnets implements Task {
  readonly name = 'subnets'
  readonly #options: OwnSubnetsOptions
  #published: readonly string[] | undefined
  #withoutNdp: readonly string[] = []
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
    const eligible = links.filter(link => arpIneligible(link, this.#options.excludes) === undefined)
    const withoutNdp = linksWithoutNdp(eligible)
    const subnets = [...new Set(eligible.flatMap(link => this.#workingSubnets(link)))].sort()
    if (subnets.join() === this.#published?.join() && withoutNdp.join() === this.#withoutNdp.join()) return
    this.#published = subnets
    this.#withoutNdp = withoutNdp
    this.#options.publish(subnets, withoutNdp)
  }

  #reachesSpeakers({ carrier, addresses }: NetworkInterface): boolean {
    return carrier && addresses.some(({ address }) => sameAddress(address, this.#options.address))
  }

  /** A link that has heard no host since its carrier came back attracts no address, but keeps those that it has. */
  #workingSubnets(link: NetworkInterface): string[] {
    if (!link.carrier) return []
    const usable = link.addresses.filter(({ address }) => address.family === 'ipv4' || hasNdp(link))
    const subnets = usable.filter(hasSubnet).map(one => formatPrefix(prefixOf(one.address, one.length)))
    return link.isSilent ? subnets.filter(subnet => this.#published?.includes(subnet)) : subnets
  }
}

function hasNdp(link: NetworkInterface): boolean {
  return linkLocal(link) !== undefined
}

function linksWithoutNdp(links: readonly NetworkInterface[]): string[] {
  const lacking = links.filter(link => !hasNdp(link))
  const names = lacking.map(({ name }) => name)
  const isMeantForIpv6 = ({ carrier, addresses }: NetworkInterface) =>
    carrier && addresses.some(one => one.address.family === 'ipv6' && hasSubnet(one))
  return lacking.length === links.length || lacking.some(isMeantForIpv6) ? [UNNAMED_LINKS, ...names] : names
}

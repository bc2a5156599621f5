/** The interfaces of this node on which layer 2 can answer. */
import type { LocalInterface } from '../../../core/announcement/index.ts'
import { type Address, hasSubnet, isInSubnet, isLinkLocal, type Mac } from '../../../core/ip/index.ts'
import type { Interfaces, NetworkInterface } from '../../../ports/index.ts'
import { arpIneligible } from '../../../protocols/ethernet/index.ts'

export interface LinkOptions {
  readonly interfaces: Interfaces
  /** Interfaces on which nothing is announced (`excludel2.yaml`). */
  readonly excludes: (name: string) => boolean
}

export function localInterfaces({ interfaces, excludes }: LinkOptions): LocalInterface[] {
  const links = interfaces.current()
  const nameOf = (wanted?: number) => (wanted ? links.find(({ index }) => index === wanted)?.name : undefined)
  return links
    .filter(({ name }) => !excludes(name))
    .map(one => ({ name: one.name, usable: isUsable(one), portOf: nameOf(one.master) }))
}

/**
 * The MACs by which other speakers recognize this node: those of the interfaces that advertisements name, or that are
 * in a subnet. That leaves out the interfaces of Pods, of which hundreds may come and go. If the node has only host
 * addresses (/32 or /128), every interface with such an address counts.
 */
export function uplinkMacs({ interfaces, excludes }: LinkOptions, named: readonly string[]): Mac[] {
  const answering = interfaces.current().filter(link => arpIneligible(link, excludes) === undefined)
  const hasAnySubnet = ({ addresses }: NetworkInterface) => addresses.some(hasSubnet)
  const hasAddress = ({ addresses }: NetworkInterface) => addresses.some(({ address }) => !isLinkLocal(address))
  const isUplink = answering.some(hasAnySubnet) ? hasAnySubnet : hasAddress
  const uplinks = answering.filter(link => named.includes(link.name) || isUplink(link))
  return [...new Set(uplinks.flatMap(({ mac }) => mac ?? []))]
}

export function usableLinks({ interfaces, excludes }: LinkOptions): NetworkInterface[] {
  return interfaces.current().filter(link => !excludes(link.name) && isUsable(link))
}

/** The links in the subnet of the address. If there is none, its clients may be on any. */
export function linksToClients(links: readonly NetworkInterface[], address: Address): readonly NetworkInterface[] {
  const inSubnet = links.filter(link => isInSubnet(address, link))
  return inSubnet.length === 0 ? links : inSubnet
}

/** Speakers announce on all their links, and one that is heard only on a management network may reach no client. */
export function facesClients(interfaces: Pick<Interfaces, 'current'>, name: string, address: Address): boolean {
  return linksToClients(interfaces.current(), address).some(link => link.name === name)
}

/** Whether the responder answers on the interface, and it can carry packets now. */
function isUsable(link: NetworkInterface): boolean {
  return link.carrier && !link.isSilent && arpIneligible(link, () => false) === undefined
}

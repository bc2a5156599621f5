/** Which interfaces of a node count as its LAN. */
import { type Address, isLinkLocal, isOnLink } from '../../../core/ip/index.ts'
import type { NetworkInterface } from '../../../ports/index.ts'
import { arpIneligible } from '../../../protocols/ethernet/index.ts'

export type Excludes = (name: string) => boolean

/**
 * Without dummy devices such as kube-ipvs0, which have no ARP: kube-proxy puts the Services' own addresses there.
 * Link-local addresses come and go with Pods, and temporary ones with time.
 */
export function lanAddresses(link: NetworkInterface, excludes: Excludes): NetworkInterface['addresses'] {
  if (!link.broadcast || link.noArp || excludes(link.name)) return []
  return link.addresses.filter(({ address, temporary }) => !temporary && !isLinkLocal(address))
}

/**
 * The links on which another host could have the address. On any other, a router with proxy ARP answers for it, and so
 * may the host of an unrelated network.
 */
export function linksToProbe(
  address: Address,
  announcedOn: readonly string[] | 'all',
  interfaces: readonly NetworkInterface[],
  excludes: Excludes,
): NetworkInterface[] {
  const isAnnounced = ({ name }: NetworkInterface) => announcedOn === 'all' || announcedOn.includes(name)
  const links = interfaces.filter(link => isAnnounced(link) && arpIneligible(link, excludes) === undefined)
  const inSubnet = links.filter(link => isOnLink(address, link))
  if (inSubnet.length > 0) return inSubnet
  if (announcedOn !== 'all') return links
  const lans = links.filter(link => lanAddresses(link, excludes).length > 0)
  return lans.length === 1 ? lans : []
}

/** The addresses of this node that a session can use as next hop. */
import {
  type Address,
  BITS,
  type Family,
  isInSubnet,
  isLinkLocal,
  isLoopback,
  sameAddress,
} from '../../../core/ip/index.ts'
import type { InterfaceAddress, NetworkInterface, StreamEndpoint } from '../../../ports/index.ts'
import type { LocalAddresses } from '../../../protocols/bgp/index.ts'

/** The interface that has the address. */
export function interfaceOf(address: Address, interfaces: readonly NetworkInterface[]): NetworkInterface | undefined {
  return interfaces.find(one => one.addresses.some(({ address: own }) => sameAddress(own, address)))
}

/** The name of the interface, if the address is link-local: a socket cannot be bound to such an address without it. */
export function scopeOf(own: Address, interfaces: readonly NetworkInterface[]): string | undefined {
  return isLinkLocal(own) ? interfaceOf(own, interfaces)?.name : undefined
}

/** Whether an interface has an address of the same network. */
export function isOnLink(peer: Address, interfaces: readonly NetworkInterface[]): boolean {
  return interfaces.some(link => isInSubnet(peer, link))
}

/** The next hops that routes can have in this session. */
export function localAddresses(
  { address: connection }: StreamEndpoint,
  peer: Address,
  interfaces: readonly NetworkInterface[],
): LocalAddresses {
  const addresses = interfaceOf(connection, interfaces)?.addresses ?? []
  const ipv4 = bestOf(addresses, 'ipv4')
  const ipv6 = bestOf(addresses, 'ipv6')
  const linkLocal = isOnLink(peer, interfaces)
    ? addresses.find(({ address }) => isLinkLocal(address))?.address
    : undefined
  return { connection, ...(ipv4 && { ipv4 }), ...(ipv6 && { ipv6 }), ...(linkLocal && { linkLocal }) }
}

/**
 * The most permanent address of the family. The kernel lists IPv4 addresses in order of preference, but IPv6 addresses
 * in an order that changes. Among equal ones the lowest is taken, so that a restart changes nothing.
 */
function bestOf(addresses: readonly InterfaceAddress[], family: Family): Address | undefined {
  const [best] = addresses
    .filter(({ address }) => address.family === family && !isLinkLocal(address) && !isLoopback(address))
    .sort((a, b) => cost(a) - cost(b) || (family === 'ipv6' && a.address.value < b.address.value ? -1 : 0))
  return best?.address
}

/**
 * RFC 6724 section 5, rules 3 and 7. Host addresses (/32, /128) come last: keepalived may move them to another host.
 */
function cost({ address, length, deprecated, temporary }: InterfaceAddress): number {
  return (deprecated ? 4 : 0) + (temporary ? 2 : 0) + (length === BITS[address.family] ? 1 : 0)
}

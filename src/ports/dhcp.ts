import type { Link } from './link.ts'

/**
 * Opens two sockets on an interface: one receives only UDP to the DHCP client's port, the other ARP.
 * @throws if the interface is gone or may not be used
 */
export type OpenDhcpLinks = (interfaceIndex: number) => { readonly dhcp: Link; readonly arp: Link }

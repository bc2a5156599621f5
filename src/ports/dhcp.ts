import type { Link } from './link.ts'

/**
 * Opens two sockets on an interface: one receives only UDP to the DHCP client's port, the other ARP.
 * @throws if the interface is gone or may not be used
 */
export type OpenDhcpLinks = (interfaceIndex: number) => { readonly dhcp: Link; readonly arp: Link }

/** The layer 2 responder, which keeps the limit of ARP frames on each interface. */
export interface ArpProbes {
  /** Resolves when the limit has let the frame leave. False: not sent, as the responder does not use the interface. */
  sendProbe(interfaceIndex: number, frame: Uint8Array): Promise<boolean>
}

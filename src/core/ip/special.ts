import { type Address, BITS } from './address.ts'
import { type Prefix, prefixRange } from './range.ts'

/** 127.0.0.0/8 and ::1 */
export function isLoopback({ family, value }: Address): boolean {
  return family === 'ipv4' ? value >> 24n === 127n : value === 1n
}

/** Whether a router ID looks like a host address: not in 0.0.0.0/8, loopback, multicast or reserved ranges. */
export function isRouterId(address: Address): boolean {
  const first = address.value >> 24n
  return address.family === 'ipv4' && first > 0n && first < 224n && !isLoopback(address)
}

/** fe80::/10 */
export function isLinkLocal({ family, value }: Address): boolean {
  return family === 'ipv6' && value >> 118n === 0x3fan
}

/** A smaller subnet has no room for a node, a client and a Service. */
const MIN_HOST_BITS = 3

/** Whether an interface's address puts it on a network with other hosts. Those of Pods' links and kube-ipvs0 do not. */
export function hasSubnet({ address, length }: { readonly address: Address; readonly length: number }): boolean {
  return BITS[address.family] - length >= MIN_HOST_BITS && !isLinkLocal(address)
}

export const RESERVED_NAMES = {
  network: 'the first address',
  broadcast: 'the broadcast address',
  anycast: "the routers' anycast address",
}

export type ReservedAs = keyof typeof RESERVED_NAMES

/**
 * The addresses of a subnet that are not for hosts (RFC 1122 section 3.2.1.3, RFC 4291 section 2.6.1). A subnet of one
 * or two addresses has none (RFC 3021, RFC 6164).
 */
export function reservedIn(subnet: Prefix): { address: Address; as: ReservedAs }[] {
  const { family, first, last } = prefixRange(subnet)
  if (last - first < 2n) return []
  if (family === 'ipv6') return [{ address: { family, value: first }, as: 'anycast' }]
  return [
    { address: { family, value: first }, as: 'network' },
    { address: { family, value: last }, as: 'broadcast' },
  ]
}

/** An address in the nodes' own subnet that only BGP announces. `diagnose` and `status` both warn about it. */
import { hostAddressesOf } from '../../api/index.ts'
import { isSpeakerState } from '../../control/shared/config/index.ts'
import { formatAddress, formatPrefix, parseAddress, prefixRange, rangeContains } from '../../core/ip/index.ts'
import type { Cluster } from '../source/index.ts'

export const ONLY_ROUTED = {
  cause: 'it lies in that subnet, and only BGP announces it, so nobody answers ARP or NDP',
  fix: 'add an L2Advertisement for its pool, or use another subnet for BGP',
}

export function unreachedInSubnet(address: string): string {
  return `clients in the nodes' subnet do not reach ${address}`
}

/**
 * The result says whether clients need a speaker's answer to ARP or NDP for an address: it is in a subnet that a
 * speaker reports, and no node has it on an interface.
 */
export function needsLayer2In({ configurationStates = [] }: Cluster): (ip: string) => boolean {
  const hosts = configurationStates.filter(isSpeakerState).map(hostAddressesOf)
  const ofNodes = new Set(hosts.flatMap(({ addresses }) => addresses.map(formatAddress)))
  // Most nodes report the same subnets.
  const distinct = new Map(hosts.flatMap(({ subnets }) => subnets).map(subnet => [formatPrefix(subnet), subnet]))
  const ranges = [...distinct.values()].map(prefixRange)
  return ip => {
    const address = parseAddress(ip)
    return address !== undefined && !ofNodes.has(ip) && ranges.some(range => rangeContains(range, address))
  }
}

/** Decides which addresses answer ping, to whom, and what is refused. Values in, values out. */
import {
  type BGPAdvertisementResource,
  type IPAddressPoolResource,
  type NodeResource,
  parseNode,
  type ServiceResource,
  selectedPools,
} from '../../../api/index.ts'
import {
  type Address,
  BITS,
  type Family,
  hasSubnet,
  isInSubnet,
  isLoopback,
  type Prefix,
  parseAddress,
  parseAddressEntry,
  parsePrefix,
  prefixOf,
  prefixRange,
  rangeContains,
} from '../../../core/ip/index.ts'
import { selects } from '../../../core/kubernetes/labels.ts'
import type { NetworkInterface, PingRules } from '../../../ports/index.ts'
import { addressesOf, frontendsOf } from '../frontends.ts'
import { PodNetwork } from '../pod-network.ts'

export interface PingInput {
  readonly services: readonly ServiceResource[]
  readonly pools: readonly IPAddressPoolResource[]
  readonly advertisements: readonly BGPAdvertisementResource[]
  readonly node: NodeResource | undefined
  readonly allNodes: readonly NodeResource[]
  readonly interfaces: readonly NetworkInterface[]
  readonly hasDirectRoute: (address: Address) => boolean
  readonly lbClass: string
}

export function planPing(input: PingInput): PingRules {
  const { services, node, interfaces, lbClass } = input
  const pods = new PodNetwork(node)
  const uplinks = interfaces.filter(
    link => !pods.hasInterface(link) && !link.addresses.some(({ address }) => isLoopback(address)),
  )
  const addresses = services.flatMap(service =>
    addressesOf(service, lbClass).map(address => ({ address, sources: sourcesOf(service, address.family) })),
  )
  const assigned = addresses.map(({ address }) => address)
  const internal = node?.status?.addresses?.filter(({ type }) => type === 'InternalIP') ?? []
  return {
    uplinks: uplinks.map(({ index }) => index),
    nodeAddresses: internal.flatMap(({ address }) => parseAddress(address) ?? []),
    addresses,
    frontends: services.flatMap(service => frontendsOf(service, lbClass)),
    aggregates: aggregatesOf(assigned, input),
    hosts: possibleHosts(assigned, input),
  }
}

/**
 * A host on a link of this node can take an address at any moment, as keepalived does, and no report would come in
 * time. So the kernel forwards such packets: its ARP request finds the host, or else it reports "host unreachable".
 * Only packets that would go back to a router are refused, and never those to the address of a node.
 */
function possibleHosts(addresses: readonly Address[], { allNodes, interfaces, hasDirectRoute }: PingInput): Address[] {
  // The subnets also cover links in a VRF, which have routes of their own.
  const isOnLink = (address: Address) => interfaces.some(link => isInSubnet(address, link)) || hasDirectRoute(address)
  return [...addresses.filter(isOnLink), ...allNodes.flatMap(node => parseNode(node).addresses)]
}

function sourcesOf({ spec }: ServiceResource, family: Family): Prefix[] {
  const ranges = spec?.loadBalancerSourceRanges ?? []
  if (ranges.length === 0) return [{ family, network: 0n, length: 0 }]
  return ranges.flatMap(text => parsePrefix(text.trim()) ?? []).filter(prefix => prefix.family === family)
}

/** Those that this node may announce. One that overlaps a subnet of the node has real hosts, and is left out. */
function aggregatesOf(addresses: readonly Address[], { advertisements, pools, node, interfaces }: PingInput): Prefix[] {
  const labelled = pools.map(({ metadata: { name, labels = {} } }) => ({ name, labels }))
  const aggregates = new Map<string, Prefix>()
  for (const { spec = {} } of advertisements) {
    if (!selects(spec.nodeSelectors, node?.metadata.labels)) continue
    const lengths = { ipv4: spec.aggregationLength ?? BITS.ipv4, ipv6: spec.aggregationLengthV6 ?? BITS.ipv6 }
    const names = selectedPools(spec.ipAddressPools ?? [], spec.ipAddressPoolSelectors ?? [], spec, labelled)
    const ranges = pools
      .flatMap(pool => (names.has(pool.metadata.name) ? (pool.spec?.addresses ?? []) : []))
      .map(parseAddressEntry)
      .flatMap(entry => ('range' in entry ? entry.range : []))
    for (const address of addresses) {
      const length = lengths[address.family]
      if (length >= BITS[address.family] || length < 0) continue
      const prefix = prefixOf(address, length)
      // This also ignores a mistaken length, with which the speakers keep their last valid configuration.
      const { first, last } = prefixRange(prefix)
      const fits = ranges.some(range => rangeContains(range, address) && last - first <= range.last - range.first)
      if (fits) aggregates.set(`${first}/${length}`, prefix)
    }
  }
  return [...aggregates.values()].filter(prefix => !interfaces.some(link => overlaps(prefix, link)))
}

function overlaps(prefix: Prefix, link: NetworkInterface): boolean {
  return (
    isInSubnet({ family: prefix.family, value: prefix.network }, link) ||
    link.addresses.some(own => hasSubnet(own) && rangeContains(prefixRange(prefix), own.address))
  )
}

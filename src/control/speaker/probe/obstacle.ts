/** Asks the kernel why a packet that arrived did not leave. What routing does not explain is the work of a filter. */
import { type Address, formatAddress, sameAddress } from '../../../core/ip/index.ts'
import type { Interfaces, NeighborEntry, NodeNetwork, TracedPacket, Tracing } from '../../../ports/index.ts'
import type { Obstacle } from '../../../speaker-api/index.ts'

export interface Kernel {
  readonly tracing: Pick<Tracing, 'forwardRoute'>
  readonly network: Pick<NodeNetwork, 'setting' | 'rejectedBy'>
  readonly interfaces: Pick<Interfaces, 'current'>
}

/** Address translation is not visible from outside, so a packet may have been on its way to any of several hosts. */
export interface Destinations {
  readonly expected: readonly Address[]
  /** Where a wrong translation would send it. These count only if the kernel is waiting for their MAC. */
  readonly isPossible?: (address: Address) => boolean
}

export function obstacleTo(
  { source, interfaceIndex }: TracedPacket,
  { expected, isPossible }: Destinations,
  neighbors: readonly NeighborEntry[],
  { tracing, network, interfaces }: Kernel,
): Obstacle | undefined {
  const [first] = expected
  if (first === undefined) return undefined
  const links = interfaces.current()
  const nameOf = (index: number) => links.find(link => link.index === index)?.name ?? `interface ${index}`
  const routeTo = (to: Address) => tracing.forwardRoute(source, to, interfaceIndex)
  if (!forwards(nameOf(interfaceIndex), source.family, network))
    return { why: 'notForwarding', to: formatAddress(first) }
  // A node always has a route to itself, so only the source can be refused.
  const own = links.flatMap(({ mac, addresses }) => (mac ? addresses : [])).map(({ address }) => address)
  const itself = own.find(({ family }) => family === 'ipv4' && source.family === 'ipv4')
  if (itself !== undefined && routeTo(itself) === undefined) return { why: 'reversePath', to: formatAddress(first) }
  const waitsFor = (to: Address, { address, interfaceIndex }: NeighborEntry): Obstacle => ({
    why: 'noNeighbor',
    to: formatAddress(to),
    nextHop: formatAddress(address),
    on: nameOf(interfaceIndex),
  })
  for (const to of expected) {
    const route = routeTo(to)
    if (route === undefined) return { why: 'noRoute', to: formatAddress(to), rejectedBy: network.rejectedBy?.(to) }
    const entry = entryOf(route.nextHop, route.interfaceIndex, neighbors)
    if (entry?.isIncomplete || entry?.hasFailed) return waitsFor(to, entry)
  }
  const stray = neighbors.find(
    ({ address, isIncomplete }) => isIncomplete && address.family === source.family && isPossible?.(address),
  )
  return stray && waitsFor(stray.address, stray)
}

export function entryOf(address: Address, index: number, all: readonly NeighborEntry[]): NeighborEntry | undefined {
  return all.find(entry => entry.interfaceIndex === index && sameAddress(entry.address, address))
}

/**
 * For IPv6, `forwarding` of an interface only decides whether it behaves as a router in NDP. Since Linux 6.17 there is
 * `force_forwarding` for a single interface.
 */
export function forwards(name: string, family: Address['family'], network: Kernel['network']): boolean {
  const settings = family === 'ipv4' ? [`${name}/forwarding`] : ['all/forwarding', `${name}/force_forwarding`]
  return settings.some(path => Number(network.setting(`net/${family}/conf/${path}`) ?? 0) !== 0)
}

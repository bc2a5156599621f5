/**
 * Tests the path to a Service from this node, for `metallbctl diagnose`. Sends only ARP and NDP requests, pings and
 * UDP datagrams, and opens TCP connections.
 */

import { parseService } from '../../../api/kubernetes/index.ts'
import {
  type Address,
  formatAddress,
  formatPrefix,
  isInSubnet,
  isLinkLocal,
  prefixOf,
  reservedIn,
  sameAddress,
} from '../../../core/ip/index.ts'
import { mayBeReplaced } from '../../../core/kubernetes/data-plane.ts'
import type { NetworkInterface, RequestCounts } from '../../../ports/index.ts'
import { rpFilterOf } from '../../../ports/index.ts'
import type { ClientPath, FacingInterface, NeighborAnswer, NodeFacts, ProbeAnswer } from '../../../speaker-api/index.ts'
import { forwards } from './obstacle.ts'
import type { ProbeOptions, ProbeSubject } from './options.ts'
import { queryProxy } from './proxy.ts'
import { type Destination, EXAMPLES, reachOf } from './reach.ts'
import { MAX_CONNECTIONS, targetsOf, tryTarget } from './targets.ts'

/** Each router that does not answer takes a second. */
const MAX_ROUTERS = 2

export async function probeService(subject: ProbeSubject, options: ProbeOptions): Promise<ProbeAnswer> {
  const { node, neighbors } = options
  const { forbidden = [] } = subject
  const service = parseService(subject.service)
  const addresses = service.ingress.flatMap(({ address }) => address ?? [])
  const isReplaced = mayBeReplaced(options.dataPlane.current())
  // Calico's eBPF translates only what leaves the node, and no host answers the owner's ARP request for the address.
  const targets = targetsOf(subject, service, node).filter(({ to }) => !isReplaced || to !== 'address')
  const [connections, { answers, reach }, proxy] = await Promise.all([
    Promise.all(targets.map(target => tryTarget(target, options))),
    queryNeighbors(subject, addresses, options),
    isReplaced ? undefined : options.proxy && queryProxy(subject, options.proxy),
  ])
  const facing = facingInterfaces(addresses, subject, options)
  const tunnels = options.interfaces
    .current()
    .flatMap(({ name, addresses }) => (addresses.length > 0 && options.network.isTunnel?.(name) ? name : []))
  return {
    node,
    neighbors: answers,
    requests: requestsOf(addresses, neighbors),
    interfaces: facing.map(link => describe(link, addresses, options)),
    clients: facing.flatMap(link => clientPaths(link, addresses, subject.client, options)),
    connections,
    ...(reach.length > 0 && { reach }),
    ...(forbidden.length > 0 && { untested: forbidden.slice(0, MAX_CONNECTIONS) }),
    ...proxy,
    ...connectionTable(options),
    ...(tunnels.length > 0 && { tunnels }),
    ...withoutIpv6(addresses, options),
    ...kernelAnswers(addresses, facing, options),
    ...(options.network.hasReturnPath?.() && { hasReturnPath: true }),
  }
}

/** One after the other, because the responder sends one request at a time. */
async function queryNeighbors(subject: ProbeSubject, addresses: readonly Address[], options: ProbeOptions) {
  const answers: NeighborAnswer[] = []
  const links = options.interfaces.current()
  for (const address of addresses) {
    // No subnet or route leads to an interface without an address.
    const isNear = links.some(link => isInSubnet(address, link))
    const named = isNear ? undefined : links.find(({ name }) => subject.announcedOn?.includes(name))
    answers.push(...(await whoAnswers(address, options, named?.name)))
  }
  return { answers, reach: await reachOf(destinationsOf(subject, addresses, options), options) }
}

function destinationsOf({ client }: ProbeSubject, addresses: readonly Address[], options: ProbeOptions): Destination[] {
  const examples = EXAMPLES.filter(example => addresses.some(({ family }) => family === example.family))
  const clients = client === undefined ? examples : [client]
  const routers = options.routers().slice(0, MAX_ROUTERS)
  return [
    ...clients.map((address): Destination => ({ to: client === undefined ? 'default' : 'client', address })),
    ...routers.map((address): Destination => ({ to: 'router', address })),
  ]
}

/** Why the kernel may answer ARP or NDP for an address of the Service, which only a speaker should. */
function kernelAnswers(
  addresses: readonly Address[],
  facing: readonly NetworkInterface[],
  { interfaces, network }: ProbeOptions,
): Pick<ProbeAnswer, 'kernelAnswers'> {
  const found = addresses.flatMap(address => {
    const ip = formatAddress(address)
    const holder = interfaces.current().find(link => link.addresses.some(own => sameAddress(own.address, address)))
    if (holder !== undefined) return { ip, interface: holder.name }
    const name = address.family === 'ipv4' ? 'proxy_arp' : 'proxy_ndp'
    const proxy = [...facing.map(link => link.name), 'all'].find(
      conf => Number(network.setting(`net/${address.family}/conf/${conf}/${name}`)) === 1,
    )
    return proxy === undefined ? [] : { ip, interface: proxy, isProxy: true }
  })
  return found.length === 0 ? {} : { kernelAnswers: found }
}

/** IPv6 may be off on purpose where the address does not belong. */
function withoutIpv6(addresses: readonly Address[], { network, interfaces }: ProbeOptions) {
  const name = network.routeTo(EXAMPLES[0]!)
  const isOff = name !== undefined && network.setting(`net/ipv6/conf/${name}/disable_ipv6`) === '1'
  const hasOther = (address: Address) =>
    network.routeTo(EXAMPLES[1]!) !== undefined || interfaces.current().some(link => isInSubnet(address, link))
  return isOff && addresses.some(address => address.family === 'ipv6' && !hasOther(address)) && { withoutIpv6: name }
}

/** How full the table of connection tracking is. Absent if the kernel does not track connections. */
function connectionTable({ network }: ProbeOptions): Pick<ProbeAnswer, 'tracked'> {
  const [count, most] = ['count', 'max'].map(what => Number(network.setting(`net/netfilter/nf_conntrack_${what}`)))
  return count && most ? { tracked: { count, most } } : {}
}

/**
 * What the kernel does with packets of clients, on every interface that has an address and is not part of a bridge or
 * bond.
 */
export function nodeFacts(options: ProbeOptions): NodeFacts {
  const links = options.interfaces
    .current()
    .filter(({ mac, master, addresses }) => mac !== undefined && master === undefined && hasFamily(addresses, 'ipv4'))
  return {
    node: options.node,
    interfaces: links.map(link => describe(link, EXAMPLES.slice(0, 1), options)),
    clients: links.flatMap(link => clientPaths(link, EXAMPLES.slice(0, 1), undefined, options)),
    ...(options.network.hasReturnPath?.() && { hasReturnPath: true }),
  }
}

export function requestsOf(addresses: readonly Address[], neighbors: RequestCounts): Record<string, number> {
  const known = addresses.flatMap(address => {
    const count = neighbors.requestsFor(address)
    return count === undefined ? [] : [[formatAddress(address), count] as const]
  })
  return Object.fromEntries(known)
}

/**
 * Queries on the interfaces whose subnet has the address. If there is none, on the interface of the node's route to it.
 */
export async function whoAnswers(
  address: Address,
  { neighbors, membership, interfaces, network }: ProbeOptions,
  only?: string,
): Promise<NeighborAnswer[]> {
  const near = interfaces
    .current()
    .filter(link => isInSubnet(address, link))
    .map(({ name }) => name)
  const route = network.routeTo(address)
  const routed = route === undefined || route === 'lo' ? [] : [route]
  const usual = near.length > 0 ? near : routed
  const answers: NeighborAnswer[] = []
  for (const name of only === undefined ? usual : [only]) {
    const macs = await neighbors.whoHas(address, name)
    const found = macs.map(mac => {
      const node = membership.speakerOf?.(mac)
      return { mac, ...(node !== undefined && { node }) }
    })
    const link = interfaces.current().find(candidate => candidate.name === name)
    const reserved = reservedAs(address, link)
    const subnet = near.length > 0 ? undefined : subnetOf(link, address)
    answers.push({
      ip: formatAddress(address),
      interface: name,
      onLink: near.includes(name),
      ...(subnet && { subnet }),
      answers: found,
      ...(reserved && { reserved }),
    })
  }
  return answers
}

function subnetOf(link: NetworkInterface | undefined, { family }: Address): string | undefined {
  const own = link?.addresses.find(({ address }) => address.family === family && !isLinkLocal(address))
  return own && formatPrefix(prefixOf(own.address, own.length))
}

function reservedAs(address: Address, link: NetworkInterface | undefined): NeighborAnswer['reserved'] {
  return link?.addresses
    .flatMap(own => reservedIn(prefixOf(own.address, own.length)))
    .find(reserved => sameAddress(reserved.address, address))?.as
}

/**
 * Where client traffic arrives: with layer 2 on interfaces whose subnet has the address, with BGP on those towards the
 * routers. An interface without an address has no subnet, so it counts if the L2Advertisement names it.
 */
function facingInterfaces(
  addresses: readonly Address[],
  { announcedOn = [] }: ProbeSubject,
  options: ProbeOptions,
): NetworkInterface[] {
  const links = options.interfaces.current()
  const towards = new Set(options.routers().map(router => options.network.routeTo(router)))
  const faces = (link: NetworkInterface, address: Address) =>
    links.some(other => isInSubnet(address, other))
      ? isInSubnet(address, link)
      : announcedOn.includes(link.name) && !hasFamily(link.addresses, address.family)
  return links.filter(link => towards.has(link.name) || addresses.some(address => faces(link, address)))
}

function hasFamily(own: NetworkInterface['addresses'], family: Address['family']): boolean {
  return own.some(({ address }) => address.family === family)
}

function describe(
  { name, mac, carrier, noArp, addresses: own }: NetworkInterface,
  addresses: readonly Address[],
  { network, excludes }: ProbeOptions,
): FacingInterface {
  const rpFilter = rpFilterOf(name, network)
  const isForwarding = addresses.every(({ family }) => forwards(name, family, network))
  const mtu = network.mtuOf(name)
  const link = { name, ...(mac && { mac }), ...(mtu !== undefined && { mtu }), carrier, ...(noArp && { noArp }) }
  const excluded = excludes(name) && { isExcluded: true }
  const isFiltered = network.setting('net/bridge/bridge-nf-call-iptables') === '1'
  const ndp = addresses.some(({ family }) => family === 'ipv6') &&
    !own.some(({ address }) => isLinkLocal(address)) && { lacksLinkLocal: true }
  const bridge = isFiltered && network.isPlainBridge?.(name) && { isFilteredBridge: true }
  return {
    ...link,
    rpFilter,
    ...(!hasFamily(own, 'ipv4') && { lacksIpv4: true }),
    isForwarding,
    dropsBroadcasts: network.dropsBroadcasts(name),
    ...excluded,
    ...bridge,
    ...ndp,
  }
}

function clientPaths(
  { name, index, addresses: own }: NetworkInterface,
  addresses: readonly Address[],
  client: Address | undefined,
  { network, interfaces }: ProbeOptions,
): ClientPath[] {
  // The filter looks at the source, so any IPv4 address of the node will do as the destination.
  const others = interfaces.current().flatMap(link => (link.mac ? link.addresses : []))
  const destinations = [...own, ...others.filter(({ address }) => address.family === 'ipv4')]
  const clients = client === undefined ? EXAMPLES : [client]
  return clients.flatMap(client => {
    const to = destinations.find(({ address }) => address.family === client.family)?.address
    if (to === undefined || !addresses.some(({ family }) => family === client.family)) return []
    const back = network.routeTo(client)
    const isFiltered = client.family === 'ipv4' && rpFilterOf(name, network) > 0 // Linux has no such filter for IPv6
    const isAccepted = !isFiltered || network.accepts(client, to, index)
    const rejectedBy = back === undefined && network.rejectedBy?.(client)
    const returnPath = back === undefined ? rejectedBy && { rejectedBy } : { back }
    return { client: formatAddress(client), interface: name, isAccepted, ...returnPath }
  })
}

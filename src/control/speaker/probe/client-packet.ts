/** Sends the first packet of a client over the network to another node, which should forward it to the endpoints. */

import { parseService } from '../../../api/kubernetes/index.ts'
import { type Address, formatAddress, isInSubnet, type Mac, sameAddress } from '../../../core/ip/index.ts'
import { mayBeReplaced } from '../../../core/kubernetes/data-plane.ts'
import type { NetworkInterface } from '../../../ports/index.ts'
import type { ClientAttempt } from '../../../speaker-api/index.ts'
import type { ProbeOptions, ProbeSubject } from './options.ts'
import { sizesFor } from './packet-size.ts'
import { canQuery } from './reach.ts'

/** The first of many tell enough. */
const MAX_PORTS = 4
/** A node with two interfaces in one network answers on both, and a client may take either. */
const MAX_MACS = 2

/** How a client's packet gets to one address of the Service. */
export interface ClientPath {
  readonly on: NetworkInterface
  /** The MAC of `hop`. */
  readonly to: Mac
  readonly hop: Address
  readonly source: Address
  readonly address: Address
}

/**
 * `via` are the addresses for whose MACs a client or its router would ask: those of the Service that are announced by
 * layer 2, and those of nodes that announce it by BGP and of their routers. What is not on a network of this node is
 * left out. What does not answer ARP or NDP is `unresolved`.
 */
export async function pathsBy(via: readonly Address[], { service }: ProbeSubject, options: ProbeOptions) {
  const addresses = parseService(service).ingress.flatMap(({ address }) => address ?? [])
  const paths: ClientPath[] = []
  const unresolved: string[] = []
  // A CNI that replaces kube-proxy may translate the packets as they leave this node. Then neither a reply nor silence
  // says anything about the other node.
  if (mayBeReplaced(options.dataPlane.current())) return { paths, unresolved }
  for (const hop of via) {
    const on = options.interfaces.current().find(link => isInSubnet(hop, link))
    const own = addresses.some(address => sameAddress(address, hop))
    const led = own ? [hop] : addresses.filter(({ family }) => family === hop.family)
    if (on?.mac === undefined || led.length === 0) continue
    const macs = (await options.neighbors.whoHas(hop, on.name)).slice(0, MAX_MACS)
    const source = on.addresses.find(own => isInSubnet(hop, { ...on, addresses: [own] }))!.address
    paths.push(...macs.flatMap(to => led.map(address => ({ on, to, hop, source, address }))))
    if (macs.length === 0 && canQuery(on, options)) unresolved.push(formatAddress(hop))
  }
  return { paths, unresolved }
}

export async function tryAsClient(
  { service, forbidden = [] }: ProbeSubject,
  paths: readonly ClientPath[],
  options: ProbeOptions,
): Promise<ClientAttempt[]> {
  if (forbidden.length > 0) return [] // the other node might forward the packet to such an endpoint
  const tcp = parseService(service)
    .ports.filter(({ protocol }) => protocol === 'TCP')
    .slice(0, MAX_PORTS)
  return await Promise.all(paths.flatMap(path => tcp.map(({ port }) => attempt(path, port, options))))
}

async function attempt(
  { on, to, hop, source, address }: ClientPath,
  port: number,
  { client, network }: ProbeOptions,
): Promise<ClientAttempt> {
  const packet = { on, to, source, address, port }
  const answer = (await client.syn(packet)) ?? 'none'
  const found: ClientAttempt = { via: formatAddress(hop), address: formatAddress(address), port, answer }
  // Routers do not fragment IPv6: a lost packet may only have been too long for the path behind the node.
  if (answer !== 'accepted' || address.family === 'ipv6') return found
  const isAnswered = async (length: number) => (await client.syn({ ...packet, length })) !== undefined
  return { ...found, ...(await sizesFor(network.mtuOf(on.name), isAnswered)) }
}

/** Sends the first packet of a client over the network to another node, which should forward it to the endpoints. */

import { parseService } from '../../../api/kubernetes/index.ts'
import { type Address, formatAddress, type Mac, sameAddress } from '../../../core/ip/index.ts'
import type { NetworkInterface } from '../../../ports/index.ts'
import type { ClientAttempt } from '../../../speaker-api/index.ts'
import { isInSubnet, type ProbeOptions, type ProbeSubject } from './service-probe.ts'

/** The first of many tell enough. */
const MOST_PORTS = 4

/**
 * `via` are the addresses for whose MACs a client or its router would ask: those of the Service that are announced by
 * layer 2, and those of nodes that announce it by BGP and of their routers. What is not on a network of this node, or
 * does not answer ARP or NDP, is left out.
 */
export async function tryAsClient(
  { service, forbidden = [] }: ProbeSubject,
  via: readonly Address[],
  options: ProbeOptions,
): Promise<ClientAttempt[]> {
  if (forbidden.length > 0) return [] // the other node might forward the packet to such an endpoint
  const { ingress, ports } = parseService(service)
  const addresses = ingress.flatMap(({ address }) => address ?? [])
  const tcp = ports.filter(({ protocol }) => protocol === 'TCP').slice(0, MOST_PORTS)
  const attempts: Promise<ClientAttempt>[] = []
  for (const hop of via) {
    const on = options.interfaces.current().find(link => isInSubnet(hop, link))
    const [to] = on === undefined ? [] : await options.neighbors.whoHas(hop, on.name)
    if (on === undefined || to === undefined) continue
    const own = addresses.some(address => sameAddress(address, hop))
    const led = own ? [hop] : addresses.filter(({ family }) => family === hop.family)
    for (const address of led)
      for (const { port } of tcp) attempts.push(attempt({ on, to, hop, address, port }, options))
  }
  return await Promise.all(attempts)
}

interface ClientPath {
  readonly on: NetworkInterface
  readonly to: Mac
  readonly hop: Address
  readonly address: Address
  readonly port: number
}

async function attempt(
  { on, to, hop, address, port }: ClientPath,
  { client, network }: ProbeOptions,
): Promise<ClientAttempt> {
  const source = on.addresses.find(own => isInSubnet(hop, { ...on, addresses: [own] }))!.address
  const question = { on, to, source, address, port }
  const answer = (await client.syn(question)) ?? 'none'
  const found: ClientAttempt = { via: formatAddress(hop), address: formatAddress(address), port, answer }
  const length = network.mtuOf(on.name)
  // Routers do not fragment IPv6: a lost packet may only have been too long for the path behind the node.
  if (answer !== 'accepted' || length === undefined || address.family === 'ipv6') return found
  return (await client.syn({ ...question, length })) === undefined ? { ...found, loses: length } : found
}

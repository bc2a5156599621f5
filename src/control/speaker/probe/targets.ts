/** Connects from this node to the endpoints of a Service, and to its addresses. */
import { parseEndpoints } from '../../../api/index.ts'
import { type Address, formatAddress, parseAddress, sameAddress } from '../../../core/ip/index.ts'
import type { Service } from '../../../core/kubernetes/service.ts'
import type { Connection } from '../../../speaker-api/index.ts'
import { tryConnection } from './connection.ts'
import type { ProbeOptions, ProbeSubject } from './options.ts'
import { sizesFor } from './packet-size.ts'
import { defaultGatewayFor, SHORT } from './reach.ts'

/** The maximum number of connections of one probe. */
export const MAX_CONNECTIONS = 64

type Target = Omit<Connection, 'isOpen' | 'why'>

export async function tryTarget(target: Target, options: ProbeOptions): Promise<Connection> {
  const { client, network } = options
  const address = parseAddress(target.address)
  const closed = (why: string) => ({ ...target, isOpen: false, why })
  const connection = { ...target, isOpen: true }
  if (address === undefined) return closed('is not an IP address')
  if (target.protocol === 'UDP')
    return (await client.refusesDatagrams(address, target.port))
      ? closed('nobody listens on this UDP port')
      : connection
  const [by, gateway] = [network.routeTo(address), network.gatewayTo(address)]
  const { reaction, ...failure } = await tryConnection({ address, port: target.port }, by !== undefined, options)
  if (target.to !== 'endpoint') return { ...target, isOpen: reaction !== undefined, ...failure }
  if (reaction === undefined) return { ...target, isOpen: false, ...failure, ...(await pathTo(address, options)) }
  if (reaction === 'ignores') return { ...connection, isIgnored: true }
  const routed = { ...connection, ...(by && { interface: by }), ...(gateway && { gateway: formatAddress(gateway) }) }
  if (!(await client.echo(address, SHORT))) return routed
  return { ...routed, ...(await sizesFor(network.mtuOf(by ?? ''), length => client.echo(address, length))) }
}

/** What tells a missing route from a filter for the port. */
async function pathTo(endpoint: Address, { network, client }: ProbeOptions): Promise<Partial<Connection>> {
  const [own, usual] = [network.gatewayTo(endpoint), defaultGatewayFor(endpoint, network)]
  return {
    answersPing: await client.echo(endpoint, SHORT),
    leavesBy: network.routeTo(endpoint),
    ...(own && usual && sameAddress(own, usual) && { defaultGateway: formatAddress(own) }),
  }
}

/** The endpoints, and the Service's addresses, which kube-proxy forwards to them: only TCP shows whether it does. */
export function targetsOf(
  { endpointSlices, forbidden = [], connectTo }: ProbeSubject,
  { clusterIPs, ingress, ports }: Service,
  node: string,
): Target[] {
  const endpoints: Target[] = endpointSlices.flatMap(slice =>
    (slice.ports ?? []).flatMap(({ port, protocol = 'TCP' }) =>
      port === undefined || (protocol !== 'TCP' && protocol !== 'UDP')
        ? []
        : parseEndpoints(slice)
            .filter(({ canServe }) => canServe)
            .map(({ addresses, nodeName }) => ({
              address: addresses[0]!,
              port,
              to: 'endpoint' as const,
              ...(protocol === 'UDP' && { protocol }),
              ...(nodeName && { on: nodeName }),
            })),
    ),
  )
  const tcp = ports.filter(({ protocol }) => protocol === 'TCP')
  const through = (to: Target['to'], addresses: readonly string[]) =>
    addresses.flatMap(address => tcp.map(({ port }) => ({ address, port, to })))
  const known = clusterIPs.filter(address => parseAddress(address) !== undefined)
  const given = ingress.map(({ text }) => text)
  // kube-proxy would forward a connection to the Service to a forbidden endpoint too.
  const proxied = forbidden.length > 0 ? [] : [...through('address', given), ...through('clusterIP', known)]
  const isWanted = ({ to, on }: Target) =>
    connectTo === undefined || connectTo.includes(to) || (on === node && connectTo.includes('own'))
  return [...proxied, ...endpoints.filter(({ address }) => !forbidden.includes(address))]
    .filter(isWanted)
    .slice(0, MAX_CONNECTIONS)
}

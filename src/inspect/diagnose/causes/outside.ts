/** What is left to test when no cause is found in the cluster: the application, the client and the router. */
import { DNS_PORT } from '../../../control/speaker/probe/index.ts'
import { shortList } from '../../../core/text/words.ts'
import { internalAddresses } from '../collect/probers.ts'
import {
  addressesOf,
  announcingNodes,
  hasClientConnected,
  layer2Nodes,
  type ServiceSubject,
  sourceRanges,
} from '../facts.ts'
import { capturedConnections, returnedTrips } from '../path/clients.ts'
import { macOfAddress, protocolOf } from '../path/neighbor-answers.ts'
import { notPassedOn } from './communities.ts'

/** A line for each test, the likeliest cause first, with the values to expect and the command that shows them. */
export function outsideOf(subject: ServiceSubject): string[] {
  const ranges = sourceRanges(subject)
  const limited = `only clients in ${ranges.join(', ')} are let in (loadBalancerSourceRanges): test one with --client`
  // The reply to a ping has taken the client's path, so only what depends on protocol and port remains.
  const isReached = subject.client !== undefined && returnedTrips(subject).length > 0
  const sameHost = 'the host that has answered the client must be the Service, and no other with its address'
  if (capturedConnections(subject).length > 0) return [application(subject)]
  const areAllPortsTried = subject.clientConnections?.length === subject.service.spec?.ports?.length
  if (hasClientConnected(subject) && areAllPortsTried)
    return [application(subject), ...(isReached ? [] : [sameHost, largePackets(subject)])]
  return [
    application(subject),
    ...(ranges.length > 0 && subject.client === undefined ? [limited] : []),
    ...(isReached ? [] : [...routes(subject), ...limitsOfRoute(subject), ...neighborEntries(subject)]),
    ...filtersByPort(subject),
    ...(isReached ? [] : pathOfClient(subject)),
  ]
}

/** The address and port to which the client connects, and whether a router is between. */
export function clientPathOf(subject: ServiceSubject) {
  const { client, probes, service } = subject
  const addresses = addressesOf(subject)
  const ip = addresses.find(address => address.includes(':') === client?.includes(':')) ?? addresses[0]!
  const { port = 'PORT', protocol = 'TCP' } = service.spec?.ports?.[0] ?? {}
  const [answer] = probes?.answers ?? []
  const reach = answer?.reach?.find(({ to }) => to === 'client')
  // A route into a VPN has no gateway either.
  const isNear = reach?.gateway === undefined && !!answer?.interfaces.some(({ name }) => name === reach?.interface)
  const isRouted = layer2Nodes(subject).length === 0
  return { ip, port, protocol, answer, isNear, isRouted, passesRouter: isRouted || !isNear }
}

/** The conditions under which any packet gets from the client to the nodes and back. */
function pathOfClient(subject: ServiceSubject): string[] {
  const { ip, isNear, isRouted, passesRouter } = clientPathOf(subject)
  const isIpv6 = ip.includes(':')
  const path = isNear && !isRouted ? "on the nodes' link" : isNear ? 'via the BGP router' : 'by its link or its router'
  const routers =
    `each router must forward to ${ip} and back to the client, with no other route, NAT rule or rp_filter ` +
    'between: ip route get for both'
  const nodes = shortList(announcingNodes(subject))
  const returnPath = `replies must leave the nodes towards the client, not into a VPN: ip route get CLIENT on ${nodes}`
  return [
    `the client must have an ${isIpv6 ? 'IPv6' : 'IPv4'} address and reach ${ip} ${path}, ` +
      `not by a VPN, Docker network or static route: ip route get ${ip}`,
    ...(passesRouter ? [routers] : []),
    ...(subject.client === undefined ? [returnPath] : []),
    `the client's switch port must pass ${protocolOf(ip)} and ${ip} (VLAN, isolation, access list): ` +
      `tcpdump -n -e host ${ip} on client and node`,
    largePackets(subject),
  ]
}

function largePackets(subject: ServiceSubject): string {
  const { ip, answer } = clientPathOf(subject)
  const isIpv6 = ip.includes(':')
  const { mtu = 1500 } = answer?.interfaces[0] ?? {}
  const addresses = internalAddresses(answer?.node ?? '', subject.cluster.snapshot.nodes)
  const node = addresses.find(address => address.includes(':') === isIpv6) ?? 'NODE'
  return `packets of ${mtu} bytes (MTU) must pass in both directions: ping -M do -s ${mtu - (isIpv6 ? 48 : 28)} ${node}`
}

/** The filters that can stop a connection where a ping passes. */
function filtersByPort(subject: ServiceSubject): string[] {
  const { ip, port, protocol, isNear, isRouted, passesRouter } = clientPathOf(subject)
  const flow = `${protocol} to ${ip} port ${port}`
  const triangle =
    `a stateful firewall on the router must not drop ${flow} as invalid, although replies to clients in the ` +
    `nodes' subnet bypass it: read its log, or conntrack -L -d ${ip}`
  const routers =
    `no firewall, access list or NAT rule of a router may drop or redirect ${flow}: ` +
    `traceroute --${protocol.toLowerCase()} -p ${port} ${ip}`
  const stale =
    'no old conntrack entry on the announcing node may hold the UDP flow on a Pod that is gone: ' +
    `conntrack -L -p udp -d ${ip}`
  return [
    ...(isRouted && (isNear || subject.client === undefined) ? [triangle] : []),
    ...(passesRouter ? [routers] : []),
    ...(protocol === 'UDP' ? [stale] : []),
    `the client's firewall, and the access list or security group of each switch port, must pass ${flow} and the ` +
      'answers: nft list ruleset',
  ]
}

/** The mistakes of client or server that remain although packets pass. */
function application(subject: ServiceSubject): string {
  const { ip, port, protocol } = clientPathOf(subject)
  if (subject.service.spec?.ports?.some(({ port }) => port === DNS_PORT))
    return `the DNS server must answer the client's subnet, and reach its upstream servers: dig @${ip} NAME`
  const curl = `, curl -v --noproxy '*' ${ip.includes(':') ? `[${ip}]` : ip}:${port}`
  return (
    `the client must use ${protocol} to ${ip} port ${port}, with no proxy or old DNS entry, and speak what the ` +
    `program does (TLS, PROXY protocol): getent hosts NAME${protocol === 'TCP' ? curl : ''}`
  )
}

function neighborEntries(subject: ServiceSubject): string[] {
  if (layer2Nodes(subject).length === 0) return []
  return addressesOf(subject).map(
    ip => `the client, or its router, must have ${macOfAddress(ip, subject)} for ${ip}: ip neighbor show ${ip}`,
  )
}

function limitsOfRoute(subject: ServiceSubject): string[] {
  return notPassedOn(subject).map(({ cause }) => `a client behind another router needs a route of its own: ${cause}`)
}

function routes(subject: ServiceSubject): string[] {
  const { answers, cluster } = subject
  const announcing = answers.views.filter(({ verdict }) => verdict?.bgp.announces)
  const prefixes = new Set(announcing.flatMap(({ verdict }) => verdict!.bgp.prefixes))
  return [...prefixes].map(prefix => {
    const isIpv6 = prefix.includes(':')
    const isOfFamily = (ip: string) => ip.includes(':') === isIpv6
    const hops = announcing.flatMap(({ node, sessions }) => {
      const used = new Set(sessions.flatMap(({ localAddress }) => localAddress ?? []).filter(isOfFamily))
      return used.size > 0 ? [...used] : (internalAddresses(node, cluster.snapshot.nodes).find(isOfFamily) ?? node)
    })
    const command = `show bgp ${isIpv6 ? 'ipv6' : 'ipv4'} unicast ${prefix}`
    return (
      `the router's import filter must accept ${prefix}, ` +
      `and it must reach the next hops ${shortList(hops)}: ${command}`
    )
  })
}

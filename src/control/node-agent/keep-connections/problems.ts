/** Where connections cannot be kept, and why. */
import { type Address, formatAddress, isInSubnet } from '../../../core/ip/index.ts'
import { type DataPlane, hasQuirk } from '../../../core/kubernetes/data-plane.ts'
import type { Reason } from '../../../core/reasons/reason.ts'
import { shortList } from '../../../core/text/words.ts'
import type { NodeNetwork } from '../../../ports/index.ts'
import { MAX_HOPS } from '../../../protocols/holders/index.ts'
import { type DataPlaneProblem, dataPlaneProblem } from '../problems.ts'
import type { Link } from './links.ts'

export type Problem = Reason<
  | DataPlaneProblem['code']
  | 'kernelError'
  | 'noLink'
  | 'noPeer'
  | 'outputBlocked'
  | 'portBlocked'
  | 'sourceFilter'
  | 'strictConntrack'
  | 'tooManyNodes'
>

/** Why the node takes no part at all. */
export function whyOff(dataPlane: DataPlane, network: Pick<NodeNetwork, 'setting'>): Problem | undefined {
  if (dataPlane.kind === 'ipvs') return dataPlaneProblem(dataPlane, 'connections are not kept')
  if (network.setting('net/netfilter/nf_conntrack_tcp_loose') !== '0') return undefined
  return {
    code: 'strictConntrack',
    message: 'connections are not kept while net.netfilter.nf_conntrack_tcp_loose is 0',
  }
}

/** Why the node cannot be sure to keep connections, although it has found no problem to warn of. */
export function whyUnproven(
  { cni }: DataPlane,
  links: readonly Link[],
  addresses: readonly Address[],
): string | undefined {
  // A host endpoint of Calico drops passed packets in its eBPF programs. The probes do not show that, because they are
  // not packets of a TCP connection.
  if (hasQuirk(cni, 'hidesConnections')) return `connections may not be kept: ${cni} can drop passed packets unseen`
  // The network may drop broadcasts. But the node may also be the only one on a link, such as a bridge for containers.
  // So a link counts if a Service's address is in its subnet. Claims prove nothing: a restart puts them on all links.
  const unheard = links.filter(({ holders }) => !holders.hearsNeighbor)
  const facesClients = ({ device, own }: Link) =>
    addresses.some(address => address.family === own.family && isInSubnet(address, device))
  const link = unheard.length === links.length ? unheard[0] : unheard.find(facesClients)
  return link && `connections are not kept on ${nameOf(link)}: no broadcast of another node agent has arrived there`
}

function nameOf({ device, own }: Link): string {
  return `${device.name} (${own.family})`
}

export function* problemsOf(dataPlane: DataPlane, links: readonly Link[], port: number): Iterable<Problem> {
  const loss = dataPlane.kind === 'unknown' ? 'connections may not be kept' : 'connections are not kept'
  const unsupported = dataPlaneProblem(dataPlane, loss)
  // A CNI that is known to hide its connections is supported: the node then claims every address.
  if (unsupported !== undefined && !hasQuirk(dataPlane.cni, 'hidesConnections')) yield unsupported
  if (links.length === 0)
    yield { code: 'noLink', message: 'connections are not kept, because no interface has a subnet with other nodes' }
  for (const link of links) yield* linkProblems(link, port, dataPlane)
}

function* linkProblems(link: Link, port: number, { cni }: DataPlane): Iterable<Problem> {
  const { device, holders } = link
  const where = nameOf(link)
  const hearsNothing = holders.hearsNothing && device.carrier
  const shouldHearItself = !hasQuirk(cni, 'dropsOwnBroadcasts')
  // Without its own broadcasts, a node cannot test its firewall. But if it sends claims, the others should do so too.
  if (hearsNothing && !shouldHearItself && holders.hasClaims)
    yield {
      code: 'noPeer',
      message: `connections are not kept on ${where}: no other node is heard on UDP port ${port}`,
    }
  if (hearsNothing && shouldHearItself)
    yield {
      code: 'portBlocked',
      message: `connections are not kept on ${where}: the node's firewall drops UDP port ${port}`,
    }
  if (!holders.isOutputOpen)
    yield {
      code: 'outputBlocked',
      message: `connections are not kept on ${where}: the node's firewall drops output in the state UNTRACKED`,
    }
  const filtered = holders.peers('filtered').map(({ address }) => formatAddress(address))
  if (filtered.length > 0) {
    const cause = "packets with another host's source address do not get there"
    yield {
      code: 'sourceFilter',
      message: `connections of ${shortList(filtered.sort())} are not kept on ${where}: ${cause}`,
    }
  }
  if (holders.peers('reachable').length > MAX_HOPS && holders.routes().some(route => route.holders > MAX_HOPS)) {
    const verb = hasQuirk(cni, 'hidesConnections') ? 'may have' : 'have'
    const cause = `more than ${MAX_HOPS} nodes on ${where} ${verb} connections to one address`
    yield { code: 'tooManyNodes', message: `${cause}; only the ${MAX_HOPS} with the lowest addresses keep them` }
  }
}

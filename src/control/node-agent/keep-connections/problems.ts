/** Where connections cannot be kept, and why. */
import { formatAddress } from '../../../core/ip/index.ts'
import type { Reason } from '../../../core/reason.ts'
import { shortList } from '../../../core/words.ts'
import { EBPF_INTERFACES, IPVS_INTERFACE, type NetworkInterface, type NodeNetwork } from '../../../ports/index.ts'
import { MAX_HOPS } from '../../../protocols/holders/index.ts'
import type { Link } from './links.ts'

export type Problem = Reason<
  | 'ebpf'
  | 'ipvs'
  | 'kernelError'
  | 'noLink'
  | 'outputBlocked'
  | 'portBlocked'
  | 'sourceFilter'
  | 'strictConntrack'
  | 'tooManyNodes'
>

/** Why the node takes no part at all. */
export function whyOff(
  interfaces: readonly NetworkInterface[],
  network: Pick<NodeNetwork, 'setting'>,
): Problem | undefined {
  if (interfaces.some(({ name }) => name === IPVS_INTERFACE))
    return { code: 'ipvs', message: 'connections are not kept with kube-proxy in IPVS mode (the node has kube-ipvs0)' }
  if (network.setting('net/netfilter/nf_conntrack_tcp_loose') !== '0') return undefined
  return {
    code: 'strictConntrack',
    message: 'connections are not kept while net.netfilter.nf_conntrack_tcp_loose is 0',
  }
}

export function* problemsOf(
  interfaces: readonly NetworkInterface[],
  links: readonly Link[],
  port: number,
): Iterable<Problem> {
  const ebpf = interfaces.find(({ name }) => EBPF_INTERFACES.includes(name))
  if (ebpf !== undefined)
    yield { code: 'ebpf', message: `the node has ${ebpf.name}: connections are not kept if eBPF replaces kube-proxy` }
  if (links.length === 0)
    yield { code: 'noLink', message: 'connections are not kept, because no interface has a subnet with other nodes' }
  for (const link of links) yield* linkProblems(link, port)
}

function* linkProblems({ device, own, holders }: Link, port: number): Iterable<Problem> {
  const where = `${device.name} (${own.family})`
  if (holders.isBlocked && device.carrier)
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
  if (holders.routes().some(route => route.holders > MAX_HOPS)) {
    const cause = `more than ${MAX_HOPS} nodes on ${where} have connections to one address`
    yield { code: 'tooManyNodes', message: `${cause}; only the ${MAX_HOPS} with the lowest addresses keep them` }
  }
}

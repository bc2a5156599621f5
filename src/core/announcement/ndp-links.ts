/**
 * The preference for nodes that can do NDP. That takes a link-local address: without one, Linux does not even resolve
 * the next hop of a reply that it forwards, so it would not help to answer from another address.
 */
import { memoized } from '../collections/memoized.ts'
import { type Address, parsePrefix, prefixOf } from '../ip/index.ts'
import { shortenName } from '../kubernetes/labels.ts'
import type { Reason } from '../reasons/reason.ts'
import type { ClusterState } from './cluster-state.ts'
import { type Eligibility, selectedInterfaces } from './eligibility.ts'
import type { NodeReport } from './node-report.ts'
import type { Rule } from './preferences.ts'

/** In `withoutNdp`, for advertisements without interfaces: all links lack NDP, or one in an IPv6 subnet does. */
export const UNNAMED_LINKS = '*'

/** An interface's name, short enough for a heartbeat. */
export function linkTag(name: string): string {
  return shortenName(name, 13)
}

/** Undefined if the node can do NDP on one of these interfaces, or if that is not known. */
export function whyNoNdp(
  node: string,
  report: NodeReport | undefined,
  address: Address,
  interfaces: readonly string[] | 'all',
): Reason | undefined {
  const tags = interfaces === 'all' ? [UNNAMED_LINKS] : interfaces.map(linkTag)
  if (tags.length === 0 || !tags.every(tag => report?.withoutNdp?.includes(tag))) return undefined
  if (interfaces === 'all' && mayHaveLinkTo(address, report!)) return undefined
  const where = interfaces === 'all' ? '' : ` on ${interfaces.join(' or ')}`
  return {
    code: 'nodeOffNetwork',
    message: `node ${node} has no link-local address${where}, so it cannot answer NDP`,
    fix: 'let its interface have an address in fe80::/64: disable_ipv6, addr_gen_mode, or link-local in netplan',
    object: { kind: 'Node', name: node },
  }
}

/** A node lists an IPv6 subnet only for a link that can do NDP. */
function mayHaveLinkTo(address: Address, { subnets = [] }: NodeReport): boolean {
  if (subnets === 'unknown') return true
  return subnets
    .flatMap(text => parsePrefix(text) ?? [])
    .some(({ family, length, network }) => family === 'ipv6' && prefixOf(address, length).network === network)
}

/** Mostly no node lacks NDP, and decisions then need no rule. */
const lacksNdpAnywhere = memoized(({ reports }: ClusterState): boolean =>
  [...(reports?.values() ?? [])].some(({ withoutNdp }) => withoutNdp),
)

export function ndpRules({ ads, addresses }: Eligibility, state: ClusterState): Rule[] {
  const address = addresses.find(({ family }) => family === 'ipv6')
  if (address === undefined || !lacksNdpAnywhere(state)) return []
  const usableOn = (node: string) => {
    const selected = selectedInterfaces(ads, node)
    return selected === 'all' ? selected : [...selected].filter(name => state.interfaces?.get(node)?.has(name))
  }
  return [node => whyNoNdp(node, state.reports?.get(node), address, usableOn(node))]
}

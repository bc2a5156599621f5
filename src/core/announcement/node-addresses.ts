/**
 * The preference for the node that has a Service's address on an interface. Its kernel answers ARP and NDP in any case,
 * so any other owner would compete with it, and would also attract the traffic to the node's own ports.
 */

import { groupBy } from '../collections/group-by.ts'
import { memoized } from '../collections/memoized.ts'
import type { Config } from '../config/index.ts'
import { type Address, formatAddress, parseAddress, sameAddress } from '../ip/index.ts'
import type { Node } from '../kubernetes/service.ts'
import { poolHas } from '../link-prefix/index.ts'
import type { Reason } from '../reasons/reason.ts'
import { shortList } from '../text/words.ts'
import type { ClusterState } from './cluster-state.ts'
import { whyIgnored } from './common-rules.ts'
import type { Rule } from './preferences.ts'

export const nodeAddressesIn = memoized((state: ClusterState) => new NodeAddresses(state))

const inPools = memoized(({ pools }: Config) =>
  memoized(({ addresses }: Node) => addresses.filter(address => pools.some(pool => poolHas(pool, address)))),
)

class NodeAddresses {
  /** For each address of a pool that nodes have: these nodes, sorted. */
  readonly nodesByAddress = new Map<string, readonly string[]>()
  /** For each address of a pool that living nodes list and really have: the first of these nodes by name. */
  readonly livingNodes = new Map<string, string>()
  readonly #state: ClusterState

  constructor(state: ClusterState) {
    this.#state = state
    const ofPools = inPools(state.config)
    const inStatus = [...state.nodes.values()].flatMap(node =>
      ofPools(node).map(address => ({ node: node.name, address })),
    )
    const reported = reportedIn(state)
    for (const [ip, owners] of groupBy([...inStatus, ...reported], ({ address }) => formatAddress(address)))
      this.nodesByAddress.set(ip, [...new Set(owners.map(({ node }) => node))].sort())
    // No kernel answers for an ExternalIP that is on no interface, so any node may have to announce it.
    const has = (node: string, address: Address) =>
      state.nodes.get(node)!.internalAddresses.some(one => sameAddress(one, address)) ||
      reported.some(one => one.node === node && sameAddress(one.address, address))
    const ofLiving = inStatus.filter(({ node, address }) => lives(state.nodes.get(node)!, state) && has(node, address))
    for (const [ip, owners] of groupBy(ofLiving, ({ address }) => formatAddress(address)))
      this.livingNodes.set(ip, owners.map(({ node }) => node).sort()[0]!)
  }

  /** The living node that lists and has the address. Undefined if `node` has the address too. */
  otherNodeWith(address: Address, node: string): string | undefined {
    if (this.livingNodes.size === 0) return undefined
    const ip = formatAddress(address)
    return this.nodesByAddress.get(ip)?.includes(node) ? undefined : this.livingNodes.get(ip)
  }

  mayAnnounce(node: string, address: Address): boolean {
    return this.otherNodeWith(address, node) === undefined
  }

  /** In the order of the addresses: if they are on different nodes, the first one decides. */
  rulesFor(addresses: readonly Address[]): Rule[] {
    return this.#among(addresses).map(({ nodes, reason }) => {
      return node => (nodes.includes(node) ? undefined : reason)
    })
  }

  /** Says that the owner has one of the addresses, or why it announces the address of another node. */
  reasonsFor(owner: string, addresses: readonly Address[]): Reason[] {
    const announced = addresses.filter(address => this.mayAnnounce(owner, address))
    return this.#among(announced).map(({ ip, nodes, reason }) => {
      if (nodes.includes(owner)) return reason
      const why = whyIgnored('hasAddress', this.#state) ?? 'that node cannot'
      return { ...reason, message: `${belongsTo(ip, nodes)}; node ${owner} announces it, because ${why}` }
    })
  }

  #among(addresses: readonly Address[]) {
    if (this.nodesByAddress.size === 0) return []
    return [...new Set(addresses.map(formatAddress))].flatMap(ip => {
      const nodes = this.nodesByAddress.get(ip)
      if (nodes === undefined) return []
      const reason: Reason = { code: 'addressOfNode', message: `${belongsTo(ip, nodes)}, whose kernel answers for it` }
      return { ip, nodes, reason }
    })
  }
}

/** A node can live without a speaker. Its Node object tells, but stays ready for most of a minute after a crash. */
function lives({ name, ready, shutDown }: Node, { members, lostNodes }: ClusterState): boolean {
  return members?.has(name) || (ready && !shutDown && !lostNodes?.has(name))
}

/** A floating address, or that of a second interface, is in no Node's status. */
function reportedIn({ reports, hostAddresses = [] }: ClusterState): readonly { node: string; address: Address }[] {
  if (reports === undefined) return hostAddresses
  return [...reports].flatMap(([node, { addresses = [] }]) => {
    const listed = addresses === 'unknown' ? [] : addresses.flatMap(text => parseAddress(text) ?? [])
    return listed.map(address => ({ node, address }))
  })
}

function belongsTo(ip: string, nodes: readonly string[]): string {
  return `${ip} is an address of node ${shortList(nodes)}`
}

/** The preference for nodes that have a working link in an address's subnet. */
import { memoized } from '../collections/memoized.ts'
import { type Address, type Family, parsePrefix, prefixOf } from '../ip/index.ts'
import { followsLink } from '../link-prefix/index.ts'
import type { Reason } from '../reasons/reason.ts'
import { shortList } from '../text/words.ts'
import type { ClusterState } from './cluster-state.ts'
import type { Eligibility } from './eligibility.ts'
import type { NodeReport } from './node-report.ts'
import type { Rule } from './preferences.ts'

interface Subnet {
  readonly text: string
  readonly nodes: readonly string[]
}

export function subnetsIn({ reports }: ClusterState): NodeSubnets {
  return reports === undefined ? new NodeSubnets() : subnetsOf(reports)
}

const subnetsOf = memoized((reports: ReadonlyMap<string, NodeReport>) => new NodeSubnets(reports))

/** The subnets of all nodes, for one set of reports. Addresses in the same subnets get the same `Rule` object. */
export class NodeSubnets {
  /** Every subnet that some node has. */
  readonly all: ReadonlySet<string>
  /** Nodes that list their subnets. No other node is passed over, such as one whose speaker restarts. */
  readonly #listing = new Set<string>()
  /** By prefix length, then by network. Each node may have a subnet of its own, but there are few lengths. */
  readonly #subnets: Record<Family, Map<number, Map<bigint, Subnet>>> = { ipv4: new Map(), ipv6: new Map() }
  readonly #rules = new Map<string, readonly Rule[]>()

  constructor(reports: ReadonlyMap<string, NodeReport> = new Map()) {
    const nodesIn = new Map<string, string[]>()
    for (const [node, { subnets }] of reports) {
      if (subnets === undefined || subnets === 'unknown') continue
      this.#listing.add(node)
      for (const text of subnets) nodesIn.getOrInsert(text, []).push(node)
    }
    this.all = new Set(nodesIn.keys())
    for (const [text, nodes] of nodesIn) {
      const prefix = parsePrefix(text)
      if (prefix === undefined) continue
      const networks = this.#subnets[prefix.family].getOrInsertComputed(prefix.length, () => new Map())
      networks.set(prefix.network, { text, nodes })
    }
  }

  /**
   * The rules in the order of the addresses: if no candidate is in the subnets of all, the first address decides. There
   * is no rule for an address whose subnet all nodes have, or none.
   */
  rulesFor(addresses: readonly Address[]): Rule[] {
    const rules = addresses.flatMap(address => {
      const subnets = this.#containing(address)
      const names = namesOf(subnets)
      return subnets.length === 0
        ? []
        : this.#rules.getOrInsertComputed(names, () => this.#ruleAgainstOthers(subnets, names))
    })
    return rules.length > 1 ? [...new Set(rules)] : rules
  }

  /** For an owner that has no working link in the subnet of one of the addresses, while another node has one. */
  warningsFor(owner: string, addresses: readonly Address[]): Reason[] {
    const address = addresses.find(one => this.rulesFor([one]).some(rule => rule(owner)))
    if (address === undefined) return []
    const subnets = this.#containing(address)
    const others = shortList([...nodesOf(subnets)].sort())
    const message =
      `node ${owner} announces the service without a working link in ${namesOf(subnets)}, ` +
      `so clients may not reach it; nodes with such a link: ${others}`
    return [{ code: 'ownerOffNetwork', message, object: { kind: 'Node', name: owner } }]
  }

  /** All of them count, since nodes on one network may have different prefix lengths. */
  #containing(address: Address): Subnet[] {
    const subnets: Subnet[] = []
    for (const [length, networks] of this.#subnets[address.family]) {
      const subnet = networks.get(prefixOf(address, length).network)
      if (subnet !== undefined) subnets.push(subnet)
    }
    return subnets
  }

  #ruleAgainstOthers(subnets: readonly Subnet[], names: string): Rule[] {
    const onLink = nodesOf(subnets)
    const listing = this.#listing
    if (onLink.size === listing.size) return []
    return [node => (listing.has(node) && !onLink.has(node) ? offNetwork(node, names) : undefined)]
  }
}

/**
 * The addresses of a Service whose subnets matter. An advertisement that names interfaces says itself where the network
 * is, and these need no address. A new prefix from a link reaches the nodes one by one, and must move no address.
 */
export function subnetBoundAddresses({
  ads,
  pool,
  addresses,
}: Pick<Eligibility, 'ads' | 'pool' | 'addresses'>): Address[] {
  if (ads.some(({ interfaces }) => interfaces !== 'all')) return []
  return addresses.filter(address => !followsLink(pool, address))
}

function offNetwork(node: string, subnets: string): Reason {
  return {
    code: 'nodeOffNetwork',
    message: `node ${node} has no working link in ${subnets}`,
    object: { kind: 'Node', name: node },
  }
}

function namesOf(subnets: readonly Subnet[]): string {
  const texts = subnets.map(({ text }) => text)
  return texts.sort().join(' or ')
}

function nodesOf(subnets: readonly Subnet[]): Set<string> {
  return new Set(subnets.flatMap(({ nodes }) => nodes))
}

/** Tells this node's Pods from clients. Some CNIs, such as Calico, do not take addresses from the Node's `podCIDRs`. */
import type { NodeResource } from '../../api/index.ts'
import { type Address, hasSubnet, parsePrefix, prefixRange, type Range, rangeContains } from '../../core/ip/index.ts'
import type { NetworkInterface, NodeNetwork } from '../../ports/index.ts'

/** What the common CNIs call the interfaces of Pods, their bridges and their tunnels. */
const POD_INTERFACES =
  /^(antrea-gw|cali|cbr|cilium_|cni|flannel|kube-bridge|lxc|ovn0|ovn-k8s-mp|tunl|veth|vxlan.*cali|weave)/

export class PodNetwork {
  readonly #ranges: readonly Range[]

  constructor(node?: NodeResource) {
    this.#ranges = (node?.spec?.podCIDRs ?? []).flatMap(text => parsePrefix(text) ?? []).map(prefixRange)
  }

  isInRange(address: Address): boolean {
    return this.#ranges.some(range => rangeContains(range, address))
  }

  hasAddress(address: Address, network: Pick<NodeNetwork, 'routeTo'>): boolean {
    return this.isInRange(address) || POD_INTERFACES.test(network.routeTo(address) ?? '')
  }

  hasInterface({ name, addresses }: NetworkInterface): boolean {
    const subnets = addresses.filter(hasSubnet)
    return POD_INTERFACES.test(name) || (subnets.length > 0 && subnets.every(({ address }) => this.isInRange(address)))
  }
}

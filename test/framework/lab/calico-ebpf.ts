/**
 * Imitates Calico's eBPF data plane in a lab, for TCP over IPv4. Each node passes Service traffic by `bpfin.cali` to a
 * namespace of its own, which translates it. So, as with Calico:
 *
 * - The node's conntrack shows no DNAT.
 * - A packet without SYN of an unknown connection reaches prerouting untranslated, and gets no reset.
 * - The node's own connections to cluster IPs work. Its SYNs to a Service's address do not reach the owner.
 * - The node does not receive its own broadcasts.
 * - Port 10256 answers while Felix runs, and forwarding goes on without it.
 *
 * Unlike with Calico, Pods never see the client's address.
 */
import { endpointSlices, services } from '../../../src/api/index.ts'
import { proxyRules } from '../../../src/lab/cluster/proxy-rules.ts'
import { inside, type Lab, must, type NodePlan } from '../../../src/lab/index.ts'
import { KUBE_PROXY_PORT } from '../../../src/ports/index.ts'
import { HealthPorts } from '../testbed/health-ports.ts'
import { sh } from './commands.ts'
import { ipsOf } from './harness.ts'

const DEVICE = 'bpfin.cali'
const SYN = 'tcp flags & (syn | ack) == syn'

export class CalicoEbpf {
  readonly #lab: Lab
  readonly #felix = new HealthPorts({ ports: [KUBE_PROXY_PORT] })

  /** Replaces kube-proxy on all nodes. It ends with the lab. */
  static async install(lab: Lab): Promise<CalicoEbpf> {
    const calico = new CalicoEbpf(lab)
    for (const { name } of lab.plan.nodes) lab.kubeProxy.stop(name)
    await Promise.all(lab.plan.nodes.map(node => calico.#installOn(node)))
    await calico.sync()
    return calico
  }

  private constructor(lab: Lab) {
    this.#lab = lab
  }

  /** Call it after Services or endpoints have changed. */
  async sync(): Promise<void> {
    const { kube, plan } = this.#lab
    const [all, slices] = await Promise.all([kube.list(services), kube.list(endpointSlices)])
    const isIpv4 = (address = '') => address.includes('.')
    const clusterIPs = all.map(({ spec }) => spec?.clusterIP).filter(isIpv4)
    const addresses = [...clusterIPs, ...all.flatMap(ipsOf).filter(isIpv4)]
    for (const node of plan.nodes) {
      await loadRules(translatorOf(node), proxyRules(node.name, all, slices))
      const commands = addresses.flatMap(address => [
        `nft add element netdev calico services { ${address} }`,
        `nft add element ip calico services { ${address} }`,
      ])
      const route = `via ${translatorOf(node).address} src ${node.podGateway}`
      await sh(node, [...commands, ...clusterIPs.map(address => `ip route replace ${address} ${route}`)].join('\n'))
    }
  }

  setFelix(node: string, runs: boolean): Promise<void> {
    return this.#felix.set(this.#lab.plan.nodes.find(({ name }) => name === node)!, runs)
  }

  async #installOn(node: NodePlan): Promise<void> {
    const translator = translatorOf(node)
    await must(['ip', 'netns', 'add', translator.netns])
    // The translator has the node's MAC, so that it accepts the frames of clients as they are.
    await sh(
      node,
      `ip link add ${DEVICE} up type veth peer name eth0 address ${node.mac} netns ${translator.netns}
      ip route add ${translator.address} dev ${DEVICE}
      ip neighbor add proxy ${translator.address} dev cni0
      sysctl -qw net.ipv4.neigh.cni0.proxy_delay=0
      for family in ip ip6; do nft add table $family kube-proxy; nft delete table $family kube-proxy; done`,
    )
    await sh(
      translator,
      `sysctl -qw net.ipv4.ip_forward=1 net.ipv4.conf.all.send_redirects=0 net.ipv4.conf.eth0.send_redirects=0
      ip link set eth0 up
      ip address add ${translator.address} dev eth0
      ip route add default via ${node.podGateway} dev eth0 onlink`,
    )
    await loadRules(translator, TRANSLATOR_RULES)
    await loadRules(node, NODE_RULES)
    await loadRules(node, `insert rule netdev calico ingress ip saddr ${node.address} drop`)
    await this.setFelix(node.name, true)
  }
}

function translatorOf({ netns, podGateway }: NodePlan) {
  return { netns: `${netns}-bpf`, address: podGateway.replace(/\d+$/, '254') }
}

function loadRules({ netns }: { readonly netns: string }, input: string): Promise<string> {
  return must([...inside(netns), 'nft', '-f', '-'], { input })
}

const TRANSLATOR_RULES = `table ip calico {
  chain forward { type filter hook forward priority 0; ct status dnat accept; drop; }
  chain postrouting { type nat hook postrouting priority 90; masquerade; }
}`

const NODE_RULES = `table netdev calico {
  set services { type ipv4_addr; }
  set connections { type ipv4_addr . inet_service . ipv4_addr; flags dynamic; }
  chain ingress {
    type filter hook ingress device eth0 priority 0
    meta pkttype != host accept
    ip daddr @services ${SYN} add @connections { ip saddr . tcp sport . ip daddr }
    ip saddr . tcp sport . ip daddr @connections fwd to "${DEVICE}"
  }
  chain egress {
    type filter hook egress device eth0 priority 0
    ip daddr @services ${SYN} drop
  }
}
table ip calico {
  set services { type ipv4_addr; }
  chain prerouting { type filter hook prerouting priority -300; iifname "${DEVICE}" ip saddr @services notrack; }
  chain forward { type filter hook forward priority 0; ip daddr @services drop; }
}`

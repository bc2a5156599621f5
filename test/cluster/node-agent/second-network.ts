/**
 * Adds an asymmetric path to a cluster. Requests of `outside` pass `edge`, and the nodes' default route leads back
 * through `router`:
 *
 *   outside ── 172.16.1.0/24 ── edge ──── 172.16.0.0/24 ── eth1 ┐
 *      └────── 172.16.2.0/24 ── router ── the lab's LAN ── eth0 ┴ nodes
 *
 * 172.16.N.H has the IPv6 address fd00:16:N::H.
 */
import { Host, must, netnsOf, type Plan } from '../../../src/lab/index.ts'
import { sh } from '../../framework/lab/commands.ts'

const configure = (
  device: string,
  net: number,
  host: number,
): string => `sysctl -qw net.ipv6.conf.${device}.accept_dad=0
  sysctl -qw net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.${device}.rp_filter=0; ip link set ${device} up
  ip addr add 172.16.${net}.${host}/24 dev ${device}; ip addr add fd00:16:${net}::${host}/64 dev ${device} nodad`

export async function addSecondNetwork(plan: Plan): Promise<{ edge: Host; outside: Host }> {
  const edge = new Host({ name: 'edge', netns: netnsOf(plan.name, 'edge'), address: '172.16.0.1', mac: '' })
  const outside = new Host({ name: 'outside', netns: netnsOf(plan.name, 'outside'), address: '172.16.1.2', mac: '' })
  for (const { netns } of [edge, outside]) await must(['ip', 'netns', 'add', netns])
  await sh(
    outside,
    `ip link add eth0 type veth peer name wan netns ${edge.netns}; ${configure('eth0', 1, 2)}
    ip link add eth1 type veth peer name wan netns ${plan.router.netns}; ${configure('eth1', 2, 2)}
    ip route add default via 172.16.1.1; ip route add default via fd00:16:1::1 src fd00:16:1::2`,
  )
  await sh(
    plan.router,
    `${configure('wan', 2, 1)}; sysctl -qw net.ipv4.conf.eth0.rp_filter=0
    ip route add 172.16.1.0/24 via 172.16.2.2; ip route add fd00:16:1::/64 via fd00:16:2::2`,
  )
  await sh(
    edge,
    `ip link add lan address 02:00:00:00:16:01 type bridge mcast_snooping 0
    ${configure('lan', 0, 1)}; ${configure('wan', 1, 1)}
    sysctl -qw net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1`,
  )
  for (const node of plan.nodes) {
    await sh(edge, `ip link add ${node.name} up master lan type veth peer name eth1 netns ${node.netns}`)
    await sh(node, configure('eth1', 0, 10 + node.index))
  }
  return { edge, outside }
}

/** With the namespaces go their links, and the routes over them. */
export async function removeSecondNetwork(plan: Plan): Promise<void> {
  await sh(plan.router, 'nft flush ruleset')
  for (const name of ['edge', 'outside']) await must(['ip', 'netns', 'delete', netnsOf(plan.name, name)])
}

/** Makes the default gateway drop packets of connections whose beginning it has not seen. */
export async function enableFirewall({ router }: Plan): Promise<void> {
  await sh(
    router,
    `nft 'add table inet firewall; add chain inet firewall forward { type filter hook forward priority 0; }
      add rule inet firewall forward ct state invalid drop'
    sysctl -qw net.netfilter.nf_conntrack_tcp_loose=0`,
  )
}

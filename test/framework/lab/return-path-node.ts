/**
 * Makes this process a node with two networks, in a namespace of its own:
 *
 *   eth0  10.0.0.0/24  the default route, where packets are lost
 *   eth1  10.0.1.0/24  a router, which also has the client's address
 *   pod0  10.0.2.0/24  a Pod
 */
import { execFileSync } from 'node:child_process'
import { Host } from '../../../src/lab/index.ts'
import { enterFreshNetwork } from './fresh-network.ts'

export const SERVICE = { ipv4: '203.0.113.1', ipv6: '2001:db8:5::1' } as const
export const CLIENT = { ipv4: '198.51.100.7', ipv6: '2001:db8:c::7' } as const

/** Prints everything that the return path may change. */
export const SNAPSHOT =
  'for v in -4 -6; do ip $v rule; ip $v route show table all; done; ip neigh show nud permanent; nft -s list ruleset'

export interface TwoNetworks {
  readonly router: Host
  readonly pod: Host
  /** Runs a shell script on the node. */
  sh(script: string): string
  close(): void
}

export function becomeNode(): TwoNetworks {
  enterFreshNetwork()
  const sh = (script: string) => execFileSync('sh', ['-ec', script], { encoding: 'utf8', stdio: 'pipe' })
  sh(`ip link set lo up
    sysctl -qw net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1 net.ipv6.conf.default.accept_dad=0
    sysctl -qw net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.default.rp_filter=0
    sysctl -qw net.ipv6.conf.default.keep_addr_on_down=1`)
  const hosts = ['eth0', 'eth1', 'pod0'].map((name, net) => {
    const [netns, mac] = [`return-path-${process.pid}-${name}`, `02:00:00:00:0${net}:02`]
    const configure = (ip: string, device: string, host: number) => `${ip} link set ${device} up
      ${ip} addr add 10.0.${net}.${host}/24 dev ${device}; ${ip} addr add fd00:${net}::${host}/64 dev ${device} nodad`
    sh(`ip netns add ${netns}; ip -n ${netns} link set lo up
      ip netns exec ${netns} sysctl -qw net.ipv6.conf.default.accept_dad=0 net.ipv4.conf.all.arp_announce=2
      ip link add ${name} type veth peer name eth0 address ${mac} netns ${netns}
      ${configure('ip', name, 1)}
      ${configure(`ip -n ${netns}`, 'eth0', 2)}
      ip -n ${netns} route add default via 10.0.${net}.1; ip -n ${netns} route add default via fd00:${net}::1`)
    return new Host({ name, netns, mac, address: `10.0.${net}.2` })
  })
  const [gateway, router, pod] = hosts as [Host, Host, Host]
  sh(`ip route add default via 10.0.0.2; ip route add default via fd00::2
    ip netns exec ${gateway.netns} sysctl -qw net.ipv4.ip_forward=0
    ip -n ${router.netns} addr add ${CLIENT.ipv4} dev lo; ip -n ${router.netns} addr add ${CLIENT.ipv6} dev lo`)
  return { router, pod, sh, close: () => void sh(hosts.map(({ netns }) => `ip netns delete ${netns}`).join('\n')) }
}

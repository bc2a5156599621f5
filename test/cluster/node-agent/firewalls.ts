/** Debian's firewalld and ufw inside a node, with their defaults and what Kubernetes and MetalLB need. */

import { plan } from '../../framework/kubernetes/cluster.ts'
import type { Machine } from '../../framework/kubernetes/machine.ts'
import { FIREWALLS } from '../../framework/programs.ts'

const TRUSTED = [
  '10.244.0.0/16',
  'fd00:10:244::/48',
  ...plan.nodes.flatMap(({ address, address6 }) => [address, address6]),
]
/** The API server, BFD, and the node agents, which use link-local addresses. */
const PORTS = ['6443/tcp', '3784/udp', '7948/udp']

/** The packages are only unpacked. The script sees them as installed, and what it changes in /etc stays in the node. */
export function withFirewalls(node: Machine, script: string): Promise<string> {
  const mounts = `[ -d /run/etc ] || { cp -a /etc /run/etc; cp -a ${FIREWALLS}/etc /run; }
    mount --bind /run/etc /etc
    mount -t overlay overlay -o lowerdir=${FIREWALLS}/usr:/usr /usr`
  return node.must(['unshare', '--mount', 'sh', '-ec', `${mounts}\n${script}`])
}

export const FIREWALL_COMMANDS = {
  firewalld: {
    start: `mkdir -p /run/dbus; dbus-daemon --system --fork
      firewall-offline-cmd ${PORTS.map(port => `--add-port=${port}`).join(' ')}
      firewall-offline-cmd --zone=trusted ${TRUSTED.map(source => `--add-source=${source}`).join(' ')}
      firewalld
      timeout 60 sh -c 'until nft list table inet firewalld | grep -q ${TRUSTED[0]}; do sleep 1; done'`,
    stop: 'kill $(cat /run/firewalld.pid); while nft list table inet firewalld; do sleep 1; done',
  },
  ufw: {
    start: `cp -L /usr/share/ufw/*.rules /usr/share/ufw/ufw.conf /etc/ufw
      for port in ${PORTS.join(' ')}; do ufw allow $port; done
      for source in ${TRUSTED.join(' ')}; do ufw allow from $source; done
      ufw default allow routed
      ufw --force enable`,
    stop: 'ufw disable',
  },
}

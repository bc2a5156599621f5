/** Faults between the client and the node: ARP, NDP and the switch. */

import { NEAR_CLIENT } from '../configuration.ts'
import type { Fault } from '../fault.ts'
import { newClientFails } from '../symptoms.ts'

export const LINK: readonly Fault[] = [
  {
    name: 'the client has a permanent ARP entry with another MAC',
    async provoke(scene) {
      const entry = `${await scene.addressOf('web')} dev eth0`
      return scene.exec('client', `ip neighbor replace ${entry} lladdr 02:00:00:00:00:99`, `ip neighbor del ${entry}`)
    },
    client: NEAR_CLIENT,
    says: /no path from client 192\.168\.10\.2 to/,
    advises: /ARP entry/,
  },
  {
    name: 'the switch isolates the ports of client and owner',
    async provoke(scene) {
      const ports = `for port in client ${await scene.ownerOf()}; do bridge link set dev $port isolated`
      return scene.exec('switch', `${ports} on; done`, `${ports} off; done`)
    },
    client: NEAR_CLIENT,
    advises: /switch|isolat/,
  },
  {
    name: 'the switch drops packets from the address of the Service',
    provoke: async scene => scene.filter('switch', 'forward', `ip saddr ${await scene.addressOf('web')} drop`),
    advises: /spoofing/,
  },
  {
    name: 'the switch drops the multicast of NDP',
    async provoke(scene) {
      const group = `ff02::1:ff00:${(await scene.addressOf('six')).split(':').at(-1)}`
      return scene.filter('switch', 'forward', `ip6 daddr ${group} drop`)
    },
    shows: newClientFails,
    service: 'six',
    says: /no NDP request arrives/,
    advises: /multicast|MLD/,
  },
  {
    name: 'a filter on the owner drops ARP requests',
    async provoke(scene) {
      const rule = `arp daddr ip ${await scene.addressOf('web')} drop`
      const chain = `chain in {\n type filter hook ingress device "eth0" priority 0\n ${rule}\n }`
      return scene.nft(await scene.ownerOf(), 'netdev', chain)
    },
    shows: newClientFails,
    says: /a filter on node2 drops ARP requests/,
    advises: /firewall/,
  },
  {
    name: 'an access list of the switch drops the port of the Service',
    provoke: async scene => scene.filter('switch', 'forward', `oifname ${await scene.ownerOf()} tcp dport 80 drop`),
    advises: /the switch/,
  },
  {
    name: 'the client has a route for the address to a dead gateway',
    async provoke(scene) {
      const route = `${await scene.addressOf('web')} via 192.168.10.98`
      return scene.exec('client', `ip route add ${route}`, `ip route del ${route}`)
    },
    client: NEAR_CLIENT,
    says: /no path from client 192\.168\.10\.2 to/,
    advises: /routes \(VPN, Docker network, static route\)/,
  },
]

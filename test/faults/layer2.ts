/** Addresses that a node announces by layer 2, and that clients do not find. */

import { until } from '../framework/until.ts'
import { layer2Yaml, serviceYaml } from '../framework/workloads/index.ts'
import type { Fault } from './fault.ts'
import { all, type Scene } from './scene.ts'
import { arpAnswers, atOnce, newClientFails } from './symptoms.ts'

/** Frames that the LAN loses, by a condition of nftables. */
const lose = (scene: Scene, condition: string) =>
  scene.nft('switch', 'bridge', ` chain forward {\n type filter hook forward priority 0\n ${condition} drop\n }`)

/** A Service that requests the address of its own pool: automatic assignment would skip that of a gateway. */
function served(name: string, addresses: string): string {
  const request = `annotations: { metallb.io/loadBalancerIPs: ${addresses.replace('/32', '')} }`
  return layer2Yaml(name, addresses, 'autoAssign: false') + serviceYaml(name, 'web', '', request)
}

export const LAYER2: readonly Fault[] = [
  {
    name: 'ARP replies are lost',
    shows: arpAnswers(0),
    provoke: async scene => lose(scene, `iifname "${await scene.ownerOf()}" ether type arp arp operation reply`),
    phase: 'l2-answer',
    says: /the requests arrive, and the replies are lost/,
  },
  {
    name: 'ARP requests are lost',
    shows: arpAnswers(0),
    provoke: async scene => lose(scene, `oifname "${await scene.ownerOf()}" ether type arp arp operation request`),
    phase: 'l2-answer',
    says: /no ARP request arrives/,
  },
  {
    name: 'IPv6 neighbour advertisements are lost',
    shows: newClientFails,
    provoke: async scene => lose(scene, `iifname "${await scene.ownerOf('six')}" icmpv6 type nd-neighbor-advert`),
    service: 'six',
    phase: 'l2-answer',
    says: /NDP.*got no answer/,
  },
  {
    name: 'another node has the MAC of the owner',
    shows: atOnce,
    async provoke(scene) {
      const owner = await scene.ownerOf()
      const clone = (await scene.othersThan(owner)).at(-1)!
      const macOf = async (node: string) => (await scene.shell(node, 'ip -brief link show eth0')).split(/\s+/)[2]
      const forget = async () => {
        for (const machine of [...scene.nodes, 'client', 'router']) await scene.shell(machine, 'ip neighbor flush all')
      }
      const set = 'ip link set eth0 address'
      const undo = await scene.exec(clone, `${set} ${await macOf(owner)}`, `${set} ${await macOf(clone)}`)
      await forget()
      return all(forget, undo)
    },
    phase: 'l2-answer',
    says: /have the same MAC/,
  },
  {
    name: 'another host has the address',
    shows: arpAnswers(2),
    provoke: async scene => {
      const address = `${await scene.addressOf('web')}/32 dev eth0`
      return scene.exec('router', `ip address add ${address}`, `ip address del ${address}`)
    },
    phase: 'l2-answer',
    says: /the nodes' gateway \(02:00:00:00:00:01\) answers for/,
  },
  {
    name: 'another node has the address on its loopback interface',
    shows: arpAnswers(2),
    provoke: async scene => {
      const [other] = await scene.othersThan(await scene.ownerOf())
      const address = `${await scene.addressOf('web')}/32 dev lo`
      return scene.exec(other!, `ip address add ${address}`, `ip address del ${address}`)
    },
    phase: 'l2-answer',
    says: /^node\d \(.*\) answers for/,
  },
  {
    name: 'the router answers for everybody: proxy ARP',
    shows: arpAnswers(2),
    provoke: async scene => {
      const route = `${await scene.addressOf('web')}/32 dev lo`
      return all(
        await scene.sysctl('router', 'net.ipv4.conf.eth0.proxy_arp', 1),
        await scene.sysctl('router', 'net.ipv4.ip_forward', 1),
        await scene.exec('router', `ip route add ${route}`, `ip route del ${route}`),
      )
    },
    phase: 'l2-answer',
    says: /the nodes' gateway \(02:00:00:00:00:01\) answers for/,
  },
  {
    name: 'the pool contains the address of the router',
    shows: arpAnswers(2),
    provoke: async scene => {
      const remove = await scene.create(served('gateway', '192.168.10.1/32'))
      return async () => {
        await remove()
        const macs = () => scene.shell('client', 'arping -r -c1 -ieth0 192.168.10.1')
        await until(async () => (await macs()).trim() === scene.lab.plan.router.mac, 'the router alone to answer')
        // Hosts would go on sending to the node, which forwards their packets and so confirms the wrong entry.
        for (const machine of ['client', ...scene.nodes]) await scene.shell(machine, 'ip neigh flush 192.168.10.1')
      }
    },
    service: 'gateway',
    phase: 'allocation',
    says: /192\.168\.10\.1 is also used .*the gateway of a node/,
  },
  {
    name: 'the address is in no subnet of the nodes',
    shows: arpAnswers(1),
    provoke: scene => scene.create(served('afar', '198.51.100.20/32')),
    service: 'afar',
    phase: 'l2-answer',
    says: /is not in the nodes' subnet 192\.168\.10\.0\/24/,
  },
  {
    name: 'the address is the broadcast address of the subnet',
    shows: arpAnswers(1),
    provoke: scene => scene.create(served('broadcast', '192.168.10.255/32')),
    service: 'broadcast',
    phase: 'l2-answer',
    says: /192\.168\.10\.255 is the broadcast address/,
  },
  {
    name: 'the owner has another MTU than the other nodes',
    shows: atOnce,
    provoke: async scene => scene.exec(await scene.ownerOf(), 'ip link set eth0 mtu 1300', 'ip link set eth0 mtu 1500'),
    phase: 'node',
    says: /large packets .* are lost/,
  },
  {
    name: 'the owner drops its own ARP replies',
    shows: arpAnswers(0),
    provoke: async scene =>
      scene.nft(
        await scene.ownerOf(),
        'netdev',
        ' chain out {\n type filter hook egress device "eth0" priority 0\n ether type arp arp operation reply drop\n }',
      ),
    phase: 'l2-answer',
    says: /a filter on node\d drops ARP replies/,
  },
]

/** Faults on the path from node to node, and on the return path to the client. */

import { node } from '../../framework/kubernetes/cluster.ts'
import { FAR_CLIENT } from '../configuration.ts'
import type { Fault } from '../fault.ts'
import { all } from '../scene.ts'
import { farRequestFails } from '../symptoms.ts'
import { bystander } from './scene.ts'

export const ROUTES: readonly Fault[] = [
  {
    name: 'the owner lacks the route to the Pods of one node',
    async provoke(scene) {
      const other = await bystander(scene)
      const { podCidr, address } = scene.lab.plan.nodes.find(({ name }) => name === other)!
      const route = `${podCidr} via ${address}`
      return scene.exec(await scene.ownerOf(), `ip route del ${route}`, `ip route add ${route}`)
    },
    says: /node3.*node2|node2.*node3/,
    advises: /route/,
  },
  {
    name: 'the switch drops packets to the addresses of Pods',
    provoke: scene => scene.filter('switch', 'forward', 'ip daddr 10.244.0.0/16 drop'),
    says: /Pod network is broken between node2 and node1, node3/,
  },
  {
    name: 'the default gateway of the owner does not exist',
    provoke: async scene =>
      scene.exec(
        await scene.ownerOf(),
        'ip route replace default via 192.168.10.99',
        'ip route replace default via 192.168.10.1',
      ),
    client: FAR_CLIENT,
    shows: farRequestFails,
    says: /192\.168\.10\.99/,
  },
  {
    name: 'the owner has lost its default route',
    provoke: async scene =>
      scene.exec(await scene.ownerOf(), 'ip route del default', 'ip route add default via 192.168.10.1'),
    client: FAR_CLIENT,
    shows: farRequestFails,
    says: /node2 has no (default )?route/,
  },
  {
    name: 'a bridge of Docker on the owner has the subnet of the client',
    provoke: async scene =>
      scene.exec(
        await scene.ownerOf(),
        'ip link add docker0 up type bridge; ip address add 198.51.100.1/24 dev docker0',
        'ip link del docker0',
      ),
    client: FAR_CLIENT,
    shows: farRequestFails,
    says: /docker0/,
  },
  {
    name: 'the owner has a wrong ARP entry for another node',
    async provoke(scene) {
      const entry = `${node(await bystander(scene)).address} dev eth0`
      return scene.exec(
        await scene.ownerOf(),
        `ip neighbor replace ${entry} lladdr 02:00:00:00:00:99`,
        `ip neighbor del ${entry}`,
      )
    },
    says: /node2.*node3|node3.*node2/,
  },
  {
    name: 'a policy rule on the owner sends replies to another interface',
    provoke: async scene =>
      scene.exec(
        await scene.ownerOf(),
        'ip route add default via 10.254.0.1 table 52; ip rule add to 198.51.100.0/24 table 52',
        'ip rule del table 52; ip route flush table 52',
      ),
    client: FAR_CLIENT,
    shows: farRequestFails,
    advises: /mgmt0/,
  },
  {
    name: 'the Pod bridge of one node has lost its address',
    provoke: scene =>
      scene.exec('node3', 'ip address del 10.244.3.1/24 dev cni0', 'ip address add 10.244.3.1/24 dev cni0'),
    says: /node3 has no route to its own Pod/,
  },
  {
    name: 'the owner has a blackhole route for the network of the client',
    async provoke(scene) {
      const route = 'blackhole 198.51.100.0/26'
      return scene.exec(await scene.ownerOf(), `ip route add ${route}`, `ip route del ${route}`)
    },
    client: FAR_CLIENT,
    shows: farRequestFails,
    says: /blackhole route 198\.51\.100\.0\/26/,
  },
  {
    name: 'with a strict rp_filter, the nodes reach the client by another interface',
    async provoke(scene) {
      const route = '198.51.100.0/24 via 10.254.0.1'
      return all(
        await scene.onEveryNode(name => scene.sysctl(name, 'net.ipv4.conf.eth0.rp_filter', 1)),
        await scene.onEveryNode(name => scene.exec(name, `ip route add ${route}`, `ip route del ${route}`)),
      )
    },
    service: 'routed',
    client: FAR_CLIENT,
    shows: farRequestFails,
    says: /mgmt0.*rp_filter/,
  },
]

/** Faults on the return path to the client. */

import { FAR_CLIENT } from '../configuration.ts'
import type { Fault } from '../fault.ts'
import { all } from '../scene.ts'
import { farRequestFails } from '../symptoms.ts'

export const ROUTES: readonly Fault[] = [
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

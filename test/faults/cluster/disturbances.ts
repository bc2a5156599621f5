/** Faults of the nodes and their network that also disturb MetalLB's own Pods. */

import { faults } from '../../framework/kubernetes/faults.ts'
import { signalOn } from '../../framework/kubernetes/machine.ts'
import { FAR_CLIENT } from '../configuration.ts'
import type { Fault } from '../fault.ts'
import { all, type Undo } from '../scene.ts'
import { answers, farRequestFails, inTurn, newClientFails, requestFails } from '../symptoms.ts'
import { bystander, localApp, logShows, onOwner, podIsReady } from './scene.ts'

async function freezeKubeProxy(name: string): Promise<Undo> {
  await signalOn(name, /^kube-proxy/, 'SIGSTOP')
  return () => signalOn(name, /^kube-proxy/, 'SIGCONT')
}

export const DISTURBANCES: readonly Fault[] = [
  {
    name: 'IPv6 is disabled on the interface of the nodes',
    provoke: scene =>
      scene.onEveryNode(async name => {
        const { nodes, router } = scene.lab.plan
        const others = nodes.filter(other => other.name !== name)
        const restore = [
          `ip address replace ${nodes.find(own => own.name === name)!.address6}/64 dev eth0 nodad`,
          `ip route replace default via ${router.address6}`,
          ...others.map(({ podCidr6, address6 }) => `ip route replace ${podCidr6} via ${address6}`),
        ]
        const enable = await scene.sysctl(name, 'net.ipv6.conf.eth0.disable_ipv6', 1)
        return all(() => scene.shell(name, restore.join('\n')), enable)
      }),
    service: 'six',
    shows: newClientFails,
    says: /IPv6 is disabled on eth0/,
  },
  {
    name: 'the port of the owner loses a third of the frames',
    async provoke(scene) {
      const spareControlPlane = 'tcp sport 6443 accept\n tcp dport { 9120, 10250 } accept'
      const lose = `oifname ${await scene.ownerOf()} numgen random mod 3 0 drop`
      return scene.filter('switch', 'forward', `${spareControlPlane}\n ${lose}`)
    },
    says: /node2.* loses/,
  },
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
    name: 'the firewall of the owner rejects what it should forward',
    provoke: scene => onOwner(scene, 'forward', 'ct state new tcp dport != 9443 reject with icmpx admin-prohibited'),
    says: /node2 (drops|refuses|rejects)/,
    advises: /firewall/,
  },
  {
    name: 'the policy of the FORWARD chain of the owner is DROP',
    provoke: async scene =>
      scene.exec(await scene.ownerOf(), 'iptables-nft -P FORWARD DROP', 'iptables-nft -P FORWARD ACCEPT'),
    advises: /a firewall on node2/,
  },
  {
    name: 'kube-proxy hangs on one node while the Pod is replaced',
    async provoke(scene) {
      const remove = await scene.create(localApp('stale'))
      await inTurn(podIsReady, answers)(scene, 'stale')
      const thaw = await freezeKubeProxy('node3')
      await scene.kubectl('delete', 'pod', 'stale')
      return all(remove, thaw, await scene.create(localApp('stale')))
    },
    service: 'stale',
    shows: inTurn(podIsReady, requestFails),
    advises: /kube-proxy on node3/,
  },
  {
    name: 'kube-proxy does not run on the owner, which has lost its rules',
    async provoke(scene) {
      const owner = await scene.ownerOf()
      await faults.inject('kube-proxy-stopped', owner)
      await scene.shell(owner, `nft delete table ip kube-proxy; ip neighbor flush to ${await scene.addressOf('web')}`)
      return () => faults.repair('kube-proxy-stopped')
    },
    says: /kube-proxy.* node2|node2 .*kube-proxy/,
  },
  {
    name: 'the firewall of one node passes only TCP between the speakers',
    provoke: scene => onOwner(scene, 'input', 'udp dport 7946-7947 drop'),
    shows: logShows('speaker', /over TCP but UDP probes failed/),
    status: 'warn',
    says: /only by TCP/,
  },
]

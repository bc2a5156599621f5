/** Faults on the way of a packet: client, switch, router, the node's filters, kube-proxy, the Pod network, and back. */
import { node, signalOn } from '../../cluster/cluster.ts'
import { FAR_CLIENT, NEAR_CLIENT } from '../configuration.ts'
import type { Fault } from '../fault.ts'
import { service } from '../objects.ts'
import { all, type Scene, type Undo } from '../scene.ts'
import {
  answers,
  atOnce,
  bfdSessionsUp,
  farRequestFails,
  inTurn,
  newClientFails,
  paths,
  requestFails,
  sessionsUp,
  twoOwners,
  until,
} from '../symptoms.ts'
import { localApp, podIsReady } from './scene.ts'

const onOwner = async (scene: Scene, hook: string, rule: string, priority?: number) =>
  scene.filter(await scene.ownerOf(), hook, rule, priority)

/** A node that has neither the address of `web` nor the API server. */
async function bystander(scene: Scene): Promise<string> {
  return (await scene.othersThan(await scene.ownerOf())).at(-1)!
}

async function freezeKubeProxy(name: string): Promise<Undo> {
  await signalOn(name, /^kube-proxy/, 'SIGSTOP')
  return () => signalOn(name, /^kube-proxy/, 'SIGCONT')
}

export const PATH: readonly Fault[] = [
  {
    name: 'the source ranges of the Service lack the client',
    provoke: scene => scene.create(service('private', { loadBalancerSourceRanges: ['10.0.0.0/8'] })),
    service: 'private',
    client: NEAR_CLIENT,
    says: /loadBalancerSourceRanges/,
  },
  {
    name: 'the client has a permanent ARP entry with another MAC',
    async provoke(scene) {
      const entry = `${await scene.addressOf('web')} dev eth0`
      return scene.exec('client', `ip neighbor replace ${entry} lladdr 02:00:00:00:00:99`, `ip neighbor del ${entry}`)
    },
    client: NEAR_CLIENT,
    status: 'pass',
    advises: /ip neighbor show/,
  },
  {
    name: 'the firewall of the owner bans one client',
    provoke: scene => onOwner(scene, 'prerouting', `ip saddr ${NEAR_CLIENT} drop`, -300),
    client: NEAR_CLIENT,
    says: /192\.168\.10\.2\b/,
    advises: /firewall/,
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
    name: 'the port of the owner drops large frames',
    provoke: async scene =>
      scene.filter(
        'switch',
        'forward',
        `oifname ${await scene.ownerOf()} meta length > 1400 tcp sport != 6443 tcp dport != 10250 drop`,
      ),
    shows: atOnce,
    says: /large packets/,
  },
  {
    name: 'the import filter of the router rejects the route',
    provoke: scene => scene.configureRouter(config => config.replaceAll('import all;', 'import none;')),
    service: 'routed',
    shows: paths(0),
    status: 'warn',
    advises: /import filter/,
  },
  {
    name: 'the router wants a longer hold time',
    provoke: scene => scene.configureRouter(config => config.replaceAll('bfd on;', 'bfd on; min hold time 30;')),
    service: 'routed',
    shows: async scene => {
      await scene.router.ask('restart', '"node*"')
      await until(async () => /hold time/.test(await scene.router.ask('show protocols')), 'the router to refuse')
    },
    advises: /holdTime/,
  },
  {
    name: 'the firewalls of the nodes drop outgoing BGP',
    provoke: scene => scene.onEveryNode(name => scene.filter(name, 'output', 'tcp dport 179 drop')),
    service: 'routed',
    shows: sessionsUp(0),
    advises: /firewall/,
  },
  {
    name: 'an access list of the router drops packets to the Service',
    provoke: scene => scene.filter('router', 'forward', 'ip daddr 203.0.113.0/28 drop'),
    service: 'routed',
    status: 'warn',
    advises: /access list|ACL|firewall/,
  },
  {
    name: 'a static route of the router beats that of BGP',
    async provoke(scene) {
      const route = `blackhole ${await scene.addressOf('routed')}/32 metric 1`
      return scene.exec('router', `ip route add ${route}`, `ip route del ${route}`)
    },
    service: 'routed',
    status: 'warn',
    advises: /show (ip )?route|static/,
  },
  {
    name: 'the firewall of one node drops what other speakers send',
    provoke: scene => onOwner(scene, 'input', 'meta l4proto { tcp, udp } th dport 7946-7947 drop'),
    shows: twoOwners,
    advises: /7946/,
  },
  {
    name: 'the policy of the FORWARD chain is DROP',
    provoke: scene =>
      scene.onEveryNode(name => scene.exec(name, 'iptables-nft -P FORWARD DROP', 'iptables-nft -P FORWARD ACCEPT')),
    advises: /FORWARD/,
  },
  {
    name: 'the firewall of the owner rejects what it should forward',
    provoke: scene => onOwner(scene, 'forward', 'ct state new tcp dport != 9443 reject with icmpx admin-prohibited'),
    says: /node2 (drops|refuses|rejects)/,
    advises: /firewall/,
  },
  {
    name: 'the owner does not track connections to the port',
    async provoke(scene) {
      // The owner would pass the packets on to a node that had the address before.
      await scene.shell(await scene.ownerOf(), `ip neighbor flush to ${await scene.addressOf('web')}`)
      return onOwner(scene, 'prerouting', 'tcp dport 80 notrack', -300)
    },
    says: /node2 (drops|refuses)/,
    advises: /nft list ruleset/,
  },
  {
    name: 'another rule on the owner takes the port',
    provoke: async scene =>
      scene.nft(
        await scene.ownerOf(),
        'ip',
        'chain hostports {\n type nat hook prerouting priority -110\n tcp dport 80 redirect to 8099\n }',
      ),
    says: /node2 refuses/,
    advises: /nft list ruleset/,
  },
  {
    name: 'a label leaves the Service to another proxy',
    provoke: scene =>
      scene.create(service('foreign', {}, { labels: { 'service.kubernetes.io/service-proxy-name': 'other' } })),
    service: 'foreign',
    says: /service-proxy-name/,
  },
  {
    name: 'kube-proxy hangs on every node',
    provoke: async scene => all(await scene.onEveryNode(freezeKubeProxy), await scene.create(service('unproxied'))),
    service: 'unproxied',
    advises: /kube-proxy/,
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
    name: 'the switch drops packets to the addresses of Pods',
    provoke: scene => scene.filter('switch', 'forward', 'ip daddr 10.244.0.0/16 drop'),
    says: /Pod network is broken between the nodes/,
  },
  {
    name: 'the node of an endpoint does not forward packets',
    provoke: async scene => scene.sysctl(await bystander(scene), 'net.ipv4.ip_forward', 0),
    says: /node3 does not forward/,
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
    name: 'a filter on the owner drops ARP requests',
    async provoke(scene) {
      const rule = `arp daddr ip ${await scene.addressOf('web')} drop`
      const chain = `chain in {\n type filter hook ingress device "eth0" priority 0\n ${rule}\n }`
      return scene.nft(await scene.ownerOf(), 'netdev', chain)
    },
    shows: newClientFails,
    says: /no ARP request arrives/,
    advises: /firewall/,
  },
  {
    name: 'an access list of the switch drops the port of the Service',
    provoke: async scene => scene.filter('switch', 'forward', `oifname ${await scene.ownerOf()} tcp dport 80 drop`),
    advises: /the switch/,
  },
  {
    name: 'the router has no BFD',
    provoke: scene => scene.configureRouter(config => config.replaceAll('bfd on;', '')),
    service: 'routed',
    // The speakers would end the sessions a few seconds later, when they miss the BFD packets.
    shows: inTurn(scene => scene.router.ask('restart', '"node*"'), bfdSessionsUp(0), sessionsUp(3)),
    status: 'warn',
    advises: /enable BFD on the router/,
  },
  {
    name: 'the router does not install the routes that it accepts',
    provoke: scene => scene.configureRouter(config => config.replace('export all;', 'export none;')),
    service: 'routed',
    status: 'warn',
    says: /router .* does not forward/,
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
    name: 'the client has a route for the address to a dead gateway',
    async provoke(scene) {
      const route = `${await scene.addressOf('web')} via 192.168.10.98`
      return scene.exec('client', `ip route add ${route}`, `ip route del ${route}`)
    },
    client: NEAR_CLIENT,
    status: 'pass',
    advises: /ip route get/,
  },
]

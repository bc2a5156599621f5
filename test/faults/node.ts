/** Nodes that announce an address, and do not lead its packets to the endpoints. */
import { inside, must } from '../../src/lab/index.ts'
import { resourceYaml } from '../framework/workloads/index.ts'
import { FAR_CLIENT } from './configuration.ts'
import { forwardByEbpf } from './ebpf.ts'
import type { Fault } from './fault.ts'
import { poolWithService, service } from './objects.ts'
import { all, type LabScene, type Scene, type Undo } from './scene.ts'
import { answers, atOnce, kubectlShows } from './symptoms.ts'

/** Removes the rules of kube-proxy that contain `about`, or all. */
async function withoutRules(scene: Scene, node: string, about?: string): Promise<Undo> {
  const nft = [...inside(scene.lab.netns(node)), 'nft']
  const rules = await must([...nft, 'list', 'table', 'ip', 'kube-proxy'])
  const kept = rules
    .split('\n')
    .filter(line => about !== undefined && !line.includes(about))
    .join('\n')
  await must([...nft, '-f', '-'], { input: `flush table ip kube-proxy\n${kept}` })
  return async () => {
    await must([...nft, 'delete', 'table', 'ip', 'kube-proxy'])
    await must([...nft, '-f', '-'], { input: rules })
  }
}

/** Drops what comes in by the LAN, at a hook of netfilter. */
const drop = async (scene: Scene, hook: string, condition: string, owner?: string) =>
  scene.nft(
    owner ?? (await scene.ownerOf()),
    'inet',
    ` chain ${hook} {\n type filter hook ${hook} priority -300\n iifname "eth0" ${condition} drop\n }`,
  )

export const NODE: readonly Fault<LabScene>[] = [
  {
    name: 'kube-proxy has no rules',
    provoke: async scene => withoutRules(scene, await scene.ownerOf()),
    phase: 'node',
    says: /to no endpoint: kube-proxy('s rule .* is missing| has no rule)/,
  },
  {
    name: 'kube-proxy lacks only the rule for the address',
    provoke: async scene => withoutRules(scene, await scene.ownerOf(), await scene.addressOf('web')),
    phase: 'node',
    says: /kube-proxy.*(is missing|has no working rule)/,
  },
  {
    name: 'kube-proxy lacks the rule for one of two ports',
    async provoke(scene) {
      const ports = [80, 81].map(port => ({ name: `p${port}`, port, targetPort: 8080 }))
      const remove = await scene.create(service('two', { ports }))
      await answers(scene, 'two')
      return all(
        remove,
        await withoutRules(scene, await scene.ownerOf('two'), `${await scene.addressOf('two')} tcp dport 80`),
      )
    },
    service: 'two',
    phase: 'node',
    says: /kube-proxy.*(is missing|has no working rule)/,
  },
  {
    name: 'eBPF loses the requests',
    provoke: scene => forwardByEbpf(scene, true),
    service: 'near',
    advises: /CNI's eBPF data path/,
  },
  {
    name: 'the owner does not forward packets',
    provoke: async scene => scene.sysctl(await scene.ownerOf(), 'net.ipv4.ip_forward', 0),
    phase: 'node',
    says: /does not forward packets that arrive on eth0/,
  },
  {
    name: 'the owner does not forward IPv6 packets',
    provoke: async scene => scene.sysctl(await scene.ownerOf('six'), 'net.ipv6.conf.all.forwarding', 0),
    service: 'six',
    phase: 'node',
    says: /does not forward IPv6 packets that arrive on eth0/,
  },
  {
    name: 'reverse-path filtering drops clients, whose replies would leave elsewhere',
    shows: atOnce,
    provoke: async scene => {
      const owner = await scene.ownerOf()
      return all(
        await scene.sysctl(owner, 'net.ipv4.conf.eth0.rp_filter', 1),
        await scene.exec(owner, 'ip route add 198.51.100.0/24 dev mgmt0', 'ip route del 198.51.100.0/24 dev mgmt0'),
      )
    },
    client: FAR_CLIENT,
    phase: 'node',
    says: /drops packets from 198\.51\.100\.7.*mgmt0.*rp_filter/,
  },
  {
    name: 'rp_filter is on for an announcing interface without an address',
    shows: kubectlShows('get servicel2statuses -A -o yaml', /serviceName: vlan/),
    provoke: async scene =>
      all(
        await scene.exec(
          'node1',
          'ip link add eth1 up type veth peer name far && ip link set far up',
          'ip link del eth1',
        ),
        await scene.sysctl('node1', 'net.ipv4.conf.eth1.rp_filter', 1),
        await scene.create(
          poolWithService('vlan', '192.0.2.16/30') +
            resourceYaml('L2Advertisement', 'vlan', { ipAddressPools: ['vlan'], interfaces: ['eth1'] }),
        ),
      ),
    service: 'vlan',
    client: FAR_CLIENT,
    says: /drops packets from 198\.51\.100\.7 that arrive on eth1.*rp_filter is 1/,
    advises: /eth1\.rp_filter=0 net\.ipv4\.conf\.all\.rp_filter=0/,
  },
  {
    name: 'a firewall prohibits the IPv6 connections of the owner',
    shows: atOnce,
    provoke: async scene =>
      scene.filter(await scene.ownerOf('six'), 'output', 'tcp dport 80 reject with icmpv6 admin-prohibited', -200),
    service: 'six',
    status: 'warn',
    says: /^a firewall rejects connections of node/,
  },
  {
    name: 'the connection table of the owner is full',
    shows: atOnce,
    provoke: async scene => {
      // The entries expire after 30 s, and reading the table removes those that have.
      const expire = 'while grep -q "dport=9 " /proc/net/nf_conntrack; do sleep 1; done'
      return scene.exec(await scene.ownerOf(), `${process.execPath} test/faults/fill-conntrack.ts`, expire)
    },
    phase: 'node',
    says: /connection.* full/,
  },
  {
    name: 'there is no route back to the client',
    shows: atOnce,
    provoke: async scene =>
      scene.exec(
        await scene.ownerOf(),
        'ip route add unreachable 198.51.100.0/24',
        'ip route del unreachable 198.51.100.0/24',
      ),
    client: FAR_CLIENT,
    phase: 'node',
    says: /cannot answer 198\.51\.100\.7: its unreachable route/,
  },
  {
    name: 'a firewall on the owner drops what it should forward',
    provoke: scene => drop(scene, 'forward', 'tcp dport 8080'),
    phase: 'node',
    says: /drops|lost/,
  },
  {
    name: 'a firewall on the owner drops the port of the Service',
    provoke: scene => drop(scene, 'prerouting', 'tcp dport 80'),
    phase: 'node',
    says: /drops|lost/,
  },
  {
    name: 'a firewall on a node drops what BGP routers send to it',
    provoke: scene => drop(scene, 'prerouting', 'ip daddr 203.0.113.0/28', 'node2'),
    service: 'routed',
    phase: 'node',
    says: /node2/,
  },
  {
    name: 'the owner has a route for the Pods of another node that leads nowhere',
    shows: atOnce,
    provoke: async scene => {
      const owner = await scene.ownerOf('near')
      const pods = scene.lab.plan.nodes.find(({ name }) => name === owner)!.podCidr.replace('.0/24', '.0/25')
      return scene.exec(owner, `ip route add blackhole ${pods}`, `ip route del blackhole ${pods}`)
    },
    service: 'near',
    phase: 'node',
    says: /blackhole route .* drops packets for Pod/,
  },
]

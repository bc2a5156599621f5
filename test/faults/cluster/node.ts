/** Faults in the filters of a node and in kube-proxy. */

import { faults } from '../../framework/kubernetes/faults.ts'
import { signalOn } from '../../framework/kubernetes/machine.ts'
import { NEAR_CLIENT } from '../configuration.ts'
import type { Fault } from '../fault.ts'
import { service } from '../objects.ts'
import { all, type Undo } from '../scene.ts'
import { answers, inTurn, requestFails } from '../symptoms.ts'
import { bystander, localApp, onOwner, podIsReady } from './scene.ts'

async function freezeKubeProxy(name: string): Promise<Undo> {
  await signalOn(name, /^kube-proxy/, 'SIGSTOP')
  return () => signalOn(name, /^kube-proxy/, 'SIGCONT')
}

export const NODE: readonly Fault[] = [
  {
    name: 'the source ranges of the Service lack the client',
    provoke: scene => scene.create(service('private', { loadBalancerSourceRanges: ['10.0.0.0/8'] })),
    service: 'private',
    client: NEAR_CLIENT,
    says: /loadBalancerSourceRanges/,
  },
  {
    name: 'the firewall of the owner bans one client',
    provoke: scene => onOwner(scene, 'prerouting', `ip saddr ${NEAR_CLIENT} drop`, -300),
    client: NEAR_CLIENT,
    says: /192\.168\.10\.2\b/,
    advises: /firewall/,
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
    says: /node2 .* (NOTRACK|no DNAT)/,
    advises: /nft list ruleset.*NOTRACK/s,
  },
  {
    name: 'the owner does not track connections that arrive on eth0',
    async provoke(scene) {
      await scene.shell(await scene.ownerOf(), `ip neighbor flush to ${await scene.addressOf('web')}`)
      return onOwner(scene, 'prerouting', 'iifname eth0 tcp dport 80 notrack', -300)
    },
    client: NEAR_CLIENT,
    says: /node2 .* (NOTRACK|no DNAT)/,
    advises: /nft list ruleset.*NOTRACK/s,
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
    name: 'the node of an endpoint does not forward packets',
    provoke: async scene => scene.sysctl(await bystander(scene), 'net.ipv4.ip_forward', 0),
    says: /node3 does not forward/,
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
    name: 'the firewall on the node of an endpoint drops what other nodes send',
    provoke: scene => scene.filter('node3', 'forward', 'iifname eth0 oifname cni0 ct state new drop'),
    says: /firewall on node3/,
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
]

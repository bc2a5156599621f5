/** Faults in the filters of a node, which hit only a Service's packets. */

import { NEAR_CLIENT } from '../configuration.ts'
import type { Fault } from '../fault.ts'
import { service } from '../objects.ts'
import { onOwner } from './scene.ts'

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
]

/** Services that get no address. */
import type { Fault } from '../fault.ts'
import { document, pool, poolWithService, service } from '../objects.ts'
import { all } from '../scene.ts'
import { hasAddress, inTurn, isRefused } from '../symptoms.ts'
import { OFFICE, pod, podIsReady } from './scene.ts'

const sharing = (name: string, key: string, spec: object = {}) =>
  service(name, { loadBalancerIP: '192.168.10.228', ...spec }, { annotations: { 'metallb.io/allow-shared-ip': key } })

export const ALLOCATION: readonly Fault[] = [
  {
    name: 'the Service requests an address by field and by annotation',
    provoke: scene =>
      scene.create(
        service(
          'twice',
          { loadBalancerIP: '192.168.10.226' },
          { annotations: { 'metallb.io/loadBalancerIPs': '192.168.10.227' } },
        ),
      ),
    service: 'twice',
    shows: isRefused,
    says: /loadBalancerIPs.*loadBalancerIP\b|loadBalancerIP\b.*loadBalancerIPs/i,
  },
  {
    name: 'two Services want one address with different sharing keys',
    async provoke(scene) {
      const first = await scene.create(sharing('dns-tcp', 'dns'))
      await hasAddress(scene, 'dns-tcp')
      return all(first, await scene.create(sharing('dns-udp', 'DNS', { ports: [{ port: 81, targetPort: 8080 }] })))
    },
    service: 'dns-udp',
    shows: isRefused,
    says: /sharing key/,
  },
  {
    name: 'the requested pool selects other Services',
    provoke: scene =>
      scene.create(
        poolWithService('picky', OFFICE, {
          serviceAllocation: { serviceSelectors: [{ matchLabels: { tier: 'dmz' } }] },
        }),
      ),
    service: 'picky',
    shows: isRefused,
    advises: /serviceSelectors/,
  },
  {
    name: 'the pool avoids the requested address',
    provoke: scene =>
      scene.create(
        pool('careful', '192.0.2.0/28', { avoidBuggyIPs: true }) + service('zero', { loadBalancerIP: '192.0.2.0' }),
      ),
    service: 'zero',
    shows: isRefused,
    advises: /avoidBuggyIPs/,
  },
  {
    name: 'the requested pool selects other namespaces',
    provoke: scene =>
      scene.create(
        poolWithService('tenants', OFFICE, {
          serviceAllocation: { namespaceSelectors: [{ matchLabels: { team: 'a' } }] },
        }),
      ),
    service: 'tenants',
    shows: isRefused,
    says: /namespace/,
  },
  {
    name: 'Services with policy Local and different Pods want one address',
    async provoke(scene) {
      const local = { externalTrafficPolicy: 'Local' }
      const first = await scene.create(sharing('git-http', 'git', local))
      await hasAddress(scene, 'git-http')
      const ssh = { ...local, selector: { app: 'git-ssh' }, ports: [{ port: 22, targetPort: 8080 }] }
      return all(first, await scene.create(pod('git-ssh') + sharing('git-ssh', 'git', ssh)))
    },
    service: 'git-ssh',
    shows: inTurn(podIsReady, isRefused),
    says: /selects .* and .* selects/,
    advises: /Local.*selector/,
  },
  {
    name: 'the pool is in the ConfigMap of old releases',
    provoke: scene =>
      scene.create(
        document({
          apiVersion: 'v1',
          kind: 'ConfigMap',
          metadata: { name: 'config', namespace: 'metallb-system' },
          data: { config: `address-pools: [{ name: office, protocol: layer2, addresses: [${OFFICE}] }]` },
        }) + service('legacy', {}, { annotations: { 'metallb.universe.tf/address-pool': 'office' } }),
      ),
    service: 'legacy',
    shows: isRefused,
    says: /ConfigMap config/,
  },
]

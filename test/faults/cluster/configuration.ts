/** Mistakes in pools and in the advertisements of layer 2. */

import { resourceYaml } from '../../framework/workloads/index.ts'
import { NEAR_CLIENT } from '../configuration.ts'
import type { Fault } from '../fault.ts'
import { pool, poolWithService, service } from '../objects.ts'
import { all } from '../scene.ts'
import { answers, atOnce, inTurn, newClientFails, paths } from '../symptoms.ts'
import { createUnchecked, localApp, OFFICE, podIsReady, setField } from './scene.ts'

export const ADVERTISEMENTS: readonly Fault[] = [
  {
    name: 'the advertisement misspells the pool',
    provoke: scene =>
      scene.create(
        poolWithService('office', OFFICE) + resourceYaml('L2Advertisement', 'office', { ipAddressPools: ['ofice'] }),
      ),
    service: 'office',
    advises: /ofice/,
  },
  {
    name: 'the advertisement is in another namespace',
    provoke: scene =>
      createUnchecked(
        scene,
        poolWithService('astray', OFFICE) +
          resourceYaml('L2Advertisement', 'astray', { ipAddressPools: ['astray'] }, { namespace: 'default' }),
      ),
    service: 'astray',
    says: /namespace default|default\/astray/,
  },
  {
    name: 'a new pool overlaps an old one',
    provoke: scene => createUnchecked(scene, poolWithService('wider', '192.168.10.224/28')),
    service: 'wider',
    shows: atOnce,
    says: /overlap/,
  },
  {
    name: 'the advertisement selects pools by another label',
    provoke: scene =>
      scene.create(
        poolWithService('labelled', OFFICE, {}, { labels: { env: 'production' } }) +
          resourceYaml('L2Advertisement', 'prod', { ipAddressPoolSelectors: [{ matchLabels: { env: 'prod' } }] }),
      ),
    service: 'labelled',
    advises: /env=prod\b.*env=production/,
  },
  {
    name: 'the pool has only the address of a node, and the Service has the port of SSH',
    provoke(scene) {
      const ssh = { ports: [{ port: 22, targetPort: 8080 }] }
      const request = { annotations: { 'metallb.io/address-pool': 'clash' } }
      return createUnchecked(scene, pool('clash', '192.168.10.13/32') + service('clash', ssh, request))
    },
    service: 'clash',
    shows: atOnce,
    says: /port TCP\/22 from SSH/,
  },
  {
    name: 'with policy Local, the advertisement selects a node without endpoint',
    async provoke(scene) {
      const remove = await scene.create(localApp('apart'))
      await inTurn(podIsReady, answers)(scene, 'apart')
      const selectors = [{ matchLabels: { 'kubernetes.io/hostname': 'node2' } }]
      return all(remove, await setField(scene, 'l2advertisement lan', 'nodeSelectors', selectors))
    },
    service: 'apart',
    shows: newClientFails,
    says: /node3.*select|select.*node3/,
  },
  {
    name: 'the advertisement names an interface in another network',
    provoke: scene => setField(scene, 'l2advertisement lan', 'interfaces', ['mgmt0']),
    shows: newClientFails,
    says: /mgmt0/,
  },
  {
    name: 'a pool in the subnet of the client is advertised only by BGP',
    provoke: scene =>
      scene.create(
        poolWithService('onlink', OFFICE) + resourceYaml('BGPAdvertisement', 'onlink', { ipAddressPools: ['onlink'] }),
      ),
    service: 'onlink',
    client: NEAR_CLIENT,
    shows: inTurn(paths(3), newClientFails),
    advises: /L2Advertisement/,
  },
]

/** Mistakes in Services and in MetalLB's objects. */
import { configure, rolledOut } from '../../cluster/cluster.ts'
import { CONFIGURATION } from '../configuration.ts'
import type { Fault } from '../fault.ts'
import { pool, poolWithService, resource, service } from '../objects.ts'
import { all, type Scene, type Undo } from '../scene.ts'
import {
  answers,
  atOnce,
  hasAddress,
  inTurn,
  isRefused,
  newClientFails,
  paths,
  requestFails,
  sessionsUp,
} from '../symptoms.ts'
import { change, createUnchecked, localApp, podIsReady, withNewSpeakers } from './scene.ts'

const OFFICE = '192.168.10.243/32'

const sharing = (name: string, key: string) =>
  service(name, { loadBalancerIP: '192.168.10.228' }, { annotations: { 'metallb.io/allow-shared-ip': key } })

const advertise = (scene: Scene, object: string, field: string, value: unknown) =>
  scene.patch(`${object} -n metallb-system`, { spec: { [field]: value } }, { spec: { [field]: null } })

/** The working peer goes first: otherwise it would stay in force as part of the last valid configuration. */
async function replacePeer(scene: Scene, spec: object): Promise<Undo> {
  await scene.kubectl('delete', 'bgppeer', 'tor', '-n', 'metallb-system')
  await sessionsUp(0)(scene, 'routed')
  const peer = resource('BGPPeer', 'core', { myASN: 64512, peerASN: 64513, peerAddress: '192.168.10.1', ...spec })
  return all(() => configure(CONFIGURATION), await createUnchecked(scene, peer))
}

export const MISTAKES: readonly Fault[] = [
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
      return all(first, await scene.create(sharing('dns-udp', 'DNS').replace('"port":80', '"port":81')))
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
    name: 'the advertisement misspells the pool',
    provoke: scene =>
      scene.create(
        poolWithService('office', OFFICE) + resource('L2Advertisement', 'office', { ipAddressPools: ['ofice'] }),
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
          resource('L2Advertisement', 'astray', { ipAddressPools: ['astray'] }, { namespace: 'default' }),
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
          resource('L2Advertisement', 'prod', { ipAddressPoolSelectors: [{ matchLabels: { env: 'prod' } }] }),
      ),
    service: 'labelled',
    advises: /env=prod\b.*env=production/,
  },
  {
    name: 'the pool has the address of a node',
    async provoke(scene) {
      const advertisement = resource('L2Advertisement', 'clash', { ipAddressPools: ['clash'] })
      const forget = () => scene.onEveryNode(node => scene.exec(node, 'ip neighbor flush 192.168.10.13', ':'))
      return all(forget, await createUnchecked(scene, poolWithService('clash', '192.168.10.13/32') + advertisement))
    },
    service: 'clash',
    shows: atOnce,
    says: /node3/,
  },
  {
    name: 'with policy Local, the advertisement selects a node without endpoint',
    async provoke(scene) {
      const remove = await scene.create(localApp('apart'))
      await inTurn(podIsReady, answers)(scene, 'apart')
      const selectors = [{ matchLabels: { 'kubernetes.io/hostname': 'node2' } }]
      return all(remove, await advertise(scene, 'l2advertisement lan', 'nodeSelectors', selectors))
    },
    service: 'apart',
    shows: newClientFails,
    says: /node3.*select|select.*node3/,
  },
  {
    name: 'the advertisement names an interface in another network',
    provoke: scene => advertise(scene, 'l2advertisement lan', 'interfaces', ['mgmt0']),
    shows: newClientFails,
    says: /mgmt0/,
  },
  {
    name: 'the interface is excluded from layer 2',
    provoke: async () =>
      withNewSpeakers(
        await change('configmap/metallb-excludel2', {
          data: { 'excludel2.yaml': 'announcedInterfacesToExclude: ["^eth.*"]' },
        }),
      ),
    shows: inTurn(rolledOut, newClientFails),
    says: /exclu/,
  },
  {
    name: 'the Secret with the password of the peer does not exist',
    provoke: scene => replacePeer(scene, { passwordSecret: { name: 'bgp-password', namespace: 'metallb-system' } }),
    service: 'routed',
    says: /bgp-password/,
  },
  {
    name: 'the BFDProfile of the peer does not exist',
    provoke: scene => replacePeer(scene, { password: 'secret', bfdProfile: 'quick' }),
    service: 'routed',
    says: /quick/,
  },
  {
    name: 'the BGPAdvertisement names a peer that does not exist',
    provoke: scene => advertise(scene, 'bgpadvertisement routed', 'peers', ['tor-1']),
    service: 'routed',
    shows: paths(0),
    advises: /spec\.peers.*tor-1/,
  },
  {
    name: 'no host has the address of the peer',
    provoke: scene =>
      scene.patch(
        'bgppeer tor -n metallb-system',
        { spec: { peerAddress: '192.168.10.100' } },
        { spec: { peerAddress: '192.168.10.1' } },
      ),
    service: 'routed',
    shows: inTurn(paths(0), requestFails),
    advises: /peerAddress/,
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
    name: 'the BGPAdvertisement has a community that is not defined',
    async provoke(scene) {
      await scene.kubectl('delete', 'bgpadvertisement', 'routed', '-n', 'metallb-system')
      await paths(0)(scene, 'routed')
      const tagged = resource('BGPAdvertisement', 'tagged', { ipAddressPools: ['routed'], communities: ['vpn-only'] })
      return all(() => configure(CONFIGURATION), await createUnchecked(scene, tagged))
    },
    service: 'routed',
    says: /vpn-only/,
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
    name: 'the BGPPeer lacks the password of the router',
    provoke: scene =>
      scene.patch('bgppeer tor -n metallb-system', { spec: { password: null } }, { spec: { password: 'secret' } }),
    service: 'routed',
    shows: inTurn(paths(0), requestFails),
    advises: /wants a password/,
  },
]

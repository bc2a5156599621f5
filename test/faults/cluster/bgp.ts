/** Faults of BGP and BFD: in their objects, in the sessions, and on the router. */

import { setTimeout as sleep } from 'node:timers/promises'
import { configure } from '../../framework/kubernetes/cluster.ts'
import { Bird } from '../../framework/routers/bird.ts'
import { buildBirdConfig } from '../../framework/routers/bird-config.ts'
import { resourceYaml } from '../../framework/workloads/index.ts'
import { CONFIGURATION, NEAR_CLIENT } from '../configuration.ts'
import type { Fault } from '../fault.ts'
import { all, type Scene, type Undo } from '../scene.ts'
import { bfdSessionsUp, inTurn, paths, requestFails, type Symptom, sessionsUp } from '../symptoms.ts'
import { createUnchecked } from './scene.ts'

function translateClient(scene: Scene, hook: string, action: string): Promise<Undo> {
  const rule = `ip saddr ${NEAR_CLIENT} tcp dport 80 ${action}`
  return scene.nft('router', 'ip', `chain ${hook} {\n type nat hook ${hook} priority 0\n ${rule}\n }`)
}

/** The working peer goes first: otherwise it would stay in force as part of the last valid configuration. */
async function replacePeer(scene: Scene, spec: object): Promise<Undo> {
  await scene.kubectl('delete', 'bgppeer', 'tor', '-n', 'metallb-system')
  await sessionsUp(0)(scene, 'routed')
  const peer = resourceYaml('BGPPeer', 'core', { myASN: 64512, peerASN: 64513, peerAddress: '192.168.10.1', ...spec })
  return all(() => configure(CONFIGURATION), await createUnchecked(scene, peer))
}

/** The configuration of the BIRD that Calico runs on a node. */
function calico(address: string): string {
  const ends = { name: 'tor', local: `${address} as 64512`, neighbor: '192.168.10.1 as 64513' }
  return buildBirdConfig({
    routerId: address,
    sessions: [{ ...ends, password: 'secret', dials: true, imports: 'none' }],
  })
}

/** Longer than the detection time of the BFDProfile. */
const BFD_GONE_MS = 7000

/** A speaker whose BFD session is still up would end the new BGP session when it misses the BFD packets. */
const sessionsComeBackWithoutBfd: Symptom = async (scene, service) => {
  await scene.router.ask('disable', '"node*"')
  await sleep(BFD_GONE_MS)
  await scene.router.ask('enable', '"node*"')
  await inTurn(sessionsUp(3), bfdSessionsUp(0))(scene, service)
}

export const BGP: readonly Fault[] = [
  {
    name: 'the BFDProfile of the peer does not exist',
    provoke: scene => replacePeer(scene, { password: 'secret', bfdProfile: 'quick' }),
    service: 'routed',
    says: /quick/,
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
    name: 'the BGPAdvertisement has a community that is not defined',
    async provoke(scene) {
      await scene.kubectl('delete', 'bgpadvertisement', 'routed', '-n', 'metallb-system')
      await paths(0)(scene, 'routed')
      const tagged = resourceYaml('BGPAdvertisement', 'tagged', {
        ipAddressPools: ['routed'],
        communities: ['vpn-only'],
      })
      return all(() => configure(CONFIGURATION), await createUnchecked(scene, tagged))
    },
    service: 'routed',
    says: /vpn-only/,
  },
  {
    name: 'the BGPPeer lacks the password of the router',
    provoke: scene =>
      scene.patch('bgppeer tor -n metallb-system', { spec: { password: null } }, { spec: { password: 'secret' } }),
    service: 'routed',
    shows: inTurn(paths(0), requestFails),
    advises: /wants a password/,
  },
  {
    name: 'the import filter of the router rejects the route',
    provoke: scene => scene.configureRouter(config => config.replaceAll('import all;', 'import none;')),
    service: 'routed',
    shows: paths(0),
    status: 'unknown',
    advises: /import filter/,
  },
  {
    name: 'an access list of the router drops packets to the Service',
    provoke: scene => scene.filter('router', 'forward', 'ip daddr 203.0.113.0/28 drop'),
    service: 'routed',
    status: 'unknown',
    advises: /access list|ACL|firewall/,
  },
  {
    name: 'a static route of the router beats that of BGP',
    async provoke(scene) {
      const route = `blackhole ${await scene.addressOf('routed')}/32 metric 1`
      return scene.exec('router', `ip route add ${route}`, `ip route del ${route}`)
    },
    service: 'routed',
    status: 'unknown',
    advises: /show (ip )?route|static/,
  },
  {
    name: 'the router has no BFD',
    provoke: scene => scene.configureRouter(config => config.replaceAll('bfd on;', '')),
    service: 'routed',
    shows: sessionsComeBackWithoutBfd,
    status: 'warn',
    advises: /enable BFD on the router/,
  },
  {
    name: 'the router does not install the routes that it accepts',
    provoke: scene => scene.configureRouter(config => config.replace('export all;', 'export none;')),
    service: 'routed',
    status: 'unknown',
    says: /router .* does not forward/,
  },
  {
    name: 'another BGP daemon on each node has the session with the router',
    async provoke(scene) {
      await scene.kubectl('delete', 'bgppeer', 'tor', '-n', 'metallb-system')
      await sessionsUp(0)(scene, 'routed')
      const daemons = scene.lab.plan.nodes.map(({ netns, address }) => new Bird({ netns, config: calico(address) }))
      for (const daemon of daemons) await daemon.start()
      await sessionsUp(3)(scene, 'routed')
      await configure(CONFIGURATION)
      return () => Promise.all(daemons.map(daemon => daemon.stop()))
    },
    service: 'routed',
    advises: /another BGP daemon/,
  },
  {
    name: 'a stateful firewall on the router sees only one direction',
    provoke: scene => scene.filter('router', 'forward', 'ct state invalid drop'),
    service: 'routed',
    client: NEAR_CLIENT,
    says: /stall after the handshake.*stateful firewall/,
  },
  {
    name: 'a NAT rule of the router redirects the connections of the client',
    provoke: scene => translateClient(scene, 'prerouting', 'dnat to 192.168.10.99'),
    service: 'routed',
    client: NEAR_CLIENT,
    says: /cannot connect/,
    advises: /NAT rule on a router/,
  },
  {
    name: 'a NAT rule of the router gives the client an address outside the source ranges',
    async provoke(scene) {
      const ranges = (loadBalancerSourceRanges: string[] | null) => ({ spec: { loadBalancerSourceRanges } })
      return all(
        await scene.patch('service routed', ranges([`${NEAR_CLIENT}/32`]), ranges(null)),
        await translateClient(scene, 'postrouting', 'masquerade'),
      )
    },
    service: 'routed',
    client: NEAR_CLIENT,
    says: /cannot connect/,
    advises: /NAT gives the client an address outside/,
  },
]

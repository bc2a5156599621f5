import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import { NOT_SENT_ANNOTATION } from '../../api/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { aSession } from '../../testing/inspect/maintenance.ts'
import {
  announcement,
  node,
  peer,
  service,
  speakerPod,
  withMetadata,
} from '../../testing/kubernetes/cluster-objects.ts'
import { clusterOf } from '../source/index.ts'
import { addressRows, statusOf } from './index.ts'

const NODES = ['n1', 'n2']
const ROUTERS = { four: '192.0.2.1', six: '2001:db8::1', both: '192.0.2.2' }
const NO_IPV6 = JSON.stringify([{ peer: 'both', family: 'ipv6', reason: 'not agreed on' }])

interface Scene {
  readonly peers: readonly (keyof typeof ROUTERS)[]
  /** Sessions, as `NODE PEER`. */
  readonly down?: readonly string[]
  /** The annotation, by node. */
  readonly notSent?: Readonly<Record<string, string>>
  readonly more?: readonly KubeObject[]
}

/** Two nodes have the routes of a dual-stack Service. */
function statusIn({ peers, down = [], notSent = {}, more = [] }: Scene) {
  const ingress = [{ ip: '203.0.113.1' }, { ip: '2001:db8:5::1' }]
  const statusOn = (name: string) => ({
    ...withMetadata(announcement('ServiceBGPStatus', 'web', name), {
      annotations: { [NOT_SENT_ANNOTATION]: notSent[name] ?? '[]' },
    }),
    status: { node: name, serviceNamespace: 'default', serviceName: 'web', peers },
  })
  const objects = [
    { ...service('web'), status: { loadBalancer: { ingress } } },
    ...NODES.flatMap(name => [node(name), speakerPod(name), statusOn(name)]),
    ...peers.map(name =>
      peer(name, { myASN: 1, peerASN: 2, peerAddress: ROUTERS[name], dualStackAddressFamily: name === 'both' }),
    ),
    ...more,
  ]
  const sessions = NODES.map(node => ({
    node,
    at: 0,
    neighbors: peers.map(name => ({
      ...aSession({}, down.includes(`${node} ${name}`) ? 'idle' : 'established'),
      name,
      address: ROUTERS[name],
    })),
  }))
  return statusOf({ cluster: clusterOf(objects, 'metallb-system'), sessions }, { hash: sha256 })
}

const REFUSED: Scene = { peers: ['both'], notSent: { n1: NO_IPV6, n2: NO_IPV6 } }
const CASES: [name: string, scene: Scene, ipv4: string, ipv6: string, failure?: string][] = [
  ['each family has its router', { peers: ['four', 'six'] }, 'n1,n2', 'n1,n2'],
  ['the only session of a node is down', { peers: ['both'], down: ['n1 both'] }, 'n2', 'n2'],
  ['all sessions are down', { peers: ['both'], down: ['n1 both', 'n2 both'] }, '', '', 'notAnnounced'],
  ['those of IPv6 are down', { peers: ['four', 'six'], down: ['n1 six', 'n2 six'] }, 'n1,n2', '', 'notAnnounced'],
  ['no peer is configured for IPv6', { peers: ['four'] }, 'n1,n2', '', 'familyWithoutPeer'],
  ['the router lacks IPv6', REFUSED, 'n1,n2', '', 'routeNotSent'],
  ['it lacks IPv6 for one node', { ...REFUSED, notSent: { n1: NO_IPV6 } }, 'n1,n2', 'n2'],
  ['another router has IPv6', { ...REFUSED, peers: ['both', 'six'] }, 'n1,n2', 'n1,n2'],
  ['a link has the address', { ...REFUSED, more: [announcement('ServiceL2Status', 'web', 'n1')] }, 'n1,n2', ''],
  ['the annotation is damaged', { ...REFUSED, notSent: { n1: '{', n2: '[null, 7]' } }, 'n1,n2', 'n1,n2'],
]
for (const [name, scene, ipv4, ipv6, failure] of CASES)
  test(`the nodes that announce each address by BGP, if ${name}`, () => {
    const { services, problems, nodes } = statusIn(scene)
    assert.deepEqual(
      addressRows(services).map(({ bgp, problem }) => [bgp.join(), problem !== undefined]),
      [ipv4, ipv6].map(senders => [senders, senders === '' && failure !== undefined]),
    )
    assert.equal(problems.find(one => one.status === 'fail' && one.services.includes('default/web'))?.code, failure)
    assert.equal(nodes[0]!.addresses.bgp, [ipv4, ipv6].filter(senders => senders.includes('n1')).length)
  })

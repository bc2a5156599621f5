import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import { HOST_ADDRESSES_ANNOTATION } from '../../api/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { aboutService, aCluster, aView, BY_BGP, type Fault, IP } from '../../testing/inspect/diagnosis.ts'
import { announcement, node, object, peer, service, withMetadata } from '../../testing/kubernetes/cluster-objects.ts'
import { statusOf } from './index.ts'

function problemsOf(fault: Fault) {
  const answers = { views: fault.views ?? [], silent: [] }
  const { problems } = statusOf({ cluster: aCluster(fault), answers }, { hash: sha256 })
  return problems.filter(({ code }) => code !== 'sessionNotReported')
}

/** What the speaker on n2 reports about its interface. */
function inSubnet(subnet: string, address: string): KubeObject {
  return object('metallb.io/v1beta1', 'ConfigurationState', {
    name: 'speaker-n2',
    labels: { 'metallb.io/component-type': 'speaker', 'metallb.io/node-name': 'n2' },
    annotations: { [HOST_ADDRESSES_ANNOTATION]: JSON.stringify({ addresses: [address], subnets: [subnet] }) },
  })
}

const OWNED = { owner: announcement('ServiceL2Status', 'web', 'n1') }
const sent = { status: { node: 'n2', serviceName: 'web', serviceNamespace: 'default', peers: ['tor'] } }
const ROUTED = {
  ...BY_BGP,
  peer: peer('tor', { myASN: 1, peerASN: 2, peerAddress: '10.1.0.1' }),
  route: object('metallb.io/v1beta1', 'ServiceBGPStatus', { name: 'web-n2' }, sent),
}
const ON_LAN = { ...ROUTED, state: inSubnet('192.0.2.0/24', '192.0.2.2') }
const LAYER2 = object('metallb.io/v1beta1', 'L2Advertisement', { name: 'lan' })
const AGGREGATE = object('metallb.io/v1beta1', 'BGPAdvertisement', { name: 'all' }, { spec: { aggregationLength: 24 } })
const LOCAL = service('web', IP, { externalTrafficPolicy: 'Local' })
const WITH_POD_RANGE = { ...node('n3'), spec: { podCIDRs: ['192.0.2.0/25'] } }
const annotated = (annotations: Record<string, string>) => ({
  objects: { ...OWNED, service: withMetadata(service('web', IP), { annotations }) },
})
const withSecondSpeaker = (speaker: NonNullable<Parameters<typeof aView>[1]>['speaker']) => ({
  objects: OWNED,
  views: [aView('n1', { layer2: true }), aView('n2', { speaker })],
})

const WARNINGS: [what: string, Fault, code: string][] = [
  ["only BGP announces an address of the nodes' subnet", { objects: ON_LAN }, 'onlyRouted'],
  ['an annotation is mistyped', annotated({ 'metallb.io/adress-pool': 'blue' }), 'annotationIgnored'],
  ['an annotation is for kube-vip', annotated({ 'kube-vip.io/loadbalancerIPs': '192.0.2.7' }), 'annotationIgnored'],
  [
    'externalIPs has an address of a pool',
    { objects: { ...OWNED, service: service('web', IP, { externalIPs: ['192.0.2.7'] }) } },
    'externalIPNotAnnounced',
  ],
  [
    'another Service has the address in externalIPs',
    { objects: { ...OWNED, other: service('other', undefined, { type: 'ClusterIP', externalIPs: [IP] }) } },
    'addressUsedByCluster',
  ],
  ['the address is in the Pod range of a node', { objects: { ...OWNED, n3: WITH_POD_RANGE } }, 'addressUsedByCluster'],
  [
    'routers get only an aggregate for policy Local',
    { objects: { ...ROUTED, advertisement: AGGREGATE, service: LOCAL } },
    'aggregateWithLocalPolicy',
  ],
  ['speakers differ in a flag', withSecondSpeaker({ options: { ignoreExcludeLb: true, lbClass: '' } }), 'flagsDiffer'],
  ['a speaker does not see another', withSecondSpeaker({ members: ['n2'] }), 'membersUnseen'],
]
for (const [what, fault, code] of WARNINGS)
  test(`status warns, as diagnose does without a test, if ${what}`, () => {
    assert.ok(aboutService(fault).checks.some(({ problem }) => problem === code))
    assert.deepEqual(
      problemsOf(fault).map(problem => `${problem.status} ${problem.code}`),
      [`warn ${code}`],
    )
  })

const HEALTHY: [what: string, Fault][] = [
  [
    'BGP announces an address of another subnet',
    { objects: { ...ROUTED, state: inSubnet('10.1.0.0/24', '10.1.0.2') } },
  ],
  ['layer 2 announces the address too', { objects: { ...ON_LAN, ...OWNED, layer2: LAYER2 } }],
  ['layer 2 is about to announce it too', { objects: { ...ON_LAN, layer2: LAYER2 } }],
  ['a node has the address itself', { objects: { ...ROUTED, state: inSubnet('192.0.2.0/24', IP) } }],
  ['an aggregate has policy Cluster', { objects: { ...ROUTED, advertisement: AGGREGATE } }],
  ['policy Local has host routes', { objects: { ...ROUTED, service: LOCAL } }],
  ['annotations are right, or for others', annotated({ 'metallb.io/address-pool': 'blue', 'example.com/team': 'a' })],
  ['the speakers agree', withSecondSpeaker({})],
]
for (const [what, fault] of HEALTHY)
  test(`status has none of these warnings if ${what}`, () => {
    // The address of a node has a warning of its own.
    const problems = problemsOf(fault).filter(({ summary }) => !summary.includes('also on an interface'))
    assert.deepEqual(problems, [])
  })

test('a speaker that misses another is not blamed for it', () => {
  assert.deepEqual(problemsOf(withSecondSpeaker({ members: ['n2'] }))[0]!.nodes, [])
})

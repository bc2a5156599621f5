import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import {
  advertisement,
  node,
  object,
  peer,
  pool,
  service,
  slice,
  speakerPod,
  withMetadata,
} from '../../testing/kubernetes/cluster-objects.ts'
import { type Cluster, clusterOf } from '../source/index.ts'
import { byNode, previewChange, withChange } from './index.ts'

const namespace = 'metallb-system'
const BLUE = pool('blue', ['192.0.2.10/31', '2001:db8::/127'])
const WEB = service('web', '192.0.2.10')
const TODAY = [BLUE, advertisement, node('n1'), speakerPod('n1'), WEB, slice('web', 'n1')]
const deleted = (one: KubeObject) => ({ ...one, $patch: 'delete' })
const routed = (spec: object) => object('metallb.io/v1beta1', 'BGPAdvertisement', { name: 'routed' }, { spec })

function preview(change: KubeObject[], today = TODAY, edit = (cluster: Cluster) => cluster) {
  return previewChange(edit(clusterOf(today, namespace)), change, namespace, { hash: sha256 })
}

function planned(...args: Parameters<typeof preview>) {
  const found = preview(...args)
  assert.ok(found.kind === 'preview')
  return found
}

/** Two Services on one address, after a change to both. */
function sharers(key: string, spec: object = {}, udpNamespace = 'default'): KubeObject[] {
  const annotations = { 'metallb.io/allow-shared-ip': key, 'metallb.io/ip-allocated-from-pool': 'blue' }
  const udp = service('udp', '192.0.2.10', { ports: [{ port: 80, protocol: 'UDP' }], ...spec })
  return [
    withMetadata(service('tcp', '192.0.2.10', spec), { annotations, namespace: 'default' }),
    withMetadata(udp, { annotations, namespace: udpNamespace }),
  ]
}
const LOCAL = { externalTrafficPolicy: 'Local', selector: { app: 'game' } }
const RENUMBERED = { 'controller.metallb.io/former-ips': 'default/web=192.0.2.11' }
const TCP_MOVES = 'tcp addresses moves: 192.0.2.10 -> 192.0.2.11'
const UDP_MOVES = 'udp addresses moves: 192.0.2.10 -> 192.0.2.11'

const CHANGES: [name: string, today: KubeObject[], change: KubeObject[], ...lines: string[]][] = [
  [
    'the same Service again',
    TODAY,
    [service('web', undefined, { clusterIPs: undefined, ipFamilyPolicy: 'SingleStack' })],
  ],
  ['a new key on all sharers', [BLUE, ...sharers('old')], sharers('new')],
  ['a new key on one sharer', [BLUE, ...sharers('old')], sharers('new').slice(0, 1), UDP_MOVES],
  [
    'a new key on one sharer, and a new Service that takes the free address meanwhile',
    [BLUE, ...sharers('old')],
    [...sharers('new').slice(0, 1), service('web')],
    'udp addresses loses: 192.0.2.10 ->',
    'web addresses gains: -> 192.0.2.11',
  ],
  ['policy Local on all sharers', [BLUE, ...sharers('k')], sharers('k', LOCAL)],
  ['policy Local on sharers in two namespaces', [BLUE, ...sharers('k', {}, 'x')], sharers('k', LOCAL, 'x'), TCP_MOVES],
  ['policy Local on the first sharer', [BLUE, ...sharers('k')], sharers('k', LOCAL).slice(0, 1), TCP_MOVES],
  ['policy Local on the second sharer', [BLUE, ...sharers('k')], sharers('k', LOCAL).slice(1), UDP_MOVES],
  ['a deleted advertisement', TODAY, [deleted(advertisement)], 'web layer2 loses: 192.0.2.10@n1 ->'],
  ['a peer', TODAY, [peer('tor'), routed({})], 'web bgp gains: -> 192.0.2.10/32@n1'],
  ['an advertisement without a peer', TODAY, [routed({})]],
  [
    'another range',
    TODAY,
    [pool('blue', ['198.51.100.0/31'])],
    'web addresses moves: 192.0.2.10 -> 198.51.100.0',
    'web layer2 moves: 192.0.2.10@n1 -> 198.51.100.0@n1',
  ],
  [
    'the former range again',
    [pool('blue', ['198.51.100.0/31']), withMetadata(service('web', '198.51.100.0'), { annotations: RENUMBERED })],
    [BLUE],
    'web addresses moves: 198.51.100.0 -> 192.0.2.11',
  ],
  [
    'a second family',
    TODAY,
    [deleted(advertisement), service('web', undefined, { clusterIPs: undefined, ipFamilyPolicy: 'RequireDualStack' })],
    'web addresses moves: 192.0.2.10 -> 192.0.2.10 2001:db8::',
    'web layer2 loses: 192.0.2.10@n1 ->',
  ],
  [
    'another type, and a new Service',
    [BLUE, WEB],
    [service('web', undefined, { type: 'ClusterIP' }), service('api')],
    'api addresses gains: -> 192.0.2.10',
    'web addresses loses: 192.0.2.10 ->',
  ],
  [
    'no change: the statuses count',
    [BLUE, withMetadata(service('web', '203.0.113.1'), { namespace: 'shop' }), service('api', '192.0.2.11'), WEB],
    [],
    'web addresses loses: 203.0.113.1 ->',
  ],
]
for (const [name, today, change, ...lines] of CHANGES)
  test(`the preview of ${name}`, () => {
    const found = planned(change, today).changes.map(({ name, what, kind, before, after }) =>
      [name, what, `${kind}:`, ...before, '->', ...after].join(' '),
    )
    assert.deepEqual(found, lines)
  })

test('a preview says whether the configuration was invalid before the change', () => {
  const overlapping = pool('green', ['192.0.2.0/24'])
  const found = [preview([overlapping]), preview([deleted(overlapping)], [...TODAY, overlapping])]
  assert.deepEqual(
    found.map(one => one.kind === 'invalid configuration' && one.before),
    [false, true],
  )
})

test('a kind that could not be read stays unknown, unless the change has objects of it', () => {
  const denied = ({ snapshot: { bfdProfiles, ...snapshot }, ...cluster }: Cluster) => ({
    ...cluster,
    snapshot,
    unread: ['bfdprofiles', 'secrets'],
  })
  const withBfd = peer('tor', { myASN: 1, peerASN: 2, peerAddress: '198.51.100.1', bfdProfile: 'fast' })
  const slow = object('metallb.io/v1beta1', 'BFDProfile', { name: 'slow' })
  assert.equal(
    planned([withBfd], TODAY, denied).assumptions[0],
    'what the user may not list does not matter: bfdprofiles, secrets',
  )
  assert.equal(preview([withBfd, slow], TODAY, denied).kind, 'invalid configuration')
  assert.equal(preview([withBfd]).kind, 'invalid configuration')
})

test('a route goes to the peers that its advertisement names, sorted, from the nodes in order of name', () => {
  const peers = ['c', 'b', 'a'].map((name, index) =>
    peer(name, { myASN: 1, peerASN: 2, peerAddress: `198.51.100.${index + 1}` }),
  )
  const { plan } = planned(
    [],
    [BLUE, node('n2'), node('n1'), WEB, slice('web', 'n1'), ...peers, routed({ peers: ['c', 'a'] })],
  )
  assert.deepEqual(
    byNode(plan.services[0]!.announcements).map(one => `${one.nodes} ${'peers' in one && one.peers}`),
    ['n1 a,c', 'n2 a,c'],
  )
})

test('a plan lists Services by name, and of other types only those that lose an address', () => {
  const inner = (name: string, ip?: string) => service(name, ip, { type: 'ClusterIP' })
  const { plan } = planned([], [BLUE, inner('c', '192.0.2.10'), service('a'), inner('d'), service('b')])
  assert.deepEqual(
    plan.services.map(({ name, pool }) => `${name} ${pool}`),
    ['a blue', 'b blue', 'c null'],
  )
})

test('an object of another API group with the same kind and name is another object', () => {
  const calico = { ...peer('tor'), apiVersion: 'projectcalico.org/v3' }
  const old = { ...peer('tor'), apiVersion: 'metallb.io/v1beta1' }
  assert.deepEqual(withChange([calico, peer('tor')], [old]), [calico, old])
})

test('a Service keeps the address that it gets today, even if the change adds one that it would prefer', () => {
  const { changes, plan } = planned([pool('aqua', ['10.0.0.0/24'])], [BLUE, service('pending')])
  assert.deepEqual([changes, plan.services[0]!.addresses], [[], ['192.0.2.10']])
})

test('a Service keeps its family if the change does not name it', () => {
  const today = [BLUE, service('web', '2001:db8::1', { clusterIPs: ['fd00::1'], ipFamilyPolicy: 'SingleStack' })]
  const { changes, assumptions } = planned([service('web', undefined, { clusterIPs: undefined })], today)
  assert.deepEqual([changes, assumptions], [[], []])
})

test('a plan without selected interfaces assumes nothing about them, and gives no reason against announcing', () => {
  const { assumptions, plan } = planned([], [...TODAY, node('n2'), speakerPod('n2')])
  assert.doesNotMatch(assumptions.join(), /interfaces/)
  assert.ok(!plan.services[0]!.reasons.some(({ code }) => code === 'notOwner'))
})

test('a Service of another class gets no route', () => {
  const other = service('web', '192.0.2.10', { loadBalancerClass: 'other' })
  const { plan } = planned([], [BLUE, node('n1'), other, slice('web', 'n1'), peer('tor'), routed({})])
  assert.deepEqual(plan.services[0]!.announcements, [])
})

for (const owner of ['n1', 'n2'])
  test(`applying a Service with other annotations leaves it with its recorded owner ${owner}`, () => {
    const recorded = withMetadata(WEB, { annotations: { 'controller.metallb.io/layer2-owner': owner } })
    const today = withChange(TODAY, [node('n2'), speakerPod('n2'), recorded])
    assert.deepEqual(planned([withMetadata(WEB, { annotations: { team: 'shop' } })], today).changes, [])
  })

for (const externalTrafficPolicy of ['Cluster', 'Local'])
  test(`endpoints that are left out are assumed, with policy ${externalTrafficPolicy}`, () => {
    const web = service('web', '192.0.2.10', { selector: { app: 'web' }, externalTrafficPolicy })
    const files = [BLUE, advertisement, peer('tor'), routed({}), node('n1'), web]
    const changesOf = (change: KubeObject[], today = files) =>
      planned(change, today).changes.map(({ what, kind }) => `${kind} ${what}`)
    assert.deepEqual(changesOf([deleted(advertisement)]), ['loses layer2'])
    assert.deepEqual(changesOf([deleted(node('n1')), node('n2')]), ['moves layer2', 'moves bgp'])
    assert.match(planned([], files).assumptions.join(), /no EndpointSlice is known for default.web: a ready endpoint/)

    const given = slice('web', 'n1')
    const empty = { ...given, endpoints: [] }
    assert.deepEqual(changesOf([deleted(given)], [...files, given]), ['loses layer2', 'loses bgp'])
    assert.deepEqual(changesOf([deleted(advertisement)], [...files, empty]), [])
  })

test('a plan without Nodes says that it shows no announcements', () => {
  assert.match(planned([advertisement], [BLUE, WEB]).assumptions.join(), /no Node is known/)
})

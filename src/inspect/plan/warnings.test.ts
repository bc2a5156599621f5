/** Inputs that plan and explain accept, but that do not do what their authors meant. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 as hash } from '../../adapters/system/hash.ts'
import { ipAddressPools } from '../../api/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { KubeError } from '../../ports/index.ts'
import {
  advertisement,
  node,
  object,
  pool,
  service,
  slice,
  withMetadata,
} from '../../testing/kubernetes/cluster-objects.ts'
import { FakeKube } from '../../testing/kubernetes/fake-kube.ts'
import { explainService, hasRouter } from '../explain/index.ts'
import { clusterOf, listCluster, misplacedReasons } from '../source/index.ts'
import { previewChange } from './index.ts'

const NAMESPACE = 'metallb-system'
const lan = pool('lan', ['192.0.2.0/24', '2001:db8::/120'])
const peer = object(
  'metallb.io/v1beta2',
  'BGPPeer',
  { name: 'router' },
  { spec: { myASN: 1, peerASN: 2, peerAddress: '198.51.100.1' } },
)
const bgp = (spec: object) => object('metallb.io/v1beta1', 'BGPAdvertisement', { name: 'all' }, { spec })
const inside = (namespace: string, one: KubeObject) => ({ ...one, metadata: { ...one.metadata, namespace } })

function plan(objects: KubeObject[], change: KubeObject[] = []) {
  const preview = previewChange(clusterOf(objects, NAMESPACE), change, NAMESPACE, { hash })
  assert.ok(preview.kind === 'preview')
  return preview.plan
}

function explain(objects: KubeObject[]) {
  const explained = explainService(clusterOf(objects, NAMESPACE), 'default/web', { hash })
  assert.ok(explained.kind === 'explained')
  return explained
}

test('the warning about an aggregate is given once, however many nodes announce it', () => {
  const local = service('web', undefined, { externalTrafficPolicy: 'Local' })
  const second = { ...slice('web', 'n2'), endpoints: [{ addresses: ['10.0.0.2'], nodeName: 'n2' }] }
  const nodes = [node('n1'), node('n2'), slice('web', 'n1'), second]
  const [web] = plan([lan, peer, bgp({ aggregationLength: 24 }), local, ...nodes]).services
  assert.deepEqual(
    web!.announcements.flatMap(one => one.nodes),
    ['n1', 'n2'],
  )
  assert.deepEqual(
    web!.reasons.map(({ code }) => code),
    ['poolChosen', 'aggregateWithLocalPolicy'],
  )
})

test('an IPv6 address is not announced to an IPv4 peer', () => {
  const endpoints = { ...slice('web', 'n1'), endpoints: [{ addresses: ['fd00::1'], nodeName: 'n1' }] }
  const objects = [
    lan,
    peer,
    bgp({}),
    service('web', '2001:db8::1', { clusterIPs: ['fd01::1'] }),
    node('n1'),
    endpoints,
  ]
  const [web] = plan(objects).services
  assert.deepEqual([web!.announcements, web!.reasons[1]?.code], [[], 'noPeerForFamily'])
  assert.equal(hasRouter(explain(objects).bgp.nodes[0]!, []), false)
})

test('an external IP is skipped by a new Service, and explained to one that has it', () => {
  const dns = service('dns', undefined, { type: 'ClusterIP', externalIPs: ['192.0.2.0'] })
  assert.deepEqual(plan([lan, dns, service('web')]).services[0]!.addresses, ['192.0.2.1'])
  assert.equal(explain([lan, dns, service('web')]).allocation.warnings, undefined)
  for (const web of [service('web', '192.0.2.0'), service('web', undefined, { loadBalancerIP: '192.0.2.0' })])
    assert.deepEqual(
      explain([lan, dns, web]).allocation.warnings?.map(({ code }) => code),
      ['externalIPConflict'],
    )
})

test('objects of other namespaces are named, those of other programs are not', () => {
  const secret = object('v1', 'Secret', { name: 'key', namespace: 'shop' })
  const status = object('metallb.io/v1beta1', 'ServiceL2Status', { name: 'l2', namespace: 'shop' })
  const objects = [
    inside('net', lan),
    inside('net', advertisement),
    inside('bgp', peer),
    secret,
    status,
    service('web'),
  ]
  const reasons = explain(objects).allocation.warnings!
  assert.deepEqual(reasons[0], {
    code: 'otherNamespace',
    message:
      'left out 2 objects of namespace net (IPAddressPool lan, L2Advertisement all), because MetalLB reads only its ' +
      'own namespace metallb-system: create objects in metallb-system, ' +
      'or give --metallb-namespace net if you mean a MetalLB that runs there',
    statement:
      'left out 2 objects of namespace net (IPAddressPool lan, L2Advertisement all), because MetalLB reads only its ' +
      'own namespace metallb-system',
    fix: 'create objects in metallb-system, or give --metallb-namespace net if you mean a MetalLB that runs there',
    object: { kind: 'IPAddressPool', namespace: 'net', name: 'lan' },
    field: 'metadata.namespace',
  })
  assert.deepEqual(
    plan(objects).warnings.map(({ severity, name, path, message }) => [severity, name, path, message]),
    reasons.map(({ object, message }) => ['warning', object!.name, 'metadata.namespace', message]),
  )
  assert.equal(reasons.length, 2)
})

test('a plan with a change names such objects of both the cluster and the change', () => {
  const { warnings } = plan([lan, inside('net', advertisement)], [inside('bgp', peer)])
  assert.deepEqual(
    warnings.map(({ namespace }) => namespace),
    ['net', 'bgp'],
  )
})

test('a running cluster without pools is searched for pools in other namespaces', async () => {
  const kube = new FakeKube()
  const found = async () => misplacedReasons(await listCluster(kube, { namespace: NAMESPACE })).length
  kube.put(ipAddressPools, inside('net', lan) as never)
  assert.equal(await found(), 1)
  kube.put(ipAddressPools, inside(NAMESPACE, lan) as never)
  assert.equal(await found(), 0)
})

test('a user who may list pools only in the namespace of MetalLB gets no error', async () => {
  const list = async ({ kind }: { kind: string }, { namespace = '' } = {}) => {
    if (kind === 'IPAddressPool' && namespace === '') throw new KubeError('FORBIDDEN', 'no')
    return []
  }
  assert.equal((await listCluster({ list }, { namespace: NAMESPACE })).misplaced, undefined)
})

test('a Service that BGP does not announce gets the reasons of BGP, not those of layer 2', () => {
  const elsewhere = bgp({ serviceSelectors: [{ matchLabels: { a: 'b' } }] })
  const [web] = plan([lan, peer, elsewhere, service('web'), node('n1'), slice('web', 'n1')]).services
  assert.deepEqual(
    web!.reasons.slice(1).map(({ message }) => message),
    ['no advertisement matching service: all select other services'],
  )
})

test('a configuration that is not valid names the objects of other namespaces, which may be the cause', () => {
  const withBfd = { ...peer, spec: { myASN: 1, peerASN: 2, peerAddress: '198.51.100.1', bfdProfile: 'fast' } }
  const profile = inside('default', object('metallb.io/v1beta1', 'BFDProfile', { name: 'fast' }, {}))
  const preview = previewChange(clusterOf([withBfd, profile], NAMESPACE), [], NAMESPACE, { hash })
  assert.ok(preview.kind === 'invalid configuration')
  assert.match(preview.problems.at(-1)!.message, /left out 1 object of namespace default \(BFDProfile fast\)/)
})

test('plan and explain say that an external IP is not announced, unless the Service has or requests it', () => {
  const externalIPs = ['192.0.2.15']
  const objects = [lan, service('web', undefined, { externalIPs })]
  for (const reasons of [plan(objects).services[0]!.reasons, explain(objects).allocation.warnings])
    assert.match(reasons?.[0]?.message ?? '', /does not announce external IPs.* metallb.io\/loadBalancerIPs$/)
  const requesting = service('web', undefined, { externalIPs, loadBalancerIP: '192.0.2.15' })
  for (const web of [service('web', '192.0.2.15', { externalIPs }), requesting])
    assert.equal(explain([lan, web]).allocation.warnings, undefined)
})

test('a stored pool with a list of interfaces stays in force, with a warning', () => {
  const listing = withMetadata(lan, { annotations: { 'metallb.io/dhcp-interface': 'eth0,enp1s0' } })
  assert.match(plan([listing]).warnings[0]?.message ?? '', /"eth0,enp1s0" is not the name of an interface/)
})

test('plan and explain say that a preferred node does not exist, if any Node is known', () => {
  const web = withMetadata(service('web', '192.0.2.1'), { annotations: { 'metallb.io/preferred-node': 'n-2' } })
  const warningsWith = (...nodes: string[]) => {
    const objects = [lan, advertisement, web, slice('web', 'n1'), ...nodes.map(node)]
    return [plan(objects).services[0]!.reasons, explain(objects).layer2Warnings ?? []].map(reasons =>
      reasons.filter(({ code }) => code === 'preferredNodeMissing').map(({ message }) => message),
    )
  }
  const message = 'there is no node "n-2", so the annotation has no effect: did you mean n2?'
  assert.deepEqual(warningsWith('n1', 'n2'), [[message], [message]])
  assert.deepEqual(warningsWith('n1', 'n-2'), [[], []])
  assert.deepEqual(warningsWith(), [[], []])
})

test('plan says that the addresses of one family share a node, and keeps them there', () => {
  const web = withMetadata(service('web'), { annotations: { 'metallb.io/addresses-per-family': '3' } })
  const [planned] = plan([lan, advertisement, web, slice('web', 'n1'), ...['n1', 'n2', 'n3'].map(node)]).services
  assert.equal(new Set(planned!.announcements.flatMap(({ nodes }) => nodes)).size, 1)
  assert.ok(planned!.reasons.some(({ code }) => code === 'addressesShareNode'))
})

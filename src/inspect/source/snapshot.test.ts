import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'
import { type KubeApi, KubeError, type KubeErrorCode, type ListOptions } from '../../ports/index.ts'
import {
  advertisement,
  node,
  object,
  pool,
  service,
  slice,
  speakerPod,
} from '../../testing/kubernetes/cluster-objects.ts'
import { gatherObjects, recordedIn } from '../bundle/index.ts'
import { clusterIn, listCluster, savedCluster } from './cluster.ts'
import { readLive } from './configuration.ts'
import { unreadTexts } from './index.ts'
import { kindsFor } from './kinds.ts'
import { ESSENTIAL, listSnapshot, locate, snapshotOf, watchSnapshot } from './snapshot.ts'

const namespace = 'lb'
const within = (namespace: string, one: KubeObject) => ({ ...one, metadata: { ...one.metadata, namespace } })

const OBJECTS = [
  pool('blue', ['192.0.2.0/24']),
  within('elsewhere', pool('green', ['198.51.100.0/24'])),
  advertisement,
  node('n1'),
  service('web'),
  within('shop', service('cart')),
  slice('web', 'n1'),
  within(namespace, speakerPod('n1')),
  within(namespace, object('v1', 'Secret', { name: 'password' })),
  object('networking.k8s.io/v1', 'ServiceCIDR', { name: 'all' }),
].map(one => locate(one, namespace))

/** `failures` has keys such as `nodes` for the whole cluster, or `pods in lb`. */
function kubeWith(failures: Readonly<Record<string, KubeErrorCode>> = {}) {
  const list = async ({ kind, plural }: ResourceType, { namespace }: ListOptions = {}) => {
    const what = namespace === undefined ? plural : `${plural} in ${namespace}`
    if (failures[what]) throw new KubeError(failures[what], `no ${what}`)
    return OBJECTS.filter(one => one.kind === kind && (namespace === undefined || one.metadata.namespace === namespace))
  }
  return { list } as Pick<KubeApi, 'list'>
}

function watchesOf(kube: Pick<KubeApi, 'list'>, errors = new Map<string, string>()) {
  return {
    async open(type: ResourceType, options: ListOptions) {
      const objects = await kube.list(type, options)
      return { list: () => objects }
    },
    errorOf: ({ plural }: ResourceType) => errors.get(plural),
  }
}

async function throughBundle(kube: Pick<KubeApi, 'list'>, own?: string) {
  const { objects, cluster } = await gatherObjects(kube, { namespace, own })
  const facts = { namespace, unread: unreadTexts(cluster), missing: cluster.missing }
  return recordedIn([...objects.values()].flat(), facts, 'default/web').cluster
}

const names = (objects: readonly KubeObject[] | undefined) => objects?.map(({ metadata }) => metadata.name)

test('a list, a watch, files and a bundle give the same cluster', async () => {
  const listed = await listCluster(kubeWith(), { namespace })
  assert.deepEqual(
    [listed.snapshot.pools, listed.snapshot.secrets, listed.services, listed.serviceCidrs, listed.pods].map(names),
    [['blue'], undefined, ['web', 'cart'], ['all'], ['speaker-n1']],
  )
  const watched = await watchSnapshot(watchesOf(kubeWith()), 'explain', { namespace })
  assert.deepEqual(clusterIn(watched()), listed)
  assert.deepEqual(savedCluster(snapshotOf(OBJECTS, 'explain', namespace)), listed)
  assert.deepEqual(await throughBundle(kubeWith()), listed)
})

test('what is denied or missing is not known, whichever way it is read', async () => {
  const kube = kubeWith({ 'ipaddresspools in lb': 'FORBIDDEN', services: 'FORBIDDEN', servicecidrs: 'NOT_FOUND' })
  const scope = { namespace, own: 'shop' }
  const watched = await watchSnapshot(watchesOf(kube), 'status', scope)
  for (const cluster of [await listCluster(kube, scope), clusterIn(watched()), await throughBundle(kube, 'shop')]) {
    assert.deepEqual([cluster.snapshot.pools, cluster.serviceCidrs, cluster.services].map(names), [
      undefined,
      undefined,
      ['cart'],
    ])
    assert.deepEqual([cluster.unread, cluster.partlyRead], [['ipaddresspools'], ['services']])
    assert.deepEqual(unreadTexts(cluster), ['ipaddresspools', 'services of other namespaces'])
    assert.deepEqual(cluster.missing, ['servicecidrs'])
  }
})

test('each kind says whether it was read', async () => {
  const kube = kubeWith({ nodes: 'FORBIDDEN', servicecidrs: 'NOT_FOUND', 'pods in lb': 'SERVER' })
  const snapshot = await listSnapshot(kube, 'explain', { namespace })
  assert.deepEqual(
    snapshot.filter(({ state }) => state !== 'read').map(({ name, state }) => [name, state]),
    [
      ['nodes', 'denied'],
      ['serviceCidrs', 'missing'],
      ['pods', 'unreachable'],
    ],
  )
})

test('nothing is concluded without a kind that is unreachable, or needed', async () => {
  await assert.rejects(listCluster(kubeWith({ 'pods in lb': 'SERVER' }), { namespace }), /no pods in lb/)
  const partly = kubeWith({ services: 'FORBIDDEN', 'services in shop': 'NETWORK' })
  await assert.rejects(listCluster(partly, { namespace, own: 'shop' }), /no services in shop/)
  await assert.rejects(listCluster(kubeWith({ nodes: 'FORBIDDEN' }), { namespace }, ESSENTIAL), /no nodes/)
  await assert.rejects(readLive(kubeWith({ nodes: 'FORBIDDEN' }), namespace), /no nodes/)
})

test('a bundle lacks what the API server cannot give, but needs a connection', async () => {
  const { unread } = await gatherObjects(kubeWith({ 'events in lb': 'SERVER', frrnodestates: 'NOT_FOUND' }), {
    namespace,
  })
  assert.deepEqual(unread, ['events in lb'])
  await assert.rejects(gatherObjects(kubeWith({ nodes: 'NETWORK' }), { namespace }), /no nodes/)
})

test('a kind whose watch fails keeps its objects, and says why', async () => {
  const errors = new Map<string, string>()
  const watched = await watchSnapshot(watchesOf(kubeWith(), errors), 'status', { namespace })
  errors.set('nodes', 'connection refused')
  const { unreachable, snapshot } = clusterIn(watched())
  assert.deepEqual([unreachable, names(snapshot.nodes)], ['connection refused', ['n1']])
  errors.clear()
  assert.equal(clusterIn(watched()).unreachable, undefined)
})

test('no kind is read twice from one namespace', () => {
  const placesOf = (plural: string, namespace: string, own?: string) =>
    kindsFor('bundle', { namespace, own }).flatMap(kind => (kind.type.plural === plural ? kind.namespace : []))
  assert.deepEqual(placesOf('events', 'lb', 'shop'), ['lb', 'shop'])
  assert.deepEqual([placesOf('events', 'lb'), placesOf('events', 'lb', 'lb')], [['lb'], ['lb']])
  assert.deepEqual(placesOf('daemonsets', 'lb'), ['lb', 'kube-system'])
  assert.deepEqual(placesOf('daemonsets', 'kube-system'), ['kube-system'])
})

test('validate gets the Secrets too, and learns which of its kinds were not read', async () => {
  const denied = { 'bgppeers in lb': 'FORBIDDEN', 'bfdprofiles in lb': 'NOT_FOUND', services: 'FORBIDDEN' } as const
  const { objects, unread } = await readLive(kubeWith(denied), namespace)
  assert.deepEqual(
    objects.map(({ kind }) => kind),
    ['IPAddressPool', 'L2Advertisement', 'Node', 'ServiceCIDR', 'Secret', 'Pod'],
  )
  assert.deepEqual(unread, ['BFDProfile', 'BGPPeer', 'Service'])
})

for (const what of ['ipaddresspools in lb', 'l2advertisements in lb', 'communities in lb', 'namespaces'])
  test(`nothing is validated without ${what}`, () =>
    assert.rejects(readLive(kubeWith({ [what]: 'FORBIDDEN' }), namespace), { message: `no ${what}` }))

test('files without Pods do not say that none runs', () => {
  assert.equal(savedCluster(snapshotOf([node('n1')], 'explain', namespace)).pods, undefined)
})

test('an error of the program is not taken for one of the API server', async () => {
  const list = () => Promise.reject(new TypeError('a fault'))
  await assert.rejects(listSnapshot({ list }, 'explain', { namespace }), TypeError)
})

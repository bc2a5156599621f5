import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { KubeObject, ObjectRef } from '../../../core/kubernetes/object.ts'
import { KubeError, type ListOptions } from '../../../ports/index.ts'
import { node, object, service, slice, withMetadata } from '../../../testing/kubernetes/cluster-objects.ts'
import { clusterOf } from '../../source/index.ts'
import type { Selection } from '../observed.ts'
import { readLeaderLeaseMs, readSolePods } from './index.ts'

/** A Service with a Pod on each of the nodes. The first Pod has the Service's name. */
function served(name: string, spec: object = {}, nodes = ['n1'], namespace = 'default'): KubeObject[] {
  const endpoints = nodes.map(nodeName => ({ nodeName, targetRef: { name } }))
  const objects = [service(name, undefined, { selector: { app: name }, ...spec }), { ...slice(name, ''), endpoints }]
  return [...objects, object('v1', 'Pod', { name })].map(one => withMetadata(one, { namespace }))
}

async function read(objects: readonly KubeObject[], selection?: Selection) {
  const requests: ListOptions[] = []
  async function list(_: unknown, request: ListOptions) {
    requests.push(request)
    if (request.namespace === 'secret') throw new KubeError('FORBIDDEN', 'no')
    return objects.filter(({ kind }) => kind === 'Pod')
  }
  const pods = await readSolePods({ kube: { list } as never }, clusterOf(objects, 'metallb-system'), selection)
  return { keys: [...pods.keys()], requests }
}

test('the Pods of 2,000 Services are read with 20 requests, whose selectors name each once', async () => {
  const names = Array.from({ length: 2000 }, (_, index) => `web-${index}`)
  const { keys, requests } = await read(names.flatMap(name => served(name)))
  assert.equal(keys.length, names.length)
  assert.equal(requests.length, 20)
  assert.deepEqual(requests.flatMap(({ labelSelector }) => labelSelector!.match(/web-\d+/g)).sort(), names.sort())
})

test('Services with the same keys in their selectors share a request, which names their only namespace', async () => {
  const { keys, requests } = await read([
    ...served('a', { selector: { tier: 'front', app: 'a' } }),
    ...served('b', { selector: { app: 'b', tier: 'front' } }, ['n1'], 'shop'),
    ...served('c', {}, ['n1'], 'secret'),
  ])
  assert.deepEqual(requests, [
    { namespace: undefined, labelSelector: 'app in (a,b),tier in (front)', cached: true },
    { namespace: 'secret', labelSelector: 'app in (c)', cached: true },
  ])
  assert.deepEqual(keys.slice(0, 2), ['default/a', 'shop/b'])
})

test('no Pod is read with a second node, another type or no selector, or for a Service not asked for', async () => {
  const objects = [
    ...served('spread', {}, ['n1', 'n2']),
    ...served('inner', { type: 'ClusterIP' }),
    ...served('manual', { selector: undefined }),
    ...served('other'),
  ]
  assert.deepEqual(await read(objects, { names: ['spread', 'inner', 'manual'] }), { keys: [], requests: [] })
})

const LEASES: [label: string, servers: number, lease: object | undefined, ms: number | undefined][] = [
  ['node.kubernetes.io/microk8s-controlplane', 3, { spec: { leaseDurationSeconds: 60 } }, 60_000],
  ['node-role.kubernetes.io/control-plane', 3, {}, undefined],
  ['node-role.kubernetes.io/control-plane', 3, undefined, undefined],
  ['node-role.kubernetes.io/control-plane', 2, { spec: { leaseDurationSeconds: 60 } }, undefined],
  ['node-role.kubernetes.io/control-plane', 0, { spec: { leaseDurationSeconds: 60 } }, undefined],
]
for (const [label, servers, lease, ms] of LEASES)
  test(`the leader's Lease ${JSON.stringify(lease)} with ${servers} nodes of ${label} gives ${ms}`, async () => {
    const nodes = Array.from({ length: servers }, (_, at) => withMetadata(node(`n${at}`), { labels: { [label]: '' } }))
    async function get(_: unknown, ref: ObjectRef) {
      assert.deepEqual(ref, { namespace: 'kube-system', name: 'kube-controller-manager' })
      if (lease === undefined) throw new KubeError('FORBIDDEN', 'no')
      return lease
    }
    assert.equal(await readLeaderLeaseMs({ kube: { get } as never }, clusterOf(nodes, 'metallb-system')), ms)
  })

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { endpointSlices } from '../../../api/index.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { node, service, slice } from '../../../testing/speaker/announce-setup.ts'
import { EndpointIndex, servicesOf } from './endpoint-index.ts'
import { NodeIndex } from './node-index.ts'
import { ServiceIndex } from './service-index.ts'

test('a Service has the endpoints of all its slices, and loses only those of a slice that leaves it', () => {
  const kube = new FakeKube()
  const index = new EndpointIndex()
  const affected: string[] = []
  kube.informer(endpointSlices).subscribe(change => {
    index.apply(change)
    affected.push(...servicesOf(change))
  })
  const state = () => [affected.splice(0), index.endpointsOf('default/web').map(({ nodeName }) => nodeName)]
  assert.deepEqual(state(), [[], []])
  const first = kube.put(endpointSlices, slice('web', ['a']))
  const metadata = { ...first.metadata, name: 'second' }
  kube.put(endpointSlices, { ...slice('web', ['b']), metadata })
  assert.deepEqual(state(), [
    ['default/web', 'default/web'],
    ['a', 'b'],
  ])
  kube.put(endpointSlices, { metadata: { ...metadata, labels: undefined } })
  assert.deepEqual(state(), [['default/web'], ['a']])
  kube.remove(endpointSlices, metadata)
  assert.deepEqual(state(), [[], ['a']])
})

test('an address keeps its other holders when a Service is deleted or is no load balancer any more', () => {
  const index = new ServiceIndex()
  const ips = ['192.0.2.1']
  const holders = () => index.holdersOf(parseAddress(ips[0]!)!).map(({ key }) => key)
  for (const name of ['a', 'b'])
    assert.deepEqual(index.apply({ kind: 'added', object: service(name, ips) }), [`default/${name}`])
  index.apply({ kind: 'deleted', object: service('a', ips) })
  assert.deepEqual(holders(), ['default/b'])
  index.apply({ kind: 'updated', before: service('b', ips), object: service('b', ips, { type: 'ClusterIP' }) })
  assert.deepEqual(holders(), [])
})

for (const [name, change] of Object.entries({
  'becomes ready': { status: { conditions: [{ type: 'Ready', status: 'True' }] } },
  'is shut down': { spec: { taints: [{ key: 'node.kubernetes.io/out-of-service', effect: 'NoExecute' }] } },
}))
  test(`a node that ${name} can move announcements`, () => {
    const index = new NodeIndex()
    const before = node('a')
    index.apply({ kind: 'added', object: before })
    assert.equal(index.apply({ kind: 'updated', before, object: { ...before, ...change } }), true)
  })

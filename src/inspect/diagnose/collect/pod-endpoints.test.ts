import assert from 'node:assert/strict'
import { test } from 'node:test'
import { endpointSlices, pods } from '../../../api/index.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { podEndpoints } from './pod-endpoints.ts'

test('only the status of a running Pod vouches for an endpoint, not the EndpointSlice', async () => {
  const kube = new FakeKube()
  kube.put(pods, { metadata: { namespace: 'shop', name: 'web' }, status: { phase: 'Running', podIP: '10.1.0.1' } })
  kube.put(pods, { metadata: { namespace: 'shop', name: 'job' }, status: { phase: 'Succeeded', podIP: '10.1.0.2' } })
  const targetRef = { kind: 'Pod', namespace: 'shop', name: 'web' }
  const slice = {
    kind: endpointSlices.kind,
    metadata: { namespace: 'shop', name: 'web-1', labels: { 'kubernetes.io/service-name': 'web' } },
    endpoints: ['10.1.0.1', '10.1.0.2', '203.0.113.9'].map(address => ({ addresses: [address], targetRef })),
  }
  const cluster = { snapshot: {}, services: [], endpointSlices: [slice], l2Statuses: [] }
  assert.deepEqual(await podEndpoints('shop/web', cluster, kube), ['10.1.0.1'])
})

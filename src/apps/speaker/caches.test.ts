import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseEndpoints, parseNode, parseService } from '../../api/index.ts'
import { speakerAddresses } from '../../control/speaker/membership/discovery.ts'
import { RECORDS, recordOf } from '../../core/kubernetes/service-records.ts'
import { keepOf } from './caches.ts'

const metadata = {
  name: 'web',
  namespace: 'shop',
  uid: 'u1',
  resourceVersion: '7',
  creationTimestamp: '2026-01-01T00:00:00Z',
  labels: { app: 'web' },
  annotations: { 'metallb.io/allow-shared-ip': 'a' },
}

test('what the speaker keeps of an object is read like the whole object', () => {
  const service = {
    metadata,
    spec: {
      type: 'LoadBalancer',
      loadBalancerClass: 'metallb',
      clusterIP: '10.0.0.7',
      clusterIPs: ['10.0.0.7', 'fd00::7'],
      ipFamilies: ['IPv6', 'IPv4'],
      ipFamilyPolicy: 'RequireDualStack',
      externalTrafficPolicy: 'Local',
      loadBalancerIP: '192.0.2.1',
      selector: { app: 'web' },
      ports: [{ port: 80, protocol: 'UDP', nodePort: 30000 }],
    },
    status: { loadBalancer: { ingress: [{ ip: '192.0.2.1', ipMode: 'VIP' }] } },
  }
  assert.deepEqual(parseService(keepOf.service(service)), parseService(service))

  const conditions = { ready: false, serving: true, terminating: true }
  const slice = {
    metadata,
    endpoints: [{ addresses: ['10.244.0.1'], conditions, nodeName: 'a' }],
    ports: [{ port: 80 }],
  }
  assert.deepEqual(parseEndpoints(keepOf.endpointSlice(slice)), parseEndpoints(slice))

  const node = {
    metadata,
    spec: { unschedulable: true, taints: [{ key: 'node.kubernetes.io/out-of-service', effect: 'NoExecute' }] },
    status: {
      conditions: [{ type: 'NetworkUnavailable', status: 'True', reason: 'NoRoute' }],
      addresses: [{ type: 'InternalIP', address: '192.0.2.20' }],
      images: [{ names: ['registry/image'] }],
    },
  }
  assert.deepEqual(parseNode(keepOf.node(node)), parseNode(node))

  const pod = { metadata, spec: { nodeName: 'b' }, status: { phase: 'Running', podIPs: [{ ip: '192.0.2.20' }] } }
  const addresses = (kept: typeof pod) => speakerAddresses([kept], 'a', 'ipv4')
  assert.deepEqual(addresses(keepOf.pod(pod) as typeof pod), addresses(pod))
})

const { condition: type, annotation } = RECORDS.layer2Owner
const conditions = [{ type, status: 'True', reason: 'Annotated', message: 'n1', lastTransitionTime: '' }]

for (const [copy, annotations, kept] of [
  ['current', { [annotation]: 'n1' }, undefined],
  ['outdated', { [annotation]: 'n2' }, conditions],
  ['missing', {}, conditions],
] as const)
  test(`a speaker knows the recorded owner if its copy is ${copy}`, () => {
    const cached = keepOf.service({ metadata: { name: 'web', annotations }, status: { conditions } })
    assert.equal(recordOf(parseService(cached), 'layer2Owner'), 'n1')
    assert.deepEqual(cached.status?.conditions, kept)
  })

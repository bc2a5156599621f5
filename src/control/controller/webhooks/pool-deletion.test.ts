import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ServiceResource } from '../../../api/index.ts'
import { POOL_ANNOTATION } from '../../../core/kubernetes/service.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { webhookHandlers } from './index.ts'

const NAMESPACE = 'metallb-system'

const user = (name: string, pool: string, change: Partial<ServiceResource> = {}): ServiceResource => ({
  metadata: { namespace: 'd', name, annotations: { [POOL_ANNOTATION]: pool } },
  status: { loadBalancer: { ingress: [{ ip: '192.0.2.10' }] } },
  ...change,
})
const SERVICES = [
  user('shop', 'lan'),
  user('mail', 'lan'),
  user('elsewhere', 'other'),
  user('pending', 'lan', { status: {} }),
  user('foreign', 'lan', { spec: { loadBalancerClass: 'other' } }),
]

async function warningsOnDeleting(name: string, namespace = NAMESPACE): Promise<string[] | undefined> {
  const handlers = webhookHandlers({
    kube: { list: () => assert.fail('a deletion must not depend on the API server') },
    namespace: NAMESPACE,
    parse: {},
    log: new FakeLog(),
    poolUsers: { services: { list: () => SERVICES }, lbClass: '', returnGrace: '1m', noPoolsGrace: 'unlimited' },
  })
  const { body } = await handlers['/validate-metallb-io-v1beta1-ipaddresspool']!({
    apiVersion: 'admission.k8s.io/v1',
    kind: 'AdmissionReview',
    request: { operation: 'DELETE', oldObject: { metadata: { name, namespace } } },
  })
  const { response } = body as { response: { allowed: boolean; warnings?: string[] } }
  assert.ok(response.allowed)
  return response.warnings
}

test('a pool in use is deleted with a warning that counts its Services', async () => {
  assert.deepEqual(await warningsOnDeleting('lan'), [
    'pool lan is in use by 2 Services: d/mail, d/shop',
    'Services lose its addresses unless a pool has them again within 1m (without pools: unlimited)',
  ])
})

test('an unused pool, and one in another namespace, are deleted without a warning', async () => {
  assert.equal(await warningsOnDeleting('spare'), undefined)
  assert.equal(await warningsOnDeleting('lan', 'other'), undefined)
})

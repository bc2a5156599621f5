import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ipAddressPools, namespaces, type ServiceResource } from '../../../api/index.ts'
import { POOL_ANNOTATION } from '../../../core/kubernetes/service.ts'
import type { KubeApi } from '../../../ports/index.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { ADDRESS_SOURCES } from '../../shared/address-sources.ts'
import { webhookHandlers } from './index.ts'

const NAMESPACE = 'metallb-system'

const user = (name: string, pool: string, change: Partial<ServiceResource> = {}): ServiceResource => ({
  metadata: { namespace: 'd', name, annotations: { [POOL_ANNOTATION]: pool } },
  spec: { type: 'LoadBalancer' },
  status: { loadBalancer: { ingress: [{ ip: '192.0.2.10' }] } },
  ...change,
})
const SERVICES = [
  user('shop', 'lan'),
  user('mail', 'lan', { status: { loadBalancer: { ingress: [{ ip: '192.0.2.11' }] } } }),
  user('elsewhere', 'other'),
  user('pending', 'lan', { status: {} }),
  user('foreign', 'lan', { spec: { loadBalancerClass: 'other' } }),
]

async function warningsOn(request: object, kube: Pick<KubeApi, 'list'>): Promise<string[] | undefined> {
  const handlers = webhookHandlers({
    kube,
    namespace: NAMESPACE,
    parse: {},
    log: new FakeLog(),
    poolUsers: {
      services: { list: () => SERVICES },
      lbClass: '',
      sources: ADDRESS_SOURCES,
      returnGrace: '1m',
      noPoolsGrace: 'unlimited',
    },
  })
  const { body } = await handlers['/validate-metallb-io-v1beta1-ipaddresspool']!({
    apiVersion: 'admission.k8s.io/v1',
    kind: 'AdmissionReview',
    request,
  })
  const { response } = body as { response: { allowed: boolean; warnings?: string[] } }
  assert.ok(response.allowed)
  return response.warnings
}

function warningsOnDeleting(name: string, namespace = NAMESPACE): Promise<string[] | undefined> {
  const kube = { list: () => assert.fail('a deletion must not depend on the API server') }
  return warningsOn({ operation: 'DELETE', oldObject: { metadata: { name, namespace } } }, kube)
}

const forTeam = (team: string) => ({ serviceAllocation: { namespaceSelectors: [{ matchLabels: { team } }] } })

/** Returns the warning that names Services. */
async function warningOnEditing(before: object, after: object): Promise<string | undefined> {
  const lan = (spec: object) => ({
    metadata: { name: 'lan', namespace: NAMESPACE },
    spec: { addresses: ['192.0.2.8/29'], ...spec },
  })
  const kube = new FakeKube()
  kube.put(ipAddressPools, lan(before))
  kube.put(namespaces, { metadata: { name: 'd', labels: { team: 'a' } } })
  const warnings = await warningsOn({ operation: 'UPDATE', object: lan(after) }, kube)
  return warnings?.find(warning => warning.includes('takes addresses'))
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

const EDITS: [what: string, before: object, after: object, named: string | undefined][] = [
  ['another range', {}, { addresses: ['198.51.100.8/29'] }, '2 Services: d/mail, d/shop'],
  ['a smaller range', {}, { addresses: ['192.0.2.8-192.0.2.10'] }, '1 Service: d/mail'],
  ['other namespaces', forTeam('a'), forTeam('b'), '2 Services: d/mail, d/shop'],
  ['a wider range', {}, { addresses: ['192.0.2.0/24'] }, undefined],
  ['no automatic assignment', {}, { autoAssign: false }, undefined],
  ['a selector for the namespace of its Services', {}, forTeam('a'), undefined],
]
for (const [what, before, after, named] of EDITS)
  test(`an edit that gives a pool ${what} names ${named ?? 'no Service'}`, async () => {
    assert.equal(await warningOnEditing(before, after), named && `this edit of pool lan takes addresses from ${named}`)
  })

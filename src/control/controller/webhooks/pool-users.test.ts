import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ipAddressPools, namespaces, type ServiceResource, services } from '../../../api/index.ts'
import { POOL_ANNOTATION } from '../../../core/kubernetes/service.ts'
import { type KubeApi, KubeError } from '../../../ports/index.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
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

interface Response {
  readonly allowed: boolean
  readonly status: { readonly message?: string }
  readonly warnings?: string[]
}

async function review(request: object, kube: Pick<KubeApi, 'list'>, isSynced = true): Promise<Response> {
  const handlers = webhookHandlers({
    kube,
    namespace: NAMESPACE,
    parse: {},
    log: new FakeLog(),
    poolUsers: {
      services: { list: () => (isSynced ? SERVICES : []), synced: isSynced },
      lbClass: '',
      returnGrace: '1m',
      noPoolsGrace: 'unlimited',
    },
  })
  const { body } = await handlers['/validate-metallb-io-v1beta1-ipaddresspool']!({
    apiVersion: 'admission.k8s.io/v1',
    kind: 'AdmissionReview',
    request,
  })
  return (body as { response: Response }).response
}

async function warningsOn(request: object, kube: Pick<KubeApi, 'list'>): Promise<string[] | undefined> {
  const { allowed, warnings } = await review(request, kube)
  assert.ok(allowed)
  return warnings
}

function warningsOnDeleting(name: string, namespace = NAMESPACE): Promise<string[] | undefined> {
  const kube = { list: () => assert.fail('a deletion must not depend on the API server') }
  return warningsOn({ operation: 'DELETE', oldObject: { metadata: { name, namespace } } }, kube)
}

const forTeam = (team: string) => ({ serviceAllocation: { namespaceSelectors: [{ matchLabels: { team } }] } })

const PROTECTED = { 'metallb.io/protected': 'true' }

const lan = (spec: object, labels = {}) => ({
  metadata: { name: 'lan', namespace: NAMESPACE, labels },
  spec: { addresses: ['192.0.2.8/29'], ...spec },
})

function clusterWith(pool: ReturnType<typeof lan>): FakeKube {
  const kube = new FakeKube()
  kube.put(ipAddressPools, pool)
  kube.put(namespaces, { metadata: { name: 'd', labels: { team: 'a' } } })
  return kube
}

/** Returns the warning that names Services. */
async function warningOnEditing(before: object, after: object): Promise<string | undefined> {
  const warnings = await warningsOn({ operation: 'UPDATE', object: lan(after) }, clusterWith(lan(before)))
  return warnings?.find(warning => warning.includes('takes addresses'))
}

test('a pool in use is deleted with a warning that counts its Services', async () => {
  assert.deepEqual(await warningsOnDeleting('lan'), [
    'pool lan is in use by 2 Services: d/mail, d/shop',
    'Services lose its addresses unless a pool has them again within 1m (without pools: unlimited)',
    'with the label metallb.io/protected=true, a pool refuses such a change',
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
  ['a range that replaces an invalid one', { addresses: ['x'] }, { addresses: ['192.0.2.10/32'] }, '1 Service: d/mail'],
  [
    'a smaller range while no Service fits',
    { addresses: ['192.0.2.0/30'] },
    { addresses: ['192.0.2.0/31'] },
    undefined,
  ],
  ['a wider range', {}, { addresses: ['192.0.2.0/24'] }, undefined],
  ['no automatic assignment', {}, { autoAssign: false }, undefined],
  ['a selector for the namespace of its Services', {}, forTeam('a'), undefined],
]
for (const [what, before, after, named] of EDITS)
  test(`an edit that gives a pool ${what} names ${named ?? 'no Service'}`, async () => {
    assert.equal(await warningOnEditing(before, after), named && `this edit of pool lan takes addresses from ${named}`)
  })

const CONSENT = 'To consent, remove its label metallb.io/protected'
const SHRUNK = { addresses: ['192.0.2.8-192.0.2.10'] }

for (const [what, before, after, named] of EDITS)
  test(`a protected pool ${named ? 'refuses' : 'admits'} ${what}`, async () => {
    const kube = clusterWith(lan(before, PROTECTED))
    const { allowed, status } = await review({ operation: 'UPDATE', object: lan(after, PROTECTED) }, kube)
    assert.equal(allowed, named === undefined)
    const refusal = `pool lan is protected, and this edit would take addresses from ${named}. ${CONSENT}`
    assert.equal(status.message, named && refusal)
  })

test('a protected pool refuses its deletion only while Services use it', async () => {
  const remove = (oldObject: object) => review({ operation: 'DELETE', oldObject }, new FakeKube())
  assert.equal(
    (await remove(lan({}, PROTECTED))).status.message,
    `pool lan is protected, and its deletion would take addresses from 2 Services: d/mail, d/shop. ${CONSENT}`,
  )
  assert.ok((await remove({ metadata: { name: 'spare', namespace: NAMESPACE, labels: PROTECTED } })).allowed)
})

test('the label that the edit leaves decides, so one commit can consent and shrink', async () => {
  const isAllowed = async (before: object, after: object) =>
    (await review({ operation: 'UPDATE', object: lan(SHRUNK, after) }, clusterWith(lan({}, before)))).allowed
  assert.equal(await isAllowed(PROTECTED, {}), true)
  assert.equal(await isAllowed(PROTECTED, { 'metallb.io/protected': 'false' }), true)
  assert.equal(await isAllowed({}, PROTECTED), false)
})

test('a label that only looks like the protection gets a warning', async () => {
  for (const labels of [{ 'metallb.io/protected': 'yes' }, { 'metallb.io/protect': 'true' }]) {
    const warnings = await warningsOn({ operation: 'CREATE', object: lan({}, labels) }, new FakeKube())
    assert.match(warnings!.join(), /does not protect the pool: write metallb.io\/protected: "true"/)
  }
})

test('without a cache, a protected pool has the Services listed, and refuses if that fails', async () => {
  const kube = clusterWith(lan({}, PROTECTED))
  const shrink = { operation: 'UPDATE', object: lan(SHRUNK, PROTECTED) }
  for (const service of SERVICES) kube.put(services, service)
  assert.match((await review(shrink, kube, false)).status.message!, /from 1 Service: d\/mail/)

  const failing: Pick<KubeApi, 'list'> = {
    list: (type, options) =>
      type.kind === 'Service' ? Promise.reject(new KubeError('NETWORK', 'no answer')) : kube.list(type, options),
  }
  assert.match((await review(shrink, failing, false)).status.message!, /its Services are not known: no answer/)
  assert.ok((await review({ ...shrink, object: lan(SHRUNK) }, failing, false)).allowed)
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { daemonSets, deployments, secrets } from '../../api/index.ts'
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'
import { NAMESPACE as namespace, OperatorSetup } from '../../testing/controller/operator-setup.ts'
import { FakeKube } from '../../testing/kubernetes/fake-kube.ts'
import { takeOverFields } from './upstream.ts'

const SELECTOR = { matchLabels: { 'control-plane': 'frr-k8s' } }

function putWorkload(kube: FakeKube, type: ResourceType, name: string, ...managedFields: object[]): void {
  const metadata = { namespace, name, managedFields }
  const spec = { selector: SELECTOR, template: { metadata: {}, spec: { containers: [] } } }
  kube.put(type, { metadata, spec } as KubeObject)
}

/** Our operator starts where `manager` has installed frr-k8s under upstream's names. */
async function afterUpstream(bgpBackend: 'native' | 'frr-k8s', manager = 'metallb-operator') {
  const setup = new OperatorSetup()
  putWorkload(setup.kube, daemonSets, 'frr-k8s', { manager }, { manager: 'kube-controller-manager' })
  putWorkload(setup.kube, deployments, 'statuscleaner', { manager })
  await setup.request({ bgpBackend })
  await setup.lead()
  return setup
}

for (const manager of ['metallb-operator', 'manager'])
  test(`the frr-k8s of the field manager ${manager} is replaced node by node, under its own name`, async () => {
    const setup = await afterUpstream('frr-k8s', manager)
    assert.deepEqual(setup.workloads(), ['controller', 'frr-k8s', 'speaker'])
    const { spec } = setup.kube.peek(daemonSets, { namespace, name: 'frr-k8s' })!
    assert.deepEqual([spec.selector, spec.minReadySeconds], [SELECTOR, 20])
    assert.equal(spec.template.spec.containers[0]?.image, 'frr-k8s:1')
  })

test("in another mode, upstream's frr-k8s is deleted after the rollout", async () => {
  const setup = await afterUpstream('native')
  assert.deepEqual(setup.workloads(), ['controller', 'frr-k8s', 'speaker', 'statuscleaner'])
  await setup.rollOut('controller', 'speaker')
  assert.deepEqual(setup.workloads(), ['controller', 'speaker'])
})

test('a frr-k8s that Helm has installed is left alone', async () => {
  const setup = await afterUpstream('frr-k8s', 'helm')
  await setup.rollOut('controller', 'speaker', 'frr-k8s-daemon')
  assert.deepEqual(setup.workloads(), ['controller', 'frr-k8s', 'frr-k8s-daemon', 'speaker', 'statuscleaner'])
})

test("the speakers keep upstream's memberlist key, unless they have their own", async () => {
  const setup = new OperatorSetup()
  const ownerReferences = [{ apiVersion: 'apps/v1', kind: 'Deployment', name: 'controller', uid: 'uid-controller' }]
  const theirs = { namespace, name: 'metallb-memberlist', ownerReferences }
  const ours = () => setup.kube.peek(secrets, { namespace, name: 'memberlist' })
  await setup.request({})
  await setup.lead()
  assert.equal(ours(), undefined)
  for (const secretkey of ['b2xk', 'bmV3']) {
    setup.kube.put(secrets, { metadata: theirs, data: { secretkey } })
    await setup.lead()
    assert.deepEqual([ours()?.data, ours()?.metadata.ownerReferences], [{ secretkey: 'b2xk' }, ownerReferences])
    assert.doesNotMatch(setup.conditions().join(), /Degraded/)
  }
})

test('the fields of the old manager are taken over before the object is applied', async () => {
  const setup = await afterUpstream('frr-k8s', 'manager')
  const writes = setup.takeWrites().filter(call => call.endsWith('lb/frr-k8s'))
  const [label, fields, apply] = ['patch', 'patch', 'apply'].map(verb => `${verb} daemonsets lb/frr-k8s`)
  assert.deepEqual(writes.slice(0, 3), [label, fields, apply])
})

const SPEAKER = { namespace, name: 'speaker' }
const OLD = { manager: 'manager', operation: 'Update', apiVersion: 'apps/v1', fieldsV1: { spec: { frr: { env: {} } } } }
const OURS = {
  manager: 'metallb-operator',
  operation: 'Apply',
  fieldsV1: { spec: { frr: { image: {} }, speaker: {} } },
}
const OTHERS = [
  { manager: 'kubectl', operation: 'Update', fieldsV1: { metadata: {} } },
  { manager: 'manager', operation: 'Update', subresource: 'status', fieldsV1: { status: {} } },
]
const ALL_FIELDS = { spec: { frr: { env: {}, image: {} }, speaker: {} } }

const MANAGERS: [name: string, before: object[], after: object[]][] = [
  ['the old manager becomes ours', [...OTHERS, OLD], [{ ...OLD, ...OURS, fieldsV1: OLD.fieldsV1 }, ...OTHERS]],
  ['the fields of both are joined', [OLD, OURS], [{ ...OLD, ...OURS, fieldsV1: ALL_FIELDS }]],
  ['without the old manager nothing changes', [...OTHERS, OURS], [...OTHERS, OURS]],
  ['an object of others is left alone', OTHERS, OTHERS],
]
for (const [name, before, after] of MANAGERS)
  test(`managed fields: ${name}`, async () => {
    const kube = new FakeKube()
    putWorkload(kube, daemonSets, 'speaker', ...before)
    await takeOverFields(kube, daemonSets, SPEAKER)
    const { managedFields } = kube.peek(daemonSets, SPEAKER)!.metadata as { managedFields?: object[] }
    assert.deepEqual(managedFields, after)
  })

test('managed fields that somebody changes meanwhile are not overwritten', async () => {
  const kube = new FakeKube()
  putWorkload(kube, daemonSets, 'speaker', OLD)
  kube.fail = verb => verb === 'patch' && putWorkload(kube, daemonSets, 'speaker', OLD, ...OTHERS)
  await assert.rejects(takeOverFields(kube, daemonSets, SPEAKER), { code: 'CONFLICT' })
})

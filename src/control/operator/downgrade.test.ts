import assert from 'node:assert/strict'
import { test } from 'node:test'
import { bgpAdvertisements, type DaemonSetResource, daemonSets } from '../../api/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { installed, NAMESPACE as namespace } from '../../testing/controller/operator-setup.ts'
import { FakeKube } from '../../testing/kubernetes/fake-kube.ts'
import { downgradeOf } from './downgrade.ts'

function daemonSet(name: string, container: string, image: string): DaemonSetResource {
  const template = { metadata: {}, spec: { containers: [{ name: container, image }] } }
  return { kind: 'DaemonSet', metadata: { namespace, name }, spec: { template } }
}

const RUNNING: [image: string, newer?: string][] = [
  ['frr-k8s:v0.0.100', '0.0.100'],
  ['10.0.0.1:5000/frr-k8s:0.1.0@sha256:0a1b', '0.1.0'],
  ['frr-k8s:v0.0.27'],
  ['frr-k8s:v0.0.9'],
  ['10.0.0.1:5000/frr-k8s:main'],
]
for (const [image, newer] of RUNNING)
  test(`frr-k8s 0.0.27 over ${image} is ${newer ? 'a' : 'no'} downgrade`, async () => {
    const kube = new FakeKube()
    const desired = [daemonSet('frr-k8s-daemon', 'controller', 'frr-k8s:v0.0.27')]
    for (const name of ['frr-k8s', 'frr-k8s-daemon']) {
      const running = [daemonSet(name, 'controller', image)]
      const problem = await downgradeOf(kube, namespace, desired, running)
      assert.equal(problem?.message.match(/frr-k8s from (\S+) to 0.0.27/)?.[1], newer)
      assert.equal(await downgradeOf(kube, namespace, [], running), undefined, 'another mode is no downgrade')
    }
  })

const metadata = { namespace, name: 'backup' }
const managedFields = [{ fieldsV1: { 'f:spec': { '.': {}, 'f:localPref': {}, 'f:weight': {} } } }]
const STORED = {
  'in the spec': { metadata, spec: { localPref: 1, weight: 2 } },
  'that our CRD hides': { metadata: { ...metadata, managedFields }, spec: { localPref: 1 } },
}
for (const [where, object] of Object.entries<KubeObject>(STORED))
  test(`a newer field ${where} keeps other speakers running, until the downgrade is allowed`, async () => {
    const setup = await installed()
    setup.kube.put(bgpAdvertisements, object)
    await setup.lead()
    assert.doesNotMatch(setup.conditions().join(), /Degraded/, 'our own speakers lose nothing')
    await setup.operator.stop()
    setup.kube.put(daemonSets, daemonSet('speaker', 'speaker', 'speaker:v0.17.0'))
    setup.takeWrites()
    await setup.lead()
    assert.match(
      setup.conditions().join(),
      /WouldDowngrade: .* would drop spec.weight of BGPAdvertisement lb\/backup\. /,
    )
    assert.deepEqual(setup.takeWrites(), ['patch/status metallbs lb/metallb'])
    await setup.request({ allowDowngrade: true })
    assert.ok(setup.takeWrites().includes('apply daemonsets lb/speaker'))
    assert.doesNotMatch(setup.conditions().join(), /Degraded/)
  })

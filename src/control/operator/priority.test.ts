import assert from 'node:assert/strict'
import { test } from 'node:test'
import { daemonSets, deployments, type PodSettings } from '../../api/index.ts'
import { installed, NAMESPACE as namespace, OperatorSetup } from '../../testing/controller/operator-setup.ts'
import { POD_POLICIES } from './priority.ts'

const CLASS = 'metallb-system-speaker'
const CONTROLLER_CLASS = 'metallb-system-controller'
const REQUEST = { requests: { cpu: '100m' } }
const SMALL_REQUEST = { requests: { cpu: '25m' } }
const NEITHER = [undefined, undefined]
const WORKLOADS = ['speaker', 'controller', 'return-path']
const metadata = { namespace, name: 'own' }

function settingsOf({ kube }: OperatorSetup, name = 'speaker'): unknown[] {
  const ref = { namespace, name }
  const { spec } = (kube.peek(daemonSets, ref) ?? kube.peek(deployments, ref))!.spec.template
  return [spec.priorityClassName, spec.containers[0]!.resources]
}

test('workloads get class and request only when high availability is turned on', async () => {
  const setup = await installed({ ping: true })
  for (const name of WORKLOADS) assert.deepEqual(settingsOf(setup, name), NEITHER)
  await setup.request({ ping: true, highAvailability: true })
  for (const name of WORKLOADS) assert.notDeepEqual(settingsOf(setup, name), NEITHER)
})

test('new workloads get class and request, and keep them under a later quota', async () => {
  const setup = await installed({ bgpBackend: 'frr-k8s', highAvailability: true })
  setup.kube.put(POD_POLICIES[0]!, { metadata })
  await setup.lead()
  assert.deepEqual(settingsOf(setup), [CLASS, REQUEST])
  assert.deepEqual(settingsOf(setup, 'controller'), [CONTROLLER_CLASS, SMALL_REQUEST])
  assert.deepEqual(settingsOf(setup, 'return-path'), [CLASS, SMALL_REQUEST])
  assert.deepEqual(settingsOf(setup, 'frr-k8s-daemon'), NEITHER)
})

for (const type of POD_POLICIES)
  test(`workloads get neither beside a ${type.kind}, and without it only in an upgrade`, async () => {
    const setup = new OperatorSetup()
    setup.kube.put(type, { metadata })
    await setup.lead()
    await setup.request({ highAvailability: true })
    setup.kube.remove(type, metadata)
    await setup.lead()
    for (const name of WORKLOADS) assert.deepEqual(settingsOf(setup, name), NEITHER)
    const controller = structuredClone(setup.kube.peek(deployments, { namespace, name: 'controller' })!)
    Object.assign(controller.spec.template.spec.containers[0]!, { image: 'former' })
    setup.kube.put(deployments, controller)
    await setup.lead()
    assert.deepEqual(settingsOf(setup, 'controller'), [CONTROLLER_CLASS, SMALL_REQUEST])
  })

const OWN: [PodSettings, unknown[]][] = [
  [{ priorityClassName: 'low' }, ['low', undefined]],
  [{ resources: { limits: { cpu: '50m' } } }, [CLASS, { limits: { cpu: '50m' } }]],
  [{ resources: { requests: { cpu: 0 } } }, [CLASS, { requests: { cpu: 0 } }]],
  [{ resources: { requests: { memory: '1Gi' } } }, [CLASS, { requests: { memory: '1Gi', cpu: '100m' } }]],
]
for (const [speakerConfig, wanted] of OWN)
  test(`${JSON.stringify(speakerConfig)} stays`, async () => {
    assert.deepEqual(settingsOf(await installed({ highAvailability: true, speakerConfig })), wanted)
  })

test('controllers and node agents have their own resources', async () => {
  const [small, large] = [{ limits: { cpu: '10m' } }, { requests: { cpu: '1' } }]
  const setup = await installed({
    highAvailability: true,
    controllerConfig: { resources: small },
    nodeAgentResources: large,
  })
  assert.deepEqual(settingsOf(setup, 'controller'), [CONTROLLER_CLASS, small])
  assert.deepEqual(settingsOf(setup, 'return-path'), [CLASS, large])
})

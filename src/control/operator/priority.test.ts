import assert from 'node:assert/strict'
import { test } from 'node:test'
import { daemonSets, deployments, type PodSettings } from '../../api/index.ts'
import { BURSTABLE, installed, NAMESPACE as namespace, OperatorSetup } from '../../testing/controller/operator-setup.ts'
import { POD_POLICIES } from './priority.ts'

const CLASS = 'metallb-system-speaker'
const CONTROLLER_CLASS = 'metallb-system-controller'
const REQUEST = { requests: { cpu: '100m' } }
const SMALL_REQUEST = { requests: { cpu: '25m' } }
const ONLY_BURSTABLE = [undefined, BURSTABLE]
const NEITHER = [undefined, undefined]
const WORKLOADS = ['speaker', 'controller', 'return-path']
const metadata = { namespace, name: 'own' }

function settingsOf({ kube }: OperatorSetup, name = 'speaker'): unknown[] {
  const ref = { namespace, name }
  const { spec } = (kube.peek(daemonSets, ref) ?? kube.peek(deployments, ref))!.spec.template
  return [spec.priorityClassName, spec.containers[0]!.resources]
}

/** Gives the running controller what an earlier operator has applied. */
function ageController({ kube }: OperatorSetup, container: object, pod: object = {}): void {
  const controller = structuredClone(kube.peek(deployments, { namespace, name: 'controller' })!)
  Object.assign(controller.spec.template.spec, pod)
  Object.assign(controller.spec.template.spec.containers[0]!, { image: 'former' }, container)
  kube.put(deployments, controller)
}

test('workloads are Burstable, and only speakers with high availability get class and request', async () => {
  const setup = await installed({ ping: true })
  for (const name of WORKLOADS) assert.deepEqual(settingsOf(setup, name), ONLY_BURSTABLE)
  await setup.request({ ping: true, highAvailability: true })
  assert.deepEqual(settingsOf(setup), [CLASS, REQUEST])
  for (const name of ['controller', 'return-path']) assert.deepEqual(settingsOf(setup, name), ONLY_BURSTABLE)
})

test('workloads keep what they have got under a later quota', async () => {
  const setup = await installed({ bgpBackend: 'frr-k8s', highAvailability: true })
  setup.kube.put(POD_POLICIES[0]!, { metadata })
  await setup.lead()
  assert.deepEqual(settingsOf(setup), [CLASS, REQUEST])
  assert.deepEqual(settingsOf(setup, 'controller'), ONLY_BURSTABLE)
  assert.deepEqual(settingsOf(setup, 'frr-k8s-daemon'), NEITHER)
})

test("an upgrade takes a controller's request, unless a quota may demand it", async () => {
  const setup = await installed({ highAvailability: true })
  const upgraded = async () => {
    ageController(setup, { resources: SMALL_REQUEST }, { priorityClassName: CONTROLLER_CLASS })
    await setup.lead()
    return settingsOf(setup, 'controller')
  }
  assert.deepEqual(await upgraded(), ONLY_BURSTABLE)
  setup.kube.put(POD_POLICIES[0]!, { metadata })
  assert.deepEqual(await upgraded(), [CONTROLLER_CLASS, SMALL_REQUEST])
})

test("a workload is Burstable again when the user's resources are removed", async () => {
  const resources = { limits: { memory: '1Gi' } }
  const setup = await installed({ speakerConfig: { resources } })
  assert.deepEqual(settingsOf(setup), [undefined, resources])
  await setup.request({})
  assert.deepEqual(settingsOf(setup), ONLY_BURSTABLE)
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
    ageController(setup, {})
    await setup.lead()
    assert.deepEqual(settingsOf(setup, 'controller'), ONLY_BURSTABLE)
  })

const OWN: [PodSettings, unknown[]][] = [
  [{ priorityClassName: 'low' }, ['low', BURSTABLE]],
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
  assert.deepEqual(settingsOf(setup, 'controller'), [undefined, small])
  assert.deepEqual(settingsOf(setup, 'return-path'), [undefined, large])
})

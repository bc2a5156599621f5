import assert from 'node:assert/strict'
import { test } from 'node:test'
import { daemonSets, type PodSettings } from '../../api/index.ts'
import { KubeError } from '../../ports/index.ts'
import { installed, NAMESPACE as namespace, OperatorSetup } from '../../testing/controller/operator-setup.ts'
import { POD_POLICIES } from './priority.ts'

const CLASS = 'metallb-system-speaker'
const REQUEST = { requests: { cpu: '100m' } }
const NEITHER = [undefined, undefined]
const metadata = { namespace, name: 'own' }

function settingsOf({ kube }: OperatorSetup, name = 'speaker'): unknown[] {
  const { spec } = kube.peek(daemonSets, { namespace, name })!.spec.template
  return [spec.priorityClassName, spec.containers[0]!.resources]
}

test('new speakers get class and request, and keep them under a later quota', async () => {
  const setup = await installed({ bgpBackend: 'frr-k8s' })
  setup.kube.put(POD_POLICIES[0]!, { metadata })
  await setup.lead()
  assert.deepEqual(settingsOf(setup), [CLASS, REQUEST])
  assert.deepEqual(settingsOf(setup, 'frr-k8s-daemon'), NEITHER)
})

for (const type of POD_POLICIES)
  test(`speakers get neither beside a ${type.kind}, nor later while they run`, async () => {
    const setup = new OperatorSetup()
    setup.kube.put(type, { metadata })
    await setup.lead()
    await setup.request({})
    setup.kube.remove(type, metadata)
    await setup.lead()
    assert.deepEqual(settingsOf(setup), NEITHER)
  })

test('with the Role of 0.1.0 the operator installs speakers without them', async () => {
  const setup = new OperatorSetup()
  setup.kube.fail = (_, { plural }) => {
    if (/resourcequotas|limitranges/.test(plural)) throw new KubeError('FORBIDDEN', 'no')
  }
  await setup.lead()
  await setup.request({})
  assert.deepEqual(settingsOf(setup), NEITHER)
})

const OWN: [PodSettings, unknown[]][] = [
  [{ priorityClassName: 'low' }, ['low', undefined]],
  [{ resources: { limits: { cpu: '50m' } } }, [CLASS, { limits: { cpu: '50m' } }]],
  [{ resources: { requests: { cpu: 0 } } }, [CLASS, { requests: { cpu: 0 } }]],
  [{ resources: { requests: { memory: '1Gi' } } }, [CLASS, { requests: { memory: '1Gi', cpu: '100m' } }]],
]
for (const [speakerConfig, wanted] of OWN)
  test(`${JSON.stringify(speakerConfig)} stays`, async () => {
    assert.deepEqual(settingsOf(await installed({ speakerConfig })), wanted)
  })

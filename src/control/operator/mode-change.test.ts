import assert from 'node:assert/strict'
import { test } from 'node:test'
import { daemonSets } from '../../api/index.ts'
import { installed, NAMESPACE as namespace, type OperatorSetup } from '../../testing/controller/operator-setup.ts'

const AWAY_FROM_OLD_SPEAKERS = {
  topologyKey: 'kubernetes.io/hostname',
  labelSelector: {
    matchLabels: { component: 'speaker' },
    matchExpressions: [{ key: 'pod-template-generation', operator: 'In', values: ['1'] }],
  },
}

function affinityOf({ kube }: OperatorSetup, name: string) {
  return kube.peek(daemonSets, { namespace, name })!.spec.template.spec.affinity
}

test('frr-k8s starts on a node only when the old speaker has left it, and keeps the affinity of the user', async () => {
  const own = [
    { topologyKey: 'rack' },
    { topologyKey: 'zone', labelSelector: {} },
    { topologyKey: 'room', labelSelector: { matchExpressions: [] } },
  ]
  const affinityWith = (terms: object[]) => ({
    nodeAffinity: {},
    podAntiAffinity: {
      preferredDuringSchedulingIgnoredDuringExecution: [],
      requiredDuringSchedulingIgnoredDuringExecution: terms,
    },
  })
  const setup = await installed({ bgpBackend: 'frr' })
  await setup.request({ bgpBackend: 'frr-k8s', speakerConfig: { affinity: affinityWith(own) } })
  await setup.lead()
  assert.doesNotMatch(setup.conditions().join(), /Degraded/)
  assert.deepEqual(affinityOf(setup, 'frr-k8s-daemon'), affinityWith([...own, AWAY_FROM_OLD_SPEAKERS]))
  assert.deepEqual(affinityOf(setup, 'speaker'), affinityWith(own))
})

test('frr-k8s need not avoid speakers that used an external frr-k8s', async () => {
  const setup = await installed({ bgpBackend: 'frr-k8s-external' })
  await setup.request({ bgpBackend: 'frr-k8s' })
  assert.equal(affinityOf(setup, 'frr-k8s-daemon'), undefined)
})

test('speakers of another namespace are no reason for frr-k8s to wait', async () => {
  const setup = await installed({ bgpBackend: 'native' })
  const speaker = setup.kube.peek(daemonSets, { namespace, name: 'speaker' })!
  await setup.operator.stop()
  setup.kube.remove(daemonSets, speaker.metadata)
  setup.kube.put(daemonSets, { ...speaker, metadata: { namespace: 'audio', name: 'speaker' } })
  await setup.request({ bgpBackend: 'frr-k8s' })
  await setup.lead()
  assert.equal(affinityOf(setup, 'frr-k8s-daemon'), undefined)
})

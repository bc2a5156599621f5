import assert from 'node:assert/strict'
import { test } from 'node:test'
import { configMaps, daemonSets, deployments, metalLBs, validatingWebhookConfigurations } from '../../api/index.ts'
import { KubeError } from '../../ports/index.ts'
import { installed, NAMESPACE as namespace, OperatorSetup } from '../../testing/controller/operator-setup.ts'
import { FakeKube } from '../../testing/kubernetes/fake-kube.ts'

const RESOURCE = { namespace, name: 'metallb' }
const AVAILABLE = ['Available RolledOut', 'Upgradeable RolledOut']
const WITH_FRR_K8S = ['controller', 'frr-k8s-daemon', 'speaker']
const APPLY_ALL = [
  'apply configmaps lb/settings',
  'apply deployments lb/controller',
  'apply daemonsets lb/speaker',
  'apply validatingwebhookconfigurations webhooks',
]
const DELETE_ALL = APPLY_ALL.toReversed().map(call => call.replace('apply', 'delete'))
const INVALID = { frrk8sConfig: { alwaysBlock: ['red', 'green'] } }
const REFUSED = 'invalid CIDR red in AlwaysBlock; invalid CIDR green in AlwaysBlock'

function failOn(setup: OperatorSetup, request: string): void {
  setup.kube.fail = (verb, { plural }) => {
    if (`${verb} ${plural}` === request) throw new KubeError('SERVER', 'etcd is down')
  }
}

test('what Pods need is applied before them, and the status follows the rollout', async () => {
  const setup = new OperatorSetup()
  await setup.lead()
  await setup.request(undefined)
  assert.deepEqual(setup.takeWrites(), [...APPLY_ALL, 'patch/status metallbs lb/metallb'])
  const controller = 'Deployment controller: 0 of 1 Pods are up to date, 0 available'
  const speaker = 'DaemonSet speaker: 0 of 0 Pods are up to date, 0 available'
  assert.deepEqual(setup.conditions(), [`Progressing RollingOut: ${controller}; ${speaker}`])
  await setup.rollOut('speaker')
  assert.deepEqual(setup.conditions(), [`Progressing RollingOut: ${controller}`])
  await setup.rollOut('controller')
  assert.deepEqual(setup.conditions(), AVAILABLE)
  assert.deepEqual(setup.takeWrites(), Array(2).fill('patch/status metallbs lb/metallb'), 'nothing is applied again')
})

test('the resource owns the objects in its namespace, and the namespace owns the others', async () => {
  const { kube } = await installed()
  assert.deepEqual(kube.peek(daemonSets, { namespace, name: 'speaker' })?.metadata.ownerReferences, [
    { apiVersion: 'metallb.io/v1beta1', kind: 'MetalLB', name: 'metallb', uid: 'uid-metallb' },
  ])
  assert.deepEqual(kube.peek(validatingWebhookConfigurations, { name: 'webhooks' })?.metadata.ownerReferences, [
    { apiVersion: 'v1', kind: 'Namespace', name: namespace, uid: 'uid-namespace' },
  ])
})

test('frr-k8s stays until the last speaker that needs it is replaced', async () => {
  const setup = await installed({ bgpBackend: 'frr-k8s' })
  await setup.request({ bgpBackend: 'native' })
  assert.deepEqual(setup.workloads(), WITH_FRR_K8S, 'the status of the speakers is still that of the old ones')
  await setup.lead()
  assert.deepEqual(setup.workloads(), WITH_FRR_K8S, 'a restarted operator waits too')
  await setup.rollOut('speaker')
  assert.deepEqual(setup.workloads(), ['controller', 'speaker'])
})

test('frr-k8s stays while the resource is refused, even if the rollout ends', async () => {
  const setup = await installed({ bgpBackend: 'frr-k8s' })
  await setup.request({ bgpBackend: 'native' })
  await setup.request({ bgpBackend: 'frr-k8s', ...INVALID })
  await setup.rollOut('speaker')
  assert.deepEqual(setup.workloads(), WITH_FRR_K8S)
})

test('a report after the cleanup makes no request', async () => {
  const setup = await installed()
  await setup.rollOut('speaker')
  assert.deepEqual(setup.kube.calls, [])
})

test('without the resource everything is deleted, the webhooks first', async () => {
  const setup = await installed()
  const labels = { 'app.kubernetes.io/managed-by': 'metallb-operator' }
  setup.kube.put(configMaps, { metadata: { namespace, name: 'of-the-administrator' } })
  setup.kube.put(configMaps, { metadata: { namespace, name: 'of-an-earlier-release', labels } })
  setup.kube.put(configMaps, { metadata: { namespace: 'other', name: 'of-another-operator', labels } })
  setup.kube.remove(metalLBs, RESOURCE)
  await setup.operator.whenIdle()
  assert.deepEqual(setup.takeWrites(), [...DELETE_ALL, 'delete configmaps lb/of-an-earlier-release'])
  assert.equal(setup.clock.armed, 0, 'nothing is retried')
})

test('a resource that waits for the deletion of its dependents counts as deleted', async () => {
  const setup = await installed()
  const resource = setup.kube.peek(metalLBs, RESOURCE)!
  setup.kube.put(metalLBs, { ...resource, metadata: { ...RESOURCE, deletionTimestamp: '2026-01-01T00:00:00Z' } })
  await setup.operator.whenIdle()
  assert.deepEqual([setup.workloads(), setup.conditions()], [[], []])
})

test('a cache that lacks the resource is no reason to delete anything', async () => {
  const setup = await installed()
  await setup.lead({ metalLBs: new FakeKube().informer(metalLBs) })
  assert.deepEqual(setup.takeWrites(), APPLY_ALL)
})

test('nothing is deleted while the API server cannot say whether the resource exists', async () => {
  const setup = await installed()
  failOn(setup, 'get metallbs')
  await setup.lead({ metalLBs: new FakeKube().informer(metalLBs) })
  assert.deepEqual(setup.takeWrites(), [])
})

test('a workload that somebody deletes or changes is applied again', async () => {
  const setup = await installed()
  setup.kube.remove(daemonSets, { namespace, name: 'speaker' })
  await setup.operator.whenIdle()
  assert.deepEqual(setup.workloads(), ['controller', 'speaker'])

  const ref = { namespace, name: 'controller' }
  const { spec } = setup.kube.peek(deployments, ref)!
  const metadata = { ...ref, managedFields: [{ manager: 'kubectl' }] }
  setup.kube.put(deployments, { metadata, spec: { ...spec, replicas: 0 } })
  await setup.operator.whenIdle()
  assert.deepEqual(setup.kube.peek(deployments, ref)?.spec, spec)
})

test('objects of kinds that are not watched come back within ten minutes', async () => {
  const setup = await installed()
  setup.kube.remove(configMaps, { namespace, name: 'settings' })
  await setup.advance(599_999)
  assert.deepEqual(setup.takeWrites(), [])
  await setup.advance(1)
  assert.deepEqual(setup.takeWrites(), APPLY_ALL)
})

test('a resource with another name is refused', async () => {
  const setup = new OperatorSetup()
  await setup.lead()
  await setup.request({}, 'mine')
  assert.deepEqual(setup.conditions('mine'), [
    'Degraded IncorrectMetalLBResourceName: the MetalLB resource must be named metallb',
  ])
  assert.deepEqual(setup.workloads(), [])
})

test('an invalid resource installs nothing, and workloads of others do not make it available', async () => {
  const setup = new OperatorSetup()
  const template = { metadata: {}, spec: { containers: [] } }
  setup.kube.put(deployments, { metadata: { namespace, name: 'operator' }, spec: { template } })
  await setup.request(INVALID)
  await setup.lead()
  assert.deepEqual([setup.workloads(), setup.conditions()], [['operator'], [`Degraded InvalidSpec: ${REFUSED}`]])
})

test('with an invalid resource what was installed goes on, also after a restart of the operator', async () => {
  const setup = await installed()
  await setup.request(INVALID)
  const degraded = [...AVAILABLE, `Degraded InvalidSpec: ${REFUSED}`]
  assert.deepEqual(setup.conditions(), degraded)
  await setup.lead()
  assert.deepEqual([setup.workloads(), setup.conditions()], [['controller', 'speaker'], degraded])
  await setup.request({})
  assert.deepEqual(setup.conditions(), AVAILABLE)
})

test('a restarted operator that refuses the resource still reports a rollout that has not ended', async () => {
  const setup = await installed()
  await setup.request({ speakerGratuitousARPInterval: '1m' })
  await setup.request(INVALID)
  await setup.lead()
  assert.match(setup.conditions()[0]!, /^Progressing RollingOut: DaemonSet speaker: /)
})

test('a request that fails is reported, and tried again', async () => {
  const setup = await installed({ bgpBackend: 'frr-k8s' })
  failOn(setup, 'apply daemonsets')
  await setup.request({ bgpBackend: 'native' })
  assert.deepEqual(setup.conditions(), [...AVAILABLE, 'Degraded SyncFailed: etcd is down'])
  assert.deepEqual(setup.workloads(), WITH_FRR_K8S)
  setup.kube.fail = () => {}
  await setup.advance(1000)
  assert.match(setup.conditions().join(), /^Progressing RollingOut: DaemonSet speaker: [^;]*$/)
})

test('the log says what was applied, deleted, refused and reported', async () => {
  const setup = await installed({ fastEndpointRemoval: true })
  await setup.request(INVALID)
  failOn(setup, 'get namespaces')
  await setup.request({})
  setup.kube.fail = () => {}
  await setup.advance(1000)
  await setup.rollOut('controller')
  const lines = setup.log.lines.map(({ level, fields }) => `${level} ${Object.values(fields).join(' | ')}`)
  assert.deepEqual(
    [...new Set(lines)],
    [
      `error install | ${REFUSED} | the MetalLB resource cannot be installed`,
      'info report | lb/metallb | Available, Upgradeable, Degraded | status changed',
      'error install | KubeError: etcd is down | failed to install MetalLB',
      'info install | 4 | MetalLB applied',
      'info report | lb/metallb | Progressing | status changed',
      'info report | lb/metallb | Available, Upgradeable | status changed',
      'info prune | ClusterRoleBinding | metallb-system:fast-endpoint-removal | deleted',
    ],
  )
})

test('only the leader writes', async () => {
  const setup = new OperatorSetup()
  const operator = setup.start()
  await setup.request({})
  assert.deepEqual(setup.takeWrites(), [])
  operator.setActive(true)
  await operator.whenIdle()
  assert.deepEqual(setup.workloads(), ['controller', 'speaker'])
  operator.setActive(false)
  await setup.request({ bgpBackend: 'frr-k8s' })
  assert.deepEqual(setup.workloads(), ['controller', 'speaker'])
})

test('the operator is not ready, and does nothing, until its caches are filled', async () => {
  const setup = new OperatorSetup()
  await setup.request({})
  const waiting: (() => void)[] = []
  const filling = { synced: false, whenSynced: () => new Promise<void>(resolve => waiting.push(resolve)) }
  const caches = {
    deployments: { ...setup.kube.informer(deployments), ...filling },
    daemonSets: { ...setup.kube.informer(daemonSets), ...filling },
  }
  const operator = setup.start(caches)
  operator.setActive(true)
  await setup.clock.advanceAsync(1)
  assert.deepEqual([operator.ready(), setup.kube.calls], ['waiting for the first list of deployments, daemonSets', []])
  for (const cache of Object.values(caches)) cache.synced = true
  for (const resolve of waiting) resolve()
  await operator.whenIdle()
  assert.deepEqual([operator.ready(), setup.workloads()], [true, ['controller', 'speaker']])
})

test('a stopped operator leaves the installation as it is', async () => {
  const setup = await installed()
  await setup.operator.stop()
  await setup.request({ bgpBackend: 'frr-k8s' })
  assert.deepEqual([setup.kube.calls, setup.clock.armed], [[], 0])
})

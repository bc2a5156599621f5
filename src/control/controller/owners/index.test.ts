import assert from 'node:assert/strict'
import { test } from 'node:test'
import { INTERIM_OWNER_LABEL, recordsOf, serviceL2Statuses, services } from '../../../api/index.ts'
import { LAST_IPS_ANNOTATION, OWNER_ANNOTATION } from '../../../core/kubernetes/service.ts'
import { recordOf } from '../../../core/kubernetes/service-records.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import {
  OwnerRecorder,
  type OwnerRecorderOptions,
  STABLE_AFTER_DELETION_MS,
  STABLE_MS,
  STABLE_WITHOUT_RESETS_MS,
} from './index.ts'

const WEB = { namespace: 'default', name: 'web' }
const LAST_IPS = { [LAST_IPS_ANNOTATION]: 'default/web=10.0.0.1' }

/** The Service has the record `old`, as 0.2.0 wrote it. */
function setUp(options: Partial<OwnerRecorderOptions> = {}) {
  const kube = new FakeKube()
  const clock = new FakeClock()
  const edit = (annotations: Record<string, string>, type = 'LoadBalancer') =>
    kube.put(services, { ...kube.peek(services, WEB), metadata: { ...WEB, annotations }, spec: { type } })
  const stored = () => recordsOf(kube.peek(services, WEB)!)
  edit({ ...LAST_IPS, [OWNER_ANNOTATION]: 'old' })
  const recorder = new OwnerRecorder({
    services: kube.informer(services),
    statuses: kube.informer(serviceL2Statuses),
    lbClass: '',
    leads: () => true,
    api: kube,
    clock,
    log: new FakeLog(),
    recorder: { event: () => {} },
    ...options,
  })
  recorder.start()
  return {
    recorder,
    edit,
    stored,
    announce: (node: string, labels = {}) =>
      kube.put(serviceL2Statuses, {
        metadata: { name: node, namespace: 'metallb-system', labels },
        status: { node, serviceNamespace: WEB.namespace, serviceName: WEB.name },
      }),
    withdraw: (node: string) => kube.remove(serviceL2Statuses, { name: node, namespace: 'metallb-system' }),
    async recordAfter(ms: number) {
      clock.advance(ms)
      await new Promise(resolve => setImmediate(resolve))
      return recordOf(stored(), 'layer2Owner')
    },
  }
}

test('a node is recorded when it has been the only announcer for some time', async () => {
  const { announce, withdraw, recordAfter } = setUp()
  assert.equal(await recordAfter(STABLE_MS), 'old')
  announce('new')
  announce('old')
  assert.equal(await recordAfter(STABLE_MS), 'old')
  withdraw('old')
  assert.equal(await recordAfter(STABLE_MS - 1), 'old')
  assert.equal(await recordAfter(1), 'new')
})

test("with Calico's eBPF data plane a move is recorded late, so that stalled connections can resume", async () => {
  const { announce, withdraw, recordAfter } = setUp({ proxyReplacementOn: () => 'Calico' })
  announce('new')
  assert.equal(await recordAfter(STABLE_WITHOUT_RESETS_MS - 1), 'old')
  withdraw('new')
  assert.equal(await recordAfter(STABLE_MS), 'old')
  announce('new')
  assert.equal(await recordAfter(STABLE_WITHOUT_RESETS_MS - 1), 'old')
  assert.equal(await recordAfter(1), 'new')
})

test('with Calico a Service without a record gets one as early as elsewhere', async () => {
  const { announce, recordAfter, edit } = setUp({ proxyReplacementOn: () => 'Calico' })
  edit({})
  announce('new')
  assert.equal(await recordAfter(STABLE_MS), 'new')
})

test('a move from a deleted Node is recorded only when Kubernetes has had time to remove its Pods', async () => {
  const deleted = new Set<string>()
  const { announce, recordAfter } = setUp({ runsWithoutNodeObject: node => deleted.has(node) })
  announce('new')
  deleted.add('old')
  assert.equal(await recordAfter(STABLE_AFTER_DELETION_MS - 1), 'old')
  assert.equal(await recordAfter(1), 'new')
})

test('an interim owner is recorded only after clients have moved to it', async () => {
  const { announce, recordAfter } = setUp()
  announce('new', { [INTERIM_OWNER_LABEL]: 'true' })
  assert.equal(await recordAfter(STABLE_MS), 'old')
  announce('new')
  assert.equal(await recordAfter(STABLE_MS), 'new')
})

test('a replica records what happened before it became the leader', async () => {
  let isLeader = false
  const { recorder, announce, recordAfter } = setUp({ leads: () => isLeader })
  announce('new')
  assert.equal(await recordAfter(STABLE_MS), 'old')
  isLeader = true
  recorder.writePending()
  assert.equal(await recordAfter(STABLE_MS), 'new')
})

test('without the option records are removed, except those of another load balancer class', async () => {
  assert.equal(await setUp({ statuses: undefined }).recordAfter(STABLE_MS), undefined)
  assert.equal(await setUp({ statuses: undefined, lbClass: 'other' }).recordAfter(STABLE_MS), 'old')
})

test('the record survives the removal of all annotations, and is copied again', async () => {
  const { announce, recordAfter, edit, stored } = setUp()
  await recordAfter(STABLE_MS)
  edit({})
  assert.equal(await recordAfter(STABLE_MS), 'old')
  announce('new')
  assert.equal(await recordAfter(STABLE_MS), 'new')
  assert.deepEqual(stored().annotations, { [OWNER_ANNOTATION]: 'new' })
})

test("the removal of only the owner's annotation voids the record, and the next one is copied", async () => {
  const { announce, recordAfter, edit, stored } = setUp()
  await recordAfter(STABLE_MS)
  edit(LAST_IPS)
  assert.equal(await recordAfter(0), undefined)
  announce('new')
  await recordAfter(STABLE_MS)
  assert.equal(stored().annotations[OWNER_ANNOTATION], 'new')
})

test("an operator that keeps removing only the owner's annotation has its way", async () => {
  const { announce, recordAfter, edit, stored } = setUp()
  announce('new')
  for (let count = 0; count < 6; count++) {
    edit(LAST_IPS)
    assert.equal(await recordAfter(STABLE_MS), 'new')
  }
  assert.deepEqual(stored().annotations, LAST_IPS)
})

test('without copies the record moves from the annotation to the status', async () => {
  const { recordAfter, stored } = setUp({ annotations: false })
  assert.equal(await recordAfter(STABLE_MS), 'old')
  assert.deepEqual(stored().annotations, LAST_IPS)
})

test('the record ends with the type LoadBalancer', async () => {
  const { recordAfter, edit } = setUp()
  await recordAfter(STABLE_MS)
  edit({}, 'ClusterIP')
  assert.equal(await recordAfter(STABLE_MS), undefined)
})

test('a replica that does not lead corrects a record that the leader leaves wrong, and removes none', async () => {
  const { announce, recordAfter } = setUp({ leads: () => false })
  announce('new')
  await recordAfter(2 * STABLE_MS)
  assert.equal(await recordAfter(STABLE_MS), 'new')
  assert.equal(await setUp({ leads: () => false, statuses: undefined }).recordAfter(2 * STABLE_MS), 'old')
})

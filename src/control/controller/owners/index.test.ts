import assert from 'node:assert/strict'
import { test } from 'node:test'
import { INTERIM_OWNER_LABEL, serviceL2Statuses, services } from '../../../api/index.ts'
import { OWNER_ANNOTATION } from '../../../core/service.ts'
import { FakeClock } from '../../../testing/fake-clock.ts'
import { FakeKube } from '../../../testing/fake-kube.ts'
import { FakeLog } from '../../../testing/fake-log.ts'
import { OwnerRecorder, type OwnerRecorderOptions, STABLE_MS } from './index.ts'

const WEB = { namespace: 'default', name: 'web' }

/** The Service has the record `old`. */
function setUp(options: Partial<OwnerRecorderOptions> = {}) {
  const kube = new FakeKube()
  const clock = new FakeClock()
  kube.put(services, { metadata: { ...WEB, annotations: { [OWNER_ANNOTATION]: 'old' } } })
  const recorder = new OwnerRecorder({
    services: kube.informer(services),
    statuses: kube.informer(serviceL2Statuses),
    lbClass: '',
    leads: () => true,
    api: kube,
    clock,
    log: new FakeLog(),
    ...options,
  })
  recorder.start()
  return {
    recorder,
    announce: (node: string, labels = {}) =>
      kube.put(serviceL2Statuses, {
        metadata: { name: node, namespace: 'metallb-system', labels },
        status: { node, serviceNamespace: WEB.namespace, serviceName: WEB.name },
      }),
    withdraw: (node: string) => kube.remove(serviceL2Statuses, { name: node, namespace: 'metallb-system' }),
    async recordAfter(ms: number) {
      clock.advance(ms)
      await new Promise(resolve => setImmediate(resolve))
      return kube.informer(services).get(WEB)?.metadata.annotations?.[OWNER_ANNOTATION]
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

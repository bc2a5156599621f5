/** When a speaker decides on which Services, and when the others may count on it. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { endpointSlices, services } from '../../../api/index.ts'
import { PREFERRED_NODE_ANNOTATION } from '../../../core/kubernetes/service.ts'
import { sleep } from '../../../ports/index.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { announcing, bench, config, service, slice } from '../../../testing/speaker/announce-setup.ts'
import { NODES } from '../../../testing/speaker/cluster-state.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { NEW_ENDPOINT_MS } from './recent-changes.ts'

const FORWARDING = { whenChecked: async () => {}, checkService: () => {}, problem: undefined }

test('progress is reported for each Service, and one that the next pass includes is not decided twice', async t => {
  const onProgress = t.mock.fn()
  const { kube, speaker, settle } = await announcing({ onProgress })
  kube.put(services, service('first', []))
  onProgress.mock.resetCalls()
  for (const name of ['second', 'third']) kube.put(services, service(name, []))
  speaker.reprocessAll()
  await settle()
  assert.equal(onProgress.mock.callCount(), 4)
})

for (const [name, externalTrafficPolicy, gainer, isBehind, checks] of [
  ['a new local endpoint', 'Local', 'node-a', false, 1],
  ['an endpoint that arrives while the watch catches up', 'Local', 'node-a', true, 0],
  ['an endpoint on another node', 'Local', 'node-c', false, 0],
  ['an endpoint with the policy Cluster', 'Cluster', 'node-a', false, 0],
] as const)
  test(`${name} causes ${checks} checks of kube-proxy`, async t => {
    const slices = new FakeKube()
    const checkService = t.mock.fn()
    const { kube } = await bench({
      endpointSlices: { ...slices.informer(endpointSlices), isBehind },
      forwarding: { ...FORWARDING, checkService },
    })
    kube.put(services, service('web', ['192.168.1.240'], { externalTrafficPolicy }))
    slices.put(endpointSlices, slice('web', [gainer]))
    slices.put(endpointSlices, slice('web', [gainer, 'node-b']))
    assert.equal(checkService.mock.callCount(), checks)
  })

const PREREQUISITES = {
  'the check of kube-proxy': (wait: () => Promise<void>) => ({ forwarding: { ...FORWARDING, whenChecked: wait } }),
  'the leases': (wait: () => Promise<void>) => ({ leases: { isLeased: () => true, whenKnown: wait } }),
  'the list of endpoints': (wait: () => Promise<void>) => {
    const kube = new FakeKube()
    kube.put(endpointSlices, slice('web', ['node-a']))
    return { endpointSlices: { ...kube.informer(endpointSlices), whenSynced: wait } }
  },
}
for (const [name, optionsWith] of Object.entries(PREREQUISITES))
  test(`a speaker waits for ${name} before it announces, counts, or is ready`, async () => {
    const clock = new FakeClock()
    const { speaker, responder, membership, settle } = await bench(optionsWith(() => sleep(clock, 1)))
    const state = () => [responder.table.length, membership.activated, speaker.ready() === true]
    speaker.setConfig(config())
    await settle()
    assert.deepEqual(state(), [0, false, false])
    clock.advance(1)
    await settle()
    await speaker.whenLoaded()
    assert.deepEqual(state(), [1, true, true])
  })

test('a speaker that is alone does not wait for the check of kube-proxy', async () => {
  const forwarding = { ...FORWARDING, whenChecked: () => new Promise<void>(() => {}) }
  const { speaker, responder, settle } = await bench({ forwarding, members: ['node-a'] })
  speaker.setConfig(config())
  await settle()
  assert.equal(responder.table.length, 1)
})

test('the others do not count on a speaker without pools, or whose responder fails', async () => {
  const { speaker, responder, membership, clock, settle } = await bench()
  speaker.setConfig(config({ pools: [] }))
  await settle()
  responder.fail = true
  speaker.setConfig(config())
  await settle()
  assert.equal(membership.activated, false)
  responder.fail = false
  await clock.advanceAsync(100)
  assert.equal(membership.activated, true)
})

test('a node with a new local endpoint takes the address only after kube-proxy has had time', async () => {
  const { kube, membership, responder, speaker, clock, settle, stop } = await announcing()
  for (const name of NODES) membership.report({ forwarding: 'confirmed', failingPorts: [], drainCordoned: false }, name)
  kube.put(endpointSlices, slice('web', ['node-b']))
  kube.put(services, service('web', ['192.168.1.240'], { externalTrafficPolicy: 'Local', healthCheckNodePort: 31_000 }))
  kube.put(endpointSlices, slice('web', ['node-b', 'node-a']))
  await settle()
  assert.deepEqual(responder.table, [])
  await clock.advanceAsync(NEW_ENDPOINT_MS)
  assert.deepEqual(responder.table, ['192.168.1.240'])
  kube.put(endpointSlices, slice('web', ['node-c']))
  stop()
  await speaker.stop()
  kube.put(endpointSlices, slice('web', ['node-b']))
  assert.equal(clock.armed, 0)
})

test('an endpoint that arrives while the speaker is cut off is not new, so its node wins at once', async () => {
  const { kube, membership, responder, settle } = await announcing()
  for (const name of NODES) membership.report({ forwarding: 'confirmed', failingPorts: [], drainCordoned: false }, name)
  kube.put(endpointSlices, slice('web', ['node-a']))
  const web = service('web', ['192.168.1.240'], { externalTrafficPolicy: 'Local', healthCheckNodePort: 31_000 })
  kube.put(services, { ...web, metadata: { ...web.metadata, annotations: { [PREFERRED_NODE_ANNOTATION]: 'node-b' } } })
  membership.setCutOff(true)
  kube.put(endpointSlices, slice('web', ['node-a', 'node-b']))
  membership.setCutOff(false)
  await settle()
  assert.deepEqual(responder.table, [])
})

test('`whenLoaded` waits for the first pass, and an unchanged configuration causes no other', async t => {
  const [onProgress, loaded] = [t.mock.fn(), t.mock.fn()]
  const { speaker, settle } = await bench({ onProgress })
  void speaker.whenLoaded().then(loaded)
  for (const count of [0, 1, 1]) {
    await settle()
    assert.deepEqual([onProgress.mock.callCount(), loaded.mock.callCount()], [count, count])
    speaker.setConfig(config())
  }
})

test('a withdrawal that fails is counted and repeated', async () => {
  const { kube, responder, metrics, clock, settle } = await announcing()
  const count = (name: string) => metrics.series.get(`metallb_k8s_client_${name}_total`) ?? 0
  const updates = count('updates')
  responder.fail = true
  kube.put(services, service('web', []))
  await settle()
  assert.deepEqual([count('updates') - updates, count('update_errors')], [1, 1])
  responder.fail = false
  await clock.advanceAsync(100)
  assert.deepEqual(responder.table, [])
})

for (const [ip, msg] of [
  ['no address', 'invalid IP allocated by controller'],
  ['203.0.113.1', 'IP allocated by controller not allowed by config'],
] as const)
  test(`a status with ${ip} is not announced, and one error says why`, async () => {
    const { kube, responder, log, settle } = await announcing()
    kube.put(services, service('web', [ip]))
    await settle()
    const errors = log.lines.filter(({ level }) => level === 'error').map(({ fields }) => [fields.ips, fields.msg])
    assert.deepEqual([responder.table, errors], [[], [[[ip], msg]]])
  })

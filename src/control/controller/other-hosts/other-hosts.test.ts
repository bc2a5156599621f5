import assert from 'node:assert/strict'
import { test } from 'node:test'
import { configurationStates, HOST_ADDRESSES_ANNOTATION, nodes, pods, services } from '../../../api/index.ts'
import { silent } from '../../../ports/index.ts'
import { poolOf, ServiceSetup } from '../../../testing/controller/service-setup.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FIRST_REPORT_MS, FirstReports, FURTHER_REPORTS_MS, RETENTION_MS, ReportedAddresses } from './index.ts'

const namespace = 'metallb-system'

function report(kube: FakeKube, node: string, addresses: string[] = [], inNamespace = namespace): void {
  const labels = { 'metallb.io/component-type': 'speaker', 'metallb.io/node-name': node }
  const annotations = { [HOST_ADDRESSES_ANNOTATION]: JSON.stringify({ gateways: ['192.0.2.1'], addresses }) }
  kube.put(configurationStates, { metadata: { namespace: inNamespace, name: `speaker-${node}`, labels, annotations } })
}

async function controller() {
  const setup = await ServiceSetup.of([poolOf('lan', ['192.0.2.1-192.0.2.3'])])
  const { kube, clusterUse, metrics, clock } = setup
  const reported = new ReportedAddresses({
    states: kube.informer(configurationStates),
    services: kube.informer(services),
    clusterUse,
    namespace,
    lbClass: '',
    metrics,
    clock,
  })
  reported.start()
  return {
    setup,
    kube,
    addressOf: (name: string) => kube.peek(services, { namespace: 'd', name })?.status?.loadBalancer?.ingress?.[0]?.ip,
    async pass(ms = 1000) {
      await setup.settle()
      await clock.advanceAsync(ms, 1000)
      await setup.settle()
    },
    series() {
      reported.updateMetrics()
      return [...metrics.series.keys()].filter(name => name.includes('host_address'))
    },
  }
}

test('a waiting Service gets neither a floating address that moves, nor the gateway in a rollout', async () => {
  const { setup, kube, addressOf, pass } = await controller()
  report(kube, 'a', ['192.0.2.2'])
  report(kube, 'a', ['192.0.2.3'], 'tenant')
  await pass()
  await setup.put('first')
  await setup.put('waiting')
  kube.remove(configurationStates, { namespace, name: 'speaker-a' })
  await pass(RETENTION_MS - 1000)
  report(kube, 'b', ['192.0.2.2'])
  await pass(2 * RETENTION_MS)
  assert.deepEqual([addressOf('first'), addressOf('waiting')], ['192.0.2.3', undefined])
  assert.ok(setup.clusterUse.ranges.some(({ by }) => by === 'an interface of node b'))
  report(kube, 'b')
  await pass(RETENTION_MS + 1000)
  assert.equal(addressOf('waiting'), '192.0.2.2')
})

test("a Service keeps the gateway's address, and is in the metric until it is deleted", async () => {
  const { setup, kube, addressOf, pass, series } = await controller()
  await setup.put('early')
  await setup.put('on-node', { ips: '192.0.2.3' })
  kube.put(nodes, { metadata: { name: 'a' }, status: { addresses: [{ type: 'InternalIP', address: '192.0.2.3' }] } })
  report(kube, 'a', ['192.0.2.3'])
  await pass()
  assert.equal(addressOf('early'), '192.0.2.1')
  assert.match(series().join(), /^\w+\{(?=.*"d\/early")(?=.*"192.0.2.1")[^}]+\}$/)
  kube.remove(services, { namespace: 'd', name: 'early' })
  await pass()
  assert.deepEqual(series(), [])
})

test('1,000 first reports decide on no Service again, and a rollout of the speakers computes nothing', async () => {
  const { setup, kube, pass } = await controller()
  report(kube, 'a')
  await pass()
  await setup.put('web')
  const counts = { decisions: 0, refreshes: 0 }
  setup.controller.onDecision(() => counts.decisions++)
  setup.clusterUse.onChange(() => counts.refreshes++)
  for (const isRollout of [false, true]) {
    for (let index = 1; index <= 1000; index++) {
      if (isRollout) kube.remove(configurationStates, { namespace, name: `speaker-n${index}` })
      report(kube, `n${index}`, [`fd00::${index}`])
    }
    await pass()
    assert.deepEqual(counts, { decisions: 0, refreshes: 1 })
  }
})

/** `reports`: when the speakers report. `ready`: the condition of each speaker Pod. */
const STARTS = [
  { name: 'without speakers', ready: [], reports: [], waitMs: 0 },
  { name: 'with a report', ready: ['False', 'False'], reports: [0], waitMs: 0 },
  { name: 'with a ready speaker that writes no reports', ready: ['True', 'False'], reports: [], waitMs: 0 },
  { name: 'until all speakers have reported', ready: ['False', 'False'], reports: [20_000, 22_000], waitMs: 22_000 },
  {
    name: 'if one speaker never starts',
    ready: ['False', 'False'],
    reports: [9000],
    waitMs: 9000 + FURTHER_REPORTS_MS,
  },
  { name: 'if no speaker ever starts', ready: ['False'], reports: [], waitMs: FIRST_REPORT_MS },
]
for (const { name, ready, reports, waitMs } of STARTS)
  test(`the first assignment waits ${waitMs} ms ${name}`, async () => {
    const kube = new FakeKube()
    const clock = new FakeClock()
    const startMs = clock.monotonic()
    kube.put(pods, { metadata: { namespace, name: 'controller', labels: { component: 'controller' } } })
    for (const [index, status] of ready.entries()) {
      const metadata = { namespace, name: `speaker-${index}`, labels: { component: 'speaker' } }
      kube.put(pods, { metadata, status: { conditions: [{ type: 'Ready', status }] } })
    }
    for (const [index, atMs] of reports.entries()) clock.after(atMs, () => report(kube, `n${index}`))
    clock.advance(0)
    const first = new FirstReports({ states: kube.informer(configurationStates), kube, namespace, clock, log: silent })
    const waited = first.done.then(() => clock.monotonic() - startMs)
    first.start()
    await new Promise(setImmediate)
    await clock.advanceAsync(FIRST_REPORT_MS, 1000)
    assert.equal(await waited, waitMs)
  })

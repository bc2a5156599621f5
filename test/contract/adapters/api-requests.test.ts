/** Counts the requests that each Service costs the API server. */
import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { Connection, KubeClient, Reflector } from '../../../src/adapters/kube/index.ts'
import { systemClock as clock } from '../../../src/adapters/system/clock.ts'
import { sha256 } from '../../../src/adapters/system/hash.ts'
import { systemRandom as random } from '../../../src/adapters/system/random.ts'
import { crds, serviceL2Statuses } from '../../../src/api/index.ts'
import { layer2Status, ServiceStatusController } from '../../../src/control/speaker/service-status/index.ts'
import type { KubeObject } from '../../../src/core/kubernetes/object.ts'
import { type ApiServer, startApiServer } from '../../../src/lab/apiserver/index.ts'
import { waitFor } from '../../../src/lab/index.ts'
import { silent as log } from '../../../src/ports/index.ts'
import { NAMESPACE as namespace, startController } from '../../../src/testing/controller/controller-process.ts'

const COUNT = 40
const NAMES = Array.from({ length: COUNT }, (_, index) => `web-${index}`)

async function cluster(t: TestContext) {
  const server = await startApiServer({ crds })
  t.after(() => server.stop())
  const put = (apiVersion: string, kind: string, name: string, spec: object) =>
    server.objects.put<KubeObject & { spec: object }>({ apiVersion, kind, metadata: { namespace, name }, spec })
  server.objects.put({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } })
  const pod = put('v1', 'Pod', 'daemon', { nodeName: 'n', containers: [{ name: 'c', image: 'x' }] })
  return { server, put, owner: { apiVersion: 'v1', kind: 'Pod', name: 'daemon', uid: pod.metadata.uid! } }
}

/** The matching requests since the last call. */
function takeRequests({ requests }: ApiServer, pattern: RegExp): Record<string, number> {
  const counts = Object.fromEntries([...requests].filter(([request]) => pattern.test(request)))
  requests.clear()
  return counts
}

test('the controller writes one status and one event for a new Service, and nothing after a restart', async t => {
  const { server, put } = await cluster(t)
  put('metallb.io/v1beta1', 'IPAddressPool', 'lan', { addresses: ['192.0.2.1-192.0.2.200'] })
  put('metallb.io/v1beta1', 'L2Advertisement', 'lan', {})
  for (const added of [NAMES, ['late']]) {
    const flags = ['--webhook-mode=disabled']
    const controller = await startController(t, { kubeconfig: server.kubeconfig(), pod: 'daemon', flags })
    await controller.untilLogged(/addressesLearned/)
    for (const name of added) put('v1', 'Service', name, { type: 'LoadBalancer', ports: [{ port: 80 }] })
    const expected = { 'update services/status': added.length, 'create events': added.length }
    for (const request of Object.keys(expected))
      await waitFor(async () => (server.requests.get(request) ?? 0) >= added.length, request)
    controller.signal('SIGTERM')
    await controller.ended()
    assert.deepEqual(takeRequests(server, /^(?!list|watch)\w+ (services|events)\b/), expected)
  }
})

test('a speaker lists status objects once, writes several at a time, and none after a restart', async t => {
  const { server, owner } = await cluster(t)
  const tls = { ca: server.caPem, rejectUnauthorized: true }
  const identity = async () => ({ token: 'admin-token' })
  const access = { source: 'test', server: new URL(server.url), tls, identity, renew: () => false }
  const kube = new KubeClient(new Connection({ access, clock }), random)
  t.after(() => kube.connection.close())
  const list = t.mock.method(kube, 'list')
  // The first requests wait for each other, because a slow speaker gets an answer before it has begun all eight.
  const create = kube.create.bind(kube)
  let creates = 0
  let createsBeforeFirstAnswer: number | undefined
  t.mock.method(kube, 'create', async (...args: Parameters<typeof create>) => {
    creates++
    await waitFor(() => creates >= 8, 'eight requests at a time')
    const created = await create(...args)
    createsBeforeFirstAnswer ??= creates
    return created
  })
  const kind = layer2Status({
    announcedOn: () => 'all',
    isTemporaryOwner: () => false,
    onChange: listener => {
      for (const name of NAMES) listener(`default/${name}`)
      return () => {}
    },
  })
  // The API server ignores the status of a new object, so it takes a second request.
  for (const writes of [{ 'create servicel2statuses': COUNT, 'patch servicel2statuses/status': COUNT }, {}]) {
    const statuses = new Reflector({ client: kube, clock, random, log, streamsLists: true }, serviceL2Statuses)
    const options = { node: 'n', namespace, owner, loaded: Promise.resolve(), hash: sha256 }
    const writer = new ServiceStatusController(kind, { ...options, kube, statuses, clock, log })
    const stop = () => Promise.all([writer.stop(), statuses.stop()])
    t.after(stop)
    statuses.start()
    writer.start()
    await waitFor(async () => statuses.list().filter(({ status }) => status?.node).length === COUNT, 'all statuses')
    await waitFor(() => list.mock.callCount() > 0, 'the search for previous owners')
    list.mock.resetCalls()
    await writer.whenIdle()
    await stop()
    assert.deepEqual(takeRequests(server, /^(?!watch)/), { 'list servicel2statuses': 1, ...writes })
  }
  assert.equal(createsBeforeFirstAnswer, 8)
})

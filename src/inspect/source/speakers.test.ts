import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { PodResource } from '../../api/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { KubeError, type MetricsServer } from '../../ports/index.ts'
import { aView } from '../../testing/inspect/diagnosis.ts'
import { FakeLiveCluster } from '../../testing/inspect/fake-live-cluster.ts'
import { object, pod, speakerPod, withMetadata } from '../../testing/kubernetes/cluster-objects.ts'
import { answeredAmong, SpeakerClient, silentAmong } from './index.ts'

const [N1, N2, N3] = [speakerPod('n1'), speakerPod('n2'), speakerPod('n3')]

test('only running speakers are queried, and their answers are sorted by node', async () => {
  const live = new FakeLiveCluster()
  live.podAnswer = ({ name }) => `from ${name}`
  const controller = pod('controller', 'controller', undefined, { nodeName: 'n1' })
  const pods = [N2, controller, speakerPod('n4', 'Pending'), pod('speaker', 'unscheduled'), N3, N1]
  assert.deepEqual(
    await live.speakers.texts(pods, '/metrics'),
    ['n1', 'n2', 'n3'].map(node => ({ node, state: `from speaker-${node}` })),
  )
})

test('without a speaker the API server is not queried either', async () => {
  const live = new FakeLiveCluster()
  assert.deepEqual([await live.speakers.states([]), live.kube.calls], [[], []])
})

test('queries are encoded, and leave out what is empty', async () => {
  const { speakers, requests } = new FakeLiveCluster()
  await speakers.aboutService('shop/web', [N1])
  await speakers.nodeFacts([N1])
  await speakers.probeAddress([N1], { ip: 'fd00::1', interface: 'eth0' })
  await speakers.probeService([N1], { service: 'shop/web', endpoints: '', client: undefined })
  await speakers.tryAsClient([N1], { service: 'shop/web', via: '192.0.2.1,192.0.2.2' })
  assert.deepEqual(requests, [
    'speaker-n1 /debug/v1/state?service=shop%2Fweb',
    'speaker-n1 /debug/v1/probe',
    'speaker-n1 /debug/v1/probe?ip=fd00%3A%3A1&interface=eth0',
    'speaker-n1 /debug/v1/probe?service=shop%2Fweb',
    'speaker-n1 /debug/v1/probe?service=shop%2Fweb&via=192.0.2.1%2C192.0.2.2',
  ])
})

const SILENCES: [name: string, answer: () => unknown, error: RegExp, code: string][] = [
  ['refuses the connection', () => undefined, /^connection refused$/, 'NETWORK'],
  ['refuses the user', () => Promise.reject(new KubeError('FORBIDDEN', '403')), /^403$/, 'FORBIDDEN'],
  ['sends no JSON', () => 'hello', /^the answer of the speaker is not JSON: /, 'MALFORMED'],
  ['sends other fields', () => ({}), /^this version cannot read the answer of the speaker: node: /, 'MALFORMED'],
]
for (const [name, answer, message, code] of SILENCES)
  test(`a speaker that ${name} is silent, and the others count`, async () => {
    const live = new FakeLiveCluster()
    live.podAnswer = server => (server.name === 'speaker-n1' ? aView('n1') : answer())
    const { views, silent } = await live.speakers.aboutService('default/web', [N1, N2])
    const [{ error = '', ...rest } = {}] = silent
    assert.deepEqual([views, silent.length], [[aView('n1')], 1])
    assert.deepEqual(rest, { node: 'n2', ...(code === 'NETWORK' && { isUnreachable: true }) })
    assert.match(error, message)
    assert.equal(((await live.speakers.states([N2]))[0]!.state as KubeError).code, code)
  })

/** Each speaker answers after its delay, and a negative one fails. */
async function askWithGrace(delays: Record<string, number>, afterMs: number) {
  const live = new FakeLiveCluster()
  live.podAnswer = ({ name }) => {
    const delay = delays[name.slice(-2)]!
    return delay < 0 ? undefined : new Promise(resolve => live.clock.after(delay, () => resolve(name)))
  }
  const asking = live.speakers.withGrace(2000).texts([N1, N2, N3], '/metrics')
  await live.clock.advanceAsync(afterMs, 500)
  const replies = await asking
  return { answered: answeredAmong(replies), silent: silentAmong(replies), timers: live.clock.armed }
}

test('the grace period begins with the first answer, and a speaker that is later counts as unreachable', async () => {
  const { answered, silent } = await askWithGrace({ n1: 3000, n2: 4500, n3: 5500 }, 6000)
  assert.deepEqual(answered, ['speaker-n1', 'speaker-n2'])
  assert.deepEqual(silent, [
    { node: 'n3', error: 'no answer within 2000 ms after the first speaker', isUnreachable: true },
  ])
})

test('a failure does not begin the grace period, and no timer outlasts the last answer', async () => {
  const { answered, timers } = await askWithGrace({ n1: -1, n2: 3000, n3: 3500 }, 3500)
  assert.deepEqual([answered, timers], [['speaker-n2', 'speaker-n3'], 0])
  assert.equal((await askWithGrace({ n1: -1, n2: -1, n3: -1 }, 0)).silent.length, 3)
})

async function serverOf(asked: KubeObject, live = new FakeLiveCluster(), port?: number): Promise<MetricsServer> {
  const servers = { get: async (server: MetricsServer) => JSON.stringify(server), getPlain: async () => '' }
  const client = new SpeakerClient({ kube: live.kube, clock: live.clock, servers, port })
  const [answer] = await client.queryEach([withMetadata(asked, { uid: 'uid-pod' }) as PodResource], '/', JSON.parse)
  return answer!.state
}

test('a Pod is reached at its address and port, with its service account', async () => {
  const spec = { serviceAccountName: 'speaker', containers: [{ args: ['--port=7472'] }] }
  const speaker = pod('speaker', 'speaker-n1', { podIP: '192.0.2.1' }, spec)
  const { certificate, ...server } = await serverOf(speaker)
  const name = { namespace: 'metallb-system', name: 'speaker-n1' }
  assert.deepEqual(server, { ...name, serviceAccount: 'speaker', address: '192.0.2.1', port: 7472 })
  assert.equal((await serverOf(speaker, undefined, 1234)).port, 1234)
  assert.equal((await serverOf({ metadata: name })).serviceAccount, 'default')
})

function stateOf(name: string, owners: string[] | undefined, annotations: Record<string, string>) {
  const ownerReferences = owners?.map(uid => ({ apiVersion: 'v1', kind: 'Pod', name, uid }))
  return object('metallb.io/v1beta1', 'ConfigurationState', { name, ownerReferences, annotations })
}

const SHARED = 'metallb.io/certificate-sha256'
const OF_OTHERS = [
  stateOf('orphan', undefined, { [SHARED]: 'FF' }),
  stateOf('other', ['uid-other'], { [SHARED]: 'FF' }),
  withMetadata(stateOf('elsewhere', ['uid-pod'], { [SHARED]: 'FF' }), { namespace: 'tenant' }),
]
const CERTIFICATES: [name: string, own: KubeObject[], certificate: object][] = [
  ['is that of the state which it owns', [stateOf('own', ['uid-pod'], { [SHARED]: 'AA' })], { fingerprint: 'AA' }],
  [
    'is its own where two Pods share a state',
    [stateOf('own', ['uid-leader', 'uid-pod'], { [SHARED]: 'AA', 'certificate-sha256.metallb.io/uid-pod': 'BB' })],
    { fingerprint: 'BB' },
  ],
  [
    'is never that of another',
    [],
    { whyUnknown: 'the speaker has published no certificate in its ConfigurationState' },
  ],
]
for (const [name, own, certificate] of CERTIFICATES)
  test(`the certificate of a Pod ${name}`, async () => {
    assert.deepEqual((await serverOf(N1, new FakeLiveCluster([...OF_OTHERS, ...own]))).certificate, certificate)
  })

test('the certificate is not known to a user who may not list the states', async () => {
  const live = new FakeLiveCluster()
  live.refuse('FORBIDDEN', 'configurationstates')
  assert.deepEqual((await serverOf(pod('controller', 'controller'), live)).certificate, {
    whyUnknown: "the controller's certificate is in its ConfigurationState, which the user may not list",
  })
})

test("under the CRDs of upstream's older releases, the user's permissions are not blamed", async () => {
  const live = new FakeLiveCluster()
  live.refuse('NOT_FOUND', 'configurationstates')
  assert.deepEqual((await serverOf(N1, live)).certificate, {
    whyUnknown: 'the speaker cannot publish its certificate without the CRD ConfigurationState',
  })
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { CERTIFICATE_ANNOTATION, pods } from '../../api/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { sleep } from '../../ports/index.ts'
import { FakeLiveCluster, WEBHOOKS } from '../../testing/inspect/fake-live-cluster.ts'
import { object, pod, speakerPod, withMetadata } from '../../testing/kubernetes/cluster-objects.ts'
import { readHealth, type WebhookTest } from './index.ts'

const BROKEN = 'Internal error occurred: failed calling webhook "pools.metallb.io": no endpoints: for webhook'

const DRY_RUNS: [name: string, status: number, text: string, trouble?: string][] = [
  ['succeeds', 201, '{}'],
  ['is forbidden', 403, JSON.stringify({ message: BROKEN })],
  ['cannot reach the webhook', 500, JSON.stringify({ message: BROKEN, code: 500 }), 'no endpoints: for webhook'],
  ['fails in plain text', 503, BROKEN, 'no endpoints: for webhook'],
  ['fails for another reason', 500, JSON.stringify({ message: 'etcd is down' })],
]
for (const [name, status, text, trouble] of DRY_RUNS)
  test(`the webhook is ${trouble ? '' : 'not '}blamed if a dry run ${name}`, async () => {
    const live = new FakeLiveCluster()
    live.apiAnswer = () => ({ status, text })
    assert.equal((await readHealth(live, 'always')).webhookTrouble, trouble)
  })

test('the test of the webhook is a dry run, of a pool that would give no address', async () => {
  const live = new FakeLiveCluster()
  const bodies: unknown[] = []
  live.apiAnswer = ({ body }) => {
    bodies.push(JSON.parse(body!))
    return { status: 201, text: '' }
  }
  for (const when of ['never', 'if late', 'always'] as const) await readHealth(live, when)
  assert.deepEqual(live.requests, ['POST /apis/metallb.io/v1beta1/namespaces/metallb-system/ipaddresspools?dryRun=All'])
  assert.deepEqual(bodies, [
    {
      apiVersion: 'metallb.io/v1beta1',
      kind: 'IPAddressPool',
      metadata: { generateName: 'webhook-test-' },
      spec: { addresses: ['198.51.100.1/32'], autoAssign: false },
    },
  ])
})

test("a former release's webhook is left over only beside ours", async () => {
  const webhook = (name: string, namespace = 'metallb-system', path = '/validate-metallb-io-v1beta1-ipaddresspool') => {
    const webhooks = [{ name: 'pools', clientConfig: { service: { name: 'webhook-service', namespace, path } } }]
    return object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', { name }, { webhooks })
  }
  const live = new FakeLiveCluster()
  live.remove(WEBHOOKS)
  live.apiAnswer = () => ({ status: 500, text: BROKEN })
  for (const one of [webhook('old'), webhook('other', 'other'), webhook('policy', undefined, '/validate')])
    live.put(one)
  assert.deepEqual((await readHealth(live, 'always')).leftoverWebhooks, [])
  live.put(webhook('metallb-webhook-configuration'))
  assert.deepEqual((await readHealth(live, 'always')).leftoverWebhooks, ['old'])
})

function leaseOf({ clock, namespace }: FakeLiveCluster, ageSeconds: number, change: object = {}) {
  const renewTime = new Date(clock.now() - 1000 * ageSeconds).toISOString()
  const spec = { renewTime, holderIdentity: 'controller-0', ...change }
  return object('coordination.k8s.io/v1', 'Lease', { namespace, name: 'metallb-controller' }, { spec })
}

interface Lease {
  readonly ageSeconds: number
  readonly spec?: object
  readonly webhook?: WebhookTest
  readonly isWebhookBroken?: true
  readonly pods?: readonly KubeObject[]
  /** What happens between the first and the second read. */
  readonly meanwhile?: (live: FakeLiveCluster) => void
}

const CONTROLLER = pod('controller', 'controller-0')

const LEASES: [name: string, Lease, found?: string][] = [
  ['is valid', { ageSeconds: 14 }],
  ['is valid for longer than usual', { ageSeconds: 100, spec: { leaseDurationSeconds: 120 } }],
  ['has just expired', { ageSeconds: 15 }, 'lateLease'],
  ['has expired 44 s before the second read', { ageSeconds: 54 }, 'lateLease'],
  ['has expired 45 s before the second read', { ageSeconds: 55 }, 'abandonedLease'],
  ['has just expired, and the webhook is down', { ageSeconds: 20, isWebhookBroken: true }, 'abandonedLease'],
  [
    'has just expired, and no dry run is allowed',
    { ageSeconds: 20, isWebhookBroken: true, webhook: 'never' },
    'lateLease',
  ],
  ['has just expired, and no controller is left', { ageSeconds: 20, pods: [] }, 'abandonedLease'],
  [
    'has just expired, and the controller is being deleted',
    { ageSeconds: 20, pods: [withMetadata(CONTROLLER, { deletionTimestamp: '2026-01-01T00:00:00Z' })] },
    'abandonedLease',
  ],
  [
    'has just expired, and the controller does not start',
    { ageSeconds: 20, pods: [pod('controller', 'controller-1', { phase: 'Pending' })] },
    'abandonedLease',
  ],
  ['was released', { ageSeconds: 20, spec: { holderIdentity: undefined }, pods: [] }, 'abandonedLease'],
  ['was never renewed', { ageSeconds: 0, spec: { renewTime: undefined } }, 'abandonedLease'],
  [
    'is renewed, by a clock that is behind ours',
    { ageSeconds: 3600, meanwhile: live => live.put(leaseOf(live, 3600)) },
  ],
  ['is deleted meanwhile', { ageSeconds: 3600, meanwhile: live => live.remove(leaseOf(live, 0)) }],
]
for (const [name, { ageSeconds, spec, webhook = 'if late', isWebhookBroken, meanwhile, pods }, found] of LEASES)
  test(`a Lease that ${name} is ${found ?? 'no trouble'}`, async () => {
    const live = new FakeLiveCluster(pods ?? [CONTROLLER])
    live.refuse('FORBIDDEN', 'subjectaccessreviews')
    live.put(leaseOf(live, ageSeconds, spec))
    if (isWebhookBroken) live.apiAnswer = () => ({ status: 500, text: BROKEN })
    const reading = readHealth(live, webhook)
    await live.clock.advanceAsync(4999)
    meanwhile?.(live)
    live.clock.advance(1)
    const { otherInstallations, webhookTrouble, leftoverWebhooks, ...lease } = await reading
    assert.deepEqual(Object.keys(lease), found ? [found] : [])
  })

const CONTROLLERS: [what: string, pod: string, mayRenew: boolean | undefined, isOurs: boolean, found: string][] = [
  ['may not renew it', 'controller-0', false, true, 'leftoverLease'],
  ["is upstream's", 'controller-1', true, false, 'leftoverLease'],
  ['never held it, and its permissions are not known', 'controller-1', undefined, true, 'leftoverLease'],
  ['holds it, and its permissions are not known', 'controller-0', undefined, true, 'abandonedLease'],
  ['should have taken it over', 'controller-1', true, true, 'abandonedLease'],
]
for (const [what, name, allowed, isOurs, found] of CONTROLLERS)
  test(`an expired Lease is ${found} if the controller ${what}`, async () => {
    const live = new FakeLiveCluster([pod('controller', name)])
    const { uid } = live.kube.peek(pods, { namespace: live.namespace, name })!.metadata
    const published = {
      name: 'controller',
      ownerReferences: [{ apiVersion: 'v1', kind: 'Pod', name, uid: uid! }],
      annotations: { [CERTIFICATE_ANNOTATION]: 'AB' },
    }
    if (isOurs) live.put(object('metallb.io/v1beta1', 'ConfigurationState', published))
    live.put(leaseOf(live, 3600))
    live.kube.create = async (_type, review) => ({ ...review, status: { allowed } })
    const reading = readHealth(live, 'if late')
    await live.clock.advanceAsync(10_000)
    const { otherInstallations, webhookTrouble, ...lease } = await reading
    assert.deepEqual(Object.keys(lease), [found])
  })

for (const isRenewed of [false, true])
  test(`a valid Lease that is ${isRenewed ? '' : 'not '}renewed while the webhook times out`, async () => {
    const live = new FakeLiveCluster()
    live.put(leaseOf(live, 1))
    const request = async () => {
      await sleep(live.clock, 10_000)
      if (isRenewed) live.put(leaseOf(live, 0))
      return { status: 500, text: BROKEN }
    }
    const reading = readHealth({ ...live, http: { request } }, 'always')
    await live.clock.advanceAsync(0)
    await live.clock.advanceAsync(10_000)
    assert.equal((await reading).abandonedLease === undefined, isRenewed)
  })

test('a Lease that the user may not read is no trouble', async () => {
  const live = new FakeLiveCluster()
  live.put(leaseOf(live, 3600))
  live.refuse('FORBIDDEN', 'leases')
  assert.deepEqual(await readHealth(live, 'never'), { otherInstallations: [], webhookTrouble: undefined })
})

test('other installations are found by the labels of the manifests and of the chart', async () => {
  const ofChart = { 'app.kubernetes.io/name': 'metallb', 'app.kubernetes.io/component': 'speaker' }
  const live = new FakeLiveCluster([
    withMetadata(speakerPod('n1'), { namespace: 'old', labels: { app: 'metallb', component: 'speaker' } }),
    withMetadata(speakerPod('n1'), { namespace: 'helm', labels: ofChart }),
  ])
  assert.deepEqual((await readHealth(live, 'never')).otherInstallations, ['helm', 'old'])
})

test('speakers of another product are no installation', async () => {
  const live = new FakeLiveCluster([withMetadata(speakerPod('n1'), { namespace: 'audio' })])
  assert.deepEqual((await readHealth(live, 'never')).otherInstallations, [])
})

test('without an answer about the Lease, the health is not known', async () => {
  const live = new FakeLiveCluster()
  live.refuse('SERVER', 'leases')
  await assert.rejects(readHealth(live, 'never'), /cannot get leases/)
})

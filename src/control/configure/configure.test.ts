import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ipAddressPools, jobs, secrets } from '../../api/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { type Clock, KubeError } from '../../ports/index.ts'
import { pool, withMetadata } from '../../testing/kubernetes/cluster-objects.ts'
import { FakeKube } from '../../testing/kubernetes/fake-kube.ts'
import { ENTRY_LABEL } from './change.ts'
import { type ConfigureOptions, configure } from './configure.ts'

const namespace = 'metallb-system'
/** The charts of all releases use this name. */
const SECRET = 'metallb-helm-configuration'
const poolNamed = (name: string) =>
  withMetadata(pool(name, ['192.0.2.0/24']), { namespace, labels: { [ENTRY_LABEL]: name } })
const NO_WEBHOOK = new KubeError('SERVER', 'failed calling webhook')
const DENIED = new KubeError('FORBIDDEN', 'admission webhook "a" denied the request: no')

/** The cluster has the pool `old`, and the values the same addresses as `name`. Waiting takes no time. */
function setUp(name: string, errorOfDryRun: (nowMs: number) => KubeError) {
  let nowMs = 0
  const clock: Clock = {
    now: () => nowMs,
    monotonic: () => nowMs,
    after(ms, callback) {
      nowMs += ms
      queueMicrotask(callback)
      return { cancel() {} }
    },
  }
  const kube = new FakeKube()
  kube.put<KubeObject>(ipAddressPools, poolNamed('old'))
  const merge = kube.patch.bind(kube)
  kube.patch = async (type, ref, patch) => {
    if (patch.type === 'merge') return merge(type, ref, patch)
    assert.partialDeepStrictEqual(patch, { type: 'apply', force: true })
    if (patch.type === 'apply' && patch.dryRun) throw errorOfDryRun(nowMs)
    return kube.put(type, patch.body as never)
  }
  const lines: string[] = []
  kube.put(secrets, { metadata: { namespace, name: SECRET }, data: { objects: 'entries' } })
  const run = (options: Partial<ConfigureOptions> = {}) =>
    configure({
      kube,
      clock,
      namespace,
      parse: {},
      consent: '',
      isRollback: false,
      entriesIn: () => ({ wanted: [poolNamed(name)], former: [poolNamed('old')] }),
      lossFinder: () => () => [],
      print: line => lines.push(line),
      ...options,
    })
  return { kube, clock, lines, run }
}

test('a renamed pool is deleted only when the webhook answers', async () => {
  const { lines, run } = setUp('new', nowMs => (nowMs < 5000 ? NO_WEBHOOK : DENIED))
  await run()
  assert.deepEqual(lines, ['Waiting: failed calling webhook', 'IPAddressPool old deleted', 'IPAddressPool new applied'])
})

for (const [what, name, error, printed] of [
  ['a webhook that never answers', 'new', NO_WEBHOOK, ['Waiting: failed calling webhook']],
  ['a rule of the API server', 'new', new KubeError('INVALID', 'is immutable'), []],
  ['a denial that the plan does not expect', 'old', DENIED, []],
] as const)
  test(`${what} fails the Job, and nothing changes`, async () => {
    const { kube, lines, run } = setUp(name, () => error)
    const before = await kube.list(ipAddressPools)
    await assert.rejects(run(), error)
    assert.deepEqual(lines, printed)
    assert.deepEqual(await kube.list(ipAddressPools), before)
  })

test('the Job gives up before the five minutes of Helm are over', async () => {
  const { clock, run } = setUp('new', () => NO_WEBHOOK)
  await assert.rejects(run(), NO_WEBHOOK)
  assert.equal(clock.monotonic(), 270_000)
})

test('the objects of another namespace stay', async () => {
  const { kube, run } = setUp('new', () => DENIED)
  const elsewhere = { namespace: 'other', name: 'far' }
  kube.put<KubeObject>(ipAddressPools, withMetadata(poolNamed('far'), elsewhere))
  await run()
  assert.ok(kube.peek(ipAddressPools, elsewhere))
})

test('an object that somebody has replaced during the run is not deleted', async () => {
  const { kube, run } = setUp('new', () => DENIED)
  kube.fail = verb => {
    if (verb === 'delete')
      kube.put<KubeObject>(ipAddressPools, withMetadata(pool('old', ['192.0.2.0/24']), { namespace, uid: 'theirs' }))
  }
  await assert.rejects(run(), /overlaps/)
  assert.equal(kube.peek(ipAddressPools, { namespace, name: 'old' })?.metadata.uid, 'theirs')
})

test("only the chart's finished Jobs expire", async () => {
  const { kube, run } = setUp('new', () => DENIED)
  const labels = { 'metallb.io/job': 'configure' }
  kube.put(jobs, { metadata: { namespace, name: 'finished', labels }, status: { failed: 1 } })
  kube.put(jobs, { metadata: { namespace, name: 'running', labels } })
  kube.put(jobs, { metadata: { namespace, name: 'backup' }, status: { succeeded: 1 } })
  await run()
  const lifetimes = (await kube.list(jobs)).map(({ spec }) => spec?.ttlSecondsAfterFinished)
  assert.deepEqual(lifetimes, [0, undefined, undefined])
})

const HARMFUL: Partial<ConfigureOptions> = {
  lossFinder: () => configuration =>
    configuration.some(({ metadata }) => metadata.name === 'old')
      ? []
      : [{ service: 'default/web', address: '192.0.2.1', what: 'address' }],
}
const appliedIn = async (kube: FakeKube) => (await kube.get(secrets, { namespace, name: SECRET })).data?.applied

const OWNER = { apiVersion: 'v1', kind: 'Secret', name: SECRET, uid: '1' }

test('an owner that the webhook does not let go is a warning, but any other error is not', async () => {
  const { kube, lines, run } = setUp('new', () => DENIED)
  kube.put<KubeObject>(ipAddressPools, withMetadata(poolNamed('old'), { ownerReferences: [OWNER] }))
  const errors = [NO_WEBHOOK, DENIED]
  kube.fail = (verb, type) => {
    if (verb === 'patch' && type === ipAddressPools) throw errors.shift()
  }
  await run()
  assert.deepEqual(lines.slice(0, 3), [
    'Waiting: failed calling webhook',
    `Warning: the Secret ${SECRET} still owns IPAddressPool old: ${DENIED.message}`,
    'IPAddressPool old deleted',
  ])
})

test('a refused run still frees the objects from their owner, and its entries do not count as applied', async () => {
  const { kube, run } = setUp('new', () => DENIED)
  const others = [
    { ...OWNER, name: 'other' },
    { ...OWNER, kind: 'ConfigMap' },
  ]
  kube.put<KubeObject>(ipAddressPools, withMetadata(poolNamed('old'), { ownerReferences: [OWNER, ...others] }))
  await assert.rejects(run(HARMFUL), /acceptLoss/)
  assert.deepEqual((await kube.get(ipAddressPools, { namespace, name: 'old' })).metadata.ownerReferences, others)
  assert.equal(await appliedIn(kube), undefined)
})

test('a rollback succeeds, and says what it has left', async () => {
  const { kube, lines, run } = setUp('new', () => DENIED)
  await run({ ...HARMFUL, isRollback: true })
  assert.match(lines.at(-1)!, /^Warning: .*IPAddressPool old is left as it is.*default\/web.*acceptLoss=/s)
  assert.equal(await appliedIn(kube), 'entries')
})

test('a consent lasts when the run is interrupted between two writes', async () => {
  const { kube, lines, run } = setUp('new', () => DENIED)
  const consent = await run(HARMFUL).catch(({ message }) => message.split('acceptLoss=')[1])
  const patch = kube.patch
  kube.patch = async (type, ref, request) => {
    if (lines.at(-1) === 'IPAddressPool old deleted') throw NO_WEBHOOK
    return patch(type, ref, { ...request, ...(lines.length > 0 && { dryRun: undefined }) })
  }
  await run({ ...HARMFUL, consent })
  assert.deepEqual(lines.slice(1, 3), ['Waiting: failed calling webhook', 'IPAddressPool new applied'])
})

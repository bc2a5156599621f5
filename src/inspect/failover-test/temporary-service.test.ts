import assert from 'node:assert/strict'
import { test } from 'node:test'
import { stringify } from 'yaml'
import { endpointSlices, jobs, pods, SERVICE_NAME_LABEL, services } from '../../api/index.ts'
import { KubeError } from '../../ports/index.ts'
import { FakeKube } from '../../testing/kubernetes/fake-kube.ts'
import { assertMatchesFile } from '../../testing/system/expected-file.ts'
import { FakeClock } from '../../testing/system/fake-clock.ts'
import { LIFETIME_S, NAME, serviceOf } from './objects.ts'
import type { TestPlan } from './plan.ts'
import { requirePermissions, TemporaryService } from './temporary-service.ts'
import type { Waiter } from './waiter.ts'

const REF = { namespace: 'shop', name: NAME }
const SETTINGS = { namespace: 'shop', family: 'ipv4', pool: 'lan', lbClass: 'example.com/lb' } as const

/** Each wait looks once, and `ended` has whether that was enough. */
function aService({ getsAddress = true } = {}) {
  const [kube, clock] = [new FakeKube(), new FakeClock()]
  const ended: boolean[] = []
  const until = async (look: () => Promise<unknown>) => {
    const body = { status: { loadBalancer: { ingress: [{ ip: '192.0.2.10' }] } } }
    if (getsAddress) await kube.patch(services, REF, { type: 'merge', body }, 'status')
    const result = await look()
    ended.push(Boolean(result))
    return result
  }
  const plan = {
    settings: SETTINGS,
    requireSafe: () => {},
    pods: ['n1', 'n2'].map(node => ({ node, image: 'speaker' })),
  }
  const service = new TemporaryService({ kube, clock }, plan as unknown as TestPlan, { until } as unknown as Waiter)
  const setStatus = (name: string, status: object) =>
    kube.patch(pods, { namespace: 'shop', name }, { type: 'merge', body: { status } }, 'status')
  return { kube, clock, service, ended, setStatus }
}

test('the objects are those that a namespace with the Pod Security Standard restricted admits', async () => {
  const { kube, service } = aService()
  await service.create()
  const [[job], [created], [pod]] = await Promise.all([kube.list(jobs), kube.list(services), kube.list(pods)])
  const shown = [job!, created!, pod!].map(({ metadata: { name, labels, annotations, ownerReferences }, spec }) => ({
    metadata: { name, labels, annotations, ownerReferences },
    spec,
  }))
  const text = stringify(shown, { aliasDuplicateObjects: false }).replaceAll(job!.metadata.uid!, 'UID_OF_THE_JOB')
  assertMatchesFile(text, 'src/inspect/failover-test/objects.expected.yaml')
  assert.equal(service.key, 'shop/metallbctl-test')
})

test('without a class and a pool, the Service names none', () => {
  const { metadata, spec } = serviceOf({ ...SETTINGS, lbClass: '', pool: undefined })
  assert.deepEqual([metadata.annotations, 'loadBalancerClass' in spec!], [{}, false])
})

test('a Service that gets no address ends the test', async () => {
  await assert.rejects(aService({ getsAddress: false }).service.create(), /no address: the controller does not answer$/)
})

test('it waits for a Pod that starts, but not for one that the kubelet has refused', async () => {
  const { kube, service, ended, setStatus } = aService()
  await service.create()
  await kube.create(pods, { metadata: { ...REF, name: 'web' }, spec: { nodeName: 'n3' }, status: { phase: 'Pending' } })
  await setStatus(`${NAME}-1`, { phase: 'Failed', message: 'OutOfcpu' })
  assert.deepEqual([...(await service.whyNotStarted())], [['n1', 'OutOfcpu']])
  assert.equal(ended.at(-1), true)
  await setStatus(`${NAME}-2`, { phase: 'Pending' })
  assert.match((await service.whyNotStarted()).get('n2')!, /is Pending/)
  assert.equal(ended.at(-1), false)
})

test('only a ready endpoint of its own Service on that node counts', async () => {
  const { kube, service } = aService()
  await service.create()
  const slice = (name: string, nodeName: string, ready: boolean) => ({
    metadata: { namespace: 'shop', name: `${name}-${nodeName}`, labels: { [SERVICE_NAME_LABEL]: name } },
    endpoints: [{ nodeName, addresses: ['10.244.0.1'], conditions: { ready, serving: ready } }],
  })
  for (const one of [slice('web', 'n1', true), slice(NAME, 'n1', false), slice(NAME, 'n2', true)])
    await kube.create(endpointSlices, one)
  await service.setEndpoint('n2', true)
  await assert.rejects(service.setEndpoint('n1', true), /has not changed the test's endpoint on n1$/)
})

test("the Job's deadline counts from its creation", async () => {
  const { kube, clock, service } = aService()
  await clock.advanceAsync(7000)
  await service.create()
  await clock.advanceAsync(29_500)
  await service.prolong()
  assert.equal((await kube.get(jobs, REF)).spec?.activeDeadlineSeconds, 30 + LIFETIME_S)
})

test('the removal passes over what is gone, and leaves an object that has taken a name meanwhile', async () => {
  const { kube, service } = aService()
  await service.create()
  await kube.delete(pods, { ...REF, name: `${NAME}-1` })
  await kube.delete(services, REF)
  await kube.create(services, { metadata: REF })
  await assert.rejects(service.remove(), { code: 'CONFLICT' })
  assert.deepEqual([(await kube.list(pods)).length, (await kube.list(services)).length], [0, 1])
})

test("another refusal keeps the API server's words", async () => {
  const { kube, service } = aService()
  const refusal = new KubeError('FORBIDDEN', 'a policy denies this')
  kube.fail = () => assert.fail(refusal)
  await assert.rejects(service.create(), error => error === refusal)
})

test('each permission is asked for first, and a missing one is named', async () => {
  const asked: string[] = []
  const check = (denied?: string) => {
    const create = async (_type: unknown, { spec }: { spec: { resourceAttributes: Record<string, string> } }) => {
      const { verb, resource, namespace } = spec.resourceAttributes
      asked.push(`${verb} ${resource} in namespace ${namespace}`)
      return { status: { allowed: asked.at(-1) !== denied } }
    }
    return requirePermissions({ kube: { create }, namespace: 'metallb-system' } as never, 'shop')
  }
  await check()
  const needed = asked.splice(0)
  const inShop = (resource: string, verbs: string) =>
    verbs.split(' ').map(verb => `${verb} ${resource} in namespace shop`)
  assert.deepEqual(needed, [
    ...inShop('jobs', 'create patch delete'),
    ...inShop('services', 'create get delete'),
    ...inShop('pods', 'create list patch delete'),
    'list pods in namespace metallb-system',
  ])
  for (const action of needed)
    await assert.rejects(check(action), { code: 'FORBIDDEN', message: `the user needs permission to ${action}` })
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { endpointSlices, type JobResource, jobs, pods, SERVICE_NAME_LABEL, services } from '../../api/index.ts'
import { KubeError, type Stream, type StreamEvents } from '../../ports/index.ts'
import { FakeKube } from '../../testing/kubernetes/fake-kube.ts'
import { FakeClock } from '../../testing/system/fake-clock.ts'
import type { Diagnosis } from '../diagnose/index.ts'
import { NotTested } from '../failed.ts'
import { ENDPOINT_LABEL, LIFETIME_S, NAME } from './objects.ts'
import type { TestPlan } from './plan.ts'
import type { TestResult } from './result.ts'
import { runTest } from './run.ts'

interface Network {
  readonly nodes?: readonly string[]
  /** Packets for these nodes are lost. */
  readonly unreachable?: readonly string[]
  /** For how long the client goes on sending to the former node. */
  readonly lagMs?: number
  readonly keepsConnections?: boolean
  readonly shouldKeepConnections?: boolean
  readonly usesBgp?: boolean
  readonly withoutImage?: readonly string[]
}

/** Kubernetes and a network in which the address follows the oldest endpoint. */
function aWorld(network: Network = {}) {
  const { nodes = ['n1', 'n2', 'n3'], unreachable = [], lagMs = 0, withoutImage = [] } = network
  const [kube, clock] = [new FakeKube(), new FakeClock()]
  const ref = { namespace: 'default', name: NAME }
  const endpoints = new Set<string>()
  let route: string | undefined
  kube.informer(services).subscribe(({ kind }) => {
    const body = { status: { loadBalancer: { ingress: [{ ip: '192.0.2.10' }] } } }
    if (kind === 'added') void kube.patch(services, ref, { type: 'merge', body }, 'status')
  })
  void kube.create(endpointSlices, { metadata: { ...ref, labels: { [SERVICE_NAME_LABEL]: NAME } } })
  kube.informer(pods).subscribe(({ kind, object: { metadata, spec } }) => {
    const node = spec!.nodeName!
    if (kind === 'added' && withoutImage.includes(node))
      void kube.patch(pods, metadata, { type: 'merge', body: { status: { phase: 'Pending' } } }, 'status')
    if (metadata.labels?.[ENDPOINT_LABEL]) endpoints.add(node)
    else endpoints.delete(node)
    const body = { endpoints: [...endpoints].map(nodeName => ({ nodeName, addresses: ['10.244.0.1'] })) }
    void kube.patch(endpointSlices, ref, { type: 'merge', body })
    const [owner] = endpoints
    clock.after(route === undefined ? 0 : lagMs, () => {
      route = owner
    })
  })

  let openStreams = 0
  function connect(_: unknown, events: StreamEvents) {
    const node = route
    let isOpen = true
    const later = (event: () => void) => clock.after(1, () => isOpen && event())
    if (node !== undefined && endpoints.has(node) && !unreachable.includes(node)) later(events.connected)
    const answer = () =>
      route === node || network.keepsConnections
        ? events.data(new TextEncoder().encode(`HTTP/1.1 200 OK\r\n\r\n${node}\n`))
        : events.closed('reset')
    const destroy = () => {
      if (isOpen) openStreams--
      isOpen = false
    }
    openStreams++
    return { write: () => Boolean(later(answer)), destroy } as unknown as Stream
  }

  let interrupt = (_: Error) => {}
  const interrupted = new Promise<never>((_, reject) => {
    interrupt = reject
  })
  const steps: string[] = []
  const host = {
    kube,
    clock,
    streams: { connect },
    interrupted,
    report: (step: string) => void steps.push(step),
    diagnose: async () => ({ subject: `endpoint on ${[...endpoints]}` }) as Diagnosis,
  }
  const plan: TestPlan = {
    settings: { namespace: 'default', family: 'ipv4', pool: 'lan', lbClass: '' },
    requireSafe: () => {},
    pods: nodes.map(node => ({ node, image: 'speaker' })),
    leftOut: [],
    usesBgp: network.usesBgp ?? false,
    keepsConnections: () => network.shouldKeepConnections ?? false,
  }

  async function run(onStep = async () => {}): Promise<TestResult> {
    let isRunning = true
    const running = runTest(host, plan).finally(() => {
      isRunning = false
    })
    running.catch(() => {})
    while (isRunning) {
      await clock.advanceAsync(25)
      await onStep()
    }
    assert.equal(openStreams, 0)
    return running
  }
  const objects = async () => (await Promise.all([kube.list(jobs), kube.list(services), kube.list(pods)])).flat()
  return { kube, clock, plan, steps, run, objects, interrupt }
}

const rowsOf = ({ nodes }: TestResult) =>
  nodes.map(({ node, status, move }) => `${node} ${status} ${move?.from ?? '-'}`)

test('every node gets the address from another one, and nothing is left', async () => {
  const world = aWorld({ lagMs: 500 })
  const result = await world.run()
  assert.deepEqual(rowsOf(result), ['n1 pass n2', 'n2 pass n1', 'n3 pass n1'])
  for (const { move } of result.nodes) {
    assert.ok(Math.abs(move!.failedMs - 500) <= 50, `${move!.failedMs} ms`)
    assert.equal(move!.hasKeptConnection, false)
  }
  assert.equal(result.verdict.status, 'pass')
  assert.deepEqual(await world.objects(), [])
})

const cases: [string, Network, rows: string[], verdict: RegExp][] = [
  [
    'the first node is unreachable',
    { unreachable: ['n1'] },
    ['n1 fail -', 'n2 pass n3', 'n3 pass n2'],
    /^fail .* n1\./,
  ],
  ['the second is', { unreachable: ['n2'] }, ['n1 pass n3', 'n2 fail n1', 'n3 pass n1'], /^fail .* n2\./],
  ['the last is', { unreachable: ['n3'] }, ['n1 pass n2', 'n2 pass n1', 'n3 fail n1'], /^fail .* n3\./],
  ['all are', { nodes: ['n1', 'n2'], unreachable: ['n1', 'n2'] }, ['n1 fail -', 'n2 fail -'], /^unknown .* no route/],
  ['clients follow after 8 s', { nodes: ['n1', 'n2'], lagMs: 8000 }, ['n1 unknown -', 'n2 fail n1'], /^fail /],
  ['routers do', { nodes: ['n1', 'n2'], lagMs: 8000, usesBgp: true }, ['n1 pass n2', 'n2 pass n1'], /^pass /],
  ['there is one node', { nodes: ['n1'] }, ['n1 unknown -'], /^unknown .* second node/],
  ['a Pod does not start', { withoutImage: ['n2'] }, ['n1 pass n3', 'n2 unknown -', 'n3 pass n1'], /^unknown .* n2 /],
  [
    'connections should be kept, and are',
    { nodes: ['n1', 'n2'], shouldKeepConnections: true, keepsConnections: true },
    ['n1 pass n2', 'n2 pass n1'],
    /^pass /,
  ],
  [
    'connections should be kept, and break',
    { nodes: ['n1', 'n2'], shouldKeepConnections: true },
    ['n1 fail n2', 'n2 fail n1'],
    /^fail /,
  ],
]
for (const [name, network, rows, verdict] of cases)
  test(`the rows and the verdict if ${name}`, async () => {
    const result = await aWorld(network).run()
    assert.deepEqual(rowsOf(result), rows)
    assert.match(`${result.verdict.status} ${result.verdict.summary}`, verdict)
    for (const { node, status, diagnosis } of result.nodes)
      assert.equal(diagnosis?.subject, status === 'fail' ? `endpoint on ${node}` : undefined)
  })

test('the Job owns the other objects, and its deadline stays ahead of a long test', async () => {
  const nodes = Array.from({ length: 8 }, (_, index) => `n${index}`)
  const world = aWorld({ nodes, unreachable: nodes, usesBgp: true })
  await world.run(async () => {
    const [job, ...owned] = await world.objects()
    if (job === undefined) return
    for (const { metadata } of owned) assert.equal(metadata.ownerReferences?.[0]?.uid, job.metadata.uid)
    const leftS = (job as JobResource).spec!.activeDeadlineSeconds! - world.clock.monotonic() / 1000
    assert.ok(leftS > 60 && leftS <= LIFETIME_S + 1, `${leftS} s`)
  })
  assert.ok(world.clock.monotonic() > LIFETIME_S * 1000)
})

test('an interruption in a move removes the objects', async () => {
  const world = aWorld()
  const interrupt = async () => {
    if (world.clock.monotonic() === 2500) world.interrupt(new NotTested('interrupted'))
  }
  await assert.rejects(world.run(interrupt), /interrupted/)
  assert.match(world.steps.at(-1)!, /to n2$/)
  assert.deepEqual(await world.objects(), [])
})

test("a Service of the user that has the test's name stays", async () => {
  const world = aWorld()
  await world.kube.create(services, { metadata: { namespace: 'default', name: NAME } })
  await assert.rejects(world.run(), /Service default\/metallbctl-test exists/)
  assert.deepEqual([(await world.kube.list(services)).length, (await world.objects()).length], [1, 1])
})

test('no Pod starts on an address that is not safe', async () => {
  const world = aWorld()
  Object.assign(world.plan, { requireSafe: () => assert.fail('remembered') })
  await assert.rejects(world.run(), /remembered/)
  assert.ok(!world.kube.calls.some(call => call.startsWith('create pods')))
  assert.deepEqual(await world.objects(), [])
})

test('the Job stays if another object cannot be deleted', async () => {
  const world = aWorld()
  world.kube.fail = (verb, type) => {
    if (verb === 'delete' && type === services) throw new KubeError('NETWORK', 'the API server does not answer')
  }
  assert.equal((await world.run()).verdict.status, 'pass')
  assert.equal((await world.kube.list(jobs)).length, 1)
  assert.match(world.steps.at(-1)!, /^Kubernetes removes the test's objects within 2 minutes/)
})

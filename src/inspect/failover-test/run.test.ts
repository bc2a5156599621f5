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
import type { Probed } from './pod-network.ts'
import type { TestResult } from './result.ts'
import { runTest } from './run.ts'

interface Network {
  readonly nodes?: readonly string[]
  /** Packets for these nodes are lost. */
  readonly unreachable?: readonly string[]
  /** Every second connection to these nodes is lost, as when one of two paths is broken. */
  readonly halfReachable?: readonly string[]
  /** For how long the client goes on sending to the former node. */
  readonly lagMs?: number
  readonly keepsConnections?: boolean
  readonly shouldKeepConnections?: boolean
  readonly usesBgp?: boolean
  readonly withoutImage?: readonly string[]
  /** Whether the Pod network loses the packets of a node for the Pod on another. */
  readonly loses?: (from: string, to: string) => boolean
  /** The speakers of these nodes refuse probes. */
  readonly refusing?: readonly string[]
}

const FIRST_RETRANSMISSION_MS = 200

/** Kubernetes and a network in which the address follows the oldest endpoint. */
function aWorld(network: Network = {}) {
  const { nodes = ['n1', 'n2', 'n3'], unreachable = [], halfReachable = [], lagMs = 0, withoutImage = [] } = network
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
  let attempts = 0
  const isLost = (node: string) => unreachable.includes(node) || (halfReachable.includes(node) && ++attempts % 2 === 0)
  function connect(_: unknown, events: StreamEvents) {
    const node = route
    let isOpen = true
    const later = (event: () => void) => clock.after(1, () => isOpen && event())
    if (node !== undefined && endpoints.has(node) && !isLost(node)) later(events.connected)
    const answer = (pauseMs = FIRST_RETRANSMISSION_MS) => {
      if (!isOpen) return
      if (!endpoints.has(route ?? '')) clock.after(pauseMs, () => answer(2 * pauseMs))
      else if (route !== node && !network.keepsConnections) events.closed('reset')
      else events.data(new TextEncoder().encode(`HTTP/1.1 200 OK\r\n\r\n${node}\n`))
    }
    const destroy = () => {
      if (isOpen) openStreams--
      isOpen = false
    }
    openStreams++
    return { write: () => Boolean(later(answer)), destroy } as unknown as Stream
  }

  function probeFrom(node: string): Probed {
    if (network.refusing?.includes(node)) return { node, state: new KubeError('FORBIDDEN', 'tests are off') }
    const connections = [...endpoints].map(on => {
      const outcome = on !== node && network.loses?.(node, on) ? { isOpen: false, why: 'no answer' } : { isOpen: true }
      return { address: '10.244.0.1', port: 8080, to: 'endpoint' as const, on, ...outcome }
    })
    return { node, state: { connections } }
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
    probe: async (_service: string, from: readonly string[]) => from.map(probeFrom),
  }
  const plan: TestPlan = {
    settings: { namespace: 'default', family: 'ipv4', pool: 'lan', lbClass: '' },
    requireSafe: () => {},
    pods: nodes.map(node => ({ node, image: 'speaker' })),
    leftOut: [],
    advertisements: [{ kind: network.usesBgp ? 'BGPAdvertisement' : 'L2Advertisement', name: 'lan' }],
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
  assert.ok(result.nodes.every(({ reachesOtherPods }) => reachesOtherPods))
  const summary = 'Clients follow the address of L2Advertisement lan to all 3 tested nodes.'
  assert.deepEqual(result.verdict, { status: 'pass', summary })
  assert.match(world.steps.join('\n'), /^Starting the Service.*\n(Bringing .*\n)+Connecting from each node/)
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
  [
    'the second answers every other connection',
    { halfReachable: ['n2'] },
    ['n1 pass n3', 'n2 fail n1', 'n3 pass n1'],
    /^fail .* n2\./,
  ],
  ['the last is unreachable', { unreachable: ['n3'] }, ['n1 pass n2', 'n2 pass n1', 'n3 fail n1'], /^fail .* n3\./],
  ['clients follow after 8 s', { nodes: ['n1', 'n2'], lagMs: 8000 }, ['n1 unknown -', 'n2 fail n1'], /^fail /],
  ['routers do', { nodes: ['n1', 'n2'], lagMs: 8000, usesBgp: true }, ['n1 pass n2', 'n2 pass n1'], /^pass /],
  ['there is one node', { nodes: ['n1'] }, ['n1 unknown -'], /^unknown .* second node/],
  ['a Pod does not start', { withoutImage: ['n2'] }, ['n1 pass n3', 'n2 unknown -', 'n3 pass n1'], /^unknown .* n2\./],
  [
    'connections should be kept, and are',
    { nodes: ['n1', 'n2'], shouldKeepConnections: true, keepsConnections: true },
    ['n1 pass n2', 'n2 pass n1'],
    /^pass /,
  ],
  [
    'a kept connection waits for a route that is away for 15 s',
    { nodes: ['n1', 'n2'], shouldKeepConnections: true, keepsConnections: true, usesBgp: true, lagMs: 15_000 },
    ['n1 pass n2', 'n2 pass n1'],
    /^pass .* BGPAdvertisement lan /,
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

test('if no node answers, only the first has a diagnosis', async () => {
  const { nodes, verdict } = await aWorld({ unreachable: ['n1', 'n2', 'n3'] }).run()
  assert.deepEqual(
    nodes.map(({ status, diagnosis }) => `${status} ${diagnosis?.subject}`),
    ['fail endpoint on n1', 'fail undefined', 'fail undefined'],
  )
  assert.match(`${verdict.status} ${verdict.summary}`, /^unknown .* no route/)
})

const between = (one: string, other: string) => (from: string, to: string) =>
  [from, to].includes(one) && [from, to].includes(other)
const cutOff = (node: string) => (from: string, to: string) => from === node || to === node

const podNetworks: [string, Network, statuses: string, problem: RegExp][] = [
  ['a node has no Pod network', { loses: cutOff('n2') }, 'pass fail pass', /Pod on n1, n3 \(no answer\)/],
  ['its Pod does not start either', { loses: cutOff('n2'), withoutImage: ['n2'] }, 'pass fail pass', /Pod on n1, n3 /],
  ['one path is broken', { loses: between('n2', 'n3') }, 'pass fail fail', /Pod on n3 /],
  ['the only path is broken', { nodes: ['n1', 'n2'], loses: cutOff('n2') }, 'fail fail', /Pod on n1 /],
  ['a speaker refuses the probe', { refusing: ['n2'] }, 'pass unknown pass', /not tested: tests are off$/],
  ['it does so where the move fails', { refusing: ['n2'], unreachable: ['n2'] }, 'pass fail pass', /^new connections/],
]
for (const [name, network, statuses, problem] of podNetworks)
  test(`the test of the Pod network if ${name}`, async () => {
    const { nodes, verdict } = await aWorld(network).run()
    assert.equal(nodes.map(({ status }) => status).join(' '), statuses)
    assert.match(nodes[1]!.problem!, problem)
    assert.equal(nodes[1]!.reachesOtherPods, network.refusing ? undefined : false)
    assert.equal(verdict.status, nodes[1]!.status)
  })

test('without a Pod that starts, nothing is tested', async () => {
  await assert.rejects(aWorld({ nodes: ['n1'], withoutImage: ['n1'] }).run(), /the test's Pods do not start: .*Pending/)
})

test('one lost connection to a Pod fails no node', async () => {
  let connections = 0
  const { verdict } = await aWorld({ loses: () => connections++ === 0 }).run()
  assert.equal(verdict.status, 'pass')
})

test('the test does not pass if no speaker has said whom it sees', async () => {
  const world = aWorld()
  Object.assign(world.plan, { whyMembersUnknown: 'forbidden' })
  const { verdict } = await world.run()
  assert.match(`${verdict.status} ${verdict.summary}`, /^unknown Clients follow .* see each other: forbidden$/)
})

const refusals: [KubeError, RegExp][] = [
  [new KubeError('NOT_FOUND', 'namespaces "default" not found'), /^there is no namespace default: /],
  [
    new KubeError('FORBIDDEN', 'pods "x" is forbidden: exceeded quota: small, requested: pods=1, limited: pods=0'),
    /^ResourceQuota default\/small does not admit the test's Pod: /,
  ],
]
for (const [error, message] of refusals)
  test(`a refusal of the API server gets one sentence: ${message.source}`, async () => {
    const world = aWorld()
    world.kube.fail = (verb, type) => {
      if (verb === 'create' && type === pods) throw error
    }
    await assert.rejects(world.run(), { constructor: NotTested, message })
    assert.deepEqual(await world.objects(), [])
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

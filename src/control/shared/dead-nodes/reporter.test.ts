import assert from 'node:assert/strict'
import { test } from 'node:test'
import { configurationStates, endpointSlices, nodes } from '../../../api/index.ts'
import { Listeners } from '../../../core/collections/listeners.ts'
import { KubeError, type MemberEvent } from '../../../ports/index.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeNodePorts } from '../../../testing/speaker/fake-node-ports.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { RetainedNodes, SpeakerNodes } from '../node-verdict/index.ts'
import { reportOf } from './report.ts'
import { NodeReporter } from './reporter.ts'

const namespace = 'metallb-system'
const OWN = { namespace, name: 'speaker-a' }
const ADDRESSES = [
  { type: 'InternalIP', address: '192.0.2.2' },
  { type: 'InternalIP', address: '2001:db8::2' },
  { type: 'ExternalIP', address: '198.51.100.2' },
]

/** The speaker on node a, which watches node b. */
class Setup {
  readonly kube = new FakeKube()
  readonly clock = new FakeClock()
  readonly log = new FakeLog()
  readonly members = new Set(['a', 'b'])
  readonly listeners = new Listeners<MemberEvent>()
  readonly ports = new FakeNodePorts(this.clock)
  absence: 'dead' | 'left' = 'dead'
  delayMs: string | undefined
  request: string | undefined
  reporter!: NodeReporter

  async start(enabled = true): Promise<this> {
    const { kube, clock, log } = this
    if (kube.peek(configurationStates, OWN) === undefined) kube.put(configurationStates, { metadata: OWN })
    this.setNode('True')
    this.setOption(enabled)
    const retained = new RetainedNodes({ nodes: kube.informer(nodes), slices: kube.informer(endpointSlices), clock })
    retained.start()
    const common = {
      node: 'a',
      membership: {
        members: () => this.members,
        livenessOf: (node: string) => (this.members.has(node) ? ('alive' as const) : this.absence),
        subscribe: (listener: (event: MemberEvent) => void) => this.listeners.add(listener),
      },
      nodes: retained,
      clock,
      log,
    }
    const verdicts = new SpeakerNodes({ ...common, portProbe: this.ports.portProbe })
    verdicts.start()
    this.reporter = new NodeReporter({
      ...common,
      namespace,
      ownState: kube.informer(configurationStates, { fieldSelector: 'metadata.name=speaker-a' }),
      controllerState: kube.informer(configurationStates, { fieldSelector: 'metadata.name=controller' }),
      kube,
      verdicts,
    })
    this.reporter.start()
    await this.wait(1000)
    return this
  }

  setNode(ready: string, name = 'b'): void {
    const status = { addresses: ADDRESSES, conditions: [{ type: 'Ready', status: ready }] }
    this.kube.put(nodes, { metadata: { name }, status })
  }

  setEndpoints(slice: string, ...nodeNames: string[]): void {
    const endpoints = nodeNames.map(nodeName => ({ nodeName }))
    this.kube.put(endpointSlices, { metadata: { namespace: 'default', name: slice }, endpoints })
  }

  /** Two slices still name the node. */
  deleteNode(): void {
    for (const slice of ['web', 'dns']) this.setEndpoints(slice, 'a', 'b')
    this.kube.remove(nodes, { name: 'b' })
  }

  setOption(enabled: boolean): void {
    const annotations: Record<string, string> = enabled ? { 'metallb.io/fast-endpoint-removal': 'true' } : {}
    if (this.delayMs) annotations['metallb.io/endpoint-removal-delay-ms'] = this.delayMs
    if (this.request) annotations['metallb.io/report-request'] = this.request
    this.kube.put(configurationStates, { metadata: { namespace, name: 'controller', annotations } })
  }

  setMember(isMember: boolean): void {
    if (isMember) this.members.add('b')
    else this.members.delete('b')
    this.listeners.notify({ kind: isMember ? 'NodeJoin' : 'NodeLeave', node: 'b', address: '' })
  }

  async die(): Promise<void> {
    this.ports.answer = () => undefined
    this.setMember(false)
    await this.wait(500)
  }

  wait(ms: number): Promise<void> {
    return this.clock.advanceAsync(ms, 50)
  }

  /** Returns the request that the report names a moment later. */
  async ask(request: string): Promise<string | undefined> {
    this.request = request
    this.setOption(true)
    await this.wait(1)
    return reportOf(this.kube.peek(configurationStates, OWN)!).get('b')?.request
  }

  get reported(): string[] {
    return [...reportOf(this.kube.peek(configurationStates, OWN)!).keys()]
  }
}

test('with the option off, a dead node causes no probe, no request and no further timer', async () => {
  const setup = await new Setup().start(false)
  setup.ports.probes.length = 0
  await setup.die()
  assert.deepEqual([setup.ports.probes, setup.kube.calls, setup.clock.armed], [[], [], 1])
})

test('a member is probed once a minute, on its first internal address', async () => {
  const setup = await new Setup().start()
  setup.setNode('True')
  await setup.wait(1000)
  assert.deepEqual(setup.ports.probes, ['192.0.2.2 10250', '192.0.2.2 10256'])
  assert.deepEqual([setup.kube.calls, setup.clock.armed, setup.ports.open], [[], 1, 0])
})

for (const [name, answer, earliestMs, latestMs] of [
  ['gives no answer', undefined, 450, 500],
  ['hangs', 'accepted', 3450, 3500],
] as const)
  test(`a node that ${name} is reported within ${latestMs} ms`, async () => {
    const setup = await new Setup().start()
    setup.ports.answer = () => answer
    setup.setMember(false)
    await setup.wait(earliestMs)
    assert.deepEqual(setup.reported, [])
    await setup.wait(latestMs - earliestMs)
    assert.deepEqual(setup.reported, ['b'])
  })

test('closed ports cause no report, because k3s restarts without its Pods', async () => {
  const setup = await new Setup().start()
  setup.ports.answer = () => 'refused'
  setup.setMember(false)
  await setup.wait(30_000)
  assert.deepEqual(setup.kube.calls, [])
  setup.ports.answer = () => undefined
  await setup.wait(2000)
  assert.deepEqual(setup.reported, ['b'])
})

for (const [name, afterMs, reported] of [
  ['with the stop of the speaker are a shutdown', 200, ['b']],
  ['2 s after the stop of the speaker cause no report', 2000, []],
] as const)
  test(`ports that close ${name}`, async () => {
    const setup = await new Setup().start()
    setup.absence = 'left'
    setup.setMember(false)
    await setup.wait(afterMs)
    setup.ports.answer = () => 'refused'
    await setup.wait(10_000)
    assert.deepEqual(setup.reported, reported)
  })

test('a dead node stays reported while it boots', async () => {
  const setup = await new Setup().start()
  await setup.die()
  setup.ports.answer = () => 'refused'
  await setup.wait(10_000)
  assert.deepEqual(setup.reported, ['b'])
})

test('a report is renewed when the time of day reaches a multiple of 5 s', async () => {
  const setup = await new Setup().start()
  const times: (number | undefined)[] = []
  setup.kube.informer(configurationStates).subscribe(({ object }) => times.push(reportOf(object).get('b')?.timeMs))
  await setup.die()
  await setup.wait(10_000)
  assert.deepEqual(
    times.flatMap(time => time ?? []).map(time => time % 60_000),
    [1500, 5000, 10_000],
  )
})

for (const answer of [undefined, 'accepted'] as const)
  test(`a request is answered at once while a node ${answer ? 'hangs' : 'is silent'}`, async () => {
    const setup = await new Setup().start()
    setup.ports.answer = () => answer
    setup.setMember(false)
    await setup.wait(3500)
    for (const request of ['1', '2', '3', '4', '5']) {
      assert.equal(await setup.ask(request), request)
      await setup.wait(850)
    }
  })

test('a speaker that was paused answers a request only after a probe', async () => {
  const setup = await new Setup().start()
  await setup.die()
  setup.clock.stall(10_000)
  assert.equal(await setup.ask('1'), '')
  await setup.wait(600)
  assert.equal(await setup.ask('1'), '1')
})

const ALIVE: Readonly<Record<string, FakeNodePorts['answer']>> = {
  responds: () => 'responded',
  'restarts its kubelet': target => (target.endsWith(' 10250') ? 'refused' : 'responded'),
  "answers only on kubelet's port": target => (target.endsWith(' 10250') ? 'responded' : undefined),
  'answers only by IPv6': target => (target.includes(':') ? 'responded' : undefined),
}

for (const [name, answer] of Object.entries(ALIVE))
  test(`a node without a speaker that ${name} is reported only when it dies later`, async () => {
    const setup = await new Setup().start()
    setup.ports.answer = answer
    setup.setMember(false)
    await setup.wait(5000)
    assert.deepEqual(setup.kube.calls, [])
    setup.ports.answer = () => undefined
    await setup.wait(1100)
    assert.deepEqual(setup.reported, ['b'])
  })

test('lost packets at the start of a probe cause no report', async () => {
  const setup = await new Setup().start()
  setup.ports.answer = () => (setup.clock.monotonic() < 1250 ? undefined : 'responded')
  setup.setMember(false)
  await setup.wait(2000)
  assert.deepEqual(setup.kube.calls, [])
})

test('a node behind a firewall is never reported', async () => {
  const setup = new Setup()
  setup.ports.answer = () => undefined
  await setup.start()
  await setup.wait(62_000)
  await setup.die()
  await setup.wait(2000)
  assert.deepEqual(setup.kube.calls, [])
})

test('a node whose speaker returns during the probe is not reported', async () => {
  const setup = await new Setup().start()
  setup.ports.answer = () => undefined
  setup.setMember(false)
  await setup.wait(300)
  setup.setMember(true)
  await setup.wait(2000)
  assert.deepEqual(setup.kube.calls, [])
})

const ENDS: Readonly<Record<string, (setup: Setup) => void>> = {
  'the node responds': setup => {
    setup.ports.answer = () => 'responded'
  },
  'the speaker is back': setup => setup.setMember(true),
  'Kubernetes has noticed': setup => setup.setNode('Unknown'),
  'a Node without endpoints is deleted': setup => setup.kube.remove(nodes, { name: 'b' }),
  'the option is turned off': setup => setup.setOption(false),
}

for (const [name, end] of Object.entries(ENDS))
  test(`the report is withdrawn when ${name}`, async () => {
    const setup = await new Setup().start()
    await setup.die()
    assert.deepEqual(setup.reported, ['b'])
    end(setup)
    await setup.wait(600)
    assert.deepEqual(setup.kube.peek(configurationStates, OWN)?.metadata.annotations, {})
  })

test('a deleted Node stays reported until no slice has named it for 10 s', async () => {
  const setup = await new Setup().start()
  await setup.die()
  setup.deleteNode()
  setup.setEndpoints('web', 'a')
  await setup.wait(10_000)
  assert.deepEqual(setup.reported, ['b'])
  setup.kube.remove(endpointSlices, { namespace: 'default', name: 'dns' })
  await setup.wait(9900)
  assert.deepEqual(setup.reported, ['b'])
  await setup.wait(200)
  assert.deepEqual([setup.reported, setup.clock.armed], [[], 0])
})

test('a deleted Node is reported only when it no longer runs', async () => {
  const setup = await new Setup().start()
  setup.deleteNode()
  setup.setMember(false)
  await setup.wait(10_000)
  assert.deepEqual(setup.kube.calls, [])
  setup.ports.answer = () => undefined
  await setup.wait(1100)
  assert.deepEqual(setup.reported, ['b'])
})

test('a deleted Node that a slice names for ever is forgotten after ten minutes', async () => {
  const setup = await new Setup().start()
  await setup.die()
  setup.deleteNode()
  await setup.clock.advanceAsync(599_000, 500)
  assert.deepEqual(setup.reported, ['b'])
  await setup.wait(2000)
  assert.deepEqual(setup.reported, [])
})

test('the ports of a Node that is created again are learned anew', async () => {
  const setup = await new Setup().start()
  setup.deleteNode()
  setup.ports.probes.length = 0
  setup.setNode('True')
  await setup.wait(1000)
  assert.deepEqual(setup.ports.probes, ['192.0.2.2 10250', '192.0.2.2 10256'])
})

test('probes end ten minutes after the speaker has gone', async () => {
  const setup = await new Setup().start()
  setup.setMember(false)
  await setup.clock.advanceAsync(599_000, 500)
  assert.notEqual(setup.clock.armed, 0)
  await setup.wait(2000)
  assert.equal(setup.clock.armed, 0)
})

test('a report of the previous process is removed, also after a failed write', async () => {
  const setup = new Setup()
  const annotations = { 'metallb.io/unreachable-nodes': '{"b":1}' }
  setup.kube.put(configurationStates, { metadata: { ...OWN, annotations } })
  setup.kube.fail = () => {
    if (setup.clock.monotonic() < 100) throw new KubeError('NETWORK', 'no answer')
  }
  await setup.start(false)
  assert.deepEqual(setup.reported, [])
})

test('a speaker never probes its own node', async () => {
  const setup = await new Setup().start()
  setup.ports.probes.length = 0
  setup.setNode('True', 'a')
  await setup.wait(1000)
  assert.deepEqual(setup.ports.probes, [])
})

test('a new firewall rule is learned when the speaker returns', async () => {
  const setup = await new Setup().start()
  await setup.die()
  setup.setMember(true)
  await setup.wait(1000)
  await setup.die()
  await setup.wait(5000)
  assert.deepEqual(setup.reported, [])
})

test('a node that dies just after its speaker has rejoined is not taken for one behind a firewall', async () => {
  const setup = await new Setup().start()
  await setup.die()
  setup.setMember(true)
  await setup.wait(300)
  await setup.die()
  await setup.wait(1000)
  assert.deepEqual(setup.reported, ['b'])
})

test('a restart of its speaker long ago does not hide the death of a node', async () => {
  const setup = await new Setup().start()
  for (const isMember of [false, true]) {
    setup.setMember(isMember)
    await setup.wait(100)
  }
  await setup.clock.advanceAsync(700_000)
  await setup.die()
  assert.deepEqual(setup.reported, ['b'])
})

test("a report stays when the controller's state is written or deleted", async () => {
  const setup = await new Setup().start()
  await setup.die()
  setup.setOption(true)
  setup.kube.remove(configurationStates, { namespace, name: 'controller' })
  await setup.wait(1000)
  assert.deepEqual(setup.reported, ['b'])
})

test('a report that arrives late, when the node is back, is removed', async () => {
  const setup = await new Setup().start()
  const annotations = { 'metallb.io/unreachable-nodes': '{"b":1}' }
  setup.kube.put(configurationStates, { metadata: { ...OWN, annotations } })
  await setup.wait(100)
  assert.deepEqual(setup.reported, [])
})

for (const enabled of [true, false])
  test(`a speaker that has stopped with the option ${enabled ? 'on' : 'off'} probes and reports nothing`, async () => {
    const setup = await new Setup().start(enabled)
    await setup.reporter.stop()
    setup.ports.probes.length = 0
    setup.setOption(true)
    await setup.die()
    assert.deepEqual([setup.ports.probes, setup.reported], [[], []])
  })

const noAnswer = () => new Promise<never>(() => {})

test("a report that was lost with etcd's leader is sent again after 0.5 s", async t => {
  const setup = await new Setup().start()
  const { mock } = t.mock.method(setup.kube, 'patch', noAnswer)
  await setup.die()
  mock.restore()
  assert.deepEqual(setup.reported, [])
  await setup.wait(500)
  assert.deepEqual(setup.reported, ['b'])
})

test('a slow API server gets no copy of a renewal', async t => {
  const setup = await new Setup().start()
  await setup.die()
  const { mock } = t.mock.method(setup.kube, 'patch', noAnswer)
  await setup.wait(9000)
  assert.equal(mock.callCount(), 1)
})

test('an unanswered report is not sent again once the node is back', async t => {
  const setup = await new Setup().start()
  const { mock } = t.mock.method(setup.kube, 'patch', noAnswer)
  await setup.die()
  setup.setMember(true)
  await setup.wait(2000)
  assert.equal(mock.callCount(), 1)
})

test('a report is new also if an earlier one about that node was never stored', async t => {
  const setup = await new Setup().start()
  const { mock } = t.mock.method(setup.kube, 'patch', () => Promise.reject<never>(new Error('unreachable')))
  const { answer } = setup.ports
  await setup.die()
  setup.ports.answer = answer
  setup.setMember(true)
  await setup.wait(5000)
  mock.mockImplementation(noAnswer)
  await setup.die()
  mock.restore()
  await setup.wait(500)
  assert.deepEqual(setup.reported, ['b'])
})

const startWithDelay = () => Object.assign(new Setup(), { delayMs: '4000' }).start()

for (const answer of [undefined, 'accepted'] as const)
  test(`with a delay of 4 s, a node that ${answer ? 'hangs' : 'is silent'} is reported just after it`, async () => {
    const setup = await startWithDelay()
    setup.ports.answer = () => answer
    setup.setMember(false)
    await setup.wait(4100)
    assert.deepEqual(setup.kube.calls, [])
    await setup.wait(150)
    assert.deepEqual(setup.reported, ['b'])
  })

test('short pauses do not add up to the delay, even while the speaker stays away', async () => {
  const setup = await startWithDelay()
  setup.setMember(false)
  for (let pause = 0; pause < 5; pause++) {
    setup.ports.answer = () => 'responded'
    await setup.wait(1100)
    setup.ports.answer = () => undefined
    await setup.wait(4000)
  }
  assert.deepEqual(setup.kube.calls, [])
})

test('no report follows if the option is turned off during the delay', async () => {
  const setup = await startWithDelay()
  await setup.die()
  setup.setOption(false)
  await setup.wait(5000)
  assert.deepEqual(setup.log.lines, [])
})

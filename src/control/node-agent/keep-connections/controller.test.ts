/** When the controller uses the kernel. test/e2e/node-agent shows what the real kernel then does. */
import assert from 'node:assert/strict'
import { mock, test } from 'node:test'
import { nodes, services } from '../../../api/index.ts'
import { Listeners } from '../../../core/collections/listeners.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import type { PassingEvent } from '../../../ports/index.ts'
import { decodeMessage, headerOf, type MessageType } from '../../../protocols/holders/index.ts'
import { encodeClaims, encodeEcho } from '../../../protocols/holders/message.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeInterfaces } from '../../../testing/speaker/fake-speaker.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { KeepConnections } from './controller.ts'

const WEB = parseAddress('192.0.2.200')!

const LINK = {
  index: 2,
  name: 'eth0',
  broadcast: true,
  addresses: [{ address: parseAddress('192.0.2.1'), length: 24 }],
}

/** It hears its own broadcasts. */
function newAgent(dataPlane: object = { kind: 'netfilter' }) {
  const clock = new FakeClock()
  const events = new Listeners<PassingEvent>()
  const commits = new Listeners()
  const kernel = {
    install: mock.fn(),
    held: mock.fn((): object[] => []),
    watch: (listener: (event: PassingEvent) => void) => events.add(listener),
    isIntact: () => true,
    onRulesetChange: (listener: () => void) => commits.add(listener),
    leasedRoutes: (): object[] | undefined => undefined,
    changeHeld: () => {},
    connections: async function* () {},
    testOutput: () => {},
    outputTests: () => [],
    linksWithClients: () => [],
  }
  const sent: Uint8Array[] = []
  const arrivals = new Listeners<object>()
  const socket = {
    send(data: Uint8Array, to: string) {
      sent.push(data)
      if (to === '192.0.2.255') clock.after(0, () => arrivals.notify({ data, from: '192.0.2.1' }))
    },
    receive: (listener: (datagram: object) => void) => arrivals.add(listener),
  }
  const kube = new FakeKube()
  const status = { loadBalancer: { ingress: [{ ip: '192.0.2.200' }] } }
  kube.put(services, { metadata: { name: 'web', namespace: 'default' }, spec: { type: 'LoadBalancer' }, status })
  const interfaces = new FakeInterfaces()
  interfaces.set({ ...LINK, carrier: true } as never)
  const verdictChanges = new Listeners()
  const problems = { current: [] as object[], update: mock.fn((_current: { code: string }[]) => {}) }
  const agent = new KeepConnections({
    clock,
    kernel,
    interfaces,
    socket,
    verdictChanges,
    lbClass: '',
    services: kube.informer(services),
    nodes: kube.informer(nodes),
    network: { setting: () => '1' },
    dataPlane: { current: () => dataPlane },
    metrics: { gauge: () => ({ set: () => {} }) },
    problems,
  } as never)
  const hasSent = (type: MessageType) => sent.some(message => message.subarray(0, 4).join() === headerOf(type).join())
  return { agent, clock, kernel, kube, events, commits, arrivals, interfaces, verdictChanges, problems, sent, hasSent }
}

/** An agent that has run for 20 s, and whose calls until then are forgotten. */
async function idleAgent(dataPlane?: object) {
  const setup = newAgent(dataPlane)
  const { agent, clock, kernel, sent } = setup
  agent.start()
  await clock.advanceAsync(21_000, 250)
  assert.equal(agent.ready(), true)
  kernel.install.mock.resetCalls()
  kernel.held.mock.resetCalls()
  sent.length = 0
  return setup
}

test('an idle agent wakes only to renew its lease, and writes no rule and decodes no set', async () => {
  const { clock, kernel, hasSent } = await idleAgent()
  const timers = mock.method(clock, 'after')
  clock.advance(20_000)
  assert.deepEqual([kernel.install.mock.callCount(), kernel.held.mock.callCount()], [0, 0])
  assert.equal(timers.mock.callCount(), 2)
  assert.ok(hasSent('renewal'))
})

test('an agent says that it keeps connections only when it has heard another one, and has no problem', async () => {
  const { agent, arrivals, problems } = await idleAgent()
  assert.match(agent.whyNotKeeping()!, /eth0 \(ipv4\): no broadcast of another node agent/)
  arrivals.notify({ data: headerOf('request'), from: '192.0.2.2' })
  assert.equal(agent.whyNotKeeping(), undefined)
  problems.current = [{ message: 'the port is blocked' }]
  assert.equal(agent.whyNotKeeping(), 'the port is blocked')
})

test('a link without other nodes does not count, although a restart has put claims on every link', async () => {
  const { agent, arrivals, clock, events, interfaces, kernel } = await idleAgent()
  const bridge = {
    ...LINK,
    index: 3,
    name: 'docker0',
    addresses: [{ address: parseAddress('172.17.0.1'), length: 16 }],
  }
  interfaces.set({ ...LINK, carrier: true } as never, { ...bridge, carrier: true } as never)
  kernel.held.mock.mockImplementation(() => [2, 3].map(index => ({ index, address: WEB })))
  events.notify('held')
  await clock.advanceAsync(1000, 250)
  arrivals.notify({ data: headerOf('request'), from: '192.0.2.2' })
  assert.equal(agent.whyNotKeeping(), undefined)
})

test("with Calico's eBPF data plane, an agent never says that it keeps connections", async () => {
  const { agent, arrivals } = await idleAgent({ kind: 'replaced', cni: 'Calico' })
  arrivals.notify({ data: headerOf('request'), from: '192.0.2.2' })
  assert.match(agent.whyNotKeeping()!, /Calico can drop passed packets/)
})

test('an idle agent claims the address of a first connection at once', async () => {
  const { clock, kernel, events, sent } = await idleAgent()
  kernel.held.mock.mockImplementation(() => [{ index: 2, address: WEB }])
  events.notify('held')
  clock.advance(1)
  assert.deepEqual(decodeMessage(sent[0]!, 'ipv4'), { type: 'claim', addresses: [WEB] })
})

test('an idle agent writes the rules for a new Service at once', async () => {
  const { clock, kernel, kube } = await idleAgent()
  const status = { loadBalancer: { ingress: [{ ip: '192.0.2.201' }] } }
  kube.put(services, { metadata: { name: 'dns', namespace: 'default' }, spec: { type: 'LoadBalancer' }, status })
  await clock.advanceAsync(2, 1)
  assert.equal(kernel.install.mock.calls[0]!.arguments[0].addresses.length, 2)
})

type Agent = Awaited<ReturnType<typeof idleAgent>>
const EVENTS: Record<string, (agent: Agent) => void> = {
  'a packet is passed on': ({ events }) => events.notify('passed'),
  "the speaker's verdicts change": ({ verdictChanges }) => verdictChanges.notify(),
  'the link returns': ({ interfaces, clock }) => {
    interfaces.set({ ...LINK, carrier: false } as never)
    clock.advance(1)
    interfaces.set({ ...LINK, carrier: true } as never)
  },
}
for (const [name, happen] of Object.entries(EVENTS))
  test(`an idle agent asks a holder for its claims when ${name}`, async () => {
    const agent = await idleAgent()
    agent.arrivals.notify({ data: encodeClaims([WEB])[0], from: '192.0.2.2' })
    agent.arrivals.notify({ data: encodeEcho(WEB, 'foreign'), from: '192.0.2.2' })
    agent.clock.advance(2000)
    assert.equal(agent.hasSent('request'), false)
    happen(agent)
    agent.clock.advance(1000)
    assert.equal(agent.hasSent('request'), true)
  })

test('an idle agent writes removed rules again at once, and nothing after any other change', async () => {
  const { clock, kernel, commits, hasSent } = await idleAgent()
  commits.notify()
  clock.advance(1)
  assert.equal(kernel.install.mock.callCount(), 0)
  kernel.isIntact = () => false
  commits.notify()
  clock.advance(1)
  assert.deepEqual([kernel.install.mock.callCount(), hasSent('renewal')], [1, true])
})

test('a request for the state is held until that changes, and for 15 s at most', async () => {
  const { agent, arrivals, clock } = await idleAgent()
  const answered = mock.fn()
  void agent.whenKeepingDiffers(false).then(answered)
  await clock.advanceAsync(14_000, 250)
  assert.equal(answered.mock.callCount(), 0)
  arrivals.notify({ data: headerOf('request'), from: '192.0.2.2' })
  await clock.advanceAsync(2, 1)
  assert.equal(answered.mock.callCount(), 1)
  void agent.whenKeepingDiffers(true).then(answered)
  await clock.advanceAsync(15_250, 250)
  assert.equal(answered.mock.callCount(), 2)
})

test('before a move, the agent confirms its rules as soon as a new holder has answered its probes', async () => {
  const { agent, arrivals, clock, kernel } = await idleAgent()
  const confirmed = mock.fn(() => kernel.install.mock.calls.at(-1)!.arguments[0].routes.length)
  arrivals.notify({ data: encodeClaims([WEB])[0], from: '192.0.2.2' })
  void agent.updateRules('move').then(confirmed)
  await clock.advanceAsync(100, 10)
  assert.equal(confirmed.mock.callCount(), 0)
  arrivals.notify({ data: encodeEcho(WEB, 'foreign'), from: '192.0.2.2' })
  await clock.advanceAsync(2, 1)
  assert.equal(confirmed.mock.calls[0]?.result, 1)
})

test('after a return, the agent asks for claims, and confirms its rules after the time for answers', async () => {
  const { agent, clock, hasSent } = await idleAgent()
  const confirmed = mock.fn()
  void agent.updateRules('return').then(confirmed)
  await clock.advanceAsync(1100, 50)
  assert.deepEqual([hasSent('request'), confirmed.mock.callCount()], [true, 0])
  await clock.advanceAsync(400, 50)
  assert.equal(confirmed.mock.callCount(), 1)
})

for (const leasedRoutes of [undefined, []])
  test(`an agent that starts ${leasedRoutes ? 'with' : 'without'} rules listens before it confirms`, async () => {
    const { agent, clock, kernel } = newAgent()
    const confirmed = mock.fn(() => agent.ready())
    kernel.leasedRoutes = () => leasedRoutes
    agent.start()
    void agent.updateRules('return').then(confirmed)
    await clock.advanceAsync(1100, 50)
    assert.equal(confirmed.mock.callCount(), 0)
    await clock.advanceAsync(1400, 50)
    assert.equal(confirmed.mock.calls[0]?.result, true)
  })

test('a move waits for the answers too if the agent has just seen a link return', async () => {
  const idle = await idleAgent()
  const confirmed = mock.fn()
  EVENTS['the link returns']!(idle)
  void idle.agent.updateRules('move').then(confirmed)
  await idle.clock.advanceAsync(1100, 50)
  assert.equal(confirmed.mock.callCount(), 0)
  await idle.clock.advanceAsync(400, 50)
  assert.equal(confirmed.mock.callCount(), 1)
})

test('a holder that answers no probe delays a move by less than a second', async () => {
  const { agent, arrivals, clock } = await idleAgent()
  const confirmed = mock.fn()
  arrivals.notify({ data: encodeClaims([WEB])[0], from: '192.0.2.2' })
  void agent.updateRules('move').then(confirmed)
  await clock.advanceAsync(900, 50)
  assert.equal(confirmed.mock.callCount(), 1)
})

test('an agent whose rules are refused stays ready, and answers the speaker in their place', async () => {
  const { agent, clock, kernel, commits, arrivals, hasSent } = await idleAgent()
  kernel.isIntact = () => false
  kernel.install.mock.mockImplementation(() => assert.fail('refused'))
  commits.notify()
  clock.advance(1)
  arrivals.notify({ data: headerOf('query'), from: '127.0.0.1' })
  assert.deepEqual([agent.ready(), hasSent('query')], [true, true])
})

test('after a kernel error the agent tries again every 2 s, until the rules are written', async () => {
  const { clock, kernel, kube, problems } = await idleAgent()
  const hasKernelError = () =>
    problems.update.mock.calls.at(-1)!.arguments[0].some(({ code }) => code === 'kernelError')
  kernel.install.mock.mockImplementation(() => assert.fail('refused'))
  const status = { loadBalancer: { ingress: [{ ip: '192.0.2.201' }] } }
  kube.put(services, { metadata: { name: 'dns', namespace: 'default' }, spec: { type: 'LoadBalancer' }, status })
  await clock.advanceAsync(1000, 1)
  assert.deepEqual([kernel.install.mock.callCount(), hasKernelError()], [1, true])
  clock.advance(2000)
  assert.deepEqual([kernel.install.mock.callCount(), hasKernelError()], [2, true])

  kernel.install.mock.mockImplementation(() => {})
  clock.advance(2000)
  assert.deepEqual([kernel.install.mock.callCount(), hasKernelError()], [3, false])
  assert.equal(kernel.install.mock.calls[2]!.arguments[0].addresses.length, 2)
})

import assert from 'node:assert/strict'
import { beforeEach, test } from 'node:test'
import { parseAddress } from '../../core/ip/index.ts'
import { silent } from '../../ports/index.ts'
import { FakeClock } from '../../testing/system/fake-clock.ts'
import { FakeRandom } from '../../testing/system/fake-random.ts'
import { FAST_LAN, LAN } from './config.ts'
import { Members } from './members.ts'
import type { Message } from './message/index.ts'
import { Prober } from './prober.ts'

const { probeIntervalMs, probeTimeoutMs } = FAST_LAN.fast! // 250 and 100
const NACK_MS = 80
const addr = (last: number) => Uint8Array.from([10, 0, 0, last])
const lastOf = (value: bigint) => Number(value & 0xffn)

let clock: FakeClock
let members: Members
let prober: Prober
let heartbeats: Set<string>
/** `last byte of the receiver: kinds`, with the messages. */
let sent: { to: number; messages: readonly Message[] }[]
let streams: { name: string; withinMs: number; done: (answered: boolean) => void }[]

/** Sets up a cluster of n1 and `others` more nodes, all with fast timing. */
function setUp(others: number, config = FAST_LAN): void {
  clock = new FakeClock()
  heartbeats = new Set()
  sent = []
  streams = []
  const hasHeartbeat = (name: string) => heartbeats.has(name)
  const timingOf = () => config.fast ?? config
  members = new Members({
    name: 'n1',
    clock,
    log: silent,
    config,
    port: 7946,
    timingOf,
    hasHeartbeat,
    acceptsName: () => true,
    broadcast: () => {},
    event: () => {},
  })
  const vsn = Uint8Array.from([1, 5, 2, 0, 0, 0])
  members.announce({ addr: addr(1), port: 7946, vsn })
  for (let last = 2; last < 2 + others; last++)
    members.alive({ kind: 'alive', node: `n${last}`, incarnation: 1, addr: addr(last), port: 7946, vsn })
  prober = new Prober({
    clock,
    random: new FakeRandom(1),
    log: silent,
    config,
    members,
    timingOf,
    hasHeartbeat,
    source: { sourceAddr: addr(1), sourcePort: 7946, sourceNode: 'n1' },
    send: ({ address }, messages) => void sent.push({ to: lastOf(address.value), messages }),
    pingStream: ({ name }, _ping, withinMs, done) => void streams.push({ name, withinMs, done }),
  })
}

function take() {
  const before = sent
  sent = []
  return before
}
const kinds = (those = take()) => those.map(({ to, messages }) => `${to}: ${messages.map(({ kind }) => kind)}`)
const seqOf = (at: number) => (sent[at]!.messages[0] as { seqNo: number }).seqNo
const state = (name: string) => members.get(name)?.state

beforeEach(() => setUp(4))

test('one node is pinged each interval, and each other node once before any is pinged again', () => {
  prober.start()
  const asked: number[] = []
  for (let round = 0; round < 8; round++) {
    clock.advance(probeIntervalMs)
    assert.equal(sent.length, 1)
    prober.ack(seqOf(0))
    asked.push(...take().map(({ to }) => to))
  }
  assert.deepEqual(
    [asked.slice(0, 4).sort(), asked.slice(4).sort()],
    [
      [2, 3, 4, 5],
      [2, 3, 4, 5],
    ],
  )
  assert.equal(members.health, 0)
})

test('without an answer it tries indirect pings and TCP until the interval ends, then suspects the node', () => {
  prober.start()
  clock.advance(probeIntervalMs)
  const { to } = take()[0]!
  clock.advance(probeTimeoutMs - 1)
  assert.deepEqual(kinds(), [])
  clock.advance(1)
  const helpers = sent.map(one => one.to).sort()
  assert.deepEqual(
    helpers,
    [2, 3, 4, 5].filter(other => other !== to),
  )
  const [request] = sent[0]!.messages
  assert.deepEqual(request, {
    kind: 'indirectPing',
    seqNo: 1,
    target: addr(to),
    port: 7946,
    node: `n${to}`,
    nack: true,
    sourceAddr: addr(1),
    sourcePort: 7946,
    sourceNode: 'n1',
  })
  assert.deepEqual(
    streams.map(({ name, withinMs }) => [name, withinMs]),
    [[`n${to}`, probeIntervalMs - probeTimeoutMs]],
  )
  clock.advance(probeIntervalMs - probeTimeoutMs - 1)
  assert.equal(state(`n${to}`), 'alive')
  clock.advance(1)
  assert.equal(state(`n${to}`), 'suspect')
})

test('a late answer counts until the interval ends', () => {
  prober.start()
  clock.advance(probeIntervalMs)
  const { to } = sent[0]!
  const asked = seqOf(0)
  clock.advance(200)
  prober.ack(asked)
  clock.advance(60)
  assert.equal(state(`n${to}`), 'alive')
})

const HEALTH: [name: string, others: number, nacks: number, health: number][] = [
  ['no helpers', 1, 0, 1],
  ['all three helpers sent a nack', 4, 3, 0],
  ['one of three helpers sent nothing', 4, 2, 1],
  ['three helpers sent nothing', 4, 0, 3],
  ['the only helper sent a nack', 2, 1, 0],
  ['the only helper sent nothing', 2, 0, 1],
]
for (const [name, others, nacks, health] of HEALTH)
  test(`health score after a failed probe, ${name}: ${health}`, () => {
    setUp(others)
    prober.start()
    clock.advance(probeIntervalMs)
    const asked = seqOf(0)
    for (let at = 0; at < nacks; at++) prober.nack(asked)
    clock.advance(probeIntervalMs)
    assert.equal(members.health, health)
  })

test('each point of the health score adds an interval to the timeout, and an answer removes a point', () => {
  setUp(1)
  members.changeHealth(2)
  prober.start()
  clock.advance(probeIntervalMs)
  clock.advance(3 * probeIntervalMs - 1)
  assert.equal(state('n2'), 'alive')
  clock.advance(1)
  assert.deepEqual([state('n2'), members.health], ['suspect', 3])
  assert.equal(kinds(sent).at(-1), '2: ping,suspect', 'the next ping tells the suspect about the suspicion')
  prober.ack(seqOf(sent.length - 1))
  assert.equal(members.health, 2)
})

test('a tick missed during a long probe is made up for right after it', () => {
  members.changeHealth(1)
  prober.start()
  clock.advance(probeIntervalMs)
  const first = seqOf(0)
  clock.advance(probeIntervalMs + 10)
  take()
  prober.ack(first)
  assert.deepEqual(kinds(), [])
  clock.advance(0)
  assert.equal(kinds(sent).filter(text => text.endsWith(' ping')).length, 1)
  prober.ack(seqOf(0))
  take()
  clock.advance(100)
  assert.deepEqual(kinds(), [], 'only one missed tick is made up for')
})

test('a node that answers over TCP or whose heartbeats arrive is not suspected', () => {
  for (const how of ['tcp', 'heard']) {
    setUp(1)
    prober.start()
    clock.advance(probeIntervalMs + probeTimeoutMs)
    if (how === 'tcp') streams[0]!.done(true)
    else heartbeats.add('n2')
    clock.advance(probeIntervalMs)
    assert.deepEqual([state('n2'), members.health], ['alive', 0], how)
  }
  setUp(1)
  prober.start()
  clock.advance(probeIntervalMs + probeTimeoutMs)
  streams[0]!.done(false)
  clock.advance(probeIntervalMs)
  assert.equal(state('n2'), 'suspect')
})

test('a probe without an answer by UDP is kept until one comes, and not told while heartbeats arrive', () => {
  setUp(1)
  prober.start()
  clock.advance(probeIntervalMs + probeTimeoutMs)
  streams[0]!.done(true)
  clock.advance(probeIntervalMs - probeTimeoutMs)
  assert.deepEqual(prober.failedProbes(), [{ node: 'n2', answersByTcp: true }])
  heartbeats.add('n2')
  assert.deepEqual(prober.failedProbes(), [])
  heartbeats.clear()
  clock.advance(1)
  prober.ack(2)
  assert.deepEqual(prober.failedProbes(), [])
})

test('without TCP pings in the configuration, none is sent', () => {
  setUp(1, { ...FAST_LAN, disableTcpPings: true })
  prober.start()
  clock.advance(2 * probeIntervalMs)
  assert.deepEqual(streams, [])
})

test('LAN timing: a probe each second, and a second until the node is suspected', () => {
  setUp(1, LAN)
  prober.start()
  clock.advance(999)
  assert.deepEqual(kinds(sent), [])
  clock.advance(1)
  assert.deepEqual(kinds(), ['2: ping'])
  clock.advance(999)
  assert.equal(state('n2'), 'alive')
  clock.advance(1)
  assert.equal(state('n2'), 'suspect')
})

const REQUESTER = { address: parseAddress('10.0.0.9')!, port: 7946 }
const TARGET = { address: parseAddress('10.0.0.2')!, port: 7946 }
const request = (nack: boolean) =>
  ({ kind: 'indirectPing', seqNo: 77, target: addr(2), port: 7946, node: 'n2', nack }) as const

test('a relayed ping has its own sequence number, and the ack has that of the requester', () => {
  prober.relayPing(request(true), TARGET, REQUESTER)
  assert.deepEqual(kinds(sent), ['2: ping'])
  const own = seqOf(0)
  assert.notEqual(own, 77)
  take()
  prober.ack(own)
  assert.deepEqual(take(), [{ to: 9, messages: [{ kind: 'ack', seqNo: 77 }] }])
  prober.ack(own)
  clock.advance(1000)
  assert.deepEqual(take(), [], 'one ack, and no nack after it')
})

test('a relayed ping without an answer leads to a nack after 80 % of the timeout, if the requester wants one', () => {
  prober.relayPing(request(true), TARGET, REQUESTER)
  prober.relayPing(request(false), TARGET, REQUESTER)
  take()
  clock.advance(NACK_MS - 1)
  assert.deepEqual(take(), [])
  clock.advance(1)
  assert.deepEqual(take(), [{ to: 9, messages: [{ kind: 'nack', seqNo: 77 }] }])
  prober.ack(1)
  assert.deepEqual(kinds(), ['9: ack'], 'still in time')
  clock.advance(100)
  prober.ack(2)
  assert.deepEqual(take(), [], 'too late')
})

test('at most 4096 pings wait for an answer', () => {
  for (let count = 0; count < 4100; count++) prober.relayPing(request(false), TARGET, REQUESTER)
  assert.equal(take().length, 4096)
  clock.advance(probeTimeoutMs)
  prober.relayPing(request(false), TARGET, REQUESTER)
  assert.equal(take().length, 1)
})

test('after stop it sends nothing and suspects no node', () => {
  prober.start()
  clock.advance(probeIntervalMs)
  prober.relayPing(request(true), TARGET, REQUESTER)
  take()
  prober.stop()
  clock.advance(10_000)
  assert.deepEqual([kinds(), clock.armed, members.all().every(({ state: now }) => now === 'alive')], [[], 0, true])
})

test('while heartbeats arrive from all nodes, one is probed after 5 s, and then every 30 s', () => {
  for (const name of ['n2', 'n3', 'n4', 'n5']) heartbeats.add(name)
  prober.start()
  clock.advance(4999)
  assert.deepEqual(kinds(), [])
  clock.advance(1)
  prober.ack(seqOf(0))
  assert.equal(take().length, 1)
  clock.advance(29_999)
  assert.deepEqual(kinds(), [])
  clock.advance(1)
  prober.ack(seqOf(0))
  take()
  heartbeats.delete('n3')
  prober.heartbeatsChanged()
  assert.equal(take().length, 1, 'at once when a heartbeat is missing')
})

test('a ping outside the probes goes by UDP and then by TCP, and suspects nobody if it fails', () => {
  let answers = 0
  prober.ping('n2', () => answers++)
  prober.ping('n3', () => answers++)
  prober.ping('n4', () => answers++)
  prober.ack(seqOf(0))
  assert.deepEqual(kinds(), ['2: ping', '3: ping', '4: ping'])
  clock.advance(probeTimeoutMs + 5)
  assert.deepEqual(
    streams.map(({ name }) => name),
    ['n3', 'n4'],
  )
  streams[0]!.done(true)
  streams[1]!.done(false)
  clock.advance(probeIntervalMs)
  assert.equal(answers, 2)
  assert.equal(state('n4'), 'alive')
})

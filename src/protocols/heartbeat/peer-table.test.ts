import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  blockedMs,
  DEFAULT_TIMING,
  type Effect,
  type Heartbeat,
  PeerTable,
  predecessorLimits,
  roundOf,
  silenceLimits,
  type Timing,
} from './index.ts'

const A = '10.0.0.1'
const B = '10.0.0.2'
const BOOT_A = 0xan
const TIMING: Timing = { intervalMs: 200, suspectAfterMs: 600, deadAfterMs: 1000, forgetAfterMs: 60_000 }
const BOOT_B = 0xbn

function table(change: { authenticated?: boolean; maxPeers?: number } = {}): PeerTable {
  const subject = new PeerTable({ node: 'a', boot: BOOT_A, authenticated: true, timing: TIMING, ...change }, 0)
  subject.discover(new Set([B]))
  subject.tick(0)
  return subject
}

function fromB(change: Partial<Heartbeat> = {}): Heartbeat {
  const flags = { joining: false, leaving: false, respond: false, interfaces: undefined }
  return {
    node: 'b',
    boot: BOOT_B,
    receiverBoot: BOOT_A,
    sequence: 1,
    intervalMs: 200,
    missing: [],
    ...flags,
    ...change,
  }
}

/** Effects as text: the code of a refusal, or `send` with the flags of a packet. */
function textOf(effects: Effect[]): string[] {
  return effects.map(effect => {
    if (effect.kind === 'refused') return effect.code
    const { receiverBoot, respond, leaving } = effect.packet
    return `send ${effect.to} echo ${receiverBoot}${respond ? ' respond' : ''}${leaving ? ' leaving' : ''}`
  })
}

/** Nodes whose speaker is alive and can announce, according to the evidence. */
function members(subject: PeerTable): string[] {
  const heard = [...subject.evidence()].filter(([, { state }]) => state === 'alive' || state === 'suspect')
  return heard.flatMap(([node, { joining }]) => (joining ? [] : [node]))
}

/** The effects of a step, and the members that joined or left in it, as `+b` and `-b`. */
function during(subject: PeerTable, step: () => Effect[]): string[] {
  const before = members(subject)
  const effects = textOf(step())
  const after = members(subject)
  const joined = after.filter(node => !before.includes(node)).map(node => `+${node}`)
  const left = before.filter(node => !after.includes(node)).map(node => `-${node}`)
  return [...effects, ...joined, ...left]
}

const received = (subject: PeerTable, packet: Heartbeat, nowMs: number, from = B) =>
  during(subject, () => subject.receive(packet, from, nowMs))
const moved = (subject: PeerTable, nowMs: number) =>
  during(subject, () => subject.tick(nowMs)).filter(text => !text.startsWith('send'))

/** A table in which node b is alive since `nowMs`. */
function withB(nowMs = 0): PeerTable {
  const subject = table()
  assert.deepEqual(received(subject, fromB(), nowMs), ['+b'])
  return subject
}

/** Ticks in each interval until `untilMs`. Returns the members that joined and left. */
function run(subject: PeerTable, fromMs: number, untilMs: number): string[] {
  const events: string[] = []
  for (let now = fromMs + 200; now <= untilMs; now += 200)
    events.push(...moved(subject, now).map(event => `${now} ${event}`))
  return events
}

test('two speakers accept each other after three packets, when each has echoed the boot number of the other', () => {
  const a = new PeerTable({ node: 'a', boot: BOOT_A, authenticated: true, timing: TIMING }, 0)
  const b = new PeerTable({ node: 'b', boot: BOOT_B, authenticated: true, timing: TIMING }, 0)
  b.setStatus({ joining: false, interfaces: undefined })
  const packets = a.discover(new Set([B])).map(effect => ({ effect, to: b, from: A }))
  const seen: string[] = []
  for (const { effect, to, from } of packets) {
    if (effect.kind === 'send') {
      const reply = to.receive(effect.packet, from, 0)
      seen.push(...textOf([effect]))
      packets.push(...reply.map(next => ({ effect: next, to: to === b ? a : b, from: from === A ? B : A })))
    } else seen.push(...textOf([effect]))
  }
  assert.deepEqual(seen, ['send 10.0.0.2 echo 0', 'send 10.0.0.1 echo 10 respond', 'send 10.0.0.2 echo 11'])
  assert.deepEqual(members(a), ['b'])
  assert.deepEqual([members(b), b.evidence().get('a')?.joining], [[], true])
})

test('silence: suspect and asked for an answer after 600 ms, dead after 1000 ms', () => {
  const subject = withB()
  assert.deepEqual(textOf(subject.tick(200)), ['send 10.0.0.2 echo 11'])
  assert.deepEqual(run(subject, 200, 400), [])
  assert.deepEqual(textOf(subject.tick(600)), ['send 10.0.0.2 echo 11 respond'])
  assert.deepEqual(members(subject), ['b'], 'a suspect is still a member')
  assert.deepEqual(run(subject, 600, 1200), ['1000 -b'])
  assert.deepEqual(members(subject), [])
})

test('a packet keeps a peer alive, and brings a dead one back', () => {
  const subject = withB()
  assert.deepEqual(run(subject, 0, 200), [])
  subject.receive(fromB({ sequence: 2 }), B, 200)
  assert.deepEqual(run(subject, 200, 1000), [])
  assert.deepEqual(run(subject, 1000, 1200), ['1200 -b'])
  assert.deepEqual(received(subject, fromB({ sequence: 3 }), 2300), ['+b'])
})

test('recent gaps extend the limit of silence for some time, and outages do not', () => {
  const deadAfter = (gapMs: number, laterMs: number) => {
    const subject = withB()
    let now = 0
    const hear = (ms: number, sequence: number) => {
      for (now += 50; now < ms; now += 50) subject.tick(now)
      subject.receive(fromB({ sequence }), B, ms)
      now = ms
    }
    hear(gapMs, 2)
    for (let sequence = 3; now < gapMs + laterMs; sequence++) hear(now + 200, sequence)
    const heard = now
    while (members(subject).includes('b') && now < heard + 10_000) subject.tick(++now)
    return now - heard
  }
  assert.equal(deadAfter(200, 0), 1000)
  assert.ok(deadAfter(450, 0) > 1500 && deadAfter(450, 0) < 1750, `${deadAfter(450, 0)} after a gap of 450 ms`)
  assert.equal(deadAfter(450, 60_000), 1000)
  assert.equal(deadAfter(1500, 0), 1000)
})

test('a leaving peer is gone at once, until it returns with a new boot number', () => {
  const subject = withB()
  assert.deepEqual(received(subject, fromB({ sequence: 2, leaving: true }), 100), ['-b'])
  assert.deepEqual(received(subject, fromB({ sequence: 3 }), 120), ['REPLAYED'])
  assert.deepEqual(received(subject, fromB({ boot: 0xccn }), 200), ['+b'])
})

test('a restarted peer is no member until it can announce', () => {
  const subject = withB()
  const restarted = { boot: 0xccn, joining: true }
  assert.deepEqual(received(subject, fromB(restarted), 100), ['-b'])
  assert.deepEqual(received(subject, fromB({ ...restarted, joining: false, sequence: 2 }), 300), ['+b'])
})

test('replayed packets are refused: of the same boot, an earlier one, and from before this speaker restarted', () => {
  const subject = withB()
  assert.deepEqual(received(subject, fromB(), 10), ['REPLAYED'])
  subject.receive(fromB({ boot: 0xccn }), B, 20)
  assert.deepEqual(received(subject, fromB({ sequence: 9 }), 30), ['REPLAYED'])
  const earlier = table().receive(fromB({ receiverBoot: 0x99n }), B, 0)
  assert.deepEqual(textOf(earlier), ['send 10.0.0.2 echo 11 respond'])
  assert.deepEqual(textOf(table().receive(fromB({ receiverBoot: 0n, leaving: true }), B, 0)), [])
})

test('a packet is answered only if it asks for that', () => {
  const subject = withB()
  assert.deepEqual(received(subject, fromB({ sequence: 2 }), 10), [])
  assert.deepEqual(received(subject, fromB({ sequence: 3, respond: true }), 20), ['send 10.0.0.2 echo 11'])
})

test('without a key only packets from discovered addresses are accepted', () => {
  const stranger = '10.9.9.9'
  assert.deepEqual(received(table({ authenticated: false }), fromB(), 0, stranger), ['UNKNOWN_SOURCE'])
  assert.deepEqual(received(table({ authenticated: false }), fromB(), 0), ['+b'])
  assert.deepEqual(received(table(), fromB(), 0, stranger), ['+b'])
})

test('above the limit new peers are refused, unless their address was discovered', () => {
  const subject = table({ maxPeers: 3 })
  const codes = Array.from({ length: 6 }, (_, n) =>
    received(subject, fromB({ node: `n${n}`, boot: BigInt(n + 1) }), 0, `10.1.0.${n}`),
  )
  assert.deepEqual(codes.flat(), ['+n0', '+n1', '+n2', ...Array(3).fill('TOO_MANY_PEERS')])
  assert.deepEqual(received(subject, fromB(), 0), ['+b'])
})

test('a dead peer is forgotten after a minute, unless its address is still discovered', () => {
  const subject = withB()
  subject.discover(new Set())
  run(subject, 0, 59_800)
  subject.tick(60_000)
  assert.equal(textOf(subject.sendToAll()).length, 0)
  const known = withB()
  run(known, 0, 60_000)
  assert.deepEqual(textOf(known.sendToAll()), ['send 10.0.0.2 echo 11'])
})

test("this speaker's own packets are ignored, and another speaker with its name is reported", () => {
  assert.deepEqual(textOf(table().receive(fromB({ node: 'a', boot: BOOT_A }), A, 0)), [])
  assert.deepEqual(textOf(table().receive(fromB({ node: 'a', boot: 0x77n }), A, 0)), ['OWN_NAME'])
})

test('a peer that changes its address stays a member, and gets its packets there', () => {
  const subject = withB()
  assert.deepEqual(received(subject, fromB({ sequence: 2 }), 10, '10.0.0.9'), [])
  assert.deepEqual(textOf(subject.sendToAll()), ['send 10.0.0.2 echo 0', 'send 10.0.0.9 echo 11'])
})

test('ten seconds in which this node was blocked do not count as silence of the peers', () => {
  const subject = withB()
  assert.deepEqual(moved(subject, 200), [])
  assert.deepEqual(moved(subject, 10_400), [])
  assert.deepEqual(run(subject, 10_400, 10_800), [])
  assert.deepEqual(run(subject, 10_800, 11_200), ['11000 -b'])
})

const BLOCKED: [sinceLastTick: number, blocked: number][] = [
  [150, 0],
  [200, 0],
  [400, 0],
  [401, 201],
  [10_200, 10_000],
]
for (const [since, blocked] of BLOCKED)
  test(`a tick after ${since} ms means that this node was blocked for ${blocked} ms`, () => {
    assert.equal(blockedMs(since - TIMING.intervalMs, TIMING), blocked)
  })

test('a leave is sent to every peer', () => {
  assert.deepEqual(textOf(withB().leave()), ['send 10.0.0.2 echo 11 leaving'])
})

test('a missing peer is reported to the others before it is dead, and their reports are kept', () => {
  const subject = withB()
  subject.discover(new Set([B, '10.0.0.3']))
  for (const now of [200, 400]) subject.tick(now)
  subject.receive(fromB({ node: 'c', boot: 0xcn, missing: ['b'] }), '10.0.0.3', 500)
  const missingIn = (effects: Effect[]) =>
    effects.flatMap(effect => (effect.kind === 'send' ? [effect.packet.missing] : []))
  assert.deepEqual(missingIn(subject.tick(600)), [[], []], 'a suspect is not reported yet')
  subject.tick(800)
  assert.equal(subject.nextMs, 840)
  assert.deepEqual(missingIn(subject.tick(840)), [['b'], ['b']])
  assert.deepEqual(
    [...subject.evidence()].map(([node, { state, confirmedBy }]) => [node, state, ...confirmedBy]),
    [
      ['b', 'suspect', 'c'],
      ['c', 'alive'],
    ],
  )
})

test('a peer with a longer interval may be silent for longer, up to a limit', () => {
  const stateAt = (intervalMs: number, nowMs: number) => {
    const subject = table()
    subject.receive(fromB({ intervalMs }), B, 0)
    for (let now = 200; now <= nowMs; now += 200) subject.tick(now)
    return subject.evidence().get('b')!.state
  }
  const states = [stateAt(200, 1000), stateAt(400, 1400), stateAt(400, 1600), stateAt(100, 1000)]
  assert.deepEqual(states, ['dead', 'suspect', 'dead', 'dead'])
  assert.deepEqual([stateAt(65535, 19_400), stateAt(65535, 19_600)], ['suspect', 'dead'])
})

test('with many peers the interval is longer, and packets are sent in small batches', () => {
  const subject = new PeerTable({ node: 'a', boot: BOOT_A, authenticated: true }, 0)
  subject.discover(new Set(Array.from({ length: 32 }, (_, index) => `10.0.1.${index}`)))
  const sent = [0, 25, 50, 75, 100, 125].map(now =>
    subject.tick(now).flatMap(effect => ('to' in effect ? [effect.to] : [])),
  )
  assert.deepEqual(
    sent.map(({ length }) => length),
    [8, 8, 8, 8, 8, 8],
  )
  assert.equal(new Set(sent.slice(0, 4).flat()).size, 32, 'every peer gets a packet in a round')
  const [effect] = subject.sendToAll()
  assert.equal(effect?.kind === 'send' && effect.packet.intervalMs, 100)
})

const ROUNDS: [peers: number, roundMs: number, parts: number][] = [
  [0, 50, 1],
  [2, 50, 1],
  [9, 50, 2],
  [16, 50, 2],
  [17, 54, 3],
  [99, 310, 13],
]
for (const [peers, roundMs, parts] of ROUNDS)
  test(`${peers} peers get a packet each in ${roundMs} ms, in ${parts} parts: at most 320 a second`, () => {
    const round = roundOf(peers, { intervalMs: 50 } as Timing)
    assert.deepEqual([round.roundMs, round.parts], [roundMs, parts])
    assert.ok(round.size * parts >= peers && (peers * 1000) / roundMs <= 320)
  })

const LIMITS: [intervalMs: number, gapMs: number, suspectMs: number, missingMs: number, deadMs: number][] = [
  [200, 0, 600, 840, 1000],
  [200, 200, 600, 840, 1000],
  [200, 400, 1200, 1440, 1600],
  [400, 400, 1200, 1440, 1600],
]
for (const [interval, gap, suspectMs, missingMs, deadMs] of LIMITS)
  test(`a peer with an interval of ${interval} ms and gaps of ${gap} ms is dead after ${deadMs} ms`, () => {
    assert.deepEqual(silenceLimits(interval, gap, TIMING), { suspectMs, missingMs, deadMs })
  })

test('changed interfaces are sent at once, and change the evidence of the receiver', () => {
  const subject = withB()
  const [effect] = subject.setStatus({ joining: false, interfaces: ['eth0'] })
  assert.deepEqual(effect?.kind === 'send' && [effect.to, effect.packet.interfaces], [B, ['eth0']])
  const changes = [[], [], undefined].map((interfaces, place) => {
    const before = subject.changes
    subject.receive(fromB({ sequence: 2 + place, interfaces }), B, 10)
    assert.deepEqual(subject.evidence().get('b')?.interfaces, interfaces)
    return subject.changes - before
  })
  assert.deepEqual(changes, [1, 0, 1])
})

test('the evidence changes only with the content of packets', () => {
  const subject = withB()
  const changes = () => subject.changes
  const before = changes()
  subject.receive(fromB({ sequence: 2 }), B, 10)
  assert.equal(changes(), before)
  subject.receive(fromB({ sequence: 3, missing: ['c'] }), B, 20)
  assert.equal(changes(), before + 1)
})

test('a packet that waited while this node was blocked does not put off the detection of a crash', () => {
  const subject = withB()
  subject.receive(fromB({ sequence: 2 }), B, 5000)
  subject.tick(5000)
  assert.deepEqual(run(subject, 5000, 6000), ['6000 -b'])
})

test('a predecessor may be late by twice its longest recent delay before it is reported', () => {
  const limits = [0, 50, 200].map(delayMs =>
    Object.values(predecessorLimits(delayMs, DEFAULT_TIMING)).map(Math.round).join(),
  )
  assert.deepEqual(limits, ['190,285,400', '190,285,400', '190,570,685'])
})

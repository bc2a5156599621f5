import assert from 'node:assert/strict'
import { beforeEach, test } from 'node:test'
import { parseAddress } from '../../core/ip/index.ts'
import type { Stream, StreamEvents, StreamTarget } from '../../ports/index.ts'
import { FakeClock } from '../../testing/system/fake-clock.ts'
import { FakeLog } from '../../testing/system/fake-log.ts'
import { FakeRandom } from '../../testing/system/fake-random.ts'
import { type EnvelopeOptions, unwrapStream, wrapStream } from './envelope/index.ts'
import { decodeMessage, encodeMessage, type Message, type PushPull } from './message/index.ts'
import { Streams } from './streams.ts'

const OWN = parseAddress('10.0.0.1')!
const PEER = parseAddress('10.0.0.2')!
/** Accepts plain messages, and waits for the end of encrypted ones. */
const keyring = { keys: [], verifyIncoming: false, sealOutgoing: false }
const ENVELOPE: EnvelopeOptions = { compression: false, keyring, random: new FakeRandom(1) }
const state = (join: boolean): PushPull => ({ kind: 'pushPull', join, nodes: [] })
const bytesOf = (message: Message) => wrapStream(encodeMessage(message), ENVELOPE)

/** Records what is done with a connection. */
class FakeConnection implements Stream {
  readonly local = undefined
  readonly remote = { address: PEER, port: 7946 }
  readonly written: string[] = []
  state: 'open' | 'ended' | 'destroyed' = 'open'
  write(bytes: Uint8Array): boolean {
    const message = decodeMessage(unwrapStream(bytes, ENVELOPE)!)
    const names = message.kind === 'pushPull' ? message.nodes.map(({ name }) => ` ${name}`).join('') : ''
    this.written.push(message.kind === 'pushPull' ? `pushPull ${message.join}${names}` : message.kind)
    return true
  }
  end(): void {
    if (this.state === 'open') this.state = 'ended'
  }
  destroy(): void {
    if (this.state === 'open') this.state = 'destroyed'
  }
  adjust(): undefined {}
}

let clock: FakeClock
let log: FakeLog
let merged: number
let nodes: PushPull['nodes']
let mergeFails: boolean
let dialled: { end: FakeConnection; events: StreamEvents; target: StreamTarget } | undefined
let streams: Streams

beforeEach(() => {
  clock = new FakeClock()
  log = new FakeLog()
  merged = 0
  nodes = []
  mergeFails = false
  dialled = undefined
  streams = new Streams({
    clock,
    log,
    source: OWN,
    state: join => ({ ...state(join), nodes }),
    timeoutMs: 10_000,
    envelope: () => ENVELOPE,
    keys: { received: () => {}, candidates: () => [] },
    connect: (target, events) => {
      dialled = { end: new FakeConnection(), events, target }
      return dialled.end
    },
    merge: () => {
      if (mergeFails) throw new Error('not these')
      merged++
    },
    isForMe: ({ node }) => node === 'me',
  })
})

const accept = () => {
  const end = new FakeConnection()
  return { end, events: streams.accept(end) }
}
const outcomeOf = async (promise: Promise<void>) => {
  let text = 'waiting'
  promise.then(
    () => {
      text = 'done'
    },
    error => {
      text = error.message
    },
  )
  await new Promise(resolve => setImmediate(resolve))
  return text
}

const ANSWERS: [name: string, message: Message, outcome: string, merged: number][] = [
  ['a state', state(false), 'done', 1],
  ['an error', { kind: 'error', error: 'no' }, 'remote error: no', 0],
  ['another message', { kind: 'ack', seqNo: 1 }, 'ack instead of a push/pull', 0],
]
for (const [name, message, outcome, times] of ANSWERS)
  test(`push/pull, answered by ${name}: ${outcome}`, async () => {
    const asked = streams.pushPull(PEER, 7946, true, 1000)
    const { end, events, target } = dialled!
    assert.deepEqual(target, { address: PEER, port: 7946, source: OWN })
    assert.deepEqual(end.written, [], 'nothing is sent before the connection is established')
    events.connected()
    assert.deepEqual(end.written, ['pushPull true'])
    for (const byte of bytesOf(message)) events.data(Uint8Array.of(byte))
    assert.deepEqual([await outcomeOf(asked), merged, end.state], [outcome, times, 'destroyed'])
    clock.advance(2000)
    assert.equal(clock.armed, 0)
  })

test('a push/pull sends the state at the time when the connection is established', () => {
  const record = { name: 'b', addr: Uint8Array.of(10, 0, 0, 2), port: 7946, incarnation: 2, vsn: new Uint8Array() }
  nodes = [{ ...record, state: 'alive' }]
  void streams.pushPull(PEER, 7946, true, 1000).catch(() => {})
  nodes = []
  dialled!.events.connected()
  assert.deepEqual(dialled!.end.written, ['pushPull true'])
  streams.stop()
})

test('the cause of a refused push/pull does not name the node', async () => {
  const asked = streams.pushPull(PEER, 7946, true, 1000)
  const message = 'connect ECONNREFUSED 10.0.0.2:7946'
  dialled!.events.closed(message, 'ECONNREFUSED', 'connect')
  await assert.rejects(asked, { message, cause: 'connect ECONNREFUSED' })
})

test('push/pull fails if the remote state cannot be merged', async () => {
  mergeFails = true
  const asked = streams.pushPull(PEER, 7946, false, 1000)
  dialled!.events.connected()
  dialled!.events.data(bytesOf(state(false)))
  assert.equal(await outcomeOf(asked), 'not these')
})

test('push/pull without an answer times out, and a later answer is ignored', async () => {
  const asked = streams.pushPull(PEER, 7946, true, 1000)
  dialled!.events.connected()
  dialled!.events.data(bytesOf(state(false)).subarray(0, 3))
  clock.advance(999)
  assert.equal(dialled!.end.state, 'open')
  clock.advance(1)
  assert.deepEqual([await outcomeOf(asked), dialled!.end.state], ['i/o timeout', 'destroyed'])
  dialled!.events.data(bytesOf(state(false)))
  assert.equal(merged, 0)
})

test('push/pull fails with the reason why the connection closed', async () => {
  const asked = streams.pushPull(PEER, 7946, true, 1000)
  dialled!.events.closed('connection refused')
  assert.equal(await outcomeOf(asked), 'connection refused')
})

const PONGS: [name: string, answer: Message | undefined, answered: boolean][] = [
  ['its number', { kind: 'ack', seqNo: 5 }, true],
  ['another number', { kind: 'ack', seqNo: 6 }, false],
  ['another message', { kind: 'nack', seqNo: 5 }, false],
  ['nothing', undefined, false],
]
for (const [name, answer, answered] of PONGS)
  test(`a ping answered with ${name}: ${answered ? 'alive' : 'no answer'}`, () => {
    const outcomes: boolean[] = []
    streams.ping(PEER, 7946, { kind: 'ping', seqNo: 5, node: 'b' }, 150, done => outcomes.push(done))
    dialled!.events.connected()
    if (answer !== undefined) dialled!.events.data(bytesOf(answer))
    clock.advance(150)
    assert.deepEqual(outcomes, [answered])
  })

test('an inbound push/pull is answered and merged, and a ping gets an ack only if it is for this node', () => {
  const one = accept()
  one.events!.data(bytesOf(state(true)))
  assert.deepEqual([one.end.written, one.end.state, merged], [['pushPull true'], 'ended', 1])
  const two = accept()
  two.events!.data(bytesOf({ kind: 'ping', seqNo: 9, node: 'me' }))
  assert.deepEqual([two.end.written, two.end.state], [['ack'], 'ended'])
  const three = accept()
  three.events!.data(bytesOf({ kind: 'ping', seqNo: 9, node: 'other' }))
  assert.deepEqual([three.end.written, three.end.state], [[], 'ended'])
})

test('an inbound state that cannot be merged is answered, and the failure logged', () => {
  mergeFails = true
  const { end, events } = accept()
  events!.data(bytesOf(state(false)))
  assert.deepEqual([end.written, end.state], [['pushPull false'], 'ended'])
  assert.match(String(log.lines[0]?.fields.msg), /not these/)
})

test('an invalid message is answered with an error, a timeout or closed connection with nothing', () => {
  const bad = accept()
  bad.events!.data(Uint8Array.of(99, 1, 2, 3))
  assert.deepEqual([bad.end.written, bad.end.state], [['error'], 'ended'])
  const slow = accept()
  slow.events!.data(bytesOf(state(true)).subarray(0, 2))
  clock.advance(10_000)
  assert.deepEqual([slow.end.written, slow.end.state], [[], 'destroyed'])
  const gone = accept()
  gone.events!.closed('connection reset by peer')
  assert.deepEqual([gone.end.written, gone.end.state], [[], 'destroyed'])
})

test('at most 128 connections are served at the same time', () => {
  const all = Array.from({ length: 128 }, accept)
  assert.ok(all.every(({ events }) => events !== undefined))
  assert.equal(accept().events, undefined)
  all[0]!.events!.closed('gone')
  assert.notEqual(accept().events, undefined)
  assert.equal(accept().events, undefined)
})

test('bytes of unfinished messages are counted until their connection ends', () => {
  const ends = Array.from({ length: 4 }, accept)
  for (const { events } of ends) events!.data(bytesOf(state(true)).subarray(0, 3))
  assert.equal(streams.buffered, 12)
  ends[0]!.events!.closed('gone')
  assert.equal(streams.buffered, 9)
})

/** The header of an encrypted frame of almost 20 MiB. */
const ENDLESS = Uint8Array.of(10, 0x01, 0x3f, 0xff, 0xff)
const PIECE = new Uint8Array(1 << 16)
const MIB = 1 << 20

for (const [name, head] of [
  ['an encrypted frame', ENDLESS],
  // A push/pull whose first key is 4 GiB long.
  ['a plain message', Uint8Array.of(6, 0x81, 0xdb, 0xff, 0xff, 0xff, 0xff)],
] as const)
  test(`${name} that does not end is refused after 20 MiB, or a quarter more if data arrives without a pause`, () => {
    const { end, events } = accept()
    events!.data(head)
    let most = 0
    for (let sent = 0; sent < 100 * MIB && end.state === 'open'; sent += PIECE.length) {
      events!.data(PIECE)
      most = Math.max(most, streams.buffered)
    }
    assert.ok(most > 15 * MIB && most <= 25 * MIB, `${most} bytes`)
    assert.deepEqual([end.written, end.state, streams.buffered], [['error'], 'ended', 0])
  })

test('unfinished messages take at most 64 MiB: the largest connection is closed, and the others are served', () => {
  const all = Array.from({ length: 127 }, accept)
  for (const { events } of all) events!.data(ENDLESS)
  const small = accept()
  const message = bytesOf(state(true))
  small.events!.data(message.subarray(0, 3))
  let most = 0
  for (let round = 0; round < 12; round++)
    for (const { events } of all) {
      events!.data(PIECE)
      most = Math.max(most, streams.buffered)
    }
  assert.ok(most > 60 * MIB && most <= 64 * MIB, `${most} bytes`)
  assert.ok(all.some(({ end }) => end.state === 'destroyed'))
  small.events!.data(message.subarray(3))
  assert.deepEqual([small.end.state, merged], ['ended', 1])
  clock.advance(10_000)
  assert.equal(streams.buffered, 0, 'all have timed out')
})

test('a large message is decoded when it has grown by a quarter, or when no data arrives for 50 ms', () => {
  const nodes = Array.from({ length: 3000 }, (_, n) => ({
    name: `node-${n}`,
    addr: Uint8Array.of(10, 0, n >> 8, n & 255),
    port: 7946,
    incarnation: 1,
    state: 'alive',
    vsn: Uint8Array.of(1, 5, 2, 0, 0, 0),
  }))
  const bytes = bytesOf({ kind: 'pushPull', join: false, nodes } as PushPull)
  const { end, events } = accept()
  events!.data(bytes.subarray(0, 100_000))
  events!.data(bytes.subarray(100_000, bytes.length - 1))
  events!.data(bytes.subarray(bytes.length - 1))
  assert.deepEqual(end.written, [], 'one more byte does not trigger decoding')
  clock.advance(49)
  assert.deepEqual(end.written, [])
  clock.advance(1)
  assert.deepEqual([end.written, merged], [['pushPull false'], 1])
})

test('stop ends all exchanges', async () => {
  const asked = streams.pushPull(PEER, 7946, true, 1000)
  const { end } = accept()
  streams.stop()
  assert.deepEqual([await outcomeOf(asked), end.state, clock.armed], ['shutting down', 'destroyed', 0])
})

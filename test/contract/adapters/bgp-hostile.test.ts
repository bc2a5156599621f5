/**
 * Routers that send invalid data, do not read, stay silent or disappear, over real TCP. The session is established
 * again each time.
 */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { encodeMessage, offeredOpen, type Route } from '../../../src/protocols/bgp/index.ts'
import { hex } from '../../../src/testing/network/hex.ts'
import { FakeRandom } from '../../../src/testing/system/fake-random.ts'
import { whyNoLinux } from '../../framework/skip.ts'
import { KEEPALIVE, OPEN, OURS, ScriptedRouter, Setup, type Stage, THEIRS } from './bgp-script.ts'

const skip = whyNoLinux()

const M = 'ffffffffffffffffffffffffffffffff'
const STAGES: readonly Stage[] = ['open sent', 'open confirm', 'established']

/** Random bytes, or a valid header with a random body. */
function noise(seed: number, framed: boolean): Uint8Array {
  const random = new FakeRandom(seed)
  const bytes = Uint8Array.from({ length: 23 + Math.floor(random.next() * 4000) }, () =>
    Math.floor(random.next() * 256),
  )
  if (!framed) return bytes
  bytes.fill(0xff, 0, 16)
  bytes.set([bytes.length >>> 8, bytes.length & 0xff, 1 + Math.floor(random.next() * 5)], 16)
  return bytes
}

const GARBAGE: [name: string, bytes: Uint8Array][] = [
  ['HTTP', Buffer.from('GET / HTTP/1.1\r\nHost: 192.0.2.10\r\n\r\n')],
  ['TLS', hex`1603010200 010001fc 0303 ${'00'.repeat(40)}`],
  ['zeros', new Uint8Array(5000)],
  ['bytes of 0xff, a length of 65535', new Uint8Array(5000).fill(0xff)],
  ['a length of 0', hex`${M} 0000 04`],
  ['a marker with a wrong last byte', hex`${M.slice(2)}fe 0013 04`],
  ['an UPDATE and a megabyte of zeros', Buffer.concat([hex`${M} 1000 02`, new Uint8Array(1_000_000)])],
  ...Array.from({ length: 20 }, (_, seed): [string, Uint8Array] => [`noise ${seed}`, noise(seed, false)]),
  ...Array.from({ length: 20 }, (_, seed): [string, Uint8Array] => [`noise in a frame ${seed}`, noise(seed, true)]),
]
for (const [index, [name, bytes]] of GARBAGE.entries()) {
  const stage = STAGES[index % 3]!
  test(`${name} in ${stage}: the session is still established`, { skip }, async t => {
    const setup = await Setup.start(t)
    const { router, session, events } = setup
    await setup.reach(stage)
    const before = events.length
    router.last.write(bytes)
    const counted = () => session.status.malformedUpdates > 0 || session.status.received['route refresh'] > 0
    await setup.until(() => events.length > before || counted() || router.last.readableEnded, 'a reaction')
    if (events.length === before) return // it was tolerated (RFC 7606) or valid
    assert.match(events.at(-1)!, /^(down|failed): (sent|got) BGP notification code 0x/)
    await setup.reach('established')
  })
}

test('a session is established even if every byte arrives separately', { skip }, async t => {
  const setup = await Setup.start(t)
  await setup.reach('open sent')
  for (const byte of [...OPEN, ...KEEPALIVE]) {
    setup.router.last.write(Uint8Array.of(byte))
    await new Promise(resolve => setImmediate(resolve))
  }
  await setup.until(() => setup.session.status.state === 'established', 'the session')
  assert.deepEqual(setup.events, ['up'])
})

test('an incomplete message does not restart the hold timer', { skip }, async t => {
  const setup = await Setup.start(t)
  await setup.reach('established')
  const update = new Uint8Array(4096).fill(0xff, 0, 16)
  update.set([0x10, 0, 2], 16)
  const { last } = setup.router
  for (const byte of update.subarray(0, 30)) {
    last.write(Uint8Array.of(byte))
    setup.clock.advance(400) // 12 s in all
    await new Promise(resolve => setTimeout(resolve, 1))
  }
  await setup.until(() => setup.events.length > 1, 'the end')
  assert.match(setup.events[1]!, /^down: sent BGP notification code 0x0400/)
  await setup.reach('established')
})

const BREAKS: [name: string, act: (setup: Setup) => void, reason: RegExp][] = [
  ['a connection reset', ({ router }) => void router.last.resetAndDestroy(), /ECONNRESET/],
  ['a closed connection', ({ router }) => void router.last.end(), /connection closed by peer/],
  [
    'a connection closed within a header',
    ({ router }) => {
      router.last.end(hex`${M} 0020`)
    },
    /connection closed by peer/,
  ],
]
for (const stage of STAGES)
  for (const [name, act, reason] of BREAKS)
    test(`${name} in ${stage}: one log line, and a new attempt`, { skip }, async t => {
      const setup = await Setup.start(t)
      await setup.reach(stage)
      act(setup)
      await setup.until(() => setup.events.some(line => line !== 'up'), 'the end')
      const [line, ...more] = setup.events.filter(one => one !== 'up')
      assert.match(line!, stage === 'established' ? /^down/ : /^failed/)
      assert.match(line!, reason)
      assert.deepEqual(more, [])
      await setup.reach('established')
    })

test('connecting to a closed port is retried with growing pauses, and succeeds when the port is open', {
  skip,
}, async t => {
  const setup = await Setup.start(t)
  const { port } = setup.router
  await setup.reach('open sent')
  setup.router.stop()
  await setup.until(() => setup.events.length === 5, 'some attempts')
  assert.match(setup.events.at(-1)!, /^failed: connect ECONNREFUSED/)
  const next = new ScriptedRouter()
  t.after(() => next.stop())
  await next.start(port)
  await setup.until(() => next.received('open').length === 1, 'an attempt that succeeds')
})

const IDLE: Partial<typeof OURS> = { holdMs: 0 }

/** Long paths with different MEDs, so each route needs a message of 1 kB. */
function bulky(count: number): Route[] {
  return Array.from({ length: count }, (_, index) => ({
    prefix: { family: 'ipv4', network: 0x0a000000n + BigInt(index), length: 32 },
    attributes: { communities: [], prepend: 250, med: index },
  }))
}

test('a router that does not read: little is queued, the session ends with 8/0, the next sends all routes', {
  skip,
}, async t => {
  const setup = await Setup.start(t, { ...OURS, ...IDLE })
  const other = await Setup.start(t, { ...OURS, ...IDLE })
  const open = encodeMessage(offeredOpen({ ...THEIRS, ...IDLE }))
  const { router, session, events } = setup
  await setup.reach('established', open)
  await other.reach('established', open)
  router.last.pause()
  const routes = bulky(20_000)
  session.announce(routes)
  other.session.announce(routes.slice(0, 100))
  await setup.until(() => session.status.sent.update > 10, 'the first messages')
  for (let before = 0; before !== session.status.sent.update;) {
    before = session.status.sent.update
    for (let turn = 0; turn < 50; turn++) await new Promise(resolve => setTimeout(resolve, 2))
  }
  await other.until(
    () => other.session.status.advertised === 100 && other.router.received('update').length >= 100,
    'the other router',
  )
  // The rest does not depend on the size of the kernel's buffers.
  const { sent, desired } = session.status
  assert.ok(sent.update < 15_000, `${sent.update} of ${desired} messages were written to a full connection`)
  session.withdraw(routes.slice(500).map(one => one.prefix))
  setup.clock.advance(470_000)
  assert.deepEqual([session.status.state, session.status.sent.update], ['established', sent.update])
  setup.clock.advance(15_000)
  assert.match(events.at(-1)!, /^down: sent BGP notification code 0x0800 \(Send Hold Timer Expired\)/)
  router.messages.length = 0
  await setup.reach('established', open)
  await setup.until(
    () => router.received('update').length >= 500 && session.status.advertised === 500,
    'the current routes',
  )
})

test('a router that never answers OPEN is disconnected after four minutes', { skip }, async t => {
  const setup = await Setup.start(t)
  await setup.reach('open sent')
  setup.clock.advance(239_000)
  assert.deepEqual(setup.events, [])
  setup.clock.advance(1001)
  assert.match(setup.events[0]!, /^failed: sent BGP notification code 0x0400/)
  await setup.reach('established')
})

test('a router that sends nothing after OPEN is disconnected after the hold time', { skip }, async t => {
  const setup = await Setup.start(t)
  await setup.reach('open confirm')
  setup.clock.advance(9001)
  assert.match(setup.events[0]!, /^failed: sent BGP notification code 0x0400/)
  await setup.reach('established')
})

test('a router that keeps resetting connections is dialled with growing pauses', { skip }, async t => {
  const setup = await Setup.start(t)
  const at: number[] = []
  for (let attempt = 0; attempt < 5; attempt++) {
    await setup.reach('open sent')
    at.push(setup.clock.monotonic())
    setup.router.last.resetAndDestroy()
    await setup.until(() => setup.events.length > attempt, 'the end')
  }
  const pauses = at.slice(1).map((time, index) => (time - at[index]!) / 1000)
  const expected = [0, 1, 2, 4]
  for (const [index, pause] of pauses.entries())
    assert.ok(pause >= 0.75 * expected[index]! && pause < expected[index]! + 0.5, `pauses of ${pauses} s`)
})

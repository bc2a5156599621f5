import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Address, formatPrefix, parseAddress, parsePrefix } from '../../../core/ip/index.ts'
import type { Stream, StreamEvents, StreamTarget } from '../../../ports/index.ts'
import { ourSettings, theirSettings } from '../../../testing/bgp/bgp-settings.ts'
import { endOfRib } from '../../../testing/bgp/end-of-rib.ts'
import { FakeStreams } from '../../../testing/network/fake-stream.ts'
import { hex } from '../../../testing/network/hex.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeRandom } from '../../../testing/system/fake-random.ts'
import { Framer } from '../framing.ts'
import { type CloseReason, describeClose } from '../fsm/index.ts'
import { decodeMessage, encodeMessage, type Message } from '../message/index.ts'
import { offeredOpen, type Settings } from '../negotiation.ts'
import { PLAIN_WIRE } from '../wire.ts'
import { Session } from './index.ts'

const ip = (text: string) => parseAddress(text)!
const OURS = ip('192.0.2.10')
const THEIRS = ip('192.0.2.1')
const M = 'ffffffffffffffffffffffffffffffff'
const KEEPALIVE = hex`${M} 0013 04`
const route = (text: string) => ({ prefix: parsePrefix(text)!, attributes: { communities: [] } })

const ours = ourSettings({ holdMs: 9000 })
const theirs = theirSettings({ holdMs: 9000 })

class Setup {
  readonly clock = new FakeClock()
  readonly random: FakeRandom
  readonly streams: FakeStreams

  constructor(seed = 1) {
    this.random = new FakeRandom(seed)
    this.streams = new FakeStreams(this.clock, this.random)
  }

  /** A session with its reported events, as text. */
  session(address: Address, to: Address, settings: Settings) {
    const events: string[] = []
    const target: { -readonly [Key in keyof StreamTarget]: StreamTarget[Key] } = { address: to, port: 179 }
    const options = {
      settings,
      target,
      localAddresses: () => ({ connection: address, ipv6: ip('2001:db8::10') }),
    }
    const { clock, random } = this
    const session = new Session(
      options,
      { clock, random, streams: this.streams.host(address) },
      {
        established: () => void events.push('up'),
        closed: (reason, established) =>
          void events.push(`${established ? 'down' : 'failed'}: ${describeClose(reason)}`),
      },
    )
    return { session, events, target }
  }

  /** Accepts connections for the address, with a scripted router. */
  async router(address: Address): Promise<Router> {
    const router = new Router()
    await this.streams.host(address).listen({ port: 179 }, stream => router.accept(stream))
    return router
  }

  async listen(address: Address, session: Session): Promise<void> {
    await this.streams.host(address).listen({ port: 179 }, stream => session.accept(stream))
  }

  /** Advances the time until the condition holds. */
  until(condition: () => boolean, limitMs = 60_000): void {
    for (let waited = 0; !condition(); waited++) {
      assert.ok(waited < limitMs, 'it never came to pass')
      this.clock.advance(1)
    }
  }
}

/** The other end of the connection, with raw bytes. */
class Router {
  readonly messages: Message[] = []
  stream: Stream | undefined
  closed: string | undefined
  connections = 0
  wire = PLAIN_WIRE
  #framer = new Framer()

  accept(stream: Stream): StreamEvents {
    this.connections++
    this.stream = stream
    this.closed = undefined
    this.#framer = new Framer()
    return this.events
  }

  get events(): StreamEvents {
    return {
      connected: () => {},
      drained: () => {},
      closed: (message: string) => {
        this.closed = message
      },
      data: (bytes: Uint8Array) => {
        this.#framer.push(bytes)
        for (let frame = this.#framer.next(); frame; frame = this.#framer.next())
          this.messages.push(decodeMessage(frame, this.wire))
      },
    }
  }

  heard(kind: Message['kind']): Message[] {
    return this.messages.filter(message => message.kind === kind)
  }
}

async function connected(settings = ours) {
  const setup = new Setup()
  const router = await setup.router(THEIRS)
  const { session, events, target } = setup.session(OURS, THEIRS, settings)
  session.start()
  setup.until(() => router.heard('open').length === 1)
  return { setup, router, session, events, target }
}

async function established(settings = ours, peer: Settings = theirs) {
  const all = await connected(settings)
  all.router.stream!.write(encodeMessage(offeredOpen(peer)))
  all.router.stream!.write(KEEPALIVE)
  all.setup.until(() => all.session.status.state === 'established')
  return all
}

test('a session comes up: OPEN, KEEPALIVE, routes, End-of-RIB', async () => {
  const { setup, router, session, events } = await connected()
  session.announce([route('203.0.113.7/32'), route('2001:db8:beef::7/128')])
  session.complete()
  router.stream!.write(encodeMessage(offeredOpen(theirs)))
  setup.until(() => router.heard('keepalive').length === 1)
  assert.equal(session.status.state, 'open confirm')
  assert.deepEqual(router.heard('update'), [])
  router.stream!.write(KEEPALIVE)
  setup.until(() => router.heard('update').length === 4)
  assert.deepEqual(
    router.messages.map(message => (message.kind === 'update' ? (endOfRib(message) ?? 'routes') : message.kind)),
    ['open', 'keepalive', 'routes', 'routes', 'ipv4', 'ipv6'],
  )
  assert.deepEqual(events, ['up'])
  const { desired, advertised } = session.status
  assert.deepEqual([desired, advertised], [2, 2])
  assert.deepEqual(
    [...session.advertisedRoutes()].map(one => formatPrefix(one.prefix)),
    ['203.0.113.7/32', '2001:db8:beef::7/128'],
  )
})

test('a silent peer gets a NOTIFICATION after the hold time', async () => {
  const { setup, router, session, events } = await established()
  const since = setup.clock.monotonic()
  setup.until(() => session.status.state !== 'established')
  assert.equal(setup.clock.monotonic() - since, 9000)
  assert.equal(session.status.advertised, 0)
  setup.until(() => router.heard('notification').length === 1)
  assert.deepEqual(encodeMessage(router.heard('notification')[0]!), hex`${M} 0015 03 04 00`)
  assert.match(events[1]!, /^down: .*0x0400 \(Hold Timer Expired/)
  setup.until(() => router.connections === 2)
})

test('a KEEPALIVE that waits in the socket when the hold time ends keeps the session', async () => {
  const { setup, router, session, events } = await established()
  const afterInput: (() => void)[] = []
  Object.assign(setup.clock, { nextTurn: (callback: () => void) => afterInput.push(callback) })
  const endTurn = () => {
    for (const callback of afterInput.splice(0)) callback()
  }
  const readKeepalive = () => {
    const before = session.status.received.keepalive
    router.stream!.write(KEEPALIVE)
    setup.until(() => session.status.received.keepalive > before)
  }
  readKeepalive()
  setup.clock.advance(9000)
  readKeepalive()
  endTurn()
  assert.deepEqual(events, ['up'])
  setup.clock.advance(9000)
  endTurn()
  assert.match(events[1]!, /Hold Timer Expired/)
})

test('our KEEPALIVEs come in a third of the hold time, a quarter earlier at most', async () => {
  const { setup, router } = await established(ours)
  const before = router.heard('keepalive').length
  for (let second = 0; second < 90; second++) {
    router.stream!.write(KEEPALIVE)
    setup.clock.advance(1000)
  }
  const count = router.heard('keepalive').length - before
  assert.ok(count >= 29 && count <= 41, `${count} in 90 s`)
})

test('a NOTIFICATION, or a connection closed within a header, ends the session once', async () => {
  const first = await established()
  first.router.stream!.write(hex`${M} 0015 03 04 00`)
  first.setup.until(() => first.events.length === 2)
  assert.equal(first.events[1], 'down: got BGP notification code 0x0400 (Hold Timer Expired (unspecific))')
  const second = await established()
  second.router.stream!.write(hex`${M} 0020`)
  second.router.stream!.end()
  second.setup.until(() => second.events.length === 2)
  assert.equal(second.events[1], 'down: connection closed by peer')
})

const garbage: [name: string, bytes: Uint8Array, answer: Uint8Array][] = [
  ['noise', hex`00010203 04050607 08090a0b 0c0d0e0f 10111213`, hex`${M} 0015 03 01 01`],
  ['an unknown type', hex`${M} 0013 09`, hex`${M} 0016 03 01 03 09`],
  ['a second OPEN', encodeMessage(offeredOpen(theirs)), hex`${M} 0015 03 05 03`],
  ['a prefix of 33 bits', hex`${M} 001c 02 0005 21cb007107 0000`, hex`${M} 0015 03 03 0a`],
]
for (const [name, bytes, answer] of garbage)
  test(`${name} gets a NOTIFICATION, and the session is established again`, async () => {
    const { setup, router, session } = await established()
    router.stream!.write(bytes)
    setup.until(() => router.heard('notification').length === 1)
    assert.deepEqual(encodeMessage(router.heard('notification')[0]!), answer)
    setup.until(() => router.connections === 2 && session.status.state === 'open sent')
  })

test('routes of the peer are counted but not stored, including malformed ones', async () => {
  const { setup, router, session } = await established()
  router.stream!.write(hex`${M} 0035 02 0000 0014 40010100 40020602010000fbf5 400304c0000201 20 0a000001 20 0a000002`)
  router.stream!.write(hex`${M} 0030 02 0000 0014 40010103 40020602010000fbf5 400304c0000201 20 0a000001`)
  setup.until(() => session.status.received.update === 2)
  const { prefixesReceived, malformedUpdates, state } = session.status
  assert.deepEqual([prefixesReceived, malformedUpdates, state], [2, 1, 'established'])
  router.stream!.write(KEEPALIVE.subarray(1))
  setup.until(() => session.status.state !== 'established')
  assert.equal(session.status.prefixesReceived, 0, 'of the session that ended')
})

test('with add-path our routes have identifiers, and those of the peer have none', async () => {
  const families = [{ afi: 1, safi: 1, mode: 'receive' as const }]
  const { setup, router, session } = await connected({ ...ours, addPath: true })
  const open = offeredOpen(theirs)
  router.wire = { ...PLAIN_WIRE, addPath: ['ipv4'] }
  router.stream!.write(encodeMessage({ ...open, capabilities: [...open.capabilities, { kind: 'add-path', families }] }))
  router.stream!.write(KEEPALIVE)
  session.announce([{ prefix: parsePrefix('203.0.113.7/32')!, attributes: { communities: [], paths: 2 } }])
  setup.until(() => router.heard('update').length === 1)
  const [update] = router.heard('update')
  assert.ok(update?.kind === 'update')
  assert.deepEqual(
    update.nlri.map(one => `${formatPrefix(one)} ${one.pathId}`),
    ['203.0.113.7/32 1', '203.0.113.7/32 2'],
  )
  router.stream!.write(hex`${M} 0034 02 0000 0014 40010100 40020602010000fbf5 400304c0000201 18c00002 20c6336401`)
  setup.until(() => session.status.prefixesReceived > 0)
  assert.deepEqual([session.status.prefixesReceived, session.status.malformedUpdates], [2, 0])
  assert.equal(session.status.state, 'established')
})

test('an unexpected AS number is refused, and the waits grow', async () => {
  const { setup, router, events } = await connected()
  const wrong = encodeMessage(offeredOpen({ ...theirs, localAsn: 64502 }))
  const at: number[] = []
  for (let attempt = 1; attempt <= 4; attempt++) {
    setup.until(() => router.connections === attempt && router.heard('open').length === attempt)
    router.stream!.write(wrong)
    setup.until(() => router.heard('notification').length === attempt)
    at.push(setup.clock.monotonic())
  }
  assert.deepEqual(encodeMessage(router.heard('notification')[0]!), hex`${M} 0015 03 02 02`)
  assert.match(events[0]!, /^failed: .*unexpected peer ASN 64502, want 64501$/)
  const gaps = at.slice(1).map((time, index) => time - at[index]!)
  assert.ok(gaps[0]! < 100 && gaps[1]! > 750 && gaps[1]! < 1100 && gaps[2]! > 1500 && gaps[2]! < 2100, gaps.join())
})

test('a peer that stops reading needs no memory, and the session ends with 8/0', async () => {
  const { setup, router, session, events } = await established({ ...ours, holdMs: 0 }, { ...theirs, holdMs: 0 })
  setup.streams.stall(THEIRS, true)
  const many = Array.from({ length: 100_000 }, (_, index) => ({
    prefix: { family: 'ipv4' as const, network: 0x0a000000n + BigInt(index), length: 32 },
    attributes: { communities: [] },
  }))
  session.announce(many)
  setup.clock.advance(10)
  const sent = session.status.sent.update
  assert.ok(sent >= 16 && sent < 20, `${sent} messages, then it waited`)
  session.withdraw(many.map(one => one.prefix))
  session.announce([route('10.0.0.0/8')])
  setup.clock.advance(470_000)
  assert.equal(session.status.sent.update, sent)
  assert.equal(session.status.state, 'established')
  setup.until(() => events.length === 2)
  assert.match(events[1]!, /0x0800 \(Send Hold Timer Expired\)/)
  assert.equal(router.closed === undefined || router.closed.length > 0, true)
})

test('a peer that reads again gets the current routes', async () => {
  const { setup, router, session } = await established({ ...ours, holdMs: 0 }, { ...theirs, holdMs: 0 })
  setup.streams.stall(THEIRS, true)
  session.announce(
    Array.from({ length: 50_000 }, (_, index) => ({
      prefix: { family: 'ipv4' as const, network: 0x0a000000n + BigInt(index), length: 32 },
      attributes: { communities: [] },
    })),
  )
  setup.clock.advance(10)
  session.withdraw(Array.from(session.desiredRoutes(), one => one.prefix))
  setup.streams.stall(THEIRS, false)
  setup.until(() => session.status.advertised === 0 && router.heard('update').length === session.status.sent.update)
  const table = new Set<string>()
  for (const message of router.messages)
    if (message.kind === 'update') {
      for (const one of message.nlri) table.add(formatPrefix(one))
      for (const one of message.withdrawn) table.delete(formatPrefix(one))
    }
  assert.equal(table.size, 0)
})

test('BFD down sends 6/10, and the session tries again', async () => {
  const { setup, router, session, events } = await established()
  session.livenessLost()
  setup.until(() => router.heard('notification').length === 1)
  assert.deepEqual(encodeMessage(router.heard('notification')[0]!), hex`${M} 0015 03 06 0a`)
  assert.equal(events[1], 'down: BFD session down')
  setup.until(() => router.connections === 2)
})

const restart = { seconds: 120, restarting: true }
const ends: [
  name: string,
  stopReason: Parameters<Session['stop']>[0],
  settings: Settings,
  peer: Settings,
  bytes?: Uint8Array,
][] = [
  ['shutdown', { kind: 'shutdown', text: 'node drain' }, ours, theirs, hex`${M} 0020 03 06 02 0a 6e6f646520647261696e`],
  [
    'shutdown, the peer keeps routes over a restart',
    { kind: 'shutdown', text: 'node drain' },
    { ...ours, gracefulRestart: restart },
    { ...theirs, gracefulRestart: restart },
  ],
  ['deconfigured', { kind: 'deconfigured' }, ours, theirs, hex`${M} 0015 03 06 03`],
  [
    'deconfigured, the peer keeps routes over a NOTIFICATION',
    { kind: 'deconfigured' },
    { ...ours, gracefulRestart: restart },
    { ...theirs, gracefulRestart: restart },
    hex`${M} 0017 03 06 09 06 03`,
  ],
  ['reset', { kind: 'reset', text: '' }, ours, theirs, hex`${M} 0015 03 06 04`],
  ['reconfigured', { kind: 'reconfigured' }, ours, theirs, hex`${M} 0015 03 06 06`],
]
for (const [name, stopReason, settings, peer, bytes] of ends)
  test(`stop, ${name}`, async () => {
    const { setup, router, session } = await established(settings, peer)
    session.stop(stopReason)
    setup.until(() => router.closed !== undefined)
    assert.deepEqual(
      router.heard('notification').map(message => encodeMessage(message)),
      bytes ? [bytes] : [],
    )
    setup.clock.advance(300_000)
    assert.equal(router.connections, 1)
    assert.equal(setup.clock.armed, 0)
  })

test('the restart bit is set until the first session after it', async () => {
  const settings = { ...ours, gracefulRestart: restart }
  const { setup, router, session } = await established(settings, { ...theirs, gracefulRestart: restart })
  router.stream!.destroy()
  setup.until(() => router.heard('open').length === 2)
  const bits = router.heard('open').map(message => {
    assert.equal(message.kind, 'open')
    const capability = message.kind === 'open' && message.capabilities.find(one => one.kind === 'graceful restart')
    return capability ? capability.restarting : undefined
  })
  assert.deepEqual(bits, [true, false])
  session.stop({ kind: 'deconfigured' })
})

test('a peer that does not answer is dialled again and again', () => {
  const setup = new Setup()
  setup.streams.silent = true
  const { session, events } = setup.session(OURS, THEIRS, ours)
  session.start()
  setup.until(() => events.length === 3)
  assert.equal(events[2], 'failed: the peer did not answer in time')
  assert.ok(setup.clock.monotonic() > 22_000 && setup.clock.monotonic() <= 30_000)
  session.stop({ kind: 'deconfigured' })
  assert.equal(setup.clock.armed, 0)
})

/** Two of our own sessions, both dialling and listening. */
async function pair(seed: number, changed: Partial<Settings> = {}, changedPeer: Partial<Settings> = changed) {
  const setup = new Setup(seed)
  const left = setup.session(OURS, THEIRS, { ...ours, listens: true, ...changed })
  const right = setup.session(THEIRS, OURS, { ...theirs, listens: true, ...changedPeer })
  await setup.listen(OURS, left.session)
  await setup.listen(THEIRS, right.session)
  const bothUp = () => [left, right].every(({ session }) => session.status.state === 'established')
  return { setup, left, right, bothUp }
}

test('if both sides dial at once, the connection of the higher identifier is kept', async () => {
  for (let seed = 1; seed <= 50; seed++) {
    const { setup, left, right, bothUp } = await pair(seed)
    left.session.start()
    right.session.start()
    setup.until(bothUp)
    setup.clock.advance(5000)
    assert.ok(bothUp(), `seed ${seed}`)
    assert.equal(setup.streams.connections, 1)
    assert.equal(left.session.status.local?.port, 40_000, 'that of 192.0.2.10')
    assert.deepEqual([left.events, right.events], [['up'], ['up']])
  }
})

test('one side dials, the other waits', async () => {
  const { setup, left, right, bothUp } = await pair(3, { listens: false }, { passive: true, listens: true })
  right.session.start()
  left.session.start()
  setup.until(bothUp)
  assert.equal(right.session.status.remote?.port, 40_000)
})

test('a stopped session accepts no connection', async () => {
  const { setup, left, right } = await pair(3)
  left.session.start()
  setup.clock.advance(200)
  assert.equal(left.session.status.state, 'active')
  assert.equal(right.session.status.state, 'idle')
  assert.equal(setup.streams.connections, 0)
})

test('a restarted peer that connects again replaces its old connection without a NOTIFICATION', async () => {
  const gracefulRestart = { seconds: 120, restarting: true }
  const setup = new Setup()
  const { session, events } = setup.session(OURS, THEIRS, { ...ours, gracefulRestart, passive: true, listens: true })
  await setup.listen(OURS, session)
  session.start()
  const callers = [new Router(), new Router()]
  for (const [index, caller] of callers.entries()) {
    const stream = setup.streams.host(THEIRS).connect({ address: OURS, port: 179 }, caller.events)
    stream.write(encodeMessage(offeredOpen({ ...theirs, gracefulRestart })))
    stream.write(KEEPALIVE)
    setup.until(() => session.status.establishedCount === index + 1)
  }
  setup.clock.advance(100)
  assert.deepEqual(events, ['up', 'down: the peer has connected anew', 'up'])
  assert.equal(callers[0]!.closed, 'connection closed by peer')
  assert.equal(callers[1]!.closed, undefined)
  assert.equal(session.status.sent.notification, 0)
  assert.equal(session.status.sent.open, 2)
})

test('without graceful restart an established session refuses new connections', async () => {
  const { setup, left, right, bothUp } = await pair(5, {}, { passive: true })
  right.session.start()
  left.session.start()
  setup.until(bothUp)
  const caller = new Router()
  setup.streams.host(OURS).connect({ address: THEIRS, port: 179 }, caller.events)
  setup.until(() => caller.closed !== undefined)
  assert.ok(bothUp())
  assert.deepEqual(caller.messages, [])
})

test('the reasons that a session gives are those of its close', async () => {
  const { session, setup, router } = await established()
  router.stream!.write(hex`${M} 0015 03 06 04`)
  setup.until(() => session.status.lastClose !== undefined)
  const reason: CloseReason | undefined = session.status.lastClose?.reason
  assert.equal(reason?.kind, 'notification received')
  assert.equal(session.status.establishedCount, 1)
  assert.equal(session.status.establishedAtMs, undefined)
})

test('a connection attempt that times out is not repeated if the peer has connected meanwhile', async () => {
  const setup = new Setup()
  const router = await setup.router(THEIRS)
  const { session, events } = setup.session(OURS, THEIRS, { ...ours, listens: true })
  await setup.listen(OURS, session)
  setup.streams.silent = true
  session.start()
  setup.clock.advance(100)
  setup.streams.silent = false
  const caller = new Router()
  const stream = setup.streams.host(THEIRS).connect({ address: OURS, port: 179 }, caller.events)
  setup.until(() => caller.heard('open').length === 1)
  setup.clock.advance(20_000)
  assert.equal(router.connections, 0)
  stream.write(encodeMessage(offeredOpen(theirs)))
  stream.write(KEEPALIVE)
  setup.until(() => session.status.state === 'established')
  assert.deepEqual(events, ['up'])
})

test('two of our own sessions always recover from repeated disconnects with the same routes', async () => {
  for (let seed = 1; seed <= 30; seed++) await walk(seed)
})

/** Random changes of routes, connections and sessions. In the end both sides must have the right routes. */
async function walk(seed: number): Promise<void> {
  const gracefulRestart = seed % 3 === 0 ? { seconds: 120, restarting: true } : undefined
  const changed = { gracefulRestart, extendedMessage: seed % 2 === 0 }
  const { setup, left, right, bothUp } = await pair(seed, changed)
  const { random, clock, streams } = setup
  const sides = [left.session, right.session]
  const routes = Array.from({ length: 40 }, (_, index) => route(`203.0.113.${index}/32`))
  const pick = <T>(from: readonly T[]): T => from[Math.floor(random.next() * from.length)]!
  const actions = [
    () => pick(sides).announce([pick(routes)]),
    () => pick(sides).withdraw([pick(routes).prefix]),
    () => pick(sides).complete(),
    () => streams.cut(),
    () => pick(sides).livenessLost(),
    () => pick(sides).stop({ kind: 'reset', text: 'again' }),
    () => pick(sides).start(),
    () => streams.stall(pick([OURS, THEIRS]), random.next() < 0.5),
  ]
  for (let turn = 0; turn < 60; turn++) {
    pick(actions)()
    clock.advance(Math.floor(random.next() * 3000))
    for (const session of sides) checkSession(session)
  }
  for (const address of [OURS, THEIRS]) streams.stall(address, false)
  for (const session of sides) session.start()
  setup.until(bothUp, 400_000)
  clock.advance(40_000)
  assert.ok(bothUp(), `seed ${seed}`)
  assert.equal(streams.connections, 1, `seed ${seed}`)
  for (const { status } of sides) assert.equal(status.advertised, status.desired)
  for (const session of sides) session.stop({ kind: 'deconfigured' })
  clock.advance(1000)
  assert.deepEqual([clock.armed, streams.connections], [0, 0], `seed ${seed}: nothing is left behind`)
}

function checkSession({ status }: Session): void {
  const up = status.state === 'established'
  assert.equal(status.establishedAtMs !== undefined, up)
  assert.equal(status.agreed !== undefined, up || status.state === 'open confirm')
  if (!up) assert.equal(status.advertised, 0)
}

/** Returns when the second connection has reached the router. `old` is the router's end of the first. */
async function withNewPassword() {
  const all = await established()
  const old = all.router.stream!
  all.target.md5Password = 'new'
  all.session.reconfigure()
  all.setup.until(() => all.router.heard('open').length === 2)
  return { ...all, old }
}

test('a session with a new password stays if the router refuses a second one, also after its OPEN', async () => {
  const { setup, router, events, old } = await withNewPassword()
  router.stream!.write(encodeMessage(offeredOpen(theirs)))
  router.stream!.write(hex`${M} 0015 03 06 07`)
  old.write(KEEPALIVE)
  setup.clock.advance(8000)
  assert.deepEqual([events, router.connections], [['up'], 2])
})

test('a session with a new password is replaced if the router establishes a second one', async () => {
  const { setup, router, events } = await withNewPassword()
  router.stream!.write(encodeMessage(offeredOpen(theirs)))
  router.stream!.write(KEEPALIVE)
  setup.clock.advance(8000)
  assert.match(events.join(), /^up,down: .*new session for the new password,up$/)
  assert.equal(router.connections, 2)
})

test('a session that is stopped after a change of the password opens no connection any more', async () => {
  const { setup, router, session } = await withNewPassword()
  session.stop({ kind: 'reconfigured' })
  setup.clock.advance(60_000)
  assert.deepEqual([router.connections, setup.clock.armed], [2, 0])
})

test('another thread may send KEEPALIVEs only in Established, and they are not sent again', async () => {
  const setup = new Setup()
  const calls: string[] = []
  let keptAliveAgoMs = Infinity
  const host = setup.streams.host.bind(setup.streams)
  setup.streams.host = address => ({
    ...host(address),
    connect(target, events) {
      const stream = host(address).connect(target, events)
      const write = stream.write.bind(stream)
      return Object.assign(stream, {
        keepAlive(message: Uint8Array, intervalMs: number) {
          assert.deepEqual(message, KEEPALIVE)
          calls.push(`every ${intervalMs}`)
        },
        keptAliveAgoMs: () => keptAliveAgoMs,
        write(bytes: Uint8Array) {
          calls.push(`type ${bytes[18]}`)
          return write(bytes)
        },
      })
    },
  })
  const router = await setup.router(THEIRS)
  const { session } = setup.session(OURS, THEIRS, ours)
  session.start()
  setup.until(() => router.heard('open').length === 1)
  router.stream!.write(encodeMessage(offeredOpen(theirs)))
  router.stream!.write(KEEPALIVE)
  setup.until(() => session.status.state === 'established')
  assert.deepEqual(calls.splice(0), ['every 0', 'type 1', 'every 0', 'type 4', 'every 3000'])
  keptAliveAgoMs = 999
  setup.clock.advance(3000)
  assert.deepEqual(calls.splice(0), ['every 3000'])
  session.stop({ kind: 'reset', text: '' })
  assert.deepEqual(calls, ['every 0', 'type 3'])
})

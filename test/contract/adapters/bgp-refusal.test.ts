/** The answers to refused connections, over real TCP (RFC 4486 section 4, RFC 4271 section 6.8). */
import assert from 'node:assert/strict'
import { connect, type Socket } from 'node:net'
import { test } from 'node:test'
import { linuxStreams } from '../../../src/adapters/linux/sockets/tcp.ts'
import { Listener } from '../../../src/control/speaker/bgp/listener.ts'
import { formatAddress, parseAddress } from '../../../src/core/ip/index.ts'
import { decodeMessage, encodeMessage, Framer, PLAIN_WIRE } from '../../../src/protocols/bgp/index.ts'
import { hex } from '../../../src/testing/network/hex.ts'
import { FakeLog } from '../../../src/testing/system/fake-log.ts'
import { FakeMetrics } from '../../../src/testing/system/fake-metrics.ts'
import { whyNoLinux } from '../../framework/skip.ts'
import { KEEPALIVE, OPEN, OURS, Setup } from './bgp-script.ts'

const skip = whyNoLinux()

/** A loopback address for this process only. */
const HERE = parseAddress(`127.77.${(process.pid >> 8) & 255}.${process.pid & 255}`)!
const PORT = 17_900
const PEER = '127.0.0.1'
const STRANGER = '127.0.0.9'
const REJECTED = hex`0605`
const COLLISION = hex`0607`

/** A router that dials us. */
class Caller {
  readonly socket: Socket
  /** The received messages: the body of a NOTIFICATION, the kind of all others. */
  readonly received: (Uint8Array | string)[] = []
  over: 'end' | 'reset' | undefined
  readonly #framer = new Framer()

  constructor(from: string) {
    this.socket = connect({ host: formatAddress(HERE), port: PORT, localAddress: from })
    this.socket.on('error', () => {
      this.over ??= 'reset'
    })
    this.socket.on('end', () => {
      this.over ??= 'end'
    })
    this.socket.on('data', (data: Buffer) => {
      this.#framer.push(new Uint8Array(data))
      for (let frame = this.#framer.next(); frame; frame = this.#framer.next()) {
        const message = decodeMessage(frame, PLAIN_WIRE)
        this.received.push(message.kind === 'notification' ? encodeMessage(message).subarray(19) : message.kind)
      }
    })
  }
}

/** Our session with a router at 127.0.0.1, and the listener for its connections. */
async function listening(t: { after: (end: () => void) => void }, settings = { ...OURS, listens: true }) {
  const setup = await Setup.start(t, settings)
  const { session, clock } = setup
  const metrics = new FakeMetrics()
  const peer = { target: { address: parseAddress(PEER)!, port: 179 }, bgp: session }
  const context = { streams: linuxStreams, clock, metrics, log: new FakeLog() }
  const listener = new Listener({ port: PORT, address: HERE }, () => [peer], context)
  const callers: Caller[] = []
  t.after(async () => {
    for (const { socket } of callers) socket.destroy()
    await listener.close()
  })
  listener.sync()
  await new Promise(resolve => setImmediate(resolve))
  const call = (from: string) => {
    const caller = new Caller(from)
    callers.push(caller)
    return caller
  }
  const refused = (reason: string) => metrics.series.get(`metallb_bgp_connections_refused_total{reason="${reason}"}`)
  return { setup, listener, call, refused }
}

test('an unknown host gets 6/5, even if it has sent OPEN', { skip }, async t => {
  const { setup, call, refused } = await listening(t)
  const caller = call(STRANGER)
  caller.socket.write(OPEN)
  await setup.until(() => caller.over !== undefined, 'the end')
  assert.deepEqual([caller.received, caller.over, refused('unknownPeer')], [[REJECTED], 'end', 1])
})

test('a peer whose session is stopped, or waits after a failure, gets 6/5', { skip }, async t => {
  const { setup, call, refused } = await listening(t)
  await setup.reach('established')
  setup.session.livenessLost()
  assert.equal(setup.session.status.state, 'idle')
  const waiting = call(PEER)
  await setup.withoutTime(() => waiting.over !== undefined, 'the first connection to be closed')
  setup.session.stop({ kind: 'deconfigured' })
  const stopped = call(PEER)
  await setup.until(() => stopped.over !== undefined, 'the second connection to be closed')
  assert.deepEqual([waiting.received, stopped.received, refused('notExpected')], [[REJECTED], [REJECTED], 2])
})

test('a second connection of an established peer gets 6/7, and the session continues', { skip }, async t => {
  const { setup, call } = await listening(t)
  await setup.reach('established')
  const caller = call(PEER)
  caller.socket.write(OPEN)
  await setup.until(() => caller.over !== undefined, 'the end')
  assert.deepEqual([caller.received, setup.session.status.state], [[COLLISION], 'established'])
  assert.equal(setup.session.status.sent.notification, 1)
})

test('before Established, only the connection dialled by the higher identifier is kept; others get 6/7', {
  skip,
}, async t => {
  const { setup, call } = await listening(t)
  await setup.reach('open confirm')
  const second = call(PEER)
  await setup.until(() => second.received.length > 0, 'our OPEN on the second')
  const third = call(PEER)
  await setup.until(() => third.over !== undefined, 'the end of the third')
  second.socket.write(OPEN)
  await setup.until(() => second.over !== undefined, 'the end of the second')
  assert.deepEqual([second.received, third.received], [['open', 'keepalive', COLLISION], [COLLISION]])
  setup.router.last.write(KEEPALIVE)
  await setup.until(() => setup.session.status.state === 'established', 'the session')
})

test('only some of many unknown hosts get an answer, and a peer still gets one', { skip }, async t => {
  const { setup, call, refused } = await listening(t)
  setup.session.stop({ kind: 'deconfigured' })
  const flood = Array.from({ length: 40 }, () => call(STRANGER))
  await setup.until(
    () => refused('unknownPeer') === 40 && flood.every(({ over }) => over !== undefined),
    'all connections to be closed',
  )
  const answered = flood.filter(({ received }) => received.length > 0).length
  const most = 8 + setup.clock.monotonic() / 1000
  assert.ok(answered >= 8 && answered <= most, `${answered} of 40 were answered, expected 8 to ${most}`)
  const peer = call(PEER)
  await setup.until(() => peer.over !== undefined, 'the end')
  assert.deepEqual(peer.received, [REJECTED])
})

test('a stopping speaker sends no NOTIFICATION, so that routers can keep its routes (RFC 4724)', { skip }, async t => {
  const { setup, call, listener, refused } = await listening(t)
  await setup.reach('established')
  listener.shut()
  const callers = [call(PEER), call(STRANGER)]
  await setup.until(() => callers.every(({ over }) => over !== undefined), 'the connections to be closed')
  assert.deepEqual([callers.map(({ received }) => received), refused('unknownPeer')], [[[], []], undefined])
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Address, parseAddress } from '../../../core/ip/index.ts'
import type {
  Stream,
  StreamAcceptor,
  StreamEvents,
  StreamListenOptions,
  StreamPort,
  StreamTarget,
} from '../../../ports/index.ts'
import { aBgpPeer } from '../../../testing/bgp/bgp-peer.ts'
import { BgpSetup, OURS } from '../../../testing/bgp/bgp-setup.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { FakeMetrics } from '../../../testing/system/fake-metrics.ts'
import { type ListenAt, Listener } from './listener.ts'

const ip = (text: string) => parseAddress(text)!
const settle = () => new Promise(resolve => setImmediate(resolve))

/** The open sockets of a host by family and device, with their last settings. */
class Sockets {
  readonly open = new Map<string, { options: StreamListenOptions; accept: StreamAcceptor }>()
  fails: string | undefined
  readonly streams: StreamPort = {
    connect: () => assert.fail('a listener does not dial'),
    listen: async (options, accept) => {
      if (this.fails !== undefined) throw new Error(this.fails)
      const key = `${options.address?.family} ${options.device ?? '-'}`
      assert.ok(!this.open.has(key))
      this.open.set(key, { options, accept })
      return {
        close: async () => void this.open.delete(key),
        adjust: to => void this.open.set(key, { options: { ...options, ...to }, accept }),
      }
    },
  }

  /** Opens a connection, and returns whether it was accepted. */
  connect(key: string, from: string, scope?: string): boolean {
    const remote = { address: ip(from), port: 40_000, ...(scope && { scope }) }
    const stream: Stream = { local: undefined, remote, write: () => true, end() {}, destroy() {} }
    return this.open.get(key)?.accept(stream) === quiet
  }
}

const quiet: StreamEvents = { connected() {}, data() {}, drained() {}, closed() {} }

function setUp(at: ListenAt = { port: 179 }) {
  const [sockets, clock, log, metrics] = [new Sockets(), new FakeClock(), new FakeLog(), new FakeMetrics()]
  let targets: StreamTarget[] = []
  let accepts = true
  const peers = () =>
    targets.map(target => ({
      target,
      bgp: { refusal: undefined, accept: () => (accepts ? quiet : undefined), turnedAway: () => {} },
    }))
  const listener = new Listener(at, peers, { streams: sockets.streams, clock, log, metrics })
  const set = async (...changed: (Partial<StreamTarget> & { address: Address })[]) => {
    targets = changed.map(one => ({ port: 179, ...one }))
    listener.sync()
    await settle()
  }
  const refuse = () => {
    accepts = false
  }
  return { sockets, clock, log, metrics, listener, set, refuse }
}

test('there is one socket for each family and VRF of the peers', async () => {
  const { sockets, set, listener } = setUp()
  await set()
  assert.deepEqual([...sockets.open.keys()], [])
  await set({ address: ip('192.0.2.1') }, { address: ip('2001:db8::1') }, { address: ip('192.0.2.1'), device: 'red' })
  assert.deepEqual([...sockets.open.keys()].sort(), ['ipv4 -', 'ipv4 red', 'ipv6 -'])
  await set({ address: ip('2001:db8::1') })
  assert.deepEqual([...sockets.open.keys()], ['ipv6 -'])
  await listener.close()
  assert.deepEqual([...sockets.open.keys()], [])
})

test('a listen address serves only its own family', async () => {
  const { sockets, set } = setUp({ port: 1790, address: OURS })
  await set({ address: ip('192.0.2.1') }, { address: ip('2001:db8::1') })
  const [[key, { options }] = assert.fail('no socket')] = sockets.open
  assert.deepEqual([sockets.open.size, key, options.address, options.port], [1, 'ipv4 -', OURS, 1790])
})

test('only configured peers are accepted, by address, VRF and interface; others are counted, some logged', async () => {
  const { sockets, set, log, metrics, clock } = setUp()
  await set(
    { address: ip('192.0.2.1') },
    { address: ip('192.0.2.2'), device: 'red' },
    { address: ip('fe80::1'), scope: 'eth1' },
  )
  assert.deepEqual(
    [
      sockets.connect('ipv4 -', '192.0.2.1'),
      sockets.connect('ipv4 red', '192.0.2.2'),
      sockets.connect('ipv6 -', 'fe80::1', 'eth1'),
    ],
    [true, true, true],
  )
  assert.deepEqual(log.lines, [])
  assert.deepEqual(
    [
      sockets.connect('ipv4 -', '192.0.2.2'),
      sockets.connect('ipv4 red', '192.0.2.1'),
      sockets.connect('ipv6 -', 'fe80::1', 'eth2'),
      ...Array.from({ length: 97 }, () => sockets.connect('ipv4 -', '198.51.100.1')),
    ],
    new Array(100).fill(false),
  )
  assert.equal(metrics.series.get('metallb_bgp_connections_refused_total{reason="unknownPeer"}'), 100)
  const counts = () => log.lines.map(({ level, fields }) => [level, fields.peer, fields.reason, fields.count])
  assert.deepEqual(counts(), [['warn', '192.0.2.2', 'unknownPeer', 1]])
  clock.advance(10_000)
  sockets.connect('ipv4 -', '198.51.100.2')
  assert.deepEqual(counts()[1], ['warn', '198.51.100.2', 'unknownPeer', 100])
  assert.equal(log.lines.length, 2)
})

test('a configured peer whose connection is refused does not count as unknown', async () => {
  const { sockets, set, refuse, log } = setUp()
  await set({ address: ip('192.0.2.1') })
  refuse()
  assert.equal(sockets.connect('ipv4 -', '192.0.2.1'), false)
  assert.deepEqual([log.lines[0]?.level, log.lines[0]?.fields.reason], ['info', 'notExpected'])
})

const near = { ttl: 255, minTtl: 255 }
const SOCKETS: [name: string, targets: Partial<StreamTarget>[], expected: Partial<StreamListenOptions>][] = [
  ['no demands', [{}], { keys: [] }],
  ['all are near', [near, { ttl: 255, minTtl: 254 }], { keys: [], ttl: 255, minTtl: 254 }],
  ['one is far: what is sent must still reach the near one', [near, {}], { keys: [], ttl: 255, minTtl: undefined }],
]
for (const [name, targets, expected] of SOCKETS)
  test(`the socket checks the TTL as the least strict peer: ${name}`, async () => {
    const { sockets, set } = setUp()
    await set(...targets.map((target, index) => ({ address: ip(`192.0.2.${index + 1}`), ...target })))
    const { keys, ttl, minTtl } = sockets.open.get('ipv4 -')!.options
    assert.deepEqual({ keys, ttl, minTtl }, { ttl: undefined, minTtl: undefined, ...expected })
  })

test('the socket has the keys of all peers, also after changes', async () => {
  const { sockets, set } = setUp()
  const keys = () =>
    sockets.open.get('ipv4 -')!.options.keys?.map(({ md5Password, aoKeys }) => md5Password ?? aoKeys?.length)
  const aoKeys = [{ sendId: 1, receiveId: 1, algorithm: 'hmac-sha-1-96', secret: 'x' }] as const
  await set(
    { address: ip('192.0.2.1'), md5Password: 'a' },
    { address: ip('192.0.2.2') },
    { address: ip('192.0.2.3'), aoKeys },
  )
  assert.deepEqual(keys(), ['a', 1])
  await set({ address: ip('192.0.2.1'), md5Password: 'b' })
  assert.deepEqual(keys(), ['b'])
})

test('a port in use is logged once and tried again', async () => {
  const { sockets, set, log, clock } = setUp()
  sockets.fails = 'listen EADDRINUSE'
  await set({ address: ip('192.0.2.1') })
  clock.advance(20_000)
  await settle()
  assert.deepEqual(
    log.lines.map(({ fields }) => fields.error),
    ['listen EADDRINUSE'],
  )
  sockets.fails = undefined
  clock.advance(5000)
  await settle()
  assert.equal(sockets.open.size, 1)
  assert.equal(clock.armed, 0)
})

test('a passive peer is never dialled', async () => {
  const setup = new BgpSetup({ listens: true })
  const router = await setup.router('192.0.2.1', { passive: false, listens: false }, 179)
  setup.setPeers(aBgpPeer({ passive: true }))
  await settle()
  setup.untilEstablished()
  assert.deepEqual(setup.sources, [])
  assert.equal(router.status.state, 'established')
})

test('a passive peer without a listener is logged as an error', () => {
  const setup = new BgpSetup()
  setup.setPeers(aBgpPeer({ passive: true }))
  const [line] = setup.logLines('failed to create BGP session')
  assert.match(String(line?.fields.error), /does not listen: see --bgp-listen-port/)
})

test('if both sides dial, one session remains', async () => {
  for (let seed = 1; seed <= 20; seed++) {
    const setup = new BgpSetup({ listens: true, seed })
    const router = await setup.router('192.0.2.1', { passive: false }, 179)
    setup.setPeers(aBgpPeer())
    await settle()
    setup.untilEstablished()
    setup.clock.advance(5000)
    assert.deepEqual([setup.streams.connections, router.status.establishedCount], [1, 1], `seed ${seed}`)
    assert.equal(setup.logLines('BGP session down').length, 0)
  }
})

test('a password that the kernel cannot use affects only its own peer', async () => {
  const setup = new BgpSetup()
  await setup.router('192.0.2.2')
  const other = aBgpPeer({ name: 'tor-b', endpoint: { address: ip('192.0.2.2') } })
  setup.setPeers(aBgpPeer({ password: 'x'.repeat(81) }), other)
  const [line] = setup.logLines('failed to create BGP session')
  assert.deepEqual(
    [line?.fields.bgpPeer, line?.fields.error],
    ['tor-a', 'the password has 81 bytes, at most 80 are possible'],
  )
  setup.untilEstablished('tor-b')
  setup.setPeers(aBgpPeer({ password: 'x' }), { ...other, password: 'a\n' })
  assert.deepEqual([...setup.native.sessions.keys()], ['tor-a'])
})

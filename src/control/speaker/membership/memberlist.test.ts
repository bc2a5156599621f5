import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aesGcm } from '../../../adapters/system/aead.ts'
import { hmacSha256 } from '../../../adapters/system/hmac.ts'
import { pods } from '../../../api/kubernetes/index.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import type { DirectEvidence, Heartbeats, SpeakerStatus } from '../../../ports/index.ts'
import { FAST_LAN, type Keyring } from '../../../protocols/memberlist/index.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeNetwork } from '../../../testing/network/fake-network.ts'
import { FakeStreams } from '../../../testing/network/fake-stream.ts'
import { startLifecycle } from '../../../testing/speaker/fake-speaker.ts'
import { SimulatedHeartbeats } from '../../../testing/speaker/simulated-heartbeats.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { FakeRandom } from '../../../testing/system/fake-random.ts'
import { followSpeakers } from './discovery.ts'
import { CombinedMembership, Majority, MemberlistMembership, type Peers } from './index.ts'

const ADDRESSES = { a: '10.0.0.1', b: '10.0.0.2', c: '10.0.0.3', d: '10.0.0.4' }
type Name = keyof typeof ADDRESSES

interface SpeakerChange {
  heartbeats?: boolean
  direct?: Heartbeats
  majority?: Majority
  peers?: Peers
  keyring?: Keyring
}

/** Heartbeats with the evidence that a test sets. */
class FakeHeartbeats implements Heartbeats {
  /** The `held` flag of each status that the speaker sent. */
  readonly sentHeld: boolean[] = []
  readonly #evidence = new Map<string, DirectEvidence>()
  #watcher = () => {}
  async start() {}
  async stop() {}
  evidence() {
    return this.#evidence
  }
  watch(watcher: () => void) {
    this.#watcher = watcher
  }
  setEvidence(node: string, evidence: DirectEvidence) {
    this.#evidence.set(node, evidence)
    this.#watcher()
  }
  rejoin() {}
  setStatus({ held = false }: SpeakerStatus) {
    this.sentHeld.push(held)
  }
}

/** A simulated network of speakers. */
class Net {
  readonly clock = new FakeClock()
  readonly network = new FakeNetwork(this.clock, new FakeRandom(3))
  readonly streams = new FakeStreams(this.clock, new FakeRandom(4))
  readonly log = new FakeLog()
  /** The node whose memberlist receives no packets, as if its main thread were blocked. */
  blocked: Name | undefined
  #seed = 10

  async speaker(
    node: Name,
    { heartbeats = true, direct: given, peers: found, keyring, ...change }: SpeakerChange = {},
  ) {
    const { clock, log } = this
    const address = parseAddress(ADDRESSES[node])!
    const peers = found ?? Object.values(ADDRESSES).filter(text => text !== ADDRESSES[node])
    const common = { node, clock, log, peers, random: new FakeRandom(this.#seed++) }
    const memberlist = new MemberlistMembership({
      ...common,
      address,
      port: 7946,
      config: FAST_LAN,
      streams: this.streams.host(address),
      heartbeats,
      keyring,
      open: async () => {
        const socket = this.network.open(ADDRESSES[node], 7946)
        return { ...socket, receive: listener => socket.receive(packet => this.blocked === node || listener(packet)) }
      },
    })
    const usual = new SimulatedHeartbeats({
      ...common,
      port: 7947,
      follow: found => followSpeakers(common.peers, node, found),
      hmacs: [hmacSha256(new Uint8Array(16))],
      open: async () => this.network.open(ADDRESSES[node], 7947),
    })
    const options = { node, memberlist, trustMs: 10_000, clock, log, ...change }
    const speaker = new CombinedMembership({ ...options, ...(heartbeats && { heartbeats: given ?? usual }) })
    await speaker.start()
    const events: string[] = []
    speaker.subscribe(event => events.push(`${event.kind} ${event.node}`))
    return { speaker, memberlist, events, members: () => [...speaker.members()].sort().join('') }
  }

  /** Speakers also ping by TCP, so this and `partition` stop new connections too. */
  kill(address: string) {
    this.network.kill(address)
    this.streams.silent = true
  }

  partition(...groups: string[][]) {
    this.network.partition(...groups)
    this.streams.silent = true
  }

  heal() {
    this.network.heal()
    this.streams.silent = false
  }

  /** Starts four speakers that can announce. `changeOfD` applies to node d. */
  async four(changeOfD: SpeakerChange = {}) {
    const all = []
    for (const node of ['a', 'b', 'c', 'd'] as const) all.push(await this.speaker(node, node === 'd' ? changeOfD : {}))
    await this.clock.advanceAsync(2000, 10)
    for (const { speaker } of all) speaker.activate()
    await this.clock.advanceAsync(500, 10)
    assert.deepEqual(
      all.map(({ members }) => members()),
      Array(4).fill('abcd'),
    )
    for (const { events } of all) events.length = 0
    return all
  }
}

test('speakers find each other, and only those that can announce are members', async () => {
  const net = new Net()
  const [a, b] = [await net.speaker('a'), await net.speaker('b')]
  await net.clock.advanceAsync(2000, 10)
  assert.deepEqual([a.speaker.joined, b.speaker.ready()], [true, true])
  assert.deepEqual([a.members(), b.members()], ['a', 'b'])
  b.speaker.activate()
  await net.clock.advanceAsync(300, 10)
  assert.deepEqual([a.members(), b.members()], ['ab', 'b'])
  assert.deepEqual(
    a.events.filter(event => event === 'NodeJoin b'), // by heartbeat or gossip, whichever arrives first
    ['NodeJoin b'],
  )
  const msg = 'node event - forcing sync'
  const line = net.log.lines.find(({ fields }) => fields.msg === msg && fields['node name'] === 'b')
  const { 'node addr': address, 'node event': kind } = line!.fields
  assert.deepEqual([line!.level, address, kind], ['info', ADDRESSES.b, 'NodeJoin'])
})

test('a Pod without an address is joined once it has one', async () => {
  const net = new Net()
  const kube = new FakeKube()
  const pod = (node: Name, podIP: string) =>
    kube.put(pods, { metadata: { name: node, namespace: 'm' }, spec: { nodeName: node }, status: { podIP } })
  pod('a', ADDRESSES.a)
  pod('b', '')
  const [a, b] = [
    await net.speaker('a', { peers: { pods: kube.informer(pods), family: 'ipv4' } }),
    await net.speaker('b', { peers: [] }),
  ]
  await net.clock.advanceAsync(10_000, 10)
  b.speaker.activate()
  assert.deepEqual([a.speaker.joined, a.members()], [true, 'a'])
  pod('b', ADDRESSES.b)
  await net.clock.advanceAsync(500, 10)
  assert.deepEqual([a.members(), b.members()], ['ab', 'b'])
  assert.deepEqual(
    net.log.lines.filter(({ level }) => level === 'error' || level === 'warn').map(({ fields }) => fields.warning),
    Array(2).fill('no ml-secret-key set, memberlist traffic will not be encrypted'),
  )
})

test('a dead node is no member after 0.25 to 0.36 s, when another speaker confirms it', async () => {
  const net = new Net()
  const [a, b, c] = await net.four()
  net.kill(ADDRESSES.d)
  await net.clock.advanceAsync(240, 10)
  assert.deepEqual(
    [a!, b!, c!].flatMap(({ events }) => events),
    [],
  )
  await net.clock.advanceAsync(120, 10)
  assert.deepEqual(
    [a!, b!, c!].map(({ events }) => events),
    Array(3).fill(['NodeLeave d']),
  )
})

test('a dead node does not become a member again when the speaker that confirmed it leaves', async () => {
  const net = new Net()
  const [a, b, c] = await net.four()
  void b!.speaker.stop()
  await net.clock.advanceAsync(2000, 10)
  a!.events.length = 0
  net.kill(ADDRESSES.d)
  await net.clock.advanceAsync(400, 10)
  void c!.speaker.stop()
  await net.clock.advanceAsync(1500, 10)
  assert.deepEqual(a!.events, ['NodeLeave d', 'NodeLeave c', 'NodeUpdate a'], 'and it is alone')
})

test('a reader that saw a state between two notifications is notified when it has changed back', async () => {
  const net = new Net()
  const direct = new FakeHeartbeats()
  const [, , , d] = await net.four({ direct })
  const setB = (state: 'alive' | 'dead', ...confirmedBy: string[]) => {
    const fields = { joining: false, doesNotHear: [], heardMs: net.clock.monotonic(), interfaces: undefined }
    direct.setEvidence('b', { ...fields, state, confirmedBy })
  }
  setB('alive')
  net.clock.advance(5)
  d!.events.length = 0
  setB('dead', 'c')
  assert.equal(d!.members(), 'acd')
  setB('alive')
  net.clock.advance(5)
  assert.deepEqual([d!.members(), d!.events], ['abcd', ['NodeJoin b']])
  setB('dead', 'c')
  setB('alive')
  net.clock.advance(5)
  assert.deepEqual([d!.members(), d!.events.length], ['abcd', 1], 'a change that no reader saw is not notified')
})

test('reading the members notifies neither listeners nor other speakers', async () => {
  const net = new Net()
  const direct = new FakeHeartbeats()
  const [, , , d] = await net.four({ direct })
  const setOthers = (state: 'alive' | 'left') => {
    const fields = {
      joining: false,
      doesNotHear: [],
      heardMs: net.clock.monotonic(),
      interfaces: undefined,
      confirmedBy: [],
    }
    for (const node of ['a', 'b', 'c']) direct.setEvidence(node, { ...fields, state })
  }
  await net.clock.advanceAsync(10_000, 10)
  setOthers('left')
  net.clock.advance(5)
  assert.equal(d!.members(), 'd')
  ;[d!.events.length, direct.sentHeld.length] = [0, 0]
  setOthers('alive')
  assert.equal(d!.members(), 'abcd')
  assert.deepEqual([d!.events, direct.sentHeld], [[], []])
  net.clock.advance(5)
  assert.deepEqual([d!.events.sort(), direct.sentHeld], [['NodeJoin a', 'NodeJoin b', 'NodeJoin c'], []])
})

test('a node whose heartbeats arrive but that is no member is joined at once, and again after 0.5 s', async () => {
  const net = new Net()
  const direct = new FakeHeartbeats()
  const [, , , d] = await net.four({ direct })
  const looks = () => net.log.lines.filter(({ fields }) => fields.msg === 'triggering discovery').length
  const fields = { joining: false, doesNotHear: [], heardMs: 0, interfaces: undefined, confirmedBy: [] }
  direct.setEvidence('z', { ...fields, state: 'dead' })
  await net.clock.advanceAsync(1000, 10)
  assert.equal(looks(), 0)
  direct.setEvidence('z', { ...fields, state: 'alive' })
  await net.clock.advanceAsync(10)
  assert.equal(looks(), 1)
  await net.clock.advanceAsync(480, 10)
  assert.equal(looks(), 1)
  await net.clock.advanceAsync(30, 10)
  assert.equal(looks(), 2)
  assert.equal(d!.members(), 'abcd')
})

test("a member's interfaces are published at once by heartbeats, and without them by gossip", async () => {
  for (const heartbeats of [true, false]) {
    const net = new Net()
    const [, b, , d] = await net.four({ heartbeats })
    const published = () => [...b!.speaker.interfaces()].map(([node, names]) => [node, ...names].join(' ')).sort()
    assert.deepEqual(published(), [])
    d!.speaker.publish(['eth1', 'eth0'])
    await net.clock.advanceAsync(heartbeats ? 2 : 300, 1)
    assert.deepEqual(published(), ['d eth0 eth1'])
    assert.equal(b!.events[0], 'NodeUpdate d')
    d!.speaker.publish([])
    await net.clock.advanceAsync(heartbeats ? 2 : 300, 1)
    assert.deepEqual([published(), [...d!.speaker.interfaces().keys()]], [['d'], ['d']])
    await net.clock.advanceAsync(500, 10)
    assert.ok(b!.events.length <= 4 && b!.events.every(event => event === 'NodeUpdate d'), b!.events.join())
    net.kill(ADDRESSES.d)
    net.streams.silent = true
    await net.clock.advanceAsync(heartbeats ? 400 : 6000, 20)
    assert.deepEqual(published(), [], 'a dead node has no published interfaces')
  }
})

test('a node that memberlist cannot reach stays a member while its heartbeats arrive', async () => {
  const net = new Net()
  const [a] = await net.four()
  net.blocked = 'd'
  net.streams.silent = true
  await net.clock.advanceAsync(10_000, 20)
  assert.deepEqual([a!.members(), a!.events], ['abcd', []])
  assert.ok(!net.log.lines.some(({ fields }) => /no acks received/.test(String(fields.msg))), 'it is not suspected')
  net.kill(ADDRESSES.d)
  await net.clock.advanceAsync(360, 10)
  assert.deepEqual(a!.members(), 'abc')
})

test('for a speaker without heartbeats only memberlist decides', async () => {
  const net = new Net()
  const [a, , , d] = await net.four({ heartbeats: false })
  await net.clock.advanceAsync(5000, 50)
  assert.deepEqual([a!.events, d!.members()], [[], 'abcd'])
  net.kill(ADDRESSES.d)
  net.streams.silent = true // TCP pings to d get no answer either
  await net.clock.advanceAsync(700, 10)
  assert.equal(a!.members(), 'abcd')
  await net.clock.advanceAsync(6000, 20)
  assert.deepEqual([a!.members(), a!.events], ['abc', ['NodeLeave d']])
})

test('a node that memberlist suspects stays a member until it is dead', async () => {
  const net = new Net()
  const [a, , , d] = await net.four({ heartbeats: false })
  const { memberlist } = a!
  const stateOf = () => memberlist.present().get('d')?.suspect
  net.kill(ADDRESSES.d)
  net.streams.silent = true
  for (let ms = 0; ms < 20_000 && stateOf() === false; ms += 10) await net.clock.advanceAsync(10, 10)
  assert.deepEqual([stateOf(), a!.members(), a!.events, d!.members()], [true, 'abcd', [], 'abcd'])
  for (let ms = 0; ms < 20_000 && stateOf() === true; ms += 10) await net.clock.advanceAsync(10, 10)
  assert.deepEqual([stateOf(), memberlist.gone().get('d'), a!.members()], [undefined, 'dead', 'abc'])
})

test('all speakers notice a planned stop at once', async () => {
  const net = new Net()
  const [a, b, c, d] = await net.four()
  const stopped = d!.speaker.stop()
  await net.clock.advanceAsync(100, 10)
  assert.deepEqual(
    [a!, b!, c!].map(({ members }) => members()),
    Array(3).fill('abc'),
  )
  await net.clock.advanceAsync(1500, 50)
  await stopped
  d!.speaker.publish(['eth0']) // makes it evaluate the membership after it has stopped listening
  assert.deepEqual([d!.members(), d!.events], ['abcd', []], 'the others stay members for a speaker that stops')
})

test('a speaker is notified at once when it loses the majority, and when it has one again', async () => {
  const net = new Net()
  const kube = new FakeKube()
  for (const node of Object.keys(ADDRESSES))
    kube.put(pods, { metadata: { name: node, namespace: 'm' }, spec: { nodeName: node } })
  const [, , , d] = await net.four({ majority: new Majority(kube.informer(pods)) })
  const logged = () =>
    net.log.lines.filter(({ fields }) => fields.op === 'majority').map(line => Object.values(line.fields))
  assert.deepEqual([d!.speaker.minority(), logged()], [undefined, []])
  net.partition([ADDRESSES.d], [ADDRESSES.a, ADDRESSES.b, ADDRESSES.c])
  await net.clock.advanceAsync(400, 10)
  assert.deepEqual([d!.speaker.minority(), d!.members()], [{ seen: 1, expected: 4 }, 'abcd'])
  assert.deepEqual([...new Set(d!.events)], ['NodeUpdate d'])
  net.heal()
  await net.clock.advanceAsync(300, 10)
  assert.equal(d!.speaker.minority(), undefined)
  assert.deepEqual(logged().at(-1), ['majority', 'this node reaches a majority of the speakers again'])
  d!.events.length = 0
  for (const name of ['x', 'y', 'z', 'u']) // expected speakers that are not seen
    kube.put(pods, { metadata: { name, namespace: 'm' }, spec: { nodeName: name } })
  net.clock.advance(5) // listeners are notified at most every 5 ms
  assert.deepEqual([d!.speaker.minority(), d!.events], [undefined, []]) // this half has the lowest node name, a
  kube.put(pods, { metadata: { name: 'v', namespace: 'm' }, spec: { nodeName: 'v' } })
  net.clock.advance(5)
  assert.deepEqual([d!.speaker.minority(), d!.events], [{ seen: 4, expected: 9 }, ['NodeUpdate d']])
})

test('a node that is cut off alone keeps its members at first, and all agree within 2 s of its return', async () => {
  const net = new Net()
  const all = await net.four()
  net.partition([ADDRESSES.a], [ADDRESSES.b, ADDRESSES.c, ADDRESSES.d])
  await net.clock.advanceAsync(700, 10)
  assert.deepEqual(
    all.map(({ members }) => members()),
    ['abcd', 'bcd', 'bcd', 'bcd'],
  )
  await net.clock.advanceAsync(300, 10)
  net.heal()
  await net.clock.advanceAsync(2000, 10)
  assert.deepEqual(
    all.map(({ members }) => members()),
    Array(4).fill('abcd'),
  )
})

test('a node that joins stable ones is held, and none is held when all start together', async () => {
  const net = new Net()
  const HOLD_MS = 30_000
  const start = (node: Name) =>
    net.speaker(node).then(one => {
      const lifecycle = startLifecycle({ node, membership: one.speaker, clock: net.clock, holdDownMs: HOLD_MS })
      void one.speaker.whenJoined().then(() => lifecycle.send('decided'))
      return one
    })
  const [a, b] = [await start('a'), await start('b')]
  await net.clock.advanceAsync(2000, 10)
  const held = (...speakers: { speaker: CombinedMembership }[]) =>
    speakers.map(({ speaker }) => [...speaker.held()].join(''))
  assert.deepEqual(held(a, b), ['', ''])
  await net.clock.advanceAsync(HOLD_MS, 10)
  const c = await start('c')
  await net.clock.advanceAsync(2000, 10)
  assert.deepEqual(held(a, b, c), ['c', 'c', 'c'])
  while (held(c).join() !== '') await net.clock.advanceAsync(1)
  await net.clock.advanceAsync(10)
  assert.deepEqual(held(a, b, c), ['', '', ''])
})

test('a speaker remembers for a minute that it could not decrypt another one', async () => {
  const net = new Net()
  const withKey = (byte: number) => ({
    heartbeats: false,
    keyring: { keys: [aesGcm(new Uint8Array(16).fill(byte))], verifyIncoming: true, sealOutgoing: true },
  })
  const [a, b] = [await net.speaker('a', withKey(1)), await net.speaker('b', withKey(2))]
  await net.clock.advanceAsync(70_000, 500)
  const refused = a.memberlist.refused.recent().map(({ protocol, code, from }) => `${protocol} ${code} ${from}`)
  assert.match(refused.join(), /^memberlist BAD_KEY 10\.0\.0\.2$/)
  void b.speaker.stop()
  await net.clock.advanceAsync(65_000, 500)
  assert.deepEqual(a.memberlist.refused.recent(), [])
})

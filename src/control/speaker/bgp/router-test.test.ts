import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Peer } from '../../../core/config/index.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import type { RouterWatch, Stream, StreamEvents, StreamTarget } from '../../../ports/index.ts'
import { encodeMessage } from '../../../protocols/bgp/index.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { ANSWER_MS, connectedRouters, testRouter, testRouterOfDaemon } from './router-test.ts'
import { SessionHistory } from './session-history.ts'

const TARGET = { address: parseAddress('192.0.2.1')!, port: 179, md5Password: 'secret' }

type Router = (target: StreamTarget, events: StreamEvents) => unknown

async function tested(router: Router, state = 'connect', routerWatch?: RouterWatch) {
  const clock = new FakeClock()
  let open = 0
  const connect = (target: StreamTarget, events: StreamEvents) => {
    open++
    clock.after(1, () => router(target, events))
    return { destroy: () => void open-- } as Stream
  }
  const testing = testRouter('tor', TARGET, () => state, { streams: { connect }, clock, routerWatch })
  for (const _ of ['first', 'with other settings']) await clock.advanceAsync(2000)
  assert.equal(open, 0)
  const { peer, address, ...found } = await testing
  return JSON.parse(JSON.stringify(found))
}

const sending = (type: number) => (_: StreamTarget, events: StreamEvents) => events.data(new Uint8Array(19).fill(type))
const greets = sending(1)
const OPEN = encodeMessage({ kind: 'open', myAs: 64513, holdTime: 90, identifier: TARGET.address, capabilities: [] })
const SILENT = { answer: 'none', unsigned: 'none', withAnyTtl: 'none' }

const CASES: [name: string, router: Router, found: object, state?: string][] = [
  ['sends its OPEN', greets, { answer: 'open' }],
  ['names its AS', (_, events) => events.data(OPEN), { answer: 'open', routerAsn: 64513 }],
  ['sends a NOTIFICATION', sending(3), { answer: 'closed' }],
  ['sends nothing', (_, events) => events.connected(), { answer: 'mute' }],
  ['does not listen', (_, events) => events.closed('', 'ECONNREFUSED'), { answer: 'refused' }],
  ['has no route', (_, events) => events.closed('', 'ENETUNREACH'), { answer: 'unreachable' }],
  ['has no password', (to, events) => to.md5Password || greets(to, events), { ...SILENT, unsigned: 'open' }],
  ['wants TTL 255', (to, events) => to.ttl === 255 && greets(to, events), { ...SILENT, withAnyTtl: 'open' }],
  ['has a connection already', greets, { answer: 'unconfirmed' }, 'open confirm'],
  ['has the session', () => {}, { answer: 'open' }, 'established'],
]
for (const [name, router, found, state] of CASES)
  test(`the test of a router that ${name}`, async () => assert.deepEqual(await tested(router, state), found))

test('only segments of the BGP port show that a SYN leaves or is answered', async () => {
  const segment = (isOutgoing: boolean, port: number) =>
    ({ protocol: 'TCP', isOutgoing, port, isAuthenticated: false }) as const
  const watch = {
    capture: () => () => [segment(true, 179), segment(false, 22)],
    isConnected: () => true,
    isUnacknowledged: () => false,
    isTaken: () => false,
  }
  const seen = { synLeaves: true, answerArrives: false, hasOtherConnection: true }
  assert.deepEqual(await tested(() => {}, 'idle', watch), { ...SILENT, ...seen })
})

test('sessions flap from the third short one, until one lasts longer', () => {
  const clock = new FakeClock()
  const history = new SessionHistory(clock)
  const counts = [1, 2, 3].map(() => {
    history.established()
    clock.advance(5000)
    history.ended({ kind: 'liveness lost' }, 'BFD session down')
    return history.flaps?.count
  })
  assert.deepEqual(counts, [undefined, undefined, 3])
  history.established()
  clock.advance(7000)
  assert.deepEqual(history.flaps, { count: 3, why: 'BFD session down', byBfd: true })
  clock.advance(1)
  assert.equal(history.flaps, undefined)
})

test('how a session has ended counts until the settings change', () => {
  const history = new SessionHistory(new FakeClock())
  history.ended({ kind: 'transport', message: '', code: 'ETIMEDOUT' }, '')
  assert.equal(history.endedBy, 'silence')
  history.changed()
  history.ended({ kind: 'liveness lost' }, '')
  assert.equal(history.endedBy, undefined)
})

test("the router of FRR's session is tested with its password, unless FRR is connected or alone has it", async () => {
  const clock = new FakeClock()
  const tried: StreamTarget[] = []
  const connect = (target: StreamTarget, events: StreamEvents) => {
    tried.push(target)
    queueMicrotask(() => events.closed('', 'ECONNREFUSED'))
    return { destroy: () => {} } as Stream
  }
  const peer = {
    name: 'tor',
    endpoint: { address: TARGET.address },
    port: 179,
    passwordSecret: { name: 'bgp' },
  } as Peer
  const testOf = (one: Peer) => testRouterOfDaemon(one, () => 'active', { streams: { connect }, clock })
  assert.equal(await testOf(peer), undefined)
  assert.equal((await testOf({ ...peer, password: 'secret' }))?.answer, 'refused')
  const routerWatch = {
    capture: () => undefined,
    isConnected: () => true,
    isUnacknowledged: () => false,
    isTaken: () => false,
  }
  const ports = { streams: { connect }, clock, routerWatch }
  assert.equal(await testRouterOfDaemon({ ...peer, password: 'secret' }, () => 'active', ports), undefined)
  assert.deepEqual(
    tried.map(({ md5Password }) => md5Password),
    ['secret'],
  )
})

test('a connection to a router counts only if it lasts', async () => {
  const peers = [{ endpoint: { address: TARGET.address }, port: 179 }] as Peer[]
  const connectedIf = async (...answers: boolean[]) => {
    const clock = new FakeClock()
    const routerWatch = { isConnected: () => answers.shift() } as unknown as RouterWatch
    const testing = connectedRouters(peers, { streams: { connect: () => assert.fail() }, clock, routerWatch })
    await clock.advanceAsync(ANSWER_MS)
    return (await testing).length
  }
  assert.deepEqual(
    [await connectedIf(true, true), await connectedIf(true, false), await connectedIf(false, true)],
    [1, 0, 0],
  )
})

test('a source address or a VRF that the node lacks is not taken for an unreachable router', async () => {
  const target = { ...TARGET, source: parseAddress('192.0.2.9')! }
  const answerTo = async (code: string) => {
    const clock = new FakeClock()
    const connect = (_: StreamTarget, events: StreamEvents) => {
      clock.after(1, () => events.closed('failed', code))
      return { destroy: () => {} } as Stream
    }
    const testing = testRouter('tor', target, () => 'connect', { streams: { connect }, clock })
    await clock.advanceAsync(1)
    return (await testing).answer
  }
  const answers = await Promise.all(['EADDRNOTAVAIL', 'ENODEV', 'EHOSTUNREACH'].map(answerTo))
  assert.deepEqual(answers, ['noSource', 'noDevice', 'unreachable'])
})
